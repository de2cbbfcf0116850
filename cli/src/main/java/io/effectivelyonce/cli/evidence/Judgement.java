package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * The conclusion about a record's outcome, with its reason. The first matching rule wins: the target's state takes
 * precedence over dead letters and decisions, which take precedence over offsets. Each {@code by…} method returns empty
 * if its rules don't apply.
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
 *   <li>With any other finding, the target would show nothing even if the record had been applied.
 * </ul>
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

    Judgement(RecordState state, String why) {
        this(state, why, Gap.NONE);
    }

    /** @param later a later record of the same document, which may have replaced or deleted it */
    static Judgement of(RecordEvidence record, Optional<LaterRecord> later) {
        return byDeadLetterOfConflict(record)
                .or(() -> byTarget(record))
                .or(() -> byDeadLetterWithDoubt(record))
                .or(() -> byInterruptedWrite(record))
                .or(() -> byDeadLetter(record))
                .or(() -> byReplayWithoutTrace(record))
                .or(() -> byDismissalOrWrite(record))
                .or(() -> byHold(record))
                .or(() -> byOffsets(record, later))
                .orElseGet(() -> ofCommittedPast(record, later));
    }

    /** The target seems to have such a record, but its claim or version is that of another one. */
    private static Optional<Judgement> byDeadLetterOfConflict(RecordEvidence record) {
        return reasonOfCurrentDeadLetter(record)
                .filter(RecordException::saysConflict)
                .flatMap(reason -> is(RecordState.REJECTED, reason));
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
     * The claim or version that the target has may come from a dismissal. {@link SharedIdComparison} finds out whether
     * it comes from another record with the same ID.
     */
    private static Optional<Judgement> byClaimOrVersion(RecordEvidence record) {
        // Both look for a dismissal at the time of the claim. The second also allows for clocks that differ.
        Optional<Decision> certainDismissal = ClaimDismissal.certain(record);
        if (certainDismissal.isPresent()) {
            return is(RecordState.DISMISSED, certainDismissal.get().toString());
        }
        Optional<Decision> possibleDismissal = ClaimDismissal.possible(record);
        if (possibleDismissal.isPresent()) {
            return is(
                    RecordState.CANNOT_KNOW,
                    "its stored event ID may belong to the record that was " + possibleDismissal.get());
        }
        Evidence target = record.target();
        // The time of the effect is explanation enough, if the target has one.
        return is(RecordState.APPLIED, target.at().isPresent() ? "" : target.reason());
    }

    private static Optional<Judgement> inDoubt(RecordEvidence record, String evidence) {
        return is(RecordState.UNKNOWN, record.sink().source().deliveryKind().noClearResponse() + ": " + evidence);
    }

    /** The dead letter says that the service may have carried out the request, and the target doesn't deny it. */
    private static Optional<Judgement> byDeadLetterWithDoubt(RecordEvidence record) {
        Optional<String> reason = reasonOfCurrentDeadLetter(record);
        return reason.isPresent() && record.history().mayBeDelivered()
                ? inDoubt(record, reason.get())
                : Optional.empty();
    }

    /** The CLI began to write the record and didn't finish, and the target can't show how far it got. */
    private static Optional<Judgement> byInterruptedWrite(RecordEvidence record) {
        return record.history()
                .unresolvedWrite()
                .flatMap(write -> is(RecordState.CANNOT_KNOW, write + "; run that command again"));
    }

    private static Optional<Judgement> byDeadLetter(RecordEvidence record) {
        // A waiting record's dead letter refers to the record that blocked it at the time, which may have been repaired
        // since.
        return reasonOfCurrentDeadLetter(record)
                .flatMap(reason -> record.hold().isPresent() && reason.startsWith(RecordException.FOLLOWS)
                        ? byHold(record)
                        : is(RecordState.REJECTED, reason));
    }

    /** A row shows that the sink has rejected its record, even if the dead letter is gone or still on its way. */
    private static Optional<Judgement> byHold(RecordEvidence record) {
        String asFirst = record.isWaiting()
                ? "it blocks its key, and only needs a redrive"
                : "it blocks its key, and its dead letter is missing from the DLQ";
        return record.hold()
                .flatMap(row -> is(
                        RecordState.REJECTED,
                        record.heldBehind()
                                .map(first -> RecordException.FOLLOWS + Holds.positionOf(first))
                                .orElse(asFirst)));
    }

    /** A dead letter stops counting once a write, a dismissal or a replay with an unknown result has followed it. */
    private static Optional<String> reasonOfCurrentDeadLetter(RecordEvidence record) {
        return record.history().isRejected() ? record.rejection().map(Rejection::reason) : Optional.empty();
    }

    /**
     * The last finished decision is a replay, whose effect the target can't show: it records nothing, or the event ID
     * or the consumer name has changed since.
     */
    private static Optional<Judgement> byReplayWithoutTrace(RecordEvidence record) {
        Optional<Decision> replay = record.last(Decision::finished).filter(last -> last.kind() == Kind.REPLAYED);
        if (replay.isPresent() && !record.history().targetCovers(replay.get())) {
            return is(
                    RecordState.CANNOT_KNOW,
                    "it was " + replay.get() + ", and " + record.target().reason());
        }
        return Optional.empty();
    }

    /**
     * Of the finished dismissals and writes, the last one counts. A write is believed only if the target would show
     * nothing even after an effect. But a record that still blocks its key has lost that write, as in a restore.
     */
    private static Optional<Judgement> byDismissalOrWrite(RecordEvidence record) {
        Optional<Decision> last = record.lastWriteOrDismissal();
        if (last.isEmpty()) {
            return Optional.empty();
        }
        if (last.get().kind() == Kind.DISMISSED) {
            return is(RecordState.DISMISSED, last.get().toString());
        }
        return record.targetIsSilent() && record.hold().isEmpty()
                ? is(RecordState.APPLIED, last.get().toString())
                : Optional.empty();
    }

    /** Judges a record that the sink has not committed past yet. */
    private static Optional<Judgement> byOffsets(RecordEvidence record, Optional<LaterRecord> later) {
        if (record.isCommittedPast()) {
            return Optional.empty();
        }
        String shown = record.target().reason();
        Optional<String> failure = record.sink().source().failure(record.inspected());
        if (failure.isPresent()) {
            return is(RecordState.FAILED, "it fails its task: " + failure.get());
        }
        // The target has this record's version from a later record, which writing only this one would replace. If the
        // sink has yet to read the later record too, this one is simply waiting for its turn.
        if (record.shows(Finding.REPLACEABLE)
                && later.filter(LaterRecord::isRead).isPresent()) {
            return is(RecordState.SUPERSEDED, shown + ", and " + later.get());
        }
        if (record.isUnread()) {
            return is(RecordState.NOT_READ_YET, "its offset is not committed; " + shown);
        }
        // The record is neither before nor after a committed offset, because there is none.
        return Optional.of(cannotKnow(
                "the connector's group has no offset: it is new, or its offsets have expired; " + shown,
                Gap.UNRECORDED));
    }

    /**
     * Judges a record that the sink has committed past, and that has left no claim, dead letter or write by the CLI.
     */
    private static Judgement ofCommittedPast(RecordEvidence record, Optional<LaterRecord> later) {
        String shown = record.target().reason();
        Optional<Decision> skip = record.history().skipWithoutEffect();
        if (skip.isPresent()) {
            return new Judgement(RecordState.NOT_APPLIED, skip.get().toString(), Gap.MISSING);
        }
        if (record.byConfigHistory().isPresent()) {
            return record.byConfigHistory().get();
        }
        return switch (record.target().finding()) {
            case ABSENT, ABSENT_OR_DELETED, REPLACEABLE -> supersededOrMissing(shown, later);
            case DELETED -> new Judgement(RecordState.APPLIED, shown, Gap.NONE);
            case FILTERED -> new Judgement(RecordState.FILTERED, "", Gap.NONE);
            case NOT_APPLIED ->
                cannotKnow(
                        shown
                                + "; it was read but not applied, or applied under another ID, or its stored state was"
                                + " deleted",
                        Gap.MISSING);
            case INVALID -> cannotKnow("it has no dead letter, and can't be read here: " + shown, Gap.MISSING);
            case UNCOVERED, REPEATABLE, OVERWRITES, UNPROTECTED, TOO_OLD, STOPS_TASK -> withoutTrace(record);
            case APPLIED, SUPERSEDED, OTHER_CONTENT, IN_DOUBT ->
                throw new IllegalStateException("byTarget judges every record with this finding");
        };
    }

    /**
     * A later record explains why the document is gone or has other contents, even if the sink hasn't committed past
     * that one. A later record without a position explains nothing: it stands for records that Kafka has removed.
     */
    private static Judgement supersededOrMissing(String shown, Optional<LaterRecord> later) {
        return later.flatMap(LaterRecord::position).isPresent()
                ? new Judgement(RecordState.SUPERSEDED, shown + ", and " + later.get(), Gap.NONE)
                : new Judgement(RecordState.NOT_APPLIED, shown, Gap.MISSING);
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
