package io.effectivelyonce.outbox.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;

/** A PostgreSQL server, a Kafka broker, and a Connect worker with Debezium and the packaged transform. */
final class DebeziumPipeline implements AutoCloseable {
    static final String SOURCE = "io.debezium.connector.postgresql.PostgresConnector";
    private static final Duration SOON = Duration.ofMinutes(3);

    private final LocalStack stack;

    private DebeziumPipeline(LocalStack stack) {
        this.stack = stack;
    }

    static DebeziumPipeline start(Path folder) throws IOException {
        Path archive = archive();
        return new DebeziumPipeline(LocalStack.in(folder)
                .postgres()
                .kafka()
                .connect(worker -> worker.plugin("debezium-postgres").plugin(archive))
                .start());
    }

    private static Path archive() throws IOException {
        try (Stream<Path> built = Files.list(Path.of("target"))) {
            return built.filter(file -> file.getFileName().toString().matches("effectivelyonce-outbox-smt-.*\\.zip"))
                    .findFirst()
                    .orElseThrow(() ->
                            new IOException("The archive of outbox-smt is missing: run the package phase" + " first"));
        }
    }

    ConnectRest rest() {
        return stack.connect().rest();
    }

    Admin admin() {
        return stack.kafka().admin();
    }

    /** The configuration of a source connector with the transform; each has its own slot. */
    static Map<String, String> source(String name, String tables, Map<String, String> more) {
        Map<String, String> config = new TreeMap<>();
        config.put("name", name);
        config.put("connector.class", SOURCE);
        config.put("database.hostname", "${env:POSTGRES_HOST}");
        config.put("database.port", "${env:POSTGRES_PORT}");
        config.put("database.user", "${env:POSTGRES_USER}");
        config.put("database.password", "${env:POSTGRES_PASSWORD}");
        config.put("database.dbname", "postgres");
        config.put("topic.prefix", name);
        config.put("slot.name", name);
        config.put("publication.name", name);
        config.put("publication.autocreate.mode", "filtered");
        config.put("plugin.name", "pgoutput");
        config.put("table.include.list", tables);
        config.put("poll.interval.ms", "10");
        config.put("topic.creation.default.partitions", "2");
        config.put("topic.creation.default.replication.factor", "1");
        for (String part : List.of("key", "value", "header")) {
            config.put(part + ".converter", "org.apache.kafka.connect.storage.StringConverter");
        }
        config.put("transforms", "outbox");
        config.put("transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter");
        more.forEach((key, value) -> config.put(isOfConnector(key) ? key : "transforms.outbox." + key, value));
        return config;
    }

    private static boolean isOfConnector(String key) {
        return Stream.of("topic.", "publication", "producer.").anyMatch(key::startsWith);
    }

    /** Starts source connectors and waits until they read the log. */
    void capture(List<Map<String, String>> configs) {
        configs.forEach(config -> rest().put(config.get("name"), config));
        for (Map<String, String> config : configs) {
            String name = config.get("name");
            rest().awaitRunning(name, SOON);
            Awaitility.await().atMost(SOON).until(() -> isStreaming(name));
        }
    }

    /** Waits until the connector's task has failed, and returns its error. */
    String failure(String name) {
        Awaitility.await("failure of " + name)
                .atMost(SOON)
                .until(() -> task(name).path("state").asText().equals("FAILED"));
        return task(name).path("trace").asText();
    }

    private JsonNode task(String name) {
        return rest().status(name).path("tasks").path(0);
    }

    /** The lines of the worker's log that this transform has written. */
    List<String> log() throws IOException {
        try (Stream<String> lines = Files.lines(stack.connect().log())) {
            return lines.filter(line -> line.contains("effectivelyonce.outbox")).toList();
        }
    }

    private boolean isStreaming(String slot) throws SQLException {
        return !database()
                .rows(
                        "select 1 from pg_replication_slots where active and confirmed_flush_lsn is not null and slot_name = '"
                                + slot + "'")
                .isEmpty();
    }

    private Database database() {
        return stack.postgres().database("postgres");
    }

    /** Runs the statements, each in a transaction of its own. */
    void sql(String... statements) throws SQLException {
        database().run(statements);
    }

    /** Runs the statements in one transaction. */
    void transaction(boolean commit, String... statements) throws SQLException {
        try (Connection connection = database().connection();
                Statement execution = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (String statement : statements) {
                execution.execute(statement);
            }
            if (commit) {
                connection.commit();
            } else {
                connection.rollback();
            }
        }
    }

    /** Waits until the topic has this number of records, and returns them. */
    List<ConsumerRecord<String, String>> records(String topic, int count) {
        Map<String, Object> consumerConfig = Map.of(
                "bootstrap.servers", stack.kafka().bootstrapServers(),
                "key.deserializer", StringDeserializer.class,
                "value.deserializer", StringDeserializer.class);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(consumerConfig)) {
            Awaitility.await("records in " + topic).atMost(SOON).untilAsserted(() -> {
                if (consumer.assignment().isEmpty()) {
                    List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                            .map(info -> new TopicPartition(topic, info.partition()))
                            .toList();
                    assertThat(partitions).isNotEmpty();
                    consumer.assign(partitions);
                    consumer.seekToBeginning(partitions);
                }
                consumer.poll(Duration.ofMillis(200)).records(topic).forEach(records::add);
                assertThat(records).hasSize(count);
            });
        }
        return records;
    }

    @Override
    public void close() {
        stack.close();
    }
}
