package io.effectivelyonce.benchmarks.overload;

import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** One connector and its slow server, watched through the connector's metrics. */
final class Trial {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofMillis(250);

    /**
     * What was measured.
     *
     * @param goodput the confirmed records as a share of the server's capacity, from the first success after the first
     *     time-outs on
     * @param goodputFromStart the same including the work that was sent before the first time-out
     * @param recoverySeconds from when the server is fast until all tasks may have as much in flight as at their start
     */
    record Result(double goodput, double goodputFromStart, double recoverySeconds) {}

    private final ConnectWorker worker;
    private final String name;
    private final int tasks;

    Trial(ConnectWorker worker, String name, int tasks) {
        this.worker = worker;
        this.name = name;
        this.tasks = tasks;
    }

    /** Creates the connector, whose topic must exist and be empty, and returns the sum of its tasks' limits. */
    long start(SlowServer server) throws Exception {
        Map<String, String> config = new HashMap<>(server.sinkOptions());
        config.putAll(Map.of(
                "topics",
                name,
                "tasks.max",
                Integer.toString(tasks),
                "key.converter",
                "org.apache.kafka.connect.storage.StringConverter",
                "value.converter",
                "io.effectivelyonce.sink.json.ExactJsonConverter"));
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("header.converter", "org.apache.kafka.connect.storage.StringConverter");
        worker.rest().put(name, config);
        await(
                "all tasks have their partitions",
                () -> worker.metrics()
                                        .sum(
                                                "kafka.connect:type=sink-task-metrics,connector=" + name + ",*",
                                                "partition-count")
                                == OverloadBench.PARTITIONS
                        && worker.rest().status(name).findValuesAsText("state").stream()
                                        .filter("RUNNING"::equals)
                                        .count()
                                == tasks + 1);
        return limit();
    }

    /** Measures from when the topic gets its records. */
    Result run(SlowServer server, long ceiling, Duration length) throws Exception {
        long start = System.nanoTime();
        if (server.needsLessWork()) {
            await("the first time-outs", () -> limit() < ceiling);
        }
        long atTimeOut = confirmed();
        await("the next success", () -> confirmed() > atTimeOut);
        long steady = System.nanoTime();
        long before = confirmed();
        TimeUnit.NANOSECONDS.sleep(length.toNanos());
        long after = confirmed();
        double seconds = secondsSince(steady);
        double secondsFromStart = secondsSince(start);
        double capacity = server.capacity();

        server.becomeFast();
        long fast = System.nanoTime();
        await("the limit is back at its ceiling", () -> limit() == ceiling);
        double recovery = secondsSince(fast);
        worker.rest().delete(name);
        Result result = new Result(
                (double) (after - before) / seconds / capacity, (double) after / secondsFromStart / capacity, recovery);
        System.out.printf("%-20s %s%n", name, result);
        return result;
    }

    private long limit() throws IOException {
        return metric("in-flight-limit");
    }

    private long confirmed() throws IOException {
        return metric("records-total");
    }

    private long metric(String attribute) throws IOException {
        return worker.metrics().sum("kafka.connect:type=plugins,connector=" + name + ",*", attribute);
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (secondsSince(start) > PATIENCE.toSeconds()) {
                throw new IllegalStateException(name + " has waited in vain for: " + what + "; see " + worker.log());
            }
            TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
        }
        System.out.printf("%-20s %s, after %.0f s%n", name, what, secondsSince(start));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
