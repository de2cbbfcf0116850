package io.effectivelyonce.benchmarks.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.WorkerMetrics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Gives the tasks of one worker a backlog while all targets are down, and then brings the targets back. Two fifths of
 * the tasks belong to the JDBC sink, and a fifth each to the two other sinks and to sources. All have the default
 * limits. The run fails if a task fails, if the REST API doesn't respond, or if an order doesn't have its effect once.
 */
final class OutageRun {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(250);

    /**
     * The measurements. Each heap is the number of bytes that a full collection has left.
     *
     * @param counted the bytes that the tasks of each sink have counted during the outage
     * @param allowed the sum of the limits of those tasks
     * @param collections the time of all garbage collections
     */
    record Result(
            long emptyHeap,
            long idleHeap,
            long outageHeap,
            long finalHeap,
            Map<String, Long> counted,
            Map<String, Long> allowed,
            Duration slowestRest,
            Duration recovery,
            Duration collections,
            int threads,
            int connections) {}

    private final LocalStack stack;
    private final ConnectRest rest;
    private final WorkerMetrics metrics;
    private final int fifth;
    private final int partitions;
    private final int orders;
    private Set<String> sinks = Set.of();
    private Duration slowestRest = Duration.ZERO;

    OutageRun(LocalStack stack, int tasks, int partitions, int orders) {
        if (tasks < 5 || tasks % 5 != 0 || partitions < tasks / 5 * 2) {
            throw new IllegalArgumentException(
                    "The tasks must be a multiple of 5, and the two fifths that write to the database need a partition each");
        }
        this.stack = stack;
        this.rest = stack.connect().rest();
        this.metrics = stack.connect().metrics();
        this.fifth = tasks / 5;
        this.partitions = partitions;
        this.orders = orders;
    }

    Result run() throws Exception {
        long emptyHeap = metrics.liveHeap();
        stack.kafka().createTopic(Outboxes.TOPIC, partitions);
        Outboxes outboxes = new Outboxes(stack, fifth);
        try (Targets targets = new Targets(stack)) {
            start(outboxes, targets);
            long idleHeap = metrics.liveHeap();
            beginOutage(outboxes, targets);
            Map<String, Long> counted;
            long outageHeap;
            // The heap can be compared with the count only if no task has taken records in between.
            do {
                counted = bySink("pending-bytes");
                outageHeap = metrics.liveHeap();
            } while (!counted.equals(bySink("pending-bytes")));
            System.out.printf("the live heap is %,d MB%n", outageHeap >> 20);
            Map<String, Long> allowed = bySink("pending-bytes-limit");
            targets.restore();
            Duration recovery = await(
                    "every order has its outcomes",
                    () -> Collections.min(bySink("records-total").values()) >= orders);
            targets.requireEachOnce(orders);
            return new Result(
                    emptyHeap,
                    idleHeap,
                    outageHeap,
                    metrics.liveHeap(),
                    counted,
                    allowed,
                    slowestRest,
                    recovery,
                    Duration.ofMillis(metrics.sum("java.lang:type=GarbageCollector,*", "CollectionTime")),
                    (int) metrics.sum("java.lang:type=Threading", "PeakThreadCount"),
                    targets.connections());
        }
    }

    private void start(Outboxes outboxes, Targets targets) throws Exception {
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>(targets.connectors(fifth));
        sinks = Set.copyOf(connectors.keySet());
        connectors.putAll(outboxes.connectors());
        connectors.forEach(rest::put);
        connectors.keySet().forEach(name -> rest.awaitRunning(name, LIMIT));
    }

    /** Most orders are in Kafka when the sinks resume, so that their polls are full. The sources then add the rest. */
    private void beginOutage(Outboxes outboxes, Targets targets) throws Exception {
        int backlog = orders * 4 / 5;
        sinks.forEach(rest::pause);
        outboxes.insert(0, backlog);
        await("the backlog is in Kafka", () -> sum("connector=source-*", "rows-published-total") >= backlog);
        targets.disconnect();
        sinks.forEach(rest::requestResume);
        outboxes.insert(backlog, orders);
        await("the other orders are in Kafka", () -> sum("connector=source-*", "rows-published-total") >= orders);
        await(
                "every sink task waits for its target",
                () -> bySink("waiting").values().stream()
                                .mapToLong(Long::longValue)
                                .sum()
                        == 4L * fifth);
        await("the tasks take no more records", () -> {
            Map<String, Long> before = bySink("pending-bytes");
            // No metric shows that a task has paused. If a poll takes longer than this, the run measures a
            // task that is not yet full, but its heap is still compared with its count of that moment.
            Thread.sleep(2_000);
            return bySink("pending-bytes").equals(before);
        });
    }

    private Map<String, Long> bySink(String metric) throws IOException {
        Map<String, Long> sums = new LinkedHashMap<>();
        for (String sink : sinks.stream().sorted().toList()) {
            sums.put(sink, sum("connector=" + sink, metric));
        }
        return sums;
    }

    private long sum(String tag, String metric) throws IOException {
        return metrics.sum("kafka.connect:type=plugins," + tag + ",*", metric);
    }

    private Duration await(String state, Callable<Boolean> reached) throws Exception {
        Instant began = Instant.now();
        do {
            if (Instant.now().isAfter(began.plus(LIMIT))) {
                throw new IllegalStateException("Waited in vain until " + state + "; see " + stack.logs());
            }
            Thread.sleep(BETWEEN_CHECKS.toMillis());
            sinks.forEach(this::requireNoFailure);
        } while (!reached.call());
        Duration took = Duration.between(began, Instant.now());
        System.out.println("after " + took.toSeconds() + " s " + state);
        return took;
    }

    private void requireNoFailure(String connector) {
        Instant asked = Instant.now();
        JsonNode status = rest.status(connector);
        slowestRest = Collections.max(List.of(slowestRest, Duration.between(asked, Instant.now())));
        if (status.findValuesAsText("state").contains("FAILED")) {
            throw new IllegalStateException(connector + " has failed: " + status.findValue("trace"));
        }
    }
}
