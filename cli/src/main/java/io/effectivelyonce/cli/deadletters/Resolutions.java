package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The compacted topic {@code QUEUE.resolved}, which says what was done about dead letters. It is the only one that the command writes. */
public final class Resolutions implements AutoCloseable {
    private final Sink sink;
    private final String topic;
    private final Map<String, Resolution> byKey = new HashMap<>();
    private KafkaProducer<String, String> producer;

    public Resolutions(Sink sink) {
        this.sink = sink;
        this.topic = DeadLetterQueue.topic(sink).orElse("") + ".resolved";
        if (DeadLetterQueue.topic(sink).isPresent() && sink.admin().topics().contains(topic)) {
            sink.reader()
                    .read(
                            sink.reader().ranges(List.of(topic)),
                            batch -> batch.forEach(record -> byKey.put(Texts.of(record.key()), parse(record.value()))));
        }
    }

    private static Resolution parse(byte[] word) {
        return Arrays.stream(Resolution.values())
                .filter(each -> Texts.word(each).equals(Texts.of(word)))
                .findAny()
                .orElse(null);
    }

    public Optional<Resolution> of(ConsumerRecord<byte[], byte[]> original) {
        return Optional.ofNullable(byKey.get(key(original)));
    }

    public boolean isDismissed(Event event) {
        return of(event.raw())
                .filter(done -> done == Resolution.DISMISSED
                        || (done == Resolution.DISMISSING && event.finding().isDone()))
                .isPresent();
    }

    /** Creates the topic. To be called before any effect, so that a missing permission changes nothing. */
    public void prepare() {
        if (producer == null) {
            Map<String, Object> settings =
                    sink.worker().client("producer", sink.connector().config());
            try (KafkaAdmin admin = new KafkaAdmin(settings)) {
                admin.createCompacted(topic);
            }
            settings.put("linger.ms", 0);
            producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        }
    }

    public void write(ConsumerRecord<byte[], byte[]> original, Resolution resolution) {
        prepare();
        sink.admin().result(producer.send(new ProducerRecord<>(topic, key(original), Texts.word(resolution))));
    }

    private String key(ConsumerRecord<byte[], byte[]> original) {
        return DeadLetter.identity(original) + ":" + sink.name();
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close();
        }
    }
}
