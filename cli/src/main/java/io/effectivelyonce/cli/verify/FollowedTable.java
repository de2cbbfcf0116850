package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumLogin;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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

    /** The sink's topics. Its pattern also covers the captured tables of which no record has arrived, so that they have no topic. */
    static Set<String> topics(Sink sink, List<Connector> connectors) {
        Set<String> topics = new TreeSet<>(sink.topics());
        Pattern pattern = Pattern.compile(sink.option("topics.regex"));
        for (Connector source :
                connectors.stream().filter(FollowedTable::followsTables).toList()) {
            Matcher beginning = pattern.matcher(prefix(source, sink.cluster()));
            if (beginning.matches() || beginning.hitEnd()) {
                captured(source, sink.cluster()).stream()
                        .filter(pattern.asMatchPredicate())
                        .forEach(topics::add);
            }
        }
        return topics;
    }

    /** The topics of the tables that Debezium captures, before any transform renames them. */
    static List<String> captured(Connector source, Cluster cluster) {
        ConnectionConfig login = DebeziumLogin.of(
                        source.className(), cluster.worker().resolve(source.config()))
                .orElseThrow(() -> refusal(source + " reads neither PostgreSQL, MySQL nor MariaDB"));
        String prefix = prefix(source, cluster);
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            return SqlTable.names(database, login.database()).stream()
                    .filter(table -> passes(source.config(), "table", table)
                            && Stream.of("schema", "database")
                                    .allMatch(kind -> passes(
                                            source.config(), kind, table.parts().get(0))))
                    .map(table -> prefix + table)
                    .toList();
        }
    }

    static boolean followsTables(Connector connector) {
        return connector.className().startsWith("io.debezium.") && !OutboxCheck.isFor(connector);
    }

    /** The table behind a topic, if the sink copies it to a database that has no claims to show what became of the records. */
    static Optional<FollowedTable> withoutClaims(Sink sink, String topic, List<Connector> connectors) {
        try {
            boolean unclaimed = sink.inspector().table().isEmpty()
                    && sink.inspector().cluster().isEmpty();
            return unclaimed ? Optional.of(of(sink, topic, connectors)) : Optional.empty();
        } catch (CommandException e) {
            return Optional.empty(); // its records count as not checked
        }
    }

    /** Refuses, with the reason, what makes the copy something else than the table's rows. */
    static FollowedTable of(Sink sink, String topic, List<Connector> connectors) {
        Cluster cluster = sink.cluster();
        for (String option : CHANGES_COPY) {
            if (!OptionText.text(sink.connector().config(), option).isEmpty()) {
                throw refusal(sink.name() + " has the option " + option);
            }
        }
        if (sink.option("delete.mode").equalsIgnoreCase("soft")) {
            throw refusal(sink.name() + " has delete.mode=soft");
        }
        List<Connector> writers = connectors.stream()
                .filter(FollowedTable::followsTables)
                .filter(each -> topic.startsWith(prefix(each, cluster)))
                .toList();
        if (writers.size() > 1) {
            // they share a topic.prefix
            writers = writers.stream()
                    .filter(each -> passes(
                            each.config(),
                            "table",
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
        if (OptionText.text(debezium.config(), "skipped.operations").matches(".*\\b[cud]\\b.*")) {
            throw refusal(debezium + " leaves out changes by skipped.operations");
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
        return cluster.worker().resolve("topic.prefix", written) + ".";
    }

    private static List<String> transforms(Connector connector) {
        return OptionText.list(connector.config(), "transforms").stream()
                .map(name -> OptionText.text(connector.config(), "transforms." + name + ".type"))
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .toList();
    }

    /** The topic after the connector's transforms, none of which may do more than unwrap or rename. */
    static String routed(Connector connector, String topic) {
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

    /** Whether a name passes Debezium's lists for its kind, such as {@code table.include.list} and {@code table.exclude.list}. */
    static boolean passes(Map<String, String> options, String kind, Object name) {
        Predicate<String> matches = pattern -> Pattern.compile(pattern, Pattern.CASE_INSENSITIVE)
                .matcher(name.toString())
                .matches();
        List<String> included = OptionText.list(options, kind + ".include.list");
        return (included.isEmpty() || included.stream().anyMatch(matches))
                && OptionText.list(options, kind + ".exclude.list").stream().noneMatch(matches);
    }

    /** Whether the connectors pass on this column. */
    boolean carries(SqlTable.Column column) {
        List<String> fields = OptionText.list(sink.connector().config(), "fields.whitelist");
        return passes(debezium.config(), "column", source + "." + column.name())
                && (fields.isEmpty() || fields.contains(column.name()));
    }

    /** How to make Debezium send the table's rows again. Without its offsets it reads only the tables that its options let it. */
    String snapshotAdvice() {
        if (!OptionText.text(debezium.config(), "snapshot.mode").matches("(?i)|initial|always|when_needed")
                || debezium.config().containsKey("snapshot.include.collection.list")) {
            return "let " + debezium + " take an incremental snapshot of " + source
                    + ". Deleting its offsets may send nothing, because of its options snapshot.*";
        }
        return "take a new snapshot: PUT %1$s/stop, DELETE %1$s/offsets, PUT %1$s/resume"
                .formatted("/connectors/" + debezium);
    }

    /** Whether Debezium sends its values in their usual form. */
    boolean sendsAsItIs(SqlTable.Column column) {
        return column.kind() != ValueKind.BYTES
                || debezium.config()
                        .getOrDefault("binary.handling.mode", "bytes")
                        .equals("bytes");
    }
}
