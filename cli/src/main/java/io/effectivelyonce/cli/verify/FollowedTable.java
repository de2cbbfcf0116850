package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.TableName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A source table whose changes Debezium publishes and a sink replicates into another table or an index.
 *
 * @param topic the topic to which Debezium writes the table's changes
 * @param routed the name of the topic after the sink's transforms
 * @param login Debezium's credentials for the source database
 */
record FollowedTable(
        Sink sink, String topic, String routed, Connector debezium, ConnectionConfig login, TableName source) {
    static final String REPAIR_PAGE = MessageParts.REPAIR_OF_COPY;
    static final String MYSQL_PAGE = "docs/guides/change-data-capture.md#replicate-from-or-to-mysql";

    private static final String UNWRAP = "ExtractNewRecordState";
    /** Matches the options with which Debezium publishes other rows or topics than the table has. */
    private static final Pattern CHANGES_ROWS =
            Pattern.compile("column\\.(mask|truncate)\\..*|converters|post\\.processors"
                    + "|snapshot\\.select\\.statement\\.overrides|topic\\.(naming\\.strategy|delimiter)");
    /** With one of these options, a sink doesn't write a plain copy of the table. */
    private static final List<String> CHANGES_COPY =
            List.of("statements", "when.in", "delete.when.in", "routing.from", "pipeline", "http.api.url");

    /**
     * Returns all tables that the sink follows. With {@code topics.regex} they include the captured tables that have no
     * topic yet.
     */
    @SuppressWarnings("JdkObsolete") // only hitEnd tells whether a longer name could match
    static List<FollowedTable> all(Sink sink, List<Connector> connectors) {
        Set<String> topics = new LinkedHashSet<>(sink.topics());
        Pattern pattern = sink.topicPattern();
        for (CapturedTables source : sources(sink, connectors)) {
            Matcher beginning = pattern.matcher(source.topicPrefix());
            // The database is only asked if a topic that begins with this prefix could match the pattern.
            if (beginning.matches() || beginning.hitEnd()) {
                source.topics().stream()
                        .filter(pattern.asMatchPredicate())
                        .sorted()
                        .forEach(topics::add);
            }
        }
        return topics.stream().map(topic -> of(sink, topic, connectors)).toList();
    }

    private static List<CapturedTables> sources(Sink sink, List<Connector> connectors) {
        return connectors.stream()
                .filter(CapturedTables::areCapturedBy)
                .map(debezium -> new CapturedTables(debezium, sink.worker()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * Returns the table behind a topic. Throws with the reason if the connectors' options make the copy differ from the
     * table on purpose.
     */
    static FollowedTable of(Sink sink, String topic, List<Connector> connectors) {
        for (String option : CHANGES_COPY) {
            refuseIf(sink.settings().has(option), sink.name() + " has the option " + option);
        }
        refuseIf(sink.option("delete.mode").equalsIgnoreCase("soft"), sink.name() + " has delete.mode=soft");
        CapturedTables writer = writerOf(topic, sources(sink, connectors));
        Connector debezium = writer.debezium();
        for (String option : debezium.config().keySet()) {
            refuseIf(CHANGES_ROWS.matcher(option).matches(), debezium + " has the option " + option);
        }
        String skipped = debezium.written("skipped.operations");
        // The letters c, u and d stand for inserts, updates and deletes.
        refuseIf(skipped.matches(".*\\b[cud]\\b.*"), debezium + " leaves out changes by skipped.operations");
        boolean unwraps = debezium.transform(UNWRAP).isPresent()
                || sink.connector().transform(UNWRAP).isPresent();
        refuseIf(!unwraps, "no " + UNWRAP + " extracts the rows from the change events");
        boolean renames = !routed(debezium, topic, sink.worker()).equals(topic)
                || debezium.transform("RegexRouter").isPresent();
        refuseIf(renames, debezium + " renames its topics");
        List<String> parts =
                List.of(topic.substring(writer.topicPrefix().length()).split("\\.", -1));
        refuseIf(parts.size() != 2, topic + " specifies no PostgreSQL, MySQL or MariaDB table");
        TableName source = new TableName(parts, writer.login().database().identifiers());
        String routed = routed(sink.connector(), topic, sink.worker());
        return new FollowedTable(sink, topic, routed, debezium, writer.login(), source);
    }

    /** Returns the one connector that writes the topic. It removes the others from the given list. */
    private static CapturedTables writerOf(String topic, List<CapturedTables> sources) {
        sources.removeIf(each -> !topic.startsWith(each.topicPrefix()));
        if (sources.size() > 1) {
            // The connectors share a topic.prefix, so their lists of tables decide.
            sources.removeIf(each -> !CapturedTables.isIncluded(
                    each.patterns(), "table", topic.substring(each.topicPrefix().length())));
        }
        String fix = "; specify its source connector, by name or file, after the sink";
        refuseIf(sources.size() != 1, sources.size() + " Debezium connectors write " + topic + fix);
        return sources.get(0);
    }

    /**
     * Returns the topic's name after the connector's transforms. Throws if a transform does more than unwrap change
     * events or rename topics.
     */
    static String routed(Connector connector, String topic, WorkerConfig worker) {
        String routed = topic;
        for (String name : RawOptions.list(connector.config(), "transforms")) {
            Map<String, String> options = ConfigFiles.under("transforms." + name + ".", connector.config());
            String type = RawOptions.text(options, "type");
            if (type.endsWith("RegexRouter") && !options.containsKey("predicate")) {
                Map<String, String> router = worker.resolve(options);
                Matcher match = Pattern.compile(router.get("regex")).matcher(routed);
                routed = match.matches() ? match.replaceFirst(router.get("replacement")) : routed;
            } else if (!type.endsWith(UNWRAP)
                    || options.keySet().stream().anyMatch(key -> key.matches("route\\..*|drop\\.fields\\..*"))
                    || options.values().stream().anyMatch(value -> value.startsWith("rewrite"))) {
                throw notComparable("the transform " + name + " of " + connector + " may change or drop rows");
            }
        }
        return routed;
    }

    static void refuseIf(boolean condition, String reason) {
        if (condition) {
            throw notComparable(reason);
        }
    }

    static CommandException notComparable(String reason) {
        return CommandException.refused("the replica can't be compared with a source: " + reason);
    }

    /** Returns whether Debezium and the sink both hand on this column, and don't encode its bytes as text. */
    boolean carries(SqlTable.Column column) {
        List<String> fields = RawOptions.split(sink.option("fields.whitelist"));
        String binaryMode = debezium.config().getOrDefault("binary.handling.mode", "bytes");
        return CapturedTables.isIncluded(patterns(), "column", source + "." + column.name())
                && (fields.isEmpty() || fields.contains(column.name()))
                && (column.kind() != ValueKind.BYTES || binaryMode.equals("bytes"));
    }

    /** Returns whether {@code message.key.columns} names this table, whose records may then have any key. */
    boolean hasOtherKey() {
        return Stream.of(RawOptions.text(patterns(), "message.key.columns").split(";"))
                .map(entry -> entry.split(":", 2)[0].strip())
                .anyMatch(pattern -> CapturedTables.matches(source, pattern, "message.key.columns"));
    }

    private Map<String, String> patterns() {
        return new CapturedTables(debezium, sink.worker()).patterns();
    }

    /** Returns whether the sink takes its versions from the records' contents, so that a snapshot may repeat them. */
    boolean hasVersionsOfSource() {
        return sink.traits().hasVersionsOfProducer();
    }

    /**
     * Returns the advice on making Debezium publish all rows again. Deleting its offsets does that only if its snapshot
     * options allow it.
     */
    String snapshotAdvice() {
        String incremental = "let " + debezium + " take an incremental snapshot of " + source
                + ", and run verify --rows again (see " + REPAIR_PAGE + ")";
        if (!new DebeziumOptions(debezium.config()).snapshotMode().matches("initial|always|when_needed")
                || debezium.config().containsKey("snapshot.include.collection.list")) {
            return incremental + ". Deleting its offsets may send nothing, because of its options snapshot.*";
        }
        if (debezium.config().containsKey("signal.data.collection")) {
            return incremental;
        }
        return "take a new snapshot: PUT " + debezium.path("stop") + ", DELETE " + debezium.path("offsets") + ", PUT "
                + debezium.path("resume")
                + ". That sends all of its tables again, so if one of them is an outbox, follow " + REPAIR_PAGE
                + " instead. Rows that are deleted meanwhile stay in the replica, so then run verify --rows again";
    }
}
