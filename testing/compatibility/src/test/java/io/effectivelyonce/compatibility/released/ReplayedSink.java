package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.SampleConverters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A sink on the newest worker, with its topic and the outcomes of its events. */
final class ReplayedSink implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final WorkerVersion WORKER = WorkerVersion.V4_4;

    private final Servers servers;
    private final EventFlow flow;
    private final String name;
    private final Map<String, String> config;

    ReplayedSink(Servers servers, EventFlow flow, String name, Map<String, String> config) {
        this.servers = servers;
        this.flow = flow;
        this.name = name;
        this.config = config;
        servers.kafka().createTopic(config.get("topics"), 1);
    }

    void send(List<RecordedEvent> events) throws Exception {
        for (RecordedEvent event : events) {
            flow.send(config.get("topics"), event.key(), event.value(), event.headers());
        }
    }

    void start() {
        config.put("name", name);
        rest().put(name, withRequiredOptions(config));
    }

    /** The configurations that are stored beside the data lack the options that have no default. */
    static Map<String, String> withRequiredOptions(Map<String, String> stored) {
        Map<String, String> config = new TreeMap<>(SampleConverters.addedTo(stored));
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        if (config.containsKey("statements")) {
            config.put("preserve.key.order", "false");
        }
        return config;
    }

    /** Waits until this number of events has an outcome, and compares the outcomes with the expected ones. */
    void awaitOutcomes(List<RecordedEvent> events) throws IOException {
        rest().awaitRunning(name, LIMIT);
        await().atMost(LIMIT)
                .until(() ->
                        outcomes().values().stream().mapToLong(Long::longValue).sum() >= events.size());
        assertThat(outcomes())
                .as("records by outcome")
                .isEqualTo(
                        events.stream().collect(Collectors.groupingBy(RecordedEvent::outcome, Collectors.counting())));
    }

    /** The number of records for each outcome, without outcomes that didn't occur. */
    private Map<String, Long> outcomes() throws IOException {
        Map<String, Long> outcomes = new TreeMap<>();
        for (String outcome : List.of("applied", "duplicate", "stale", "filtered", "rejected")) {
            long count = servers.worker(WORKER)
                    .metrics()
                    .sum("*:type=plugins,connector=" + name + ",outcome=" + outcome + ",*", "records-total");
            if (count > 0) {
                outcomes.put(outcome, count);
            }
        }
        return outcomes;
    }

    /** Deletes the sink, because its metrics would affect the next test that monitors the workers. */
    @Override
    public void close() {
        rest().delete(name);
    }

    private ConnectRest rest() {
        return servers.worker(WORKER).rest();
    }
}
