package io.effectivelyonce.sink;

import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** Identifies a record by its original topic, partition and offset, so that an operator can find it in Kafka. */
public final class Coordinates {
    /**
     * Matches the topic, partition and offset at the beginning of a message, with a group for each. Stored dead letters
     * contain such messages, so this format must not change.
     */
    public static final Pattern IN_MESSAGE =
            Pattern.compile("topic ([\\w.-]+), partition (\\d{1,9}), offset (\\d{1,18}): ");

    private Coordinates() {}

    public static String of(SinkRecord record) {
        return "topic " + record.originalTopic() + ", partition " + record.originalKafkaPartition() + ", offset "
                + record.originalKafkaOffset();
    }
}
