package io.effectivelyonce.benchmarks.http;

import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The HTTP sink with its defaults. */
final class SinkConnector {
    private final LocalStack stack;
    private final Receiver receiver;
    private final String topic;
    private int runs;

    SinkConnector(LocalStack stack, Receiver receiver, String topic) {
        this.stack = stack;
        this.receiver = receiver;
        this.topic = topic;
    }

    /**
     * Sends the requests, and returns the requests per second.
     *
     * @param keys whether the sink sends idempotency keys
     * @param table whether the sink has a delivery table
     */
    double run(Build build, Duration delay, int requests, boolean keys, boolean table) throws Exception {
        String name = "http-" + ++runs;
        Receiver.Measurement measurement = receiver.begin(delay, requests);
        Map<String, String> config = new HashMap<>(Map.of(
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "topics", topic,
                "consumer.override.isolation.level", "read_committed",
                "tasks.max", "1",
                "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                "header.converter", "org.apache.kafka.connect.storage.StringConverter",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                "http.api.url", measurement.url()));
        if (table) {
            Database database = stack.postgres().database("deliveries_" + build.index());
            config.put("delivery.table", "deliveries");
            config.put("delivery.consumer", name);
            config.put("behavior.on.unknown", "fail");
            config.put("delivery.connection.url", database.jdbcUrl());
            config.put("delivery.connection.user", stack.postgres().user());
            config.put("delivery.connection.password", stack.postgres().password());
        }
        if (keys) {
            config.put("idempotency.key.header", "Idempotency-Key");
        }
        config.put("key.window.ms", "86400000");
        config.put("behavior.on.too.old", "apply");
        config.put("accept.risks", "repeated-requests");
        ConnectRest rest = stack.workers().get(build.index()).rest();
        rest.put(name, config);
        try {
            return measurement.await();
        } finally {
            rest.stop(name); // waits for the task, which would slow down the next candidate
            rest.delete(name);
        }
    }
}
