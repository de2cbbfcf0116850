package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;

import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.outbox.OutboxEventRouter;
import io.effectivelyonce.sink.testing.FakePluginMetrics;
import io.effectivelyonce.source.config.SourceConfig;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Runs the task as Connect does. Events are told apart by their column {@code type}. */
final class SourceHarness implements SourceTaskContext, OffsetStorageReader, AutoCloseable {
    final PollingOutboxSourceTask task;

    private final FakePluginMetrics metrics = new FakePluginMetrics();
    private final Map<String, String> config;
    private Map<String, Object> offset;
    private String label = "type";

    SourceHarness(Map<String, String> config, Map<String, ?> offset) {
        this(config, offset, InstantSource.system());
    }

    SourceHarness(Map<String, String> config, Map<String, ?> offset, InstantSource clock) {
        this(config, offset, clock, MemoryPool.forPlugin());
    }

    SourceHarness(Map<String, String> config, Map<String, ?> offset, InstantSource clock, MemoryPool memory) {
        this.task = new PollingOutboxSourceTask(clock, memory);
        this.config = config;
        this.offset = Map.copyOf(offset);
        task.initialize(this);
        task.start(config);
    }

    static Map<String, String> config(DatabaseExtension database, String... keysAndValues) {
        Map<String, String> config = new HashMap<>(Map.of(
                "name",
                "relay",
                "connection.url",
                database.url(),
                "connection.user",
                database.server().user(),
                "connection.password",
                database.server().password(),
                "table.name",
                "outbox_event",
                "order.column",
                "created_at",
                "poll.interval.ms",
                "1",
                "retry.backoff.ms",
                "1",
                "retry.backoff.max.ms",
                "10",
                "transforms",
                "outbox"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            config.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return config;
    }

    /** Tells events apart by another column. */
    SourceHarness labelledBy(String column) {
        label = column;
        return this;
    }

    /** Polls until there are records, as after an outage. */
    List<SourceRecord> awaitRecords() {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(this::poll, records -> !records.isEmpty());
    }

    List<SourceRecord> poll() throws InterruptedException {
        return Objects.requireNonNullElse(task.poll(), List.of());
    }

    /** Commits the offset of a record without telling the task. */
    void store(SourceRecord record) {
        offset = Map.copyOf(record.sourceOffset());
    }

    /** Commits records with their offset, and returns their types. */
    List<String> confirm(List<SourceRecord> records) {
        for (SourceRecord record : records) {
            store(record);
            task.commitRecord(record, new RecordMetadata(new TopicPartition(record.topic(), 0), 0, 0, 0, 0, 0));
        }
        return records.stream()
                .map(record -> ((Struct) record.value()).getStruct("after").getString(label))
                .toList();
    }

    /** Publishes until a poll returns nothing. */
    List<String> drain() throws InterruptedException {
        List<String> types = new ArrayList<>();
        for (List<SourceRecord> records = poll(); !records.isEmpty(); records = poll()) {
            types.addAll(confirm(records));
        }
        return types;
    }

    /** Publishes until a poll returns nothing, and returns the records as the configured outbox-smt makes them. */
    List<SourceRecord> drainThroughTransform() throws InterruptedException {
        List<SourceRecord> events = new ArrayList<>();
        try (OutboxEventRouter<SourceRecord> router = new OutboxEventRouter<>()) {
            router.configure(SourceConfig.of(config).router().orElseThrow().options());
            for (List<SourceRecord> records = poll(); !records.isEmpty(); records = poll()) {
                records.forEach(record -> events.add(router.apply(record)));
                confirm(records);
            }
        }
        return events;
    }

    long metric(String name) {
        return metrics.value(name, "").orElseThrow().longValue();
    }

    @Override
    public Map<String, String> configs() {
        return config;
    }

    @Override
    public OffsetStorageReader offsetStorageReader() {
        return this;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return metrics;
    }

    @Override
    public <T> Map<String, Object> offset(Map<String, T> partition) {
        return offset;
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, this::offset));
    }

    @Override
    public void close() {
        task.stop();
    }

    static OutboxStatus status(Map<String, String> config) throws SQLException {
        try (OutboxInspector inspector = OutboxInspector.open(config)) {
            return inspector.status();
        }
    }
}
