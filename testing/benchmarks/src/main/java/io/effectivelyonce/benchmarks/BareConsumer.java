package io.effectivelyonce.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.json.JsonConverter;

/**
 * A consumer that converts each value of a partition as a worker does, and discards it. No sink with the same converter
 * can be faster in one task.
 *
 * @param withSchema whether each value contains its schema
 */
public record BareConsumer(String bootstrapServers, String topic, int records, boolean withSchema) {

    /**
     * The measured speed and processor time.
     *
     * @param perSecond records per second after the first poll that returned records
     * @param conversionMicros processor time for the conversion of a record, in microseconds
     */
    public record Cost(double perSecond, double conversionMicros) {}

    /** Reads the partition from its beginning. */
    public Cost measure() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try (JsonConverter converter = new JsonConverter();
                KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                        Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            converter.configure(Map.of("schemas.enable", withSchema), false);
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            int done = 0;
            int before = 0;
            long start = 0;
            long converting = 0;
            while (done < records) {
                ConsumerRecords<byte[], byte[]> poll = consumer.poll(Duration.ofSeconds(5));
                long thread = threads.getCurrentThreadCpuTime();
                for (ConsumerRecord<byte[], byte[]> record : poll) {
                    converter.toConnectData(topic, record.value());
                    done++;
                }
                converting += threads.getCurrentThreadCpuTime() - thread;
                if (start == 0 && done > 0) {
                    start = System.nanoTime();
                    before = done;
                }
            }
            return new Cost((done - before) * 1e9 / (System.nanoTime() - start), converting / 1e3 / done);
        }
    }
}
