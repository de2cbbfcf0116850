package io.effectivelyonce.benchmarks.jdbc;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic with a backlog of events. */
record Topic(EventFormat form, int partitions, int events) {
    /** The rate is measured from the first commit on, so it takes a few batches. */
    private static final int MIN_EVENTS = 12_000;

    String name() {
        return form.title() + "-" + partitions + "-" + events;
    }

    /** A topic with the first of these events. */
    Topic part(int divisor) {
        return new Topic(form, partitions, Math.min(events, Math.max(MIN_EVENTS, events / divisor)));
    }

    void fill(BenchmarkEnvironment environment) {
        form.topics(name()).forEach(topic -> environment.stack().kafka().createTopic(topic, partitions));
        IntFunction<ProducerRecord<String, String>> records = form.records(name(), partitions);
        Map<String, Object> config = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                environment.stack().kafka().bootstrapServers(),
                ProducerConfig.LINGER_MS_CONFIG,
                20,
                ProducerConfig.BATCH_SIZE_CONFIG,
                256 * 1024);
        AtomicReference<Exception> failed = new AtomicReference<>();
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < events; i++) {
                var _ = producer.send(records.apply(i), (metadata, failure) -> {
                    if (failure != null) {
                        failed.set(failure);
                    }
                });
            }
        }
        if (failed.get() != null) {
            throw new IllegalStateException("Topic " + name() + " could not be filled", failed.get());
        }
    }
}
