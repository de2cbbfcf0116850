package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumLogin;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A source table that a sink follows, found through the Debezium connector that writes the sink's topic.
 *
 * @param routed the topic as the sink's task gets it
 */
record FollowedTable(
        Sink sink, String topic, String routed, Connector debezium, ConnectionConfig login, TableName source) {
    private static final String UNWRAP = "ExtractNewRecordState";
    private static final Pattern CHANGES_ROWS = Pattern.compile(
            "column\\.(mask|truncate)\\..*|converters|post\\.processors"
                    + "|message\\.key\\.columns|snapshot\\.select\\.statement\\.overrides|topic\\.(naming\\.strategy|delimiter)");
    private static final List<String> CHANGES_COPY =
            List.of("statements", "when.in", "delete.when.in", "routing.from", "pipeline", "http.api.url");

    /** Refuses, with the reason, what makes the copy something else than the table's rows. */
    static FollowedTable of(Sink sink, String topic, List<Connector> connectors, Cluster cluster) {
        for (String option : CHANGES_COPY) {
            if (!OptionText.text(sink.connector().config(), option).isEmpty()) {
                throw refusal(sink.name() + " has the option " + option);
            }
        }
        if (sink.option("delete.mode").equalsIgnoreCase("soft")) {
            throw refusal(sink.name() + " has delete.mode=soft");
        }
        List<Connector> writers = connectors.stream()
                .filter(each -> each.className().startsWith("io.debezium.") && !OutboxCheck.isFor(each))
                .filter(each -> topic.startsWith(prefix(each, cluster)))
                .toList();
        if (writers.size() > 1) {
            // they share a topic.prefix
            writers = writers.stream()
                    .filter(each -> matches(
                            OptionText.list(each.config(), "table.include.list"),
                            topic.substring(prefix(each, cluster).length())))
                    .toList();
        }
        if (writers.size() != 1) {
            throw refusal(writers.size() + " connectors of Debezium write " + topic
                    + "; name its source, or that one's file, after the sink");
        }
        Connector debezium = writers.get(0);
        for (String option : debezium.config().keySet()) {
            if (CHANGES_ROWS.matcher(option).matches()) {
                throw refusal(debezium + " has the option " + option);
            }
        }
        if (!Stream.of(debezium, sink.connector())
                .anyMatch(each -> transforms(each).contains(UNWRAP))) {
            throw refusal("no " + UNWRAP + " takes the rows out of the change events");
        }
        if (!routed(debezium, topic).equals(topic) || transforms(debezium).contains("RegexRouter")) {
            throw refusal(debezium + " renames its topics");
        }
        Optional<ConnectionConfig> login =
                DebeziumLogin.of(debezium.className(), cluster.worker().resolve(debezium.config()));
        List<String> parts =
                List.of(topic.substring(prefix(debezium, cluster).length()).split("\\.", -1));
        if (login.isEmpty() || parts.size() != 2) {
            throw refusal(topic + " names no table of PostgreSQL, MySQL or MariaDB");
        }
        return new FollowedTable(
                sink,
                topic,
                routed(sink.connector(), topic),
                debezium,
                login.get(),
                new TableName(parts, login.get().database().identifiers()));
    }

    private static String prefix(Connector debezium, Cluster cluster) {
        String written = OptionText.text(debezium.config(), "topic.prefix");
        return cluster.worker().resolve(Map.of("topic.prefix", written)).get("topic.prefix") + ".";
    }

    private static List<String> transforms(Connector connector) {
        return OptionText.list(connector.config(), "transforms").stream()
                .map(name -> OptionText.text(connector.config(), "transforms." + name + ".type"))
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .toList();
    }

    /** The topic after the connector's transforms, none of which may do more than unwrap or rename. */
    private static String routed(Connector connector, String topic) {
        String routed = topic;
        for (String name : OptionText.list(connector.config(), "transforms")) {
            Map<String, String> options = ConfigFiles.under("transforms." + name + ".", connector.config());
            String type = OptionText.text(options, "type");
            if (type.endsWith("RegexRouter") && !options.containsKey("predicate")) {
                Matcher match = Pattern.compile(options.get("regex")).matcher(routed);
                routed = match.matches() ? match.replaceFirst(options.get("replacement")) : routed;
            } else if (!type.endsWith(UNWRAP)
                    || options.keySet().stream().anyMatch(key -> key.matches("route\\..*|drop\\.fields\\..*"))
                    || options.values().stream().anyMatch(value -> value.startsWith("rewrite"))) {
                throw refusal("the transform " + name + " of " + connector + " may change or drop rows");
            }
        }
        return routed;
    }

    static CommandException refusal(String reason) {
        return CommandException.refused("the copy can't be compared with a source: " + reason);
    }

    /** As Debezium matches its lists of names. */
    static boolean matches(List<String> patterns, String name) {
        return patterns.stream()
                .anyMatch(pattern -> Pattern.compile(pattern, Pattern.CASE_INSENSITIVE)
                        .matcher(name)
                        .matches());
    }

    /** Whether the connectors pass on this column. */
    boolean carries(SqlTable.Column column) {
        String name = source + "." + column.name();
        List<String> included = OptionText.list(debezium.config(), "column.include.list");
        List<String> fields = OptionText.list(sink.connector().config(), "fields.whitelist");
        return (included.isEmpty() || matches(included, name))
                && !matches(OptionText.list(debezium.config(), "column.exclude.list"), name)
                && (fields.isEmpty() || fields.contains(column.name()));
    }

    /** Whether Debezium sends its values in their usual form. */
    boolean sendsAsItIs(SqlTable.Column column) {
        return column.kind() != ValueKind.BYTES
                || debezium.config()
                        .getOrDefault("binary.handling.mode", "bytes")
                        .equals("bytes");
    }
}
