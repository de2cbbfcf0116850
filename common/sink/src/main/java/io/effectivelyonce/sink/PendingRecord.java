package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A delivered record that waits for its outcome. Instances are compared by reference, since the same record may be
 * delivered again.
 *
 * @param <E> what the sink converts a record to
 */
public final class PendingRecord<E> {
    private final PartitionAssignment assignment;
    private final long offset;
    private final ReadPosition readBefore;
    private final SinkRecord record;
    private final E event;

    private final long since = System.nanoTime();

    /**
     * These fields say whether the record is in a {@link PendingRecordList}, and link it to its neighbours there. Only
     * the task thread uses them.
     */
    boolean isListed;

    PendingRecord<E> before;
    PendingRecord<E> after;

    /** The counted memory, which the task thread raises when it rejects the record. */
    long bytes;

    PendingRecord(PartitionAssignment assignment, SinkRecord record, E event, long bytes) {
        this.assignment = assignment;
        this.readBefore = assignment.delivered;
        this.offset = record.originalKafkaOffset();
        this.record = record;
        this.event = event;
        this.bytes = bytes;
    }

    /** Returns the assignment under which the record was delivered. */
    public PartitionAssignment assignment() {
        return assignment;
    }

    /** Returns the record's offset in its original topic and partition. */
    public long offset() {
        return offset;
    }

    /** Returns what the task had read of the partition before this record. */
    public ReadPosition readBefore() {
        return readBefore;
    }

    /**
     * Returns the record, for the dead letter queue and for messages. Its value may be missing unless the converter
     * {@linkplain RecordConverter.Converted#needsValue() has asked for it}.
     */
    public SinkRecord record() {
        return record;
    }

    /** Returns the converted record. It is null only if the conversion failed; the writer never gets such a record. */
    public E event() {
        return event;
    }

    /** Returns approximately how much memory the record takes, for {@link Limits}. */
    public long bytes() {
        return bytes;
    }

    /** Returns when the record was delivered, on the clock of {@link System#nanoTime()}. */
    long since() {
        return since;
    }

    @Override
    public String toString() {
        return assignment.partition() + "@" + offset;
    }
}
