package io.effectivelyonce.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** An outbox that Debezium and outbox-source both publish, each to a topic of its own. */
final class ComparedOutbox implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final LocalStack stack;
    private final Database database;
    private final List<String> connectors;

    /** The label of each row, in the order of the topics. */
    private final List<String> labels = new ArrayList<>();

    ComparedOutbox(LocalStack stack, Database database, Map<String, String> debezium, Map<String, String> polling)
            throws SQLException {
        this.stack = stack;
        this.database = database;
        this.connectors = List.of(database.name() + "-captured", database.name() + "-polled");
        register(connectors.get(0), debezium);
        register(connectors.get(1), polling);
        connectors.forEach(name -> stack.connect().rest().awaitRunning(name, LIMIT));
        // Debezium has ended its snapshot when the second row arrives, so the table can be altered afterwards.
        publish("first", List.of("'{}'"));
        publish("first", List.of("'{}'"));
    }

    private void register(String name, Map<String, String> config) {
        config.put("name", name);
        config.put("transforms.outbox.route.topic.replacement", name);
        stack.kafka().createTopic(name, 1);
        stack.connect().rest().put(name, config);
    }

    /** Replaces the columns of the key, the payload and the two placed columns, of which one has a default. */
    void changeType(String type, String preset) throws SQLException {
        database.run(
                "alter table outbox drop aggregateid, drop payload, drop plain, drop preset",
                "alter table outbox add aggregateid %1$s, add payload %1$s, add plain %1$s, add preset %1$s default %2$s"
                        .formatted(type, preset));
    }

    void setDefaultOfKeyAndPayload() throws SQLException {
        database.run("alter table outbox alter aggregateid set default 'default', alter payload set default 'default'");
    }

    /** Inserts a row for each value, which all four columns get, and waits until both sources have published them. */
    void publish(String label, List<String> values) throws SQLException {
        for (String value : values) {
            labels.add(label);
            database.run(("insert into outbox (aggregatetype, type, version, aggregateid, payload, plain, preset)"
                            + " values ('order', 'Paid', %1$s, %2$s, %2$s, %2$s, %2$s)")
                    .formatted(labels.size(), value));
        }
        records(connectors.get(0));
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> database.rows("select seq from outbox where published_at is null")
                        .isEmpty());
    }

    /** The parts that differ between the two sources' records, by the labels of their rows. */
    Map<String, List<String>> differences() {
        List<ConsumerRecord<byte[], byte[]>> captured = records(connectors.get(0));
        List<ConsumerRecord<byte[], byte[]>> polled = records(connectors.get(1));
        assertThat(captured).hasSameSizeAs(labels).hasSameSizeAs(polled);
        Map<String, List<String>> differences = new LinkedHashMap<>();
        for (int i = 0; i < labels.size(); i++) {
            Map<String, String> debezium = parts(captured.get(i));
            Map<String, String> polling = parts(polled.get(i));
            assertThat(polling.keySet()).isEqualTo(debezium.keySet()).contains("id", "eventType", "version", "preset");
            for (String part : debezium.keySet()) {
                if (!debezium.get(part).equals(polling.get(part))) {
                    differences
                            .computeIfAbsent(labels.get(i), label -> new ArrayList<>())
                            .add(part + ": " + debezium.get(part) + " or " + polling.get(part));
                }
            }
        }
        return differences;
    }

    private List<ConsumerRecord<byte[], byte[]>> records(String connector) {
        return new RawTopic(stack.kafka().bootstrapServers(), connector).records(found -> {
            if (found.size() >= labels.size()) {
                return true;
            }
            assertThat(stack.connect().rest().status(connector).toString()).doesNotContain("FAILED");
            return false;
        });
    }

    /** The charset keeps each byte as one character. */
    private static Map<String, String> parts(ConsumerRecord<byte[], byte[]> record) {
        Map<String, byte[]> bytes = new TreeMap<>();
        record.headers().forEach(header -> bytes.put(header.key(), header.value()));
        bytes.keySet().removeIf(name -> name.startsWith("__debezium."));
        bytes.put("key", record.key());
        bytes.put("value", record.value());
        Map<String, String> parts = new TreeMap<>();
        bytes.forEach((name, part) ->
                parts.put(name, part == null ? "null" : "'" + new String(part, StandardCharsets.ISO_8859_1) + "'"));
        return parts;
    }

    @Override
    public void close() {
        connectors.forEach(stack.connect().rest()::delete);
    }
}
