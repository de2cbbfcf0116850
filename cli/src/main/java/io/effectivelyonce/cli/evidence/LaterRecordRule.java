package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Decides whether writing a candidate may undo another record of the same row, document or resource. The first line
 * that fits the other record decides:
 *
 * <pre>
 * it has had no effect, and the repair doesn't write it     no
 * it is not later                                           no
 * its order is unknown                                      yes, as the repair may write the two in the wrong order
 * it is later, and the repair doesn't write it              yes
 * it is later, and the repair writes it after the candidate no, as that mends what the candidate has undone
 * it is later, and may be written before the candidate      yes, unless it has had no effect so far
 * </pre>
 *
 * <p>The first line holds for every candidate, so the caller asks {@link #staysWithoutEffect} once for each record.
 */
final class LaterRecordRule {
    private final SinkEvidence sink;
    private final Predicate<RecordEvidence> isWritten;
    private final Function<ConsumerRecord<byte[], byte[]>, WriteSet> writeSetOf;

    /** @param isWritten accepts the records that the repair is going to write, in offset order within each partition */
    LaterRecordRule(
            SinkEvidence sink,
            Predicate<RecordEvidence> isWritten,
            Function<ConsumerRecord<byte[], byte[]>, WriteSet> writeSetOf) {
        this.sink = sink;
        this.isWritten = isWritten;
        this.writeSetOf = writeSetOf;
    }

    boolean staysWithoutEffect(RecordEvidence other) {
        return hadNoEffect(other) && !isWritten.test(other);
    }

    /** Returns the order of the other record, which has these writes, or empty if the candidate can't undo it. */
    Optional<Order> orderIfUndone(Candidate candidate, RecordEvidence other, WriteSet writes) {
        Order order = order(candidate, other, writes);
        boolean mayBeUndone = switch (order) {
            case NOT_LATER -> false;
            case UNKNOWN -> true;
            case LATER -> mayUndoLater(candidate, other);
        };
        return mayBeUndone ? Optional.of(order) : Optional.empty();
    }

    private boolean mayUndoLater(Candidate candidate, RecordEvidence later) {
        if (!isWritten.test(later)) {
            return true;
        }
        boolean isWrittenAfterCandidate = candidate.orderByOffset(later) == Order.LATER;
        return !isWrittenAfterCandidate && !hadNoEffect(later);
    }

    /**
     * Versions decide if the candidate has one. Otherwise, and between equal versions that aren't duplicates, offsets
     * decide, which leaves the order unknown across partitions.
     */
    private Order order(Candidate candidate, RecordEvidence other, WriteSet writes) {
        // The order doesn't matter if both have the same event id. For a row that lacks a version, it also doesn't if
        // the other record is unread, or if the row is absent and the other record is no delete.
        if (candidate.leavesAlone(other, writes)) {
            return Order.NOT_LATER;
        }
        Order byOffset = candidate.orderByOffset(other);
        // Offsets of different partitions, used as versions, explain which record the target has kept. They don't show
        // which event came later, and a repair needs to know that.
        boolean versionsMislead =
                byOffset == Order.UNKNOWN && sink.source().hasOffsetsAsVersions() && isWritten.test(candidate.record());
        return candidate.version().isEmpty() || versionsMislead ? byOffset : candidate.orderByVersion(other, writes);
    }

    /** Returns whether the record is known to have left the target unchanged so far. */
    private boolean hadNoEffect(RecordEvidence record) {
        return record.certainlyHadNoEffect() && !isDeleteOfAbsentDocument(record);
    }

    /**
     * Such a delete looks unapplied if the sink keeps deleted documents today. It may have had its effect all the same,
     * under earlier settings with which the sink removed them.
     */
    private boolean isDeleteOfAbsentDocument(RecordEvidence record) {
        return record.shows(Finding.ABSENT_OR_DELETED)
                && record.state() == RecordState.NOT_APPLIED
                && writeSetOf.apply(record.recordToWrite()).deletes();
    }
}
