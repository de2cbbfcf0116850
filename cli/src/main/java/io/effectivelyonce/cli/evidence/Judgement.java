package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * The conclusion about what became of a record, with its reason. The first rule that applies decides: what the target
 * shows counts most, then dead letters and decisions, then offsets. Each method {@code by…} is a group of rules, and
 * returns empty if none of them applies.
 *
 * <p>A claim is the row in which the sink has stored an event's id. A decision is an operator's write, dismissal, skip
 * or replay of a record, which the CLI has stored.
 *
 * <p>The target is the table, index or service that the sink writes. The rules treat its {@link Finding} in these
 * groups:
 *
 * <ul>
 *   <li>It has the event (APPLIED), a newer version (SUPERSEDED), or the same version with other contents, which the
 *       record would replace (REPLACEABLE) or not (OTHER_CONTENT). DELETED means that the document of a delete is gone.
 *   <li>It lacks the effect (ABSENT), a document that a later record may have deleted (ABSENT_OR_DELETED), or only the
 *       claim (NOT_APPLIED), which proves less.
 *   <li>A request was sent without a clear response (IN_DOUBT).
 *   <li>The sink would filter the record (FILTERED), or can't read it (INVALID).
 *   <li>With any other finding, the target would show nothing even after an effect.
 * </ul>
 *
 * <p>The record's {@code context()} has what was found beforehand by looking beyond the record: a judgement if an
 * earlier record shares its version or its event id, or if an earlier configuration explains it, and the {@code later}
 * record that this one would undo.
 *
 * @param why contains no value of the record, and is empty if the state needs no explanation
 */
public record Judgement(RecordState state, String why, Gap gap) {

    /** Says why the target shows nothing of a record that the sink has committed past. */
    public enum Gap {
        NONE,
        /** The target should have a claim, a delivery or a document for the record. */
        MISSING,
        /** No trace is to be expected, because the sink records nothing, or began to record after this record. */
        UNRECORDED
    }

    static Judgement of(RecordEvidence record) {
        return record.context()
                .bySharedVersion
                .or(() -> byTarget(record))
                .or(() -> byDecisions(record))
                .or(() -> byOffsets(record))
                .orElseGet(() -> ofCommittedPast(record));
    }

    private static Optional<Judgement> byTarget(RecordEvidence record) {
        String shown = record.target().reason();
        Optional<String> decisionsUnreadable = record.sink().decisions().readError();
        if (decisionsUnreadable.isPresent() && !isClearWithoutDecisions(record)) {
            return is(RecordState.CANNOT_KNOW, decisionsUnreadable.get());
        }
        return switch (record.target().finding()) {
            case APPLIED -> byClaimOrVersion(record);
            case SUPERSEDED -> is(RecordState.SUPERSEDED, shown);
            case OTHER_CONTENT -> is(RecordState.CONFLICTING, shown);
            case IN_DOUBT -> inDoubt(record, shown);
            default -> Optional.empty();
        };
    }

    /** A claim may stand for a dismissal, which only the decisions show. A version or a request in doubt can't. */
    private static boolean isClearWithoutDecisions(RecordEvidence record) {
        return record.shows(Finding.IN_DOUBT) || isDoneByVersion(record);
    }

    /**
     * Returns whether the target has the record's version or a newer one. Without a consumer name there is no claim.
     */
    private static boolean isDoneByVersion(RecordEvidence record) {
        return record.target().finding().isDone() && record.consumerName().isEmpty();
    }

    /**
     * The claim or version that the target has may come from a dismissal, from another record with the same id, or from
     * this record.
     */
    private static Optional<Judgement> byClaimOrVersion(RecordEvidence record) {
        Optional<Decision> dismissal = record.dismissalOfClaim();
        if (dismissal.isPresent()) {
            return is(RecordState.DISMISSED, dismissal.get().toString());
        }
        Optional<Decision> nearDismissal = record.dismissalWithin(RecordEvidence.CLOCK_SKEW);
        if (nearDismissal.isPresent()) {
            return is(RecordState.CANNOT_KNOW, "its claim may stand for the record that was " + nearDismissal.get());
        }
        if (record.context().bySharedId.isPresent()) {
            return record.context().bySharedId;
        }
        Evidence target = record.target();
        // The time of the effect is explanation enough, if the target has one.
        return is(RecordState.APPLIED, target.at().isPresent() ? "" : target.reason());
    }

    private static Optional<Judgement> inDoubt(RecordEvidence record, String evidence) {
        return is(RecordState.UNKNOWN, record.sink().source().deliveryKind().noClearAnswer() + ": " + evidence);
    }

    private static Optional<Judgement> byDecisions(RecordEvidence record) {
        Optional<String> rejected = record.isRejected() ? record.rejection().map(Rejection::reason) : Optional.empty();
        if (rejected.isPresent() && record.mayBeDelivered()) {
            return inDoubt(record, rejected.get());
        }
        Optional<Decision> interrupted = record.unresolvedWrite();
        if (interrupted.isPresent()) {
            return is(RecordState.CANNOT_KNOW, interrupted.get() + "; run that command again");
        }
        if (rejected.isPresent()) {
            return is(RecordState.REJECTED, rejected.get());
        }
        Optional<Decision> replay = record.last(Decision::finished).filter(last -> last.kind() == Kind.REPLAYED);
        // The target can't show the replay's effect if it records nothing, or if the id or the consumer name has
        // changed.
        if (replay.isPresent() && !record.targetCovers(replay.get())) {
            return is(
                    RecordState.CANNOT_KNOW,
                    "it was " + replay.get() + ", and " + record.target().reason());
        }
        Optional<Decision> dismissal = record.dismissal();
        if (dismissal.isPresent()) {
            return is(RecordState.DISMISSED, dismissal.get().toString());
        }
        // A dismissal has returned above, so this decision is a write.
        Optional<Decision> write = record.lastWriteOrDismissal();
        if (write.isPresent() && record.targetIsSilent()) {
            return is(RecordState.APPLIED, write.get().toString());
        }
        return Optional.empty();
    }

    /** Judges a record that the sink has not committed past yet. */
    private static Optional<Judgement> byOffsets(RecordEvidence record) {
        if (record.isCommittedPast()) {
            return Optional.empty();
        }
        String shown = record.target().reason();
        Optional<String> failure = record.sink().source().failure(record.inspected());
        if (failure.isPresent()) {
            return is(RecordState.FAILED, "it stops its task: " + failure.get());
        }
        // The target has this record's version from a later record, which writing only this one would replace.
        Optional<LaterRecord> later = record.context().later.filter(LaterRecord::isRead);
        if (record.shows(Finding.REPLACEABLE) && later.isPresent()) {
            return is(RecordState.SUPERSEDED, shown + ", and " + later.get());
        }
        return record.isUnread()
                ? is(RecordState.NOT_READ_YET, "its offset is not committed; " + shown)
                : Optional.of(cannotKnow(
                        "the connector's group has no offset: it is new, or its offsets have expired; " + shown,
                        Gap.UNRECORDED));
    }

    /**
     * Judges a record that the sink has committed past, and that has left no claim, dead letter or write by the CLI.
     */
    private static Judgement ofCommittedPast(RecordEvidence record) {
        String shown = record.target().reason();
        Optional<Decision> skip = record.skipWithoutEffect();
        if (skip.isPresent()) {
            return new Judgement(RecordState.NOT_APPLIED, skip.get().toString(), Gap.MISSING);
        }
        if (record.context().byConfigHistory.isPresent()) {
            return record.context().byConfigHistory.get();
        }
        Optional<LaterRecord> later = record.context().later;
        return switch (record.target().finding()) {
            case ABSENT -> new Judgement(RecordState.NOT_APPLIED, shown, Gap.MISSING);
            case ABSENT_OR_DELETED, REPLACEABLE ->
                later.flatMap(LaterRecord::position).isPresent()
                        ? new Judgement(RecordState.SUPERSEDED, shown + ", and " + later.get(), Gap.NONE)
                        : new Judgement(RecordState.NOT_APPLIED, shown, Gap.MISSING);
            case DELETED -> new Judgement(RecordState.APPLIED, shown, Gap.NONE);
            case FILTERED -> new Judgement(RecordState.FILTERED, "", Gap.NONE);
            case NOT_APPLIED ->
                cannotKnow(
                        shown
                                + "; it was read without an effect, or applied under another id, or the record of its effect was deleted",
                        Gap.MISSING);
            case INVALID -> cannotKnow("it has no dead letter, and can't be read here: " + shown, Gap.MISSING);
            default -> withoutTrace(record);
        };
    }

    /** Judges a record of which the target shows neither an effect nor that the effect is absent. */
    private static Judgement withoutTrace(RecordEvidence record) {
        String shown = record.target().reason();
        Optional<Decision> last = record.lastDecision();
        if (last.isPresent() && last.get().kind() == Kind.SKIPPED) {
            return cannotKnow("it was " + last.get() + ", and " + shown, Gap.MISSING);
        }
        return cannotKnow("it was read and has no dead letter, but " + shown, Gap.UNRECORDED);
    }

    /** Returns the result of a rule that applies and finds no gap. */
    static Optional<Judgement> is(RecordState state, String why) {
        return Optional.of(new Judgement(state, why, Gap.NONE));
    }

    static Judgement cannotKnow(String why, Gap gap) {
        return new Judgement(RecordState.CANNOT_KNOW, why, gap);
    }
}
