package io.effectivelyonce.endtoend.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.core.ConditionFactory;

/** Reads the records of a topic as bytes. */
public final class RawTopic {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String bootstrapServers;
    private final String name;

    public RawTopic(String bootstrapServers, String name) {
        this.bootstrapServers = bootstrapServers;
        this.name = name;
    }

    /** Waits until the topic has at least this number of committed records, and returns them. */
    public List<ConsumerRecord<byte[], byte[]>> records(int atLeast) {
        return records(found -> found.size() >= atLeast);
    }

    /** Reads committed records until the condition is true for them, and returns them. */
    public List<ConsumerRecord<byte[], byte[]>> records(Predicate<List<ConsumerRecord<byte[], byte[]>>> enough) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
            consumer.assign(partitions(consumer));
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            polling().until(() -> {
                consumer.poll(POLL).forEach(records::add);
                return enough.test(records);
            });
            return records;
        }
    }

    /** All current committed records. */
    public List<ConsumerRecord<byte[], byte[]>> records() {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
            List<TopicPartition> partitions = partitions(consumer);
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            polling().until(() -> {
                consumer.poll(POLL).forEach(records::add);
                return partitions.stream().allMatch(each -> consumer.position(each) >= ends.get(each));
            });
            return records;
        }
    }

    /** A poll of the consumer waits for records itself, so it needs no pause. */
    private static ConditionFactory polling() {
        return await().pollInSameThread().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1));
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        return new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        "read_committed",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        // Closing the consumer waits for its last fetch, by default for half a second.
                        ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                        50),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    /** The partitions of the topic. Waits until it exists. */
    private List<TopicPartition> partitions(KafkaConsumer<byte[], byte[]> consumer) {
        List<TopicPartition> partitions = new ArrayList<>();
        await().pollInSameThread().atMost(LIMIT).pollDelay(Duration.ZERO).until(() -> {
            consumer.partitionsFor(name).forEach(each -> partitions.add(new TopicPartition(name, each.partition())));
            return !partitions.isEmpty();
        });
        return partitions;
    }

    /**
     * Waits until the sink has committed the offsets of all current records. The metrics of a task don't show that,
     * because they start at 0 with each start of the task and count records twice that a rebalance delivers again. The
     * worker's REST API would create a new client for each request.
     */
    public void awaitReadBy(String sink) {
        awaitReadByGroup("connect-" + sink);
    }

    public void awaitReadByGroup(String group) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        records().forEach(record -> ends.put(new TopicPartition(name, record.partition()), record.offset() + 1));
        assertThat(ends).as("partitions of %s with records", name).isNotEmpty();
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers))) {
            await(group + " reads " + name + " up to " + ends)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> {
                        Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(group)
                                .partitionsToOffsetAndMetadata()
                                .get();
                        return ends.entrySet().stream()
                                .allMatch(end -> hasReached(committed.get(end.getKey()), end.getValue()));
                    });
        }
    }

    private static boolean hasReached(OffsetAndMetadata committed, long end) {
        return committed != null && committed.offset() >= end;
    }

    /**
     * The parts of records in JSON with schemas, without those that differ by source: the schema's name and Debezium's
     * context.
     */
    public List<String> parts(int count) throws IOException {
        List<String> parts = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : records(count)) {
            parts.add(text(record.key()) + " at " + record.timestamp());
            JsonNode value = new ObjectMapper().readTree(record.value());
            value.at("/schema/fields")
                    .forEach(field -> parts.add(field + "="
                            + value.path("payload").path(field.path("field").asText())));
            record.headers().forEach(header -> parts.add(header.key() + "=" + text(header.value())));
        }
        parts.removeIf(part -> part.startsWith("__debezium.context."));
        return parts;
    }

    public static String text(byte[] bytes) {
        return bytes == null ? "none" : new String(bytes, StandardCharsets.UTF_8);
    }
}
