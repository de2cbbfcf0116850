package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A sink's committed offsets, and the offsets at which it will resume.
 *
 * @param reset the consumer's {@code auto.offset.reset}, which applies where no offset is committed or the topic no
 *     longer has it
 * @param running whether the connector has tasks that read, or that have failed while reading
 */
public record SinkOffsets(Map<TopicPartition, Long> committed, String reset, boolean running) {

    public static final String EARLIEST = "earliest";

    /** Says whether the sink has read a record, as far as its committed offsets show. */
    public enum ReadState {
        /** The record is below the committed offset. */
        COMMITTED_PAST,
        UNCOMMITTED,
        /** The sink reads from the beginning, and has committed nothing yet. */
        STARTING,
        /** The consumer group has no offset, because the sink is new or its offsets have expired. */
        NO_OFFSET,
        /** Kafka no longer has the record. */
        EXPIRED
    }

    public ReadState of(RecordPosition position) {
        Long commit = committed.get(position.partition());
        if (commit != null) {
            return position.offset() < commit ? ReadState.COMMITTED_PAST : ReadState.UNCOMMITTED;
        }
        if (!reset.equals(EARLIEST)) {
            return ReadState.NO_OFFSET;
        }
        // The offsets of a topic expire together, so a partition without one among others has simply not been committed
        // yet.
        if (committed.keySet().stream()
                .anyMatch(other -> other.topic().equals(position.partition().topic()))) {
            return ReadState.UNCOMMITTED;
        }
        return running ? ReadState.STARTING : ReadState.NO_OFFSET;
    }

    /** Returns whether a task that starts now gets its offset in this partition from {@code auto.offset.reset}. */
    public boolean usesOffsetReset(OffsetRange all) {
        Long commit = committed.get(all.partition());
        return commit == null || commit < all.from() || commit > all.until();
    }

    /**
     * Returns whether {@code auto.offset.reset} would make a task that starts now skip records that the partition has.
     */
    public boolean skipsRecords(OffsetRange all) {
        return usesOffsetReset(all) && !reset.equals(EARLIEST);
    }

    /**
     * Returns the offset at which a task would start now. For {@code by_duration} this is the earliest possible offset.
     */
    public long start(OffsetRange all) {
        if (!usesOffsetReset(all)) {
            return committed.get(all.partition());
        }
        return reset.equals("latest") ? all.until() : all.from();
    }

    /**
     * Returns the offsets at which the sink's tasks will really continue. They go back to an offset that the target has
     * stored if that is lower, as it is after a restore of the database.
     */
    public SinkOffsets notAfter(Map<TopicPartition, Long> stored, List<OffsetRange> all) {
        Map<TopicPartition, Long> lowered = new HashMap<>(committed);
        for (OffsetRange range : all) {
            long rewound = Math.max(range.from(), stored.getOrDefault(range.partition(), Long.MAX_VALUE));
            if (rewound < start(range)) {
                lowered.put(range.partition(), rewound);
            }
        }
        return new SinkOffsets(lowered, reset, running);
    }

    /** Returns the offsets as they would be if the sink had committed this position. */
    public SinkOffsets committedAt(RecordPosition position) {
        Map<TopicPartition, Long> changed = new HashMap<>(committed);
        changed.put(position.partition(), position.offset());
        return new SinkOffsets(changed, reset, running);
    }
}
