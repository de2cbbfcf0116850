package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Rejects IDs that are built from a record's coordinates but are not unique across partitions, because one partition's
 * records would be mistaken for another's. This happens if the IDs omit the topic or the partition, or if they contain
 * the topic and a transform maps several topics to the same name.
 */
public final class CoordinateIdValidator {
    private static final Set<SelectorRoot> COORDINATES =
            EnumSet.of(SelectorRoot.TOPIC, SelectorRoot.PARTITION, SelectorRoot.OFFSET);

    private final Set<SelectorRoot> parts;
    private final String fix;

    /** Maps the topic and partition as they occur in IDs to the original partition of the records. */
    private final Map<TopicPartition, TopicPartition> known = new HashMap<>();

    private TopicPartition last = new TopicPartition("", 0);

    private CoordinateIdValidator(Set<SelectorRoot> parts, String fix) {
        this.parts = parts;
        this.fix = fix;
    }

    /**
     * Returns a validator for IDs from these selectors. Returns empty if there are no selectors, or if a selector reads
     * the content of the event.
     *
     * @param fix the end of the message
     */
    public static Optional<CoordinateIdValidator> of(List<Selector> selectors, String fix) {
        Set<SelectorRoot> parts = selectors.stream().map(Selector::root).collect(Collectors.toSet());
        return !parts.isEmpty() && COORDINATES.containsAll(parts)
                ? Optional.of(new CoordinateIdValidator(parts, fix))
                : Optional.empty();
    }

    /** Returns whether a selector is the topic, partition or offset. */
    public static boolean isCoordinate(String selector) {
        return COORDINATES.stream().anyMatch(root -> root.word().equals(selector));
    }

    /** Returns a validator for IDs that consist of topic, partition and offset. */
    public static CoordinateIdValidator ofAll(String fix) {
        return new CoordinateIdValidator(COORDINATES, fix);
    }

    /**
     * Checks that the IDs of the record's partition are unique.
     *
     * @throws RecordException if records of another partition have the same IDs
     */
    public void validate(SinkRecord record) {
        if (record.originalKafkaPartition() == last.partition()
                && record.originalTopic().equals(last.topic())) {
            return;
        }
        TopicPartition real = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        TopicPartition named = new TopicPartition(
                parts.contains(SelectorRoot.TOPIC) ? record.topic() : "",
                parts.contains(SelectorRoot.PARTITION) ? real.partition() : 0);
        TopicPartition other = known.putIfAbsent(named, real);
        if (other != null && !other.equals(real)) {
            throw new RecordException(
                    Reaction.FAIL,
                    "records of " + other + " and " + real + " have the same IDs, so one would be mistaken for the"
                            + " other; "
                            + fix);
        }
        last = real;
    }
}
