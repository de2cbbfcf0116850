package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * One row of the offsets table that a transaction writes, or only checks.
 *
 * <p>Usually the row holds a partition's offset. If that row already has a higher offset than the new events, as after
 * a topic was recreated, it can't show that commits were lost. The transaction then raises a <em>counter row</em>,
 * whose value is taken from the clock and increases with each transaction. Each writer also has a counter row, which it
 * raises when the stored offset doesn't cover its records, because an earlier record has no outcome yet or another
 * writer stores the offset.
 *
 * @param begin the offset at which the task began to read the partition
 * @param next the value to write; empty if the row is only checked
 * @param confirmed the last value of the row that the server has confirmed to this task; empty if there is none
 * @param safe the offset that is safe once the transaction is committed; empty if this row doesn't confirm one
 * @param suffix the text after the topic's name in a counter row; empty for the row of the partition's offset
 */
record OffsetUpdate(
        PartitionAssignment assignment,
        long begin,
        OptionalLong next,
        OptionalLong confirmed,
        OptionalLong safe,
        String suffix) {

    /**
     * This suffix follows the topic's name in the counter row of a replayed partition. No real topic can have such a
     * name.
     */
    static final String COUNTER = " (read again)";

    /** This regular expression matches the suffixes of all counter rows. */
    static final String ANY_COUNTER = " [(](read again|writer [0-9]+|loop [0-9]+)[)]";

    /**
     * Returns the suffix of a writer's own counter row.
     *
     * @param writer the writer's index, from 0
     */
    static String counterOf(int writer) {
        return " (writer " + (writer + 1) + ")";
    }

    /**
     * Returns this update with an offset that does not exceed the given one. The value of a counter row is not limited.
     */
    OffsetUpdate atMost(long offset) {
        return new OffsetUpdate(
                assignment,
                begin,
                isCounterRow() ? next : lowered(next, offset),
                confirmed,
                lowered(safe, offset),
                suffix);
    }

    private static OptionalLong lowered(OptionalLong value, long most) {
        return value.isPresent() ? OptionalLong.of(Math.min(value.getAsLong(), most)) : value;
    }

    boolean isCounterRow() {
        return !suffix.isEmpty();
    }

    /** Returns the topic and partition under which the row is stored. */
    TopicPartition row() {
        TopicPartition partition = assignment.partition();
        return isCounterRow() ? new TopicPartition(partition.topic() + suffix, partition.partition()) : partition;
    }
}
