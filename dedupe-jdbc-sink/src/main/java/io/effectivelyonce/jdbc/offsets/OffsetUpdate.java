package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * A row of the offsets table that a transaction writes, or only checks.
 *
 * <p>Usually it is the row of the partition. If that row already has a higher offset than the new events, as after a topic was recreated,
 * it can't show that commits were lost. Then a second row contains a marker that increases with each transaction. A writer
 * raises a marker of its own when the offset doesn't cover its records: an earlier one has no outcome yet, or another writer stores it.
 *
 * @param begin the offset at which the assignment began
 * @param next the value to write: the offset that is safe once the transaction is committed, or the marker; empty to only check the row
 * @param confirmed the last value of the row that the server has confirmed to this task; empty if there is none
 * @param safe the offset that is safe once the transaction is committed; empty if this row doesn't confirm one
 * @param suffix what follows the topic's name in the row of a marker; empty for the row of the partition
 */
record OffsetUpdate(
        PartitionAssignment assignment,
        long begin,
        OptionalLong next,
        OptionalLong confirmed,
        OptionalLong safe,
        String suffix) {

    /** Follows the topic's name in the row with the marker. No topic can have such a name. */
    static final String MARKER = " (read again)";

    /** A regular expression for the suffixes of all markers. */
    static final String ANY_MARKER = " [(](read again|writer [0-9]+|loop [0-9]+)[)]";

    /** @param writer its index, from 0 */
    static String markerOf(int writer) {
        return " (writer " + (writer + 1) + ")";
    }

    /** The same update if the partition's offset may not rise above this one. A marker is raised regardless. */
    OffsetUpdate atMost(long offset) {
        return new OffsetUpdate(
                assignment, begin, isMarker() ? next : lowered(next, offset), confirmed, lowered(safe, offset), suffix);
    }

    private static OptionalLong lowered(OptionalLong value, long most) {
        return value.isPresent() ? OptionalLong.of(Math.min(value.getAsLong(), most)) : value;
    }

    boolean isMarker() {
        return !suffix.isEmpty();
    }

    /** The topic and partition under which the row is stored. */
    TopicPartition row() {
        TopicPartition partition = assignment.partition();
        return isMarker() ? new TopicPartition(partition.topic() + suffix, partition.partition()) : partition;
    }
}
