package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * A record for which {@link LaterRecordSearch} seeks a later record. The result is kept in the record's evidence.
 *
 * @param names everything that the record overwrites, and its key
 * @param version orders the record among those of its key; without one, its offset does
 */
record Candidate(
        RecordEvidence record, TopicPartition partition, List<Object> names, OptionalLong version, Among among) {

    /** Which records can be a candidate's later record. */
    enum Among {
        ALL,
        CLAIMED
    }

    long offset() {
        return record.raw().offset();
    }

    /** Returns the offset before which a partition has no later record. With versions, any record may be later. */
    long firstOffsetIn(TopicPartition searched) {
        return searched.equals(partition) && version.isEmpty() ? offset() : 0;
    }

    /** A record of unknown order finishes the search, except that a later one of the same partition tells more. */
    boolean isFinishedIn(TopicPartition searched) {
        return record.context()
                .later
                .filter(later -> later.isRead() && (later.order() == Order.LATER || !searched.equals(partition)))
                .isPresent();
    }

    void recordAsLater(LaterRecord found) {
        if (record.context().later.map(found::tellsMoreThan).orElse(true)) {
            record.context().later = Optional.of(found);
        }
    }

    /** Returns whether this record would leave the other one's effect as it is, whichever of them is the later. */
    boolean leavesAlone(RecordEvidence other, WriteSet writes) {
        return (record.id().isPresent() && record.id().equals(other.id()))
                || record.context().unversionedRow.stream().anyMatch(row -> !row.undoes(other, writes));
    }

    Order orderByOffset(RecordEvidence other) {
        if (!other.position().partition().equals(partition)) {
            return Order.UNKNOWN;
        }
        return other.raw().offset() > offset() ? Order.LATER : Order.NOT_LATER;
    }

    Order orderByVersion(RecordEvidence other, WriteSet writes) {
        int comparison = Long.compare(writes.version().orElse(Long.MIN_VALUE), version.orElseThrow());
        if (comparison == 0) {
            return isDuplicateOf(other) ? Order.NOT_LATER : orderByOffset(other);
        }
        return comparison > 0 ? Order.LATER : Order.NOT_LATER;
    }

    /** A delete may have the value of the event before it, but the target then shows something else for it. */
    private boolean isDuplicateOf(RecordEvidence other) {
        return record.inspected().content().matches(other.inspected().content())
                && other.shows(record.target().finding());
    }
}
