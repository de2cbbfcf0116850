package io.effectivelyonce.benchmarks.es;

import io.effectivelyonce.localstack.connect.ConnectRest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The Elasticsearch sink, measured by its metrics of outcomes, from the first nonzero count to the full count.
 *
 * @param before fills the index before the run
 */
record SinkConnector(String name, int documents, Map<String, String> config, Before before) implements Candidate {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(50);

    /** Writes documents to the empty index. */
    interface Before {
        void fill(BenchmarkEnvironment environment) throws InterruptedException;
    }

    @Override
    public Throughput run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.clear();
        before.fill(environment);
        String connector = name.replaceAll("[^a-z]+", "-") + "-" + round;
        ConnectRest rest = environment.worker().rest();
        Map<String, String> whole = new LinkedHashMap<>(config);
        whole.put("connection.url", environment.stack().elasticsearch().url());
        rest.put(connector, whole);
        try {
            return pace(environment, connector);
        } finally {
            rest.delete(connector);
        }
    }

    private Throughput pace(BenchmarkEnvironment environment, String connector) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        Throughput.Reading first = null;
        long firstCount = 0;
        while (System.nanoTime() < end) {
            long count = environment
                    .worker()
                    .metrics()
                    .sum("kafka.connect:type=plugins,connector=" + connector + ",outcome=*,*", "records-total");
            if (count > 0) {
                Throughput.Reading now = environment.read();
                if (first == null) {
                    first = now;
                    firstCount = count;
                }
                if (count >= documents) {
                    return first.to(now, count - firstCount);
                }
            }
            Thread.sleep(POLL.toMillis());
        }
        throw new IllegalStateException(connector + " has not written everything after " + LIMIT + ": "
                + environment.worker().rest().status(connector));
    }
}
