package io.effectivelyonce.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.core.config.RawOptions;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An offset of a Debezium connector for PostgreSQL.
 *
 * @param time the commit time of the last published transaction, or the time at which a table's snapshot began
 * @param lsn the position in the write-ahead log, which also moves within a transaction
 */
record DebeziumOffset(Instant time, long lsn, boolean isInSnapshot) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Returns the offsets that the connector has committed since the given time. If only the REST API can tell, it
     * returns the newest offset, however old that is.
     *
     * <p>The REST API is the second choice, because with exactly-once support each request makes the worker read its
     * whole offsets topic, and wait for the open transaction of any stuck source.
     */
    static List<DebeziumOffset> committed(Connector connector, Cluster cluster, Instant since) {
        Optional<List<JsonNode>> recent =
                CommandException.valueOr(() -> read(connector, cluster, since), Optional.empty());
        if (recent.isPresent()) {
            return among(recent.get()).toList();
        }
        // Connect also keeps the last offset of each earlier topic.prefix.
        return among(cluster.connect().offsets(connector.name()))
                .max(Comparator.comparing(DebeziumOffset::time))
                .stream()
                .toList();
    }

    private static Stream<DebeziumOffset> among(List<JsonNode> offsets) {
        return offsets.stream()
                .filter(offset -> offset.has("ts_usec"))
                .map(offset -> new DebeziumOffset(
                        Instant.EPOCH.plus(offset.path("ts_usec").asLong(), ChronoUnit.MICROS),
                        offset.path("lsn").asLong(),
                        offset.has("snapshot")
                                && !offset.path("last_snapshot_record").asBoolean()));
    }

    /**
     * Reads the worker's offsets topic, which also gets the offsets of a connector that has a separate offsets topic.
     * Returns empty if that topic isn't known, or isn't granted to the operator.
     */
    private static Optional<List<JsonNode>> read(Connector connector, Cluster cluster, Instant since) {
        String topic = RawOptions.text(cluster.worker().under("offset.storage."), "topic");
        if (topic.isEmpty() || cluster.usesOperatorCredentials()) {
            return Optional.empty();
        }
        TopicReader reader = cluster.reader(cluster.logins().worker().with("isolation.level", "read_uncommitted"));
        List<JsonNode> offsets = new ArrayList<>();
        List<OffsetRange> ranges = reader.ranges(List.of(topic), since);
        reader.forEach(ranges, record -> {
            if (parse(record.key()).path(0).asText().equals(connector.name())) {
                offsets.add(parse(record.value()));
            }
        });
        return ranges.isEmpty() ? Optional.empty() : Optional.of(offsets);
    }

    private static JsonNode parse(byte[] json) {
        try {
            return json == null ? MissingNode.getInstance() : JSON.readTree(json);
        } catch (IOException e) {
            // Connect ignores such a record too.
            return MissingNode.getInstance();
        }
    }
}
