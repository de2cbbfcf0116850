package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * How far a sink has read, and where Kafka will let it continue.
 *
 * @param reset the consumer's {@code auto.offset.reset}, which applies where no offset is committed or the topic no longer has it
 * @param running whether the connector has tasks that read, or have failed while reading
 */
public record SinkOffsets(Map<TopicPartition, Long> committed, String reset, boolean running) {

    public static final String EARLIEST = "earliest";

    /** Where a record lies. */
    public enum ReadProgress {
        /** Below the committed offset. */
        PASSED,
        UNCOMMITTED,
        /** The sink reads from the beginning, and has committed nothing yet. */
        STARTING,
        /** The group has no offset: the sink is new, or its offsets have expired. */
        NO_OFFSET,
        /** Kafka no longer has the record. */
        EXPIRED
    }

    public ReadProgress of(RecordPosition position) {
        Long commit = committed.get(position.partition());
        if (commit != null) {
            return position.offset() < commit ? ReadProgress.PASSED : ReadProgress.UNCOMMITTED;
        }
        if (!reset.equals(EARLIEST)) {
            return ReadProgress.NO_OFFSET;
        }
        // the offsets of a topic expire together
        if (committed.keySet().stream()
                .anyMatch(other -> other.topic().equals(position.partition().topic()))) {
            return ReadProgress.UNCOMMITTED;
        }
        return running ? ReadProgress.STARTING : ReadProgress.NO_OFFSET;
    }

    /** Whether a task that starts now takes its offset from {@code auto.offset.reset}, given all that the partition has. */
    public boolean usesOffsetReset(OffsetRange all) {
        Long commit = committed.get(all.partition());
        return commit == null || commit < all.from() || commit > all.until();
    }

    /** Whether that leaves out records which the partition has. */
    public boolean skipsRecords(OffsetRange all) {
        return usesOffsetReset(all) && !reset.equals(EARLIEST);
    }

    /** The offset at which a task would start now. For {@code by_duration} it is the earliest that is possible. */
    public long start(OffsetRange all) {
        if (!usesOffsetReset(all)) {
            return committed.get(all.partition());
        }
        return reset.equals("latest") ? all.until() : all.from();
    }

    /** The same, had the sink committed this offset. */
    public SinkOffsets committedAt(RecordPosition position) {
        Map<TopicPartition, Long> changed = new HashMap<>(committed);
        changed.put(position.partition(), position.offset());
        return new SinkOffsets(changed, reset, running);
    }
}
