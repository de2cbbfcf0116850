package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.sink.testing.FakePluginMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Runs the task of the packaged source without a worker. */
final class PackagedSource implements SourceTaskContext, OffsetStorageReader, AutoCloseable {
    /** The key under which Connect keeps the offsets of the release. */
    private static final Map<String, String> PARTITION = Map.of("source", "outbox");

    private final FakePluginMetrics metrics = new FakePluginMetrics();
    private final Map<String, String> config;
    private final Map<String, Object> offset;
    private final SourceTask task;

    /** Validates the options and starts a task with them, which finds this offset committed. */
    PackagedSource(SourceConnector connector, Map<String, String> options, Map<String, Object> offset)
            throws ReflectiveOperationException {
        assertThat(errors(connector, options)).isEmpty();
        connector.start(options);
        this.config = connector.taskConfigs(1).get(0);
        this.offset = offset;
        this.task = (SourceTask) connector.taskClass().getConstructor().newInstance();
        connector.stop();
        task.initialize(this);
        task.start(config);
    }

    static List<String> errors(Connector connector, Map<String, String> options) {
        return connector.validate(options).configValues().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    /** The row that a record is made of. */
    static Struct row(SourceRecord record) {
        return ((Struct) record.value()).getStruct("after");
    }

    List<SourceRecord> poll() throws InterruptedException {
        return Objects.requireNonNullElse(task.poll(), List.of());
    }

    /** Polls and confirms records until the condition holds, and returns them. */
    List<SourceRecord> publishUntil(Callable<Boolean> done) {
        List<SourceRecord> published = new ArrayList<>();
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            for (SourceRecord record : poll()) {
                assertThat(record.sourceOffset()).isNotEmpty();
                task.commitRecord(record, new RecordMetadata(new TopicPartition(record.topic(), 0), 0, 0, 0, 0, 0));
                published.add(record);
            }
            return done.call();
        });
        return published;
    }

    List<String> metricNames() {
        return metrics.names().stream()
                .map(metric -> metric.name() + " " + metric.tags())
                .sorted()
                .toList();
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
        return partition.equals(PARTITION) ? offset : Map.of();
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, this::offset));
    }

    @Override
    public void close() {
        task.stop();
    }
}
