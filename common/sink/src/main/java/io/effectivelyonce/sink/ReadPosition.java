package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/**
 * How far a task has read a partition during one assignment. Filtered and invalid records count too, but records
 * without a timestamp don't.
 *
 * @param offset the offset of the last record
 * @param newest the highest timestamp of the records up to that offset, in milliseconds since 1970
 */
public record ReadPosition(long offset, long newest) {

    /** The position before the first record. */
    public static final ReadPosition NONE = new ReadPosition(-1, 0);

    /** Returns the position after the next record. */
    public ReadPosition after(SinkRecord record) {
        Long timestamp = record.timestamp();
        return timestamp == null ? this : new ReadPosition(record.originalKafkaOffset(), Math.max(newest, timestamp));
    }
}
