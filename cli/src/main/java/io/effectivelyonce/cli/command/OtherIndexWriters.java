package io.effectivelyonce.cli.command;

import static io.effectivelyonce.cli.connect.ConnectorKind.ELASTICSEARCH_SINK;
import static io.effectivelyonce.cli.connect.ConnectorKind.OTHER_SEARCH_SINK;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.inspect.SearchCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds other connectors that may write to an index, based on the index options of the Elasticsearch and OpenSearch
 * sinks.
 */
final class OtherIndexWriters {
    private static final Set<ConnectorKind> SEARCH_SINKS = Set.of(ELASTICSEARCH_SINK, OTHER_SEARCH_SINK);
    private static final String UNWRAP = "io.debezium.transforms.ExtractNewRecordState";

    private OtherIndexWriters() {}

    /**
     * @param names the index's name and its aliases
     * @param uuid distinguishes the index from an index of the same name in another cluster
     */
    static List<String> of(Set<String> names, String uuid, String except, Cluster cluster) {
        return cluster.connect().connectors().stream()
                .filter(other -> !other.name().equals(except))
                .filter(other -> SEARCH_SINKS.contains(other.kind()))
                .filter(other -> names.stream()
                        .anyMatch(name -> mayWrite(other.config(), name)
                                && cluster.asSink(other)
                                        .map(sink -> !namesOnlyOthers(sink, name) && reaches(sink, name, uuid))
                                        .orElse(true)))
                .map(Connector::name)
                .toList();
    }

    private static boolean mayWrite(Map<String, String> config, String index) {
        if (RawOptions.list(config, "topic.index.map").stream().anyMatch(pair -> pair.endsWith(":" + index))) {
            return true;
        }
        String format = config.getOrDefault("index.name.format", "${topic}").strip();
        String topics = config.containsKey("transforms") || !config.containsKey("topics")
                ? config.containsKey("transforms") ? ".*" : config.getOrDefault("topics.regex", ".*")
                : RawOptions.list(config, "topics").stream().map(Pattern::quote).collect(Collectors.joining("|"));
        String pattern = Pattern.compile("\\$\\{[^}]*}|[^$]+|\\$")
                .matcher(format)
                .results()
                .map(MatchResult::group)
                .map(part -> part.equals("${topic}")
                        ? "(?:" + topics + ")"
                        : part.startsWith("${") ? ".*" : Pattern.quote(part))
                .collect(Collectors.joining());
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(index).matches();
    }

    /** Returns whether the sink lists its topics, keeps their names, and gives each of them another index. */
    private static boolean namesOnlyOthers(Sink other, String index) {
        Map<String, String> config = other.connector().config();
        boolean keepsTopics = RawOptions.list(config, "transforms").stream()
                .map(name -> "transforms." + name + ".")
                .allMatch(prefix -> RawOptions.text(config, prefix + "type").equals(UNWRAP)
                        && !config.containsKey(prefix + "route.by.field"));
        Predicate<String> hasOtherIndex =
                topic -> !other.targetOf(topic).orElse(List.of(index)).contains(index);
        return keepsTopics
                && other.settings().has("topics")
                && other.check("the indices", () -> other.topics().stream().allMatch(hasOtherIndex), false);
    }

    /**
     * Returns whether the other sink's cluster has this very index. A cluster that can't be queried is assumed to have
     * it.
     */
    private static boolean reaches(Sink other, String name, String uuid) {
        Predicate<SearchCluster> hasIndex = search -> search.ask("GET", IndexMove.path(name) + "/_settings", "")
                .toString()
                .contains(uuid);
        return other.check(
                "the cluster",
                () -> other.inspector().cluster().filter(hasIndex).isPresent(),
                true);
    }
}
