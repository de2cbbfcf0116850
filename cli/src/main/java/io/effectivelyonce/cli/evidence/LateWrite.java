package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.Finding;
import java.util.Set;

/**
 * Recognises a record whose effect a replay would put after those of later records. If offset 5 has no claim and offset
 * 6 has one, a replay writes 5 and drops 6. Only such a record can undo an event, because tasks otherwise write in
 * order.
 */
final class LateWrite {
    /** With these findings, a sink that records its events would write a record. */
    private static final Set<Finding> UNCLAIMED =
            Set.of(Finding.NOT_APPLIED, Finding.UNCOVERED, Finding.ABSENT, Finding.UNPROTECTED);

    private LateWrite() {}

    static boolean isWrittenLate(RecordEvidence record) {
        boolean sinkStoresClaims = record.consumerName().isPresent();
        return sinkStoresClaims && wouldBeWritten(record) && !isWaitingForItsTurn(record);
    }

    /** The value in the topic must have no claim, and the value with an operator's correction must be valid. */
    private static boolean wouldBeWritten(RecordEvidence record) {
        return UNCLAIMED.contains(record.asRead().finding()) && !record.shows(Finding.INVALID);
    }

    /**
     * The sink has yet to read the record, which neither has a dead letter nor stops its task, and no operator has
     * acted on it.
     */
    private static boolean isWaitingForItsTurn(RecordEvidence record) {
        return record.state() == RecordState.NOT_READ_YET && record.decisions().isEmpty();
    }

    /** Returns whether a record that the sink would write is known to have had no effect yet. */
    static boolean isCertainlyFirst(RecordEvidence record) {
        return ReplayRules.byItself(record).verdict == ReplayEffect.Verdict.SAFE
                && record.state() != RecordState.CANNOT_KNOW;
    }

    /** Returns whether a replay would write the record out of order, and so may undo a later event for good. */
    static boolean undoesLater(RecordEvidence record) {
        return Lateness.beforeUnread(record).why().isPresent()
                && isWrittenLate(record)
                && !ReplayEffect.staysRejected(record);
    }
}
