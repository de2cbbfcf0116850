package io.effectivelyonce.benchmarks.http;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The request bodies: e-mails of about 300 bytes, each to another customer. */
final class Mails {
    private Mails() {}

    static byte[] mail(int number) {
        return ("{\"from\":\"shop@example.com\",\"to\":\"customer-" + number
                        + "@example.com\",\"subject\":\"Your order " + number + "\",\"text\":\""
                        + "Thank you. ".repeat(18) + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Fills a topic of one partition. */
    static void send(String bootstrapServers, String topic, int count) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers, ProducerConfig.LINGER_MS_CONFIG, 20),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < count; i++) {
                ProducerRecord<byte[], byte[]> record =
                        new ProducerRecord<>(topic, 0, ("customer-" + i).getBytes(StandardCharsets.UTF_8), mail(i));
                record.headers().add("id", new UUID(4711, i).toString().getBytes(StandardCharsets.UTF_8));
                Future<RecordMetadata> unused = producer.send(record, (metadata, failure) -> {
                    if (failure != null) {
                        throw new IllegalStateException("Topic " + topic + " could not be filled", failure);
                    }
                });
            }
        }
    }
}
