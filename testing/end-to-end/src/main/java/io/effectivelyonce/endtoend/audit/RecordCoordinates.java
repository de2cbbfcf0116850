package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.EventHeaders;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The topic, partition and offset of a record, formatted as in the sinks' messages. */
public record RecordCoordinates(String topic, int partition, long offset) {
    private static final Pattern IN_TEXT = Pattern.compile("topic (\\S+), partition (\\d+), offset (\\d+)");
    private static final String ORIGIN = "__connect.errors.";

    static RecordCoordinates of(ConsumerRecord<?, ?> record) {
        return new RecordCoordinates(record.topic(), record.partition(), record.offset());
    }

    /** The original record of a dead letter; empty if its headers don't contain it. */
    static Optional<RecordCoordinates> ofRejected(ConsumerRecord<?, ?> letter) {
        Optional<String> topic = EventHeaders.find(letter, ORIGIN + "topic");
        Optional<String> partition = EventHeaders.find(letter, ORIGIN + "partition");
        Optional<String> offset = EventHeaders.find(letter, ORIGIN + "offset");
        return topic.isEmpty() || partition.isEmpty() || offset.isEmpty()
                ? Optional.empty()
                : Optional.of(new RecordCoordinates(
                        topic.get(), Integer.parseInt(partition.get()), Long.parseLong(offset.get())));
    }

    /** The records that are named in a text, such as the stack trace of a failed task. */
    public static Set<RecordCoordinates> in(String text) {
        Set<RecordCoordinates> found = new HashSet<>();
        Matcher matcher = IN_TEXT.matcher(text);
        while (matcher.find()) {
            found.add(new RecordCoordinates(
                    matcher.group(1), Integer.parseInt(matcher.group(2)), Long.parseLong(matcher.group(3))));
        }
        return found;
    }

    TopicPartition topicPartition() {
        return new TopicPartition(topic, partition);
    }

    @Override
    public String toString() {
        return "topic " + topic + ", partition " + partition + ", offset " + offset;
    }
}
