package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.endtoend.environment.EventHeaders;
import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;

/** Publishes events again that are already on their topic, with the same key, headers and value at a new offset. */
public final class EventRepublisher {
    /** A header that marks copies, to distinguish them from the records of the source connector. No sink reads it. */
    private static final String COPY = "copy";

    private final TopicWatch watch;
    private final Publisher publisher;
    private int republished;

    public EventRepublisher(TopicWatch watch, Publisher publisher) {
        this.watch = watch;
        this.publisher = publisher;
    }

    /** Whether a record is a copy that was written here. */
    public static boolean isCopy(ConsumerRecord<?, ?> record) {
        return record.headers().lastHeader(COPY) != null;
    }

    /** How many records were published again. */
    public int republished() {
        return republished;
    }

    /** Consecutive original records of a topic from a random position, at most this number. */
    public List<ConsumerRecord<String, String>> some(Topic topic, int most, Random random) {
        return some(originals(topic), most, random);
    }

    /** Records of products for which there are newer versions, chosen in the same way. */
    public List<ConsumerRecord<String, String>> someOutdated(int most, Random random) {
        List<ConsumerRecord<String, String>> originals = originals(Topic.PRODUCTS);
        Map<String, Long> newest = new HashMap<>();
        originals.forEach(record -> newest.merge(record.key(), EventHeaders.version(record), Math::max));
        return some(
                originals.stream()
                        .filter(record -> EventHeaders.version(record) < newest.get(record.key()))
                        .toList(),
                most,
                random);
    }

    private static List<ConsumerRecord<String, String>> some(
            List<ConsumerRecord<String, String>> originals, int most, Random random) {
        int from = random.nextInt(Math.max(1, originals.size() - most + 1));
        return originals.subList(from, Math.min(originals.size(), from + most));
    }

    /**
     * The original records of a topic, without seasonal products. When the server restarts, it loses the versions of
     * deleted documents, so an old event that arrives after the deletion would create the document again.
     */
    private List<ConsumerRecord<String, String>> originals(Topic topic) {
        return watch.records(topic.title()).stream()
                .filter(record -> !isCopy(record)
                        && !Poison.isPoison(record.key())
                        && !WorkloadGenerator.isSeasonal(record.key()))
                .toList();
    }

    /**
     * Publishes copies of the records in this order, each to the given partition, and returns whether there were any.
     */
    public boolean publish(
            List<ConsumerRecord<String, String>> originals, ToIntFunction<ConsumerRecord<String, String>> partition) {
        publisher.publish(originals.stream()
                .map(original -> copy(original, partition.applyAsInt(original)))
                .toList());
        republished += originals.size();
        return !originals.isEmpty();
    }

    private static ProducerRecord<String, String> copy(ConsumerRecord<String, String> original, int partition) {
        ProducerRecord<String, String> copy =
                new ProducerRecord<>(original.topic(), partition, original.key(), original.value());
        for (Header header : original.headers()) {
            copy.headers().add(header);
        }
        copy.headers().add(COPY, "true".getBytes(StandardCharsets.UTF_8));
        return copy;
    }
}
