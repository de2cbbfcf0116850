package io.effectivelyonce.compatibility.released;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.PostgresVersion;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.database.Database;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The topic, the database and the configuration of a sink that the command is asked about. */
final class OperatedSink {
    static final Duration LIMIT = Duration.ofMinutes(3);

    final String name;
    final Map<String, String> config = new TreeMap<>();
    private final Servers servers;

    OperatedSink(Servers servers, Plugin plugin, String name) {
        this.servers = servers;
        this.name = name;
        config.putAll(Map.of("connector.class", plugin.type(), "name", name, "topics", name));
        config.put("consumer.override.isolation.level", "read_committed");
        config.putAll(SampleConverters.addedTo(config));
        keepForEver(name, "delete");
    }

    /** A JDBC sink that inserts into the table {@code payments}, which the caller creates. */
    static OperatedSink payments(Servers servers, String name) {
        OperatedSink sink = new OperatedSink(servers, Plugin.JDBC, name).connect("connection.");
        sink.config.put("statements", "pay");
        sink.config.put("dedupe.consumer", name);
        sink.config.put("preserve.key.order", "false");
        sink.config.put("statements.pay.sql", "insert into payments values (:amount)");
        return sink;
    }

    /** Creates the table, which refuses an amount of 100 or more. */
    OperatedSink withTable() throws SQLException {
        database().run("create table payments (amount int constraint small check (amount < 100))");
        return this;
    }

    OperatedSink withQueue() {
        config.put("errors.tolerance", "all");
        config.put("errors.deadletterqueue.topic.name", queue());
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        keepForEver(queue(), "delete");
        return this;
    }

    OperatedSink connect(String prefix) {
        config.put(prefix + "url", database().jdbcUrl());
        config.put(prefix + "user", servers.postgres(PostgresVersion.V18).user());
        config.put(prefix + "password", servers.postgres(PostgresVersion.V18).password());
        return this;
    }

    void keepForEver(String topic, String cleanup) {
        servers.kafka().createTopic(topic, 1, Map.of("retention.ms", "-1", "cleanup.policy", cleanup));
    }

    String queue() {
        return name + ".dead";
    }

    Database database() {
        return servers.database(PostgresVersion.V18, name.replace('-', '_'));
    }

    /** Sends an event for each amount, which is also in its key and its id. */
    OperatedSink pay(EventFlow flow, int... amounts) throws ExecutionException, InterruptedException {
        for (int amount : amounts) {
            flow.send(name, "k" + amount, "{\"amount\":" + amount + "}", Map.of("id", id(amount)));
        }
        return this;
    }

    static String id(int amount) {
        return "0193df2a-6c00-7000-8000-%012d".formatted(amount);
    }

    ConnectWorker worker() {
        return servers.worker(WorkerVersion.V4_4);
    }

    void start() {
        worker().rest().put(name, config);
    }

    void awaitFailure() {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> worker().rest()
                        .status(name)
                        .at("/tasks/0/state")
                        .asText()
                        .equals("FAILED"));
    }

    void awaitCommitted(long offset) {
        try (Admin admin = servers.kafka().admin()) {
            await().atMost(LIMIT)
                    .until(
                            () -> admin.listConsumerGroupOffsets("connect-" + name)
                                    .partitionsToOffsetAndMetadata()
                                    .get()
                                    .getOrDefault(new TopicPartition(name, 0), new OffsetAndMetadata(0)),
                            committed -> committed.offset() == offset);
        }
    }

    /** Commits an offset for a connector that doesn't run. */
    void commit(String connector, long offset, String note) throws ExecutionException, InterruptedException {
        commitAs("connect-" + connector, offset, note);
    }

    /** Commits an offset for a consumer group without members. */
    void commitAs(String group, long offset, String note) throws ExecutionException, InterruptedException {
        try (Admin admin = servers.kafka().admin()) {
            admin.alterConsumerGroupOffsets(
                            group, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(offset, note)))
                    .all()
                    .get();
        }
    }

    /** Removes the records below an offset, as Kafka's retention does. */
    void removeBefore(long offset) throws ExecutionException, InterruptedException {
        try (Admin admin = servers.kafka().admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    String configAsJson() {
        return new ObjectMapper().valueToTree(config).toString();
    }
}
