package io.effectivelyonce.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.DataStreams;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Queries the search server to find out why a waiting record's index doesn't accept writes. */
final class IndexHealth {
    /** With {@code local}, a node responds although its cluster has no master. */
    private static final String SETTINGS = "?flat_settings=true&local=true&filter_path=*.settings,*.aliases";

    private static final Pattern READS_RECORD = Pattern.compile("\\$\\{\\s*(key|value|header)\\b");

    private IndexHealth() {}

    /** Returns empty if the index's settings show no reason, or can't be read from this machine. */
    static Optional<Health> of(Sink sink, ConsumerRecord<byte[], byte[]> waiting) {
        return sink.check(
                "the index",
                () -> sink.records()
                        .decode(waiting)
                        .flatMap(sink.inspector()::index)
                        .flatMap(index -> settings(sink, index)
                                .flatMap(settings -> explain(describe(sink, index, waiting), settings))),
                Optional.empty());
    }

    /** The name of an index can contain values of the record, which are not printed. */
    private static String describe(Sink sink, String index, ConsumerRecord<byte[], byte[]> record) {
        boolean hasValues = sink.connector().config().values().stream().anyMatch(READS_RECORD.asPredicate());
        return hasValues ? "of record " + RecordPosition.of(record) : index;
    }

    private static Optional<JsonNode> settings(Sink sink, String index) {
        String path = "/" + URLEncoder.encode(index, UTF_8) + SETTINGS;
        return sink.inspector()
                .cluster()
                .flatMap(cluster -> cluster.ask("GET", path, ""))
                .flatMap(indices -> writeIndex(index, new ObjectMapper().valueToTree(indices)));
    }

    /** An alias or a data stream also has older indices, whose blocks stop no write. */
    private static Optional<JsonNode> writeIndex(String name, JsonNode indices) {
        Comparator<String> order = Comparator.comparing((String index) ->
                        isSet(indices.path(index).path("aliases").path(name), "is_write_index"))
                .thenComparingLong(index -> DataStreams.generation(name, index))
                .thenComparingLong(index ->
                        indices.path(index).at("/settings/index.creation_date").asLong());
        return indices.propertyStream().map(Map.Entry::getKey).max(order).map(indices::path);
    }

    /** Only an index that somebody has made read-only gets the advice to reject its records, as the others recover. */
    private static Optional<Health> explain(String index, JsonNode settings) {
        if (isSet(settings, "index.blocks.read_only_allow_delete")) {
            return Optional.of(
                    Health.stuck(
                            "the index " + index
                                    + " has the block read_only_allow_delete, as when a disk is nearly full",
                            "free space on the server's disks; the server then lifts the block, and the task continues on its own"));
        }
        if (isSet(settings, "index.verified_before_close")) {
            return Optional.of(
                    Health.stuck("the index " + index + " is closed", "open it; the task continues on its own"));
        }
        if (isSet(settings, "index.blocks.write") || isSet(settings, "index.blocks.read_only")) {
            return Optional.of(Health.stuck(
                    "the index " + index + " is read-only, and its records can delay other indices",
                    "remove its block. If the index is to stay read-only, set unavailable.index.timeout.ms, with"
                            + " errors.tolerance=all and a dead letter queue, which then receives its records, and"
                            + " also all other records while a disk is full"));
        }
        return Optional.empty();
    }

    private static boolean isSet(JsonNode settings, String name) {
        return settings.findValuesAsText(name).contains("true");
    }
}
