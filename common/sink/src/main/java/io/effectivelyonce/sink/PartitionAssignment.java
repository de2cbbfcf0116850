package io.effectivelyonce.sink;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One assignment of a partition to this task. It ends when the partition is revoked, rewound or delivered again from an
 * earlier offset; results that come after that are ignored.
 *
 * <p>Assignments are compared by identity. Any thread may read an assignment, but only the task thread ends it.
 */
public final class PartitionAssignment {
    private final TopicPartition partition;
    private final OptionalLong rewoundTo;

    /** Says for the offset of each checked mark whether the {@link MarkCheck} has confirmed it. A rewind keeps this map. */
    private final Map<Long, Boolean> checkedMarks;

    private volatile boolean active = true;
    private volatile boolean heldUp;
    private volatile ReadPosition first = ReadPosition.NONE;
    private volatile ReadPosition completed = ReadPosition.NONE;

    /** The position after the last delivered record. Only the task thread uses this field. */
    ReadPosition delivered = ReadPosition.NONE;

    PartitionAssignment(TopicPartition partition) {
        this(partition, OptionalLong.empty(), new ConcurrentHashMap<>());
    }

    private PartitionAssignment(TopicPartition partition, OptionalLong rewoundTo, Map<Long, Boolean> checkedMarks) {
        this.partition = partition;
        this.rewoundTo = rewoundTo;
        this.checkedMarks = checkedMarks;
    }

    /** Returns the assignment that follows this one when the task rewinds the partition. */
    PartitionAssignment afterRewindTo(long offset) {
        return new PartitionAssignment(partition, OptionalLong.of(offset), checkedMarks);
    }

    /** Returns the original topic and partition, even if a transform has changed the record's topic. */
    public TopicPartition partition() {
        return partition;
    }

    /** Returns the offset to which the task rewound the partition when this assignment began; empty if it didn't. */
    public OptionalLong rewoundTo() {
        return rewoundTo;
    }

    /**
     * Returns whether results for this assignment are still processed. A writer need not start work for an assignment that
     * has ended.
     */
    public boolean isActive() {
        return active;
    }

    /**
     * Returns whether the partition is paused because too many of its records are {@linkplain SinkWriter#heldUp() held up}.
     */
    public boolean isHeldUp() {
        return heldUp;
    }

    void setHeldUp(boolean heldUp) {
        this.heldUp = heldUp;
    }

    /** Returns the position after the first delivered record, even if that record was filtered. */
    public ReadPosition first() {
        return first;
    }

    void noteDelivered(SinkRecord record) {
        boolean isFirst = delivered.offset() < 0;
        delivered = delivered.after(record);
        if (isFirst) {
            first = delivered;
        }
    }

    /** Returns a position up to which all records have their outcome. */
    public ReadPosition completed() {
        return completed;
    }

    void setCompleted(ReadPosition completed) {
        this.completed = completed;
    }

    /**
     * Returns whether the partition still has an old record where the mark with this offset ends. The result is empty if
     * the task has not {@linkplain RecordException#unlessConfirmed read ahead} to that offset.
     */
    public Optional<Boolean> confirmsMarkAt(long offset) {
        return Optional.ofNullable(checkedMarks.get(offset));
    }

    void noteResultOf(MarkCheck check) {
        checkedMarks.put(check.mark().offset(), check.confirmsMark());
    }

    void end() {
        active = false;
    }

    /**
     * The hash depends only on the partition, so that maps of assignments have the same order in every run of a simulation.
     */
    @Override
    public int hashCode() {
        return partition.hashCode();
    }

    @Override
    public String toString() {
        return partition + (active ? "" : " (ended)");
    }
}
