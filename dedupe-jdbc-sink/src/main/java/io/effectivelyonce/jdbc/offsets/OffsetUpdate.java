package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * A row of the offsets table that a transaction writes, or only checks.
 *
 * <p>Usually it is the row of the partition. If that row already has a higher offset than the new events, as after a topic was recreated,
 * it can't show that commits were lost. Then a second row contains a marker that increases with each transaction.
 *
 * @param begin the offset at which the assignment began
 * @param next the value to write: the offset that is safe once the transaction is committed, or the marker; empty to only check the row
 * @param confirmed the last value of the row that the server has confirmed to this task; empty if there is none
 * @param safe the offset that is safe once the transaction is committed; empty to only check the row
 * @param isMarker whether it is the row with the marker
 */
record OffsetUpdate(
        PartitionAssignment assignment,
        long begin,
        OptionalLong next,
        OptionalLong confirmed,
        OptionalLong safe,
        boolean isMarker) {

    /** Follows the topic's name in the row with the marker. No topic can have such a name. */
    static final String MARKER = " (read again)";

    /** The topic and partition under which the row is stored. */
    TopicPartition row() {
        TopicPartition partition = assignment.partition();
        return isMarker ? new TopicPartition(partition.topic() + MARKER, partition.partition()) : partition;
    }
}
