package io.effectivelyonce.sink;

import java.util.OptionalLong;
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
    private volatile boolean active = true;
    private volatile boolean heldUp;
    private volatile ReadPosition first = ReadPosition.NONE;
    private volatile ReadPosition completed = ReadPosition.NONE;

    /** The position after the last delivered record. Only the task thread uses this field. */
    ReadPosition delivered = ReadPosition.NONE;

    PartitionAssignment(TopicPartition partition) {
        this(partition, OptionalLong.empty());
    }

    PartitionAssignment(TopicPartition partition, OptionalLong rewoundTo) {
        this.partition = partition;
        this.rewoundTo = rewoundTo;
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
