package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A second delivery of the same events with the same consumer name, so all of them are duplicates. */
record Redelivery(String name, SinkConnector first) implements Candidate {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(50);

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(first);
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        String consumer = name + "-" + round;
        Map<String, String> config = new HashMap<>(first.config());
        config.put("dedupe.consumer", consumer);
        new SinkConnector(name + "-first", first.table(), first.topic(), 0, config).run(environment, round);
        config.put("previous.name", name + "-first-" + round);
        SinkConnector again = new SinkConnector(name, first.table(), first.topic(), 0, config);
        ConnectWorker worker = environment.workers().of(config);
        worker.rest().put(consumer, again.whole(environment, consumer));
        try {
            return rate(worker, consumer);
        } finally {
            worker.rest().delete(consumer);
        }
    }

    /** Measures the rate by the sink's metric of duplicates, from the first nonzero count to the full count. */
    private double rate(ConnectWorker worker, String connector) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        long firstSeen = 0;
        long firstCount = 0;
        while (System.nanoTime() < end) {
            long count = worker.metrics()
                    .sum("kafka.connect:type=plugins,connector=" + connector + ",outcome=duplicate,*", "records-total");
            long now = System.nanoTime();
            if (count > 0 && firstCount == 0) {
                firstSeen = now;
                firstCount = count;
            }
            if (count >= first.events()) {
                return (count - firstCount) * 1e9 / (now - firstSeen);
            }
            Thread.sleep(POLL.toMillis());
        }
        throw new IllegalStateException(connector + " has not seen all duplicates after " + LIMIT);
    }
}
