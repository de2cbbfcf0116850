package io.effectivelyonce.benchmarks.es;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A consumer that sends each request only after the response to the previous one. Without versions, this is the only
 * way to keep the order of a document's changes. It sends the JSON unchanged, without a converter.
 */
record OneAtATime(String name, String topic, int documents, int batch) implements Candidate {
    @Override
    public Throughput run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.clear();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        environment.stack().kafka().bootstrapServers(),
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                        batch),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            int done = 0;
            Throughput.Reading start = null;
            int before = 0;
            while (done < documents) {
                StringBuilder lines = new StringBuilder();
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(5))) {
                    lines.append(Products.lines(text(record.key()), Products.VERSION, text(record.value())));
                    done++;
                }
                if (!lines.isEmpty()) {
                    environment
                            .bulk(lines.toString().getBytes(StandardCharsets.UTF_8))
                            .join();
                }
                if (start == null) { // like the others, measures from the first result on
                    start = environment.read();
                    before = done;
                }
            }
            return start.to(environment.read(), done - before);
        }
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
