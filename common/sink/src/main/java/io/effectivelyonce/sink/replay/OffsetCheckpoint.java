package io.effectivelyonce.sink.replay;

import io.effectivelyonce.sink.ReadPosition;
import java.time.Instant;

/**
 * A sink's record of how far it has read a partition, with the rule that all sinks use to detect a different topic with
 * the same name: a recreated topic, or one on another cluster. A Kafka record never changes, so <b>a record at an
 * offset that the sink has read past can't be newer than the newest record that the sink had read by then.</b>
 *
 * <p>The exception is a record that the sink never saw, because it began later, an operator skipped the record, or a
 * transform dropped it. Its producer's clock may have been ahead. So where the sink may have missed records, a newer
 * record is evidence only if it was also produced after the sink had read past its offset. Before such a record fails a
 * task, the task verifies the checkpoint: it reads ahead to see whether the checkpoint still ends with an old record.
 *
 * <p>All times are milliseconds since 1970.
 *
 * @param from the offset from which the sink has seen every record; higher than {@code to} if that is unknown
 * @param to the offset of the last record that the checkpoint covers
 * @param oldest no record from the offset {@code from} on had a lower timestamp
 * @param newest the highest timestamp that the sink has seen up to the offset {@code to}
 * @param readAt a time by which the sink had read past the offset {@code to}
 */
public record OffsetCheckpoint(long from, long to, long oldest, long newest, long readAt) {

    /** How far two clocks may differ without consequences. */
    static final long CLOCK_SKEW_MILLIS = 5_000;

    private static final long UNKNOWN = Long.MAX_VALUE;

    /**
     * Returns the checkpoint of one record, whose stored timestamp may have been rounded by up to {@code tolerance}.
     */
    public static OffsetCheckpoint ofRecord(long offset, long timestamp, long tolerance) {
        return new OffsetCheckpoint(offset, offset, timestamp - tolerance, timestamp + tolerance, UNKNOWN);
    }

    /** Returns the checkpoint of a range in which the sink has seen every record. */
    public static OffsetCheckpoint ofRange(long from, long to, long newest) {
        return new OffsetCheckpoint(from, to, Long.MIN_VALUE, newest, UNKNOWN);
    }

    /** Returns the checkpoint of a sink that had read up to this position at the given time. */
    public static OffsetCheckpoint upTo(ReadPosition position, long readAt) {
        return new OffsetCheckpoint(UNKNOWN, position.offset(), Long.MIN_VALUE, position.newest(), readAt);
    }

    /**
     * Returns the checkpoint of an offset that was stored without the records' timestamps. The time at which it was
     * stored takes their place. That time is from another clock, so this checkpoint can only cause a suspicion.
     */
    public static OffsetCheckpoint withoutTimestamps(long to, long readAt) {
        return new OffsetCheckpoint(UNKNOWN, to, Long.MIN_VALUE, readAt + CLOCK_SKEW_MILLIS, UNKNOWN);
    }

    /** Returns whether the sink is known to have seen the record at an offset that the checkpoint covers. */
    boolean hasSeen(long offset) {
        return offset >= from;
    }

    /** Returns whether a record, or a task's position, breaks the rule. {@link TopicVerdict} weighs that. */
    public boolean isContradictedBy(long offset, long timestamp) {
        return offset <= to && (timestamp > newest || (hasSeen(offset) && timestamp < oldest));
    }

    /** A timestamp in the future doesn't say when its record was made, unless earlier records were as far ahead. */
    boolean wasReadBefore(long timestamp, long now) {
        return timestamp > readAt && timestamp - Math.max(0, newest - readAt) <= now + CLOCK_SKEW_MILLIS;
    }

    /** Says how a record with this timestamp contradicts the checkpoint. */
    public String describe(long timestamp) {
        return "the record has the timestamp " + Instant.ofEpochMilli(timestamp)
                + ", but the records that the sink has read "
                + (from == to ? "at" : "up to") + " offset " + to + " were no "
                + (timestamp > newest
                        ? "newer than " + Instant.ofEpochMilli(newest)
                        : "older than " + Instant.ofEpochMilli(oldest));
    }
}
