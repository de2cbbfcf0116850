package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises a deployed sink in a file that has a new name: both read a topic, and give its events the same effect on
 * the same server. Any other file is a further consumer of that topic.
 */
final class RenamedSink {
    private RenamedSink() {}

    static Optional<Connector> among(List<Connector> deployed, Sink file) {
        SinkOptions renamed = new SinkOptions(file);
        return deployed.stream()
                .filter(other -> other.kind() == renamed.kind())
                .filter(other -> isSameSink(new SinkOptions(file.cluster().requireSink(other)), renamed))
                .findFirst();
    }

    private static boolean isSameSink(SinkOptions one, SinkOptions other) {
        return haveSame(one, other, "when.in") && haveSameEffect(one, other) && shareTopic(one, other);
    }

    private static boolean haveSameEffect(SinkOptions one, SinkOptions other) {
        return switch (one.kind()) {
            case JDBC_SINK ->
                one.hosts().equals(other.hosts())
                        && haveSame(one, other, "connection.url")
                        && (one.isTableMode() && other.isTableMode()
                                ? !Targets.differ(one, other)
                                : !Collections.disjoint(statements(one), statements(other)));
            case ELASTICSEARCH_SINK -> one.hosts().equals(other.hosts()) && !Targets.differ(one, other);
            case HTTP_SINK -> haveSame(one, other, "http.api.url", "request.method", "request.body");
            default -> haveSame(one, other, "smtp.host", "mail.to", "mail.subject");
        };
    }

    private static boolean haveSame(SinkOptions one, SinkOptions other, String... options) {
        return Stream.of(options).allMatch(option -> one.meaning(option).equals(other.meaning(option)));
    }

    /** Returns the SQL of each statement together with the types of event for which it runs. */
    private static List<List<Object>> statements(SinkOptions sink) {
        return sink.list("statements").stream()
                .map(name -> "statements." + name)
                .map(prefix -> List.<Object>of(sink.resolved(prefix + ".sql"), sink.list(prefix + ".when.in")))
                .toList();
    }

    private static boolean shareTopic(SinkOptions one, SinkOptions other) {
        return CommandException.valueOr(
                () -> !Collections.disjoint(one.sink().topics(), other.sink().topics()), true);
    }
}
