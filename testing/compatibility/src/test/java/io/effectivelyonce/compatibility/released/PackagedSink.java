package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Runs the task of a packaged sink without a worker. */
record PackagedSink(Callable<Object> connectors) {
    static final String TOPIC = "released";

    /** The timestamp of all records, shortly before the releases wrote them. */
    static final long CREATED = Instant.parse("2026-12-25T05:00:00Z").toEpochMilli();

    private static final Map<String, String> COMMON = Map.of(
            "name",
            "released",
            "topics",
            TOPIC,
            "consumer.override.isolation.level",
            "read_committed",
            "errors.tolerance",
            "all",
            "errors.deadletterqueue.context.headers.enable",
            "true",
            "errors.deadletterqueue.topic.name",
            "dead-letters");

    /** Validates the options and starts a task with them. */
    SinkTaskHarness start(Map<String, String> options) throws Exception {
        return start(options, new FakeCluster());
    }

    /** The same for a task that can read this cluster's records again. */
    SinkTaskHarness start(Map<String, String> options, FakeCluster cluster) throws Exception {
        assertThat(errors(options)).isEmpty();
        Map<String, String> config = withCommon(options);
        Connector connector = (Connector) connectors.call();
        connector.start(config);
        try {
            SinkTask task = (SinkTask) connector.taskClass().getConstructor().newInstance();
            return SinkTaskHarness.start(
                    () -> task, new FakeSinkTaskContext(connector.taskConfigs(1).get(0), cluster));
        } finally {
            connector.stop();
        }
    }

    /** Returns the validation errors of these options. */
    List<String> errors(Map<String, String> options) throws Exception {
        return PackagedSource.errors((Connector) connectors.call(), withCommon(options));
    }

    private static Map<String, String> withCommon(Map<String, String> options) {
        Map<String, String> config = new HashMap<>(COMMON);
        config.putAll(options);
        return ReadCommitted.addedTo(config);
    }

    /** A record whose event id ends in this number. */
    static SinkRecord record(long offset, int event, String key, SchemaAndValue value) {
        return record(offset, event, key, value, CREATED);
    }

    static SinkRecord record(long offset, int event, String key, SchemaAndValue value, long timestamp) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("id", "0193df2a-6c00-7000-8000-%012d".formatted(event));
        headers.addString("eventType", "OrderPaid");
        return new SinkRecord(
                TOPIC,
                0,
                Schema.STRING_SCHEMA,
                key,
                value.schema(),
                value.value(),
                offset,
                timestamp,
                TimestampType.CREATE_TIME,
                headers);
    }

    /** An event for each of these orders, from offset 0 on. */
    static List<SinkRecord> orders(int... numbers) {
        return IntStream.range(0, numbers.length)
                .mapToObj(i -> record(
                        i, numbers[i], "order-" + numbers[i], new SchemaAndValue(null, Map.of("order", numbers[i]))))
                .toList();
    }
}
