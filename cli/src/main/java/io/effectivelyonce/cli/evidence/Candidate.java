package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A record for which {@link LaterRecordSearch} is looking for a later record, with the results so far. */
final class Candidate {
    /** Every record has this name. */
    static final Object ANY_KEY = new Object();

    /** A plan names at most this many later records of a key. */
    static final int MAX_NAMED = 5;

    /** Which records can be a candidate's later record. */
    enum Among {
        ALL,
        CLAIMED,
        /** The first record of each applied event. So a duplicate of an earlier event is not later. */
        APPLIED_EVENTS
    }

    /**
     * What counts as the candidate's later record.
     *
     * @param names a later record counts if it has one of these names
     * @param version orders the record among those of its key; without one, its offset does
     * @param countsExpired whether a record that Kafka has removed may have been the later one
     */
    record Query(
            Set<Object> names, OptionalLong version, Among among, boolean ownPartitionOnly, boolean countsExpired) {}

    final Assessment record;
    final TopicPartition partition;
    final Query query;
    final Optional<UnversionedRow> unversionedRow;
    private final List<RecordPosition> named = new ArrayList<>(0);
    private Optional<LaterRecord> found = Optional.empty();

    Candidate(Assessment record, Query query, Optional<UnversionedRow> unversionedRow) {
        this.record = record;
        this.partition = record.position().partition();
        this.query = query;
        this.unversionedRow = unversionedRow;
    }

    Optional<LaterRecord> found() {
        return found;
    }

    List<RecordPosition> named() {
        return List.copyOf(named);
    }

    long offset() {
        return record.raw().offset();
    }

    boolean seeksAnyKey() {
        return query.names().contains(ANY_KEY);
    }

    /** Returns the offset before which a partition has no later record. With versions, any record may be later. */
    long firstOffsetIn(TopicPartition searched) {
        return searched.equals(partition) && query.version().isEmpty() ? offset() : 0;
    }

    /** A record of unknown order finishes the search, except that a later one of the same partition tells more. */
    boolean isFinishedIn(TopicPartition searched) {
        if (!searched.equals(partition)) {
            return query.ownPartitionOnly() || found.filter(LaterRecord::isRead).isPresent();
        }
        return !namesMore()
                && found.filter(later -> later.isRead() && later.order() == Order.LATER)
                        .isPresent();
    }

    /** Returns whether the plan has room for another later record of the key. */
    boolean namesMore() {
        return !seeksAnyKey() && query.version().isEmpty() && named.size() < MAX_NAMED;
    }

    void recordAsLater(LaterRecord later) {
        if (namesMore() && later.isRead() && later.order() == Order.LATER) {
            later.position().filter(position -> !named.contains(position)).ifPresent(named::add);
        }
        if (found.map(later::tellsMoreThan).orElse(true)) {
            found = Optional.of(later);
        }
    }

    boolean hasIdOf(Assessment other) {
        return record.id().isPresent() && record.id().equals(other.id());
    }

    Order orderByOffset(Assessment other) {
        if (!other.position().partition().equals(partition)) {
            return Order.UNKNOWN;
        }
        return other.raw().offset() > offset() ? Order.LATER : Order.NOT_LATER;
    }

    Order orderByVersion(Assessment other, WriteSet writes) {
        int comparison = Long.compare(
                writes.version().orElse(Long.MIN_VALUE), query.version().orElseThrow());
        if (comparison == 0) {
            return isDuplicateOf(other.evidence()) ? Order.NOT_LATER : orderByOffset(other);
        }
        return comparison > 0 ? Order.LATER : Order.NOT_LATER;
    }

    /** A delete may have the value of the event before it, but the target then shows something else for it. */
    private boolean isDuplicateOf(RecordEvidence other) {
        RecordEvidence own = record.evidence();
        return own.inspected().content().matches(other.inspected().content())
                && other.shows(own.target().finding());
    }
}
