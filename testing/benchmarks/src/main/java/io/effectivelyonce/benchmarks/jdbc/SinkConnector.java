package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.connect.ConnectRest;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The JDBC sink or Debezium's, measured by the rows that it commits.
 *
 * @param table the table whose rows are counted
 * @param roundTripMillis the round-trip time to the database
 */
record SinkConnector(String name, String table, Topic topic, int roundTripMillis, Map<String, String> config)
        implements Candidate {
    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(250);

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(this);
    }

    int events() {
        return topic.events();
    }

    /** The simple name of the converter for values. */
    String converter() {
        return config.get("value.converter").replaceFirst(".*[.]", "");
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.clear();
        return deliver(environment, name + "-" + round);
    }

    double deliver(BenchmarkEnvironment environment, String connector) throws Exception {
        return deliver(environment, connector, events());
    }

    /** Runs the connector until its table has this number of rows, and returns the rows per second. */
    double deliver(BenchmarkEnvironment environment, String connector, long rows) throws Exception {
        return deliver(environment, connector, rows, "true");
    }

    /** Does the same, but waits for this number of rows that meet the condition. */
    double deliver(BenchmarkEnvironment environment, String connector, long rows, String condition) throws Exception {
        ConnectRest rest = environment.workers().of(config).rest();
        rest.put(connector, whole(environment, connector));
        try {
            rest.awaitRunning(connector, START);
            awaitRows(environment, connector, rows, condition);
            return environment.ratePerSecond(table);
        } finally {
            rest.delete(connector);
        }
    }

    Map<String, String> whole(BenchmarkEnvironment environment, String connector) throws IOException {
        Map<String, String> whole = new LinkedHashMap<>(config);
        whole.put("topics", String.join(",", topic.form().topics(topic.name())));
        whole.putIfAbsent("dedupe.consumer", connector);
        String user = config.containsKey("primary.key.mode") ? "connection.username" : "connection.user";
        whole.putIfAbsent(user, environment.server().user());
        whole.put("connection.password", environment.server().password());
        whole.put("connection.url", environment.jdbcUrl(roundTripMillis) + whole.getOrDefault("connection.url", ""));
        return whole;
    }

    /**
     * Waits until all rows are written. The rows are only counted when the writes have stopped, because counting would
     * slow down the sink.
     */
    private void awaitRows(BenchmarkEnvironment environment, String connector, long rows, String condition)
            throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        long before = -1;
        while (true) {
            long size = environment.growth();
            if (size == before) {
                if (environment.number("select count(*) from " + table + " where " + condition) >= rows) {
                    return;
                }
                // This ends the run at once if a task has failed.
                environment.workers().of(config).rest().awaitRunning(connector, START);
            }
            before = size;
            if (System.nanoTime() > end) {
                throw new IllegalStateException(connector + " has not written everything after " + LIMIT + ": "
                        + environment.workers().of(config).rest().status(connector));
            }
            Thread.sleep(POLL.toMillis());
        }
    }
}
