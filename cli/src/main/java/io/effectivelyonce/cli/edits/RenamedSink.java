package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises a deployed sink in a file that has a new name: both read a topic, and write the same types of its events
 * to the same table, index, URL or recipient. What they write may differ, because a renaming often comes with another
 * edit. Any other file is a further consumer of that topic.
 */
final class RenamedSink {
    private static final Pattern TARGET = Pattern.compile(
            "\\b(insert\\s+into|merge\\s+into|update|delete\\s+from|call)\\s+[^\\s(]+|^select\\s+[^\\s(]+(?=\\s*\\()");

    private RenamedSink() {}

    static Optional<Connector> among(List<Connector> deployed, Sink file) {
        SinkOptions renamed = new SinkOptions(file);
        return deployed.stream()
                .filter(other -> other.kind() == renamed.kind())
                .filter(other -> isSameSink(new SinkOptions(file.cluster().requireSink(other)), renamed))
                .findFirst();
    }

    private static boolean isSameSink(SinkOptions one, SinkOptions other) {
        return haveSame(one, other, "when.from", "when.in") && haveSameTarget(one, other) && shareTopic(one, other);
    }

    private static boolean haveSameTarget(SinkOptions one, SinkOptions other) {
        return switch (one.kind()) {
            case JDBC_SINK ->
                one.hosts().equals(other.hosts())
                        && haveSame(one, other, "connection.url")
                        && one.currentSchema().equals(other.currentSchema())
                        && ((one.isTableMode() && other.isTableMode())
                                ? haveSameNames(one, other)
                                : !Collections.disjoint(statements(one), statements(other)));
            case ELASTICSEARCH_SINK -> one.hosts().equals(other.hosts()) && haveSameNames(one, other);
            case HTTP_SINK -> haveSame(one, other, "http.api.url", "request.method");
            default -> haveSame(one, other, "smtp.host", "mail.to");
        };
    }

    /** Returns false if the options or a router send the topics to other tables or indices. */
    private static boolean haveSameNames(SinkOptions one, SinkOptions other) {
        return !Targets.differ(one, other)
                && CommandException.valueOr(
                        () -> one.sink().topics().stream()
                                .anyMatch(topic -> routed(topic, one).equals(routed(topic, other))),
                        true);
    }

    private static String routed(String topic, SinkOptions sink) {
        String name = new TransformedTopicNames(sink.sink().connector().config())
                .of(topic)
                .orElse(topic);
        return Targets.of(name, sink).orElse(name);
    }

    private static boolean haveSame(SinkOptions one, SinkOptions other, String... options) {
        return Stream.of(options).allMatch(option -> one.meaning(option).equals(other.meaning(option)));
    }

    /** Returns the action and the target of each statement, together with each type of event for which it runs. */
    private static List<String> statements(SinkOptions sink) {
        List<String> all = new ArrayList<>();
        for (String name : sink.list("statements")) {
            String sql = sink.resolved("statements." + name + ".sql").toLowerCase(Locale.ROOT);
            Matcher target = TARGET.matcher(sql);
            String action = target.find() ? target.group().replaceAll("\\s|[\"`]", "") : sql;
            List<String> types = sink.list("statements." + name + ".when.in");
            (types.isEmpty() ? List.of("") : types).forEach(type -> all.add(type + " " + action));
        }
        return all;
    }

    private static boolean shareTopic(SinkOptions one, SinkOptions other) {
        return CommandException.valueOr(
                () -> !Collections.disjoint(one.sink().topics(), other.sink().topics()), true);
    }
}
