package io.effectivelyonce.cli.verify;

import static io.effectivelyonce.cli.connect.ConnectorKind.DEBEZIUM_MYSQL;
import static io.effectivelyonce.cli.connect.ConnectorKind.DEBEZIUM_POSTGRES;
import static io.effectivelyonce.cli.connect.ConnectorKind.OTHER_DEBEZIUM;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.OnDemandConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The tables whose changes a Debezium connector publishes, according to its include and exclude lists, and the names of
 * their topics.
 */
public record CapturedTables(Connector debezium, WorkerConfig worker) {
    private static final Pattern PATTERN_OPTIONS = Pattern.compile(".*\\.(in|ex)clude\\.list|message\\.key\\.columns");

    /**
     * Returns whether the connector is Debezium and publishes the changes of ordinary tables, as opposed to the events
     * of an outbox.
     */
    static boolean areCapturedBy(Connector connector) {
        return Set.of(DEBEZIUM_POSTGRES, DEBEZIUM_MYSQL, OTHER_DEBEZIUM).contains(connector.kind())
                && !connector.readsOutbox();
    }

    /** Returns the topics of all tables that these connectors capture, as far as their databases can be asked. */
    public static Set<String> topicsOf(List<Connector> connectors, Cluster cluster) {
        Set<String> topics = new HashSet<>();
        for (Connector each :
                connectors.stream().filter(CapturedTables::areCapturedBy).toList()) {
            Supplier<List<String>> routed = () -> new CapturedTables(each, cluster.worker())
                    .topics().stream()
                            .map(topic -> CommandException.valueOr(
                                    () -> FollowedTable.routed(each, topic, cluster.worker()), topic))
                            .toList();
            topics.addAll(cluster.report().check("the tables of " + each, routed, List.of()));
        }
        return topics;
    }

    /**
     * Returns whether a name is included by Debezium's lists for its kind, such as {@code table.include.list} and
     * {@code table.exclude.list}.
     */
    static boolean isIncluded(Map<String, String> options, String kind, Object name) {
        Predicate<String> matches =
                pattern -> matches(name, pattern, kind + ".include.list or " + kind + ".exclude.list");
        List<String> included = RawOptions.list(options, kind + ".include.list");
        return (included.isEmpty() || included.stream().anyMatch(matches))
                && RawOptions.list(options, kind + ".exclude.list").stream().noneMatch(matches);
    }

    /** @param origin the name of the option, because a pattern from a config provider must not be printed */
    static boolean matches(Object name, String pattern, String origin) {
        try {
            return name.toString().matches("(?i)" + pattern);
        } catch (PatternSyntaxException e) {
            throw new CommandException("a pattern in " + origin + " can't be read here (" + e.getDescription()
                    + "); write it without commas");
        }
    }

    /** Returns the options that have patterns, with their references resolved. This needs no other secret. */
    Map<String, String> patterns() {
        Map<String, String> options = new HashMap<>(debezium.config());
        options.keySet().removeIf(PATTERN_OPTIONS.asMatchPredicate().negate());
        return worker.resolve(options);
    }

    String topicPrefix() {
        return worker.resolve("topic.prefix", debezium.written("topic.prefix")) + ".";
    }

    ConnectionConfig login() {
        return SourceDatabase.login(debezium, worker)
                .orElseThrow(
                        () -> FollowedTable.notComparable(debezium + " reads neither PostgreSQL, MySQL nor MariaDB"));
    }

    /**
     * Queries the database for the captured tables, and returns the names that their topics have before any transform.
     */
    List<String> topics() {
        Map<String, String> options = patterns();
        try (OnDemandConnection database = new OnDemandConnection(login())) {
            return SqlTable.names(database, login().database()).stream()
                    .filter(table -> isIncluded(options, "table", table))
                    .filter(table -> isIncluded(options, "schema", table.parts().get(0)))
                    .filter(table ->
                            isIncluded(options, "database", table.parts().get(0)))
                    .map(table -> topicPrefix() + table)
                    .toList();
        }
    }
}
