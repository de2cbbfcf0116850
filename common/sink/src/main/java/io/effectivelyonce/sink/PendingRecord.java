package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A delivered record that waits for its outcome. Compared by identity, since the same record may be delivered again.
 *
 * @param <E> what the sink converts a record to
 */
public final class PendingRecord<E> {
    private final PartitionAssignment assignment;
    private final long offset;
    private final SinkRecord record;
    private final E event;
    private final int bytes;
    private final long since = System.nanoTime();

    /** Whether it is in a {@link PendingRecordList}, and the adjacent records there. Used only by the task thread. */
    boolean open;

    PendingRecord<E> before;
    PendingRecord<E> after;

    PendingRecord(PartitionAssignment assignment, SinkRecord record, E event, int bytes) {
        this.assignment = assignment;
        this.offset = record.originalKafkaOffset();
        this.record = record;
        this.event = event;
        this.bytes = bytes;
    }

    /** The assignment under which the record was delivered. */
    public PartitionAssignment assignment() {
        return assignment;
    }

    /** The record's offset in its original topic and partition. */
    public long offset() {
        return offset;
    }

    /** The record as the task got it, for the dead letter queue and for messages. */
    public SinkRecord record() {
        return record;
    }

    /** The converted record. Null only if the conversion failed; the writer never gets such a record. */
    public E event() {
        return event;
    }

    /** About how much memory the record takes, for {@link Limits}. */
    public int bytes() {
        return bytes;
    }

    /** When the record was delivered, on the clock of {@link System#nanoTime()}. */
    long since() {
        return since;
    }

    @Override
    public String toString() {
        return assignment.partition() + "@" + offset;
    }
}
