package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.sink.inspect.Finding;

/**
 * Chooses a record's {@link ReplayEffect} by its {@link Finding}, which is what the target shows of the value in the
 * topic. A record is <em>unread</em> if the sink has yet to read it for the first time.
 */
final class ReplayRules {
    private ReplayRules() {}

    /** Undoing a later record replaces only a safe effect, so that it hides no other harm. */
    static ReplayEffect effectOf(RecordEvidence record) {
        if (ReplayEffect.staysRejected(record)) {
            if (record.sink().source().toleratesErrors()) {
                return ReplayEffect.REJECTED_AGAIN;
            }
            return record.isUnread() ? ReplayEffect.INVALID : ReplayEffect.STOP;
        }
        ReplayEffect effect = byItself(record);
        return effect.verdict == ReplayEffect.Verdict.SAFE && LateWrite.undoesLater(record)
                ? ReplayEffect.UNDO
                : effect;
    }

    /** Returns the effect without regard to the later records that the record would undo. */
    static ReplayEffect byItself(RecordEvidence record) {
        Finding finding = record.asRead().finding();
        return switch (finding) {
            // The target has the event, its version or a newer one, or lacks the document that the record deletes.
            case APPLIED, OTHER_CONTENT, SUPERSEDED, DELETED -> ReplayEffect.DUPLICATE;
            case FILTERED -> ReplayEffect.FILTERED;
            // The record is too old for the sink to recognise a duplicate, and the sink would skip or reject it.
            case TOO_OLD -> ReplayEffect.TOO_OLD;
            // The record is too old, and the sink is set to stop for that.
            case STOPS_TASK -> record.isUnread() ? ReplayEffect.INVALID : ReplayEffect.STOP;
            // The sink can't read the record.
            case INVALID -> record.isUnread() ? ReplayEffect.INVALID : ofInvalid(record);
            // A request was sent, and its result is unknown.
            case IN_DOUBT -> record.isUnread() ? ReplayEffect.FIRST : ReplayEffect.IN_DOUBT;
            case NOT_APPLIED, UNCOVERED, ABSENT, ABSENT_OR_DELETED, REPLACEABLE, REPEATABLE, OVERWRITES, UNPROTECTED ->
                ofWritten(record);
        };
    }

    private static ReplayEffect ofInvalid(RecordEvidence record) {
        if (!record.sink().source().toleratesErrors()) {
            return ReplayEffect.STOP;
        }
        boolean isKnownToHaveFailed =
                record.rejection().isPresent() || !record.decisions().isEmpty();
        return isKnownToHaveFailed ? ReplayEffect.TRIED_AGAIN : ReplayEffect.UNREADABLE;
    }

    /** Returns the effect of a record that a task would write to the target. */
    private static ReplayEffect ofWritten(RecordEvidence record) {
        if (record.dismissal().isPresent()) {
            return ReplayEffect.DISMISSED;
        }
        boolean wasCorrected = record.hasDecision(decision -> decision.value().isPresent());
        if (wasCorrected) {
            return ReplayEffect.UNCORRECTED;
        }
        // If the decisions can't be read, an operator may have written or dismissed the record.
        if (record.sink().decisions().readError().isPresent()) {
            return ReplayEffect.MAY_REPEAT;
        }
        Finding finding = record.asRead().finding();
        return switch (finding) {
            // The sink records nothing, and nothing else prevents a second effect.
            case UNPROTECTED -> record.isCommittedPast() ? ReplayEffect.REPEAT : ReplayEffect.UNCOMMITTED;
            case REPEATABLE -> ofRepeatable(record);
            // In this order: the sink overwrites rows and records nothing, the document may have been deleted, or it
            // has the record's version with other contents. In each case, an old state may come back.
            case OVERWRITES, ABSENT_OR_DELETED, REPLACEABLE ->
                record.isUnread() ? ReplayEffect.FIRST : ReplayEffect.OVERWRITE;
            // The claim is missing (NOT_APPLIED, UNCOVERED), or the target shows that the effect is ABSENT.
            default -> UnclaimedReplay.effectOf(record);
        };
    }

    /** The sink records nothing, but an idempotency key or else a version is meant to make a second write harmless. */
    private static ReplayEffect ofRepeatable(RecordEvidence record) {
        boolean hasIdempotencyKey = record.asRead().protectedUntil().isPresent();
        if (hasIdempotencyKey) {
            // Nothing bounds how long the sink takes, so the service may forget the key before the request is sent.
            return ReplayEffect.RESENT_WITH_KEY;
        }
        return record.lacksVersionInTarget() ? ReplayEffect.OVERWRITE : ReplayEffect.DUPLICATE;
    }

    /**
     * Returns whether the effect is safe only because versions keep the record from replacing a later one, although
     * {@code version.from} has changed since the sink read it. A claim protects a record whatever the versions are.
     */
    static boolean trustsOtherVersions(ReplayEffect effect, RecordEvidence record) {
        boolean isWritten = effect == ReplayEffect.FIRST
                || effect == ReplayEffect.TRIED_AGAIN
                || (effect == ReplayEffect.DUPLICATE && record.shows(Finding.REPEATABLE));
        return isWritten
                && !record.isUnread()
                && record.sink()
                        .source()
                        .configHistory()
                        .hadOtherVersions(record.raw().timestamp());
    }
}
