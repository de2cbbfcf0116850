package io.effectivelyonce.benchmarks.jdbc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A typical hand-written consumer: one transaction for each event, with a row in processed_events. It processes fewer
 * events because it is slow.
 */
record PerEventConsumer(String name, Topic topic, int events, int roundTripMillis) implements Candidate {
    @Override
    public Optional<Topic> source() {
        return Optional.of(topic);
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.clear();
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(environment);
                Connection connection = environment.connection(roundTripMillis);
                PreparedStatement claim = connection.prepareStatement(
                        "insert into processed_events (consumer, event_id) values ('hand', ?::uuid) on conflict do nothing");
                PreparedStatement insert = connection.prepareStatement(
                        "insert into orders values (?::uuid, ?, ?, ?, ?::timestamptz, ?::jsonb)")) {
            connection.setAutoCommit(false);
            consumer.assign(List.of(new TopicPartition(topic.name(), 0)));
            consumer.seekToBeginning(consumer.assignment());
            ObjectMapper json = new ObjectMapper();
            int done = 0;
            while (done < events) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(5))) {
                    if (done++ < events) {
                        handle(record, json, connection, claim, insert);
                    }
                }
            }
        }
        return environment.ratePerSecond("orders");
    }

    private static KafkaConsumer<byte[], byte[]> consumer(BenchmarkEnvironment environment) {
        return new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        environment.stack().kafka().bootstrapServers()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    private static void handle(
            ConsumerRecord<byte[], byte[]> record,
            ObjectMapper json,
            Connection connection,
            PreparedStatement claim,
            PreparedStatement insert)
            throws Exception {
        claim.setString(1, new String(record.headers().lastHeader("id").value(), StandardCharsets.UTF_8));
        if (claim.executeUpdate() == 1) {
            JsonNode order = json.readTree(record.value());
            bind(insert, order.has("payload") ? order.path("payload") : order);
            insert.executeUpdate();
        }
        connection.commit();
    }

    private static void bind(PreparedStatement insert, JsonNode order) throws SQLException {
        insert.setString(1, order.path("id").asText());
        insert.setLong(2, order.path("customer").asLong());
        insert.setString(3, order.path("status").asText());
        insert.setBigDecimal(4, order.path("total").decimalValue());
        insert.setString(5, order.path("placed_at").asText());
        insert.setString(6, order.path("lines").asText());
    }
}
