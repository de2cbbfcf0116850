package io.effectivelyonce.sink;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Offsets that the server stores together with the data. The offset that is committed to Kafka is never higher than the
 * server's offset. So if the server's offset is lower later, the server has lost commits, and the store
 * {@linkplain PartitionAssignment#requestRewind requests a rewind}.
 *
 * <p>All methods are called by the task thread and don't wait.
 *
 * @param <E> what a record is converted to
 */
public interface OffsetStore<E> {

    /**
     * Reports the offsets of those active assignments whose offsets have changed.
     *
     * @param coming records that are already included in these offsets, and that the writer gets right after this call
     */
    void offsetsChanged(Map<PartitionAssignment, AssignmentOffsets> changed, List<PendingRecord<E>> coming);

    /**
     * Returns the offset that the server is known to have stored for this assignment; empty if there is none yet. This
     * offset never decreases.
     */
    OptionalLong storedOffset(PartitionAssignment assignment);

    /** Shows the first record after a rewind before the task converts it. The store may request a further rewind. */
    default void checkFirstRecord(PartitionAssignment assignment, SinkRecord record) {}

    /** Returns whether a stored offset is ahead of the delivered records, and the store waits for Kafka to catch up. */
    default boolean awaitsRecords() {
        return false;
    }

    /** Reports that a poll has returned no records, although the task had paused no partition. */
    default void polledNothing() {}
}
