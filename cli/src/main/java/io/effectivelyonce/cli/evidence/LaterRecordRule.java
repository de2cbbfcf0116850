package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides whether a candidate would be written after another record that is or may be later. The first line that
 * describes the other record applies:
 *
 * <pre>
 * it has not been applied, and the repair doesn't write it  no
 * it is not later                                           no
 * its order is unknown                                      yes, as the repair may write the two in the wrong order
 * it is later, and the repair doesn't write it              yes
 * it is later, and the repair writes it after the candidate no, unless it is applied and no version orders the two
 * it is later, and may be written before the candidate      yes, unless it is still unapplied
 * </pre>
 */
class LaterRecordRule {
    /**
     * All that the rule needs to know of the other record, apart from its order.
     *
     * @param isWritten whether the repair is going to write it
     */
    record Standing(RecordState state, boolean isUncommitted, boolean hadNoEffect, boolean isWritten, boolean deletes) {
        boolean staysWithoutEffect() {
            return hadNoEffect && !isWritten;
        }
    }

    /** A record can be later than a candidate only if its rank is at least as high. */
    record Rank(long version, long offset) implements Comparable<Rank> {
        static Rank of(Assessment other, WriteSet writes) {
            return new Rank(writes.version().orElse(Long.MIN_VALUE), other.raw().offset());
        }

        @Override
        public int compareTo(Rank other) {
            return version == other.version ? Long.compare(offset, other.offset) : Long.compare(version, other.version);
        }
    }

    private final SinkEvidence sink;
    private final Predicate<Assessment> isWritten;

    /** @param isWritten accepts the records that the repair is going to write, in offset order within each partition */
    LaterRecordRule(SinkEvidence sink, Predicate<Assessment> isWritten) {
        this.sink = sink;
        this.isWritten = isWritten;
    }

    Standing standingOf(Assessment other, WriteSet writes) {
        boolean hadNoEffect = other.certainlyHadNoEffect() && !isDeleteOfAbsentDocument(other, writes);
        return new Standing(
                other.state(), other.evidence().isUnread(), hadNoEffect, isWritten.test(other), writes.deletes());
    }

    Rank rankIn(TopicPartition searched, Candidate candidate) {
        return new Rank(
                ordersByVersion(candidate, searched) ? candidate.query.version().orElseThrow() : Long.MIN_VALUE,
                searched.equals(candidate.partition) ? candidate.offset() : 0);
    }

    /** Returns whether the candidate would be written after the other record, which is or may be the later one. */
    boolean isOvertaken(Candidate candidate, Assessment other, Standing standing, Order order) {
        if (candidate.unversionedRow.stream().anyMatch(row -> !row.undoes(standing))) {
            return false;
        }
        if (order == Order.UNKNOWN || !standing.isWritten()) {
            return true;
        }
        if (candidate.orderByOffset(other) == Order.LATER) {
            return standing.state().isDone() && candidate.query.version().isEmpty();
        }
        return !standing.hadNoEffect();
    }

    /**
     * Versions decide if the candidate has one. Otherwise, and between equal versions that aren't duplicates, offsets
     * decide, which leaves the order unknown across partitions.
     */
    Order order(Candidate candidate, Assessment other, WriteSet writes) {
        if (candidate.hasIdOf(other)) {
            return Order.NOT_LATER;
        }
        return ordersByVersion(candidate, other.position().partition())
                ? candidate.orderByVersion(other, writes)
                : candidate.orderByOffset(other);
    }

    /**
     * Offsets of different partitions, used as versions, explain which record the target has kept. They don't show
     * which event came later, and a repair needs to know that.
     */
    private boolean ordersByVersion(Candidate candidate, TopicPartition searched) {
        boolean versionsMislead = !searched.equals(candidate.partition)
                && sink.source().hasOffsetsAsVersions()
                && isWritten.test(candidate.record);
        return candidate.query.version().isPresent() && !versionsMislead;
    }

    /**
     * Such a delete looks unapplied if the sink keeps deleted documents today. It may have been applied all the same,
     * under earlier settings with which the sink removed them.
     */
    private static boolean isDeleteOfAbsentDocument(Assessment record, WriteSet writes) {
        return record.evidence().shows(Finding.ABSENT_OR_DELETED)
                && record.state() == RecordState.NOT_APPLIED
                && writes.deletes();
    }
}
