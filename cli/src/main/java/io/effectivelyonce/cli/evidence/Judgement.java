package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * The conclusion about what became of a record, with its reason. The first rule that applies decides: the target's own
 * state counts most, then dead letters and decisions, then offsets.
 *
 * @param why contains no value of the record, and is empty if the state needs no explanation
 */
public record Judgement(RecordState state, String why, Gap gap) {

    /** Says why the target shows nothing of a record that the sink has passed. */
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
                .orElseGet(() -> ofPassed(record));
    }

    private static Optional<Judgement> byTarget(RecordEvidence record) {
        String shown = record.target().reason();
        Optional<String> readError = record.sink().decisions().readError();
        if (readError.isPresent()
                && !record.shows(Finding.IN_DOUBT)
                && !(record.target().finding().isDone() && record.consumerName().isEmpty())) {
            return is(RecordState.CANNOT_KNOW, readError.get());
        }
        return switch (record.target().finding()) {
            case APPLIED -> byClaim(record);
            case SUPERSEDED -> is(RecordState.SUPERSEDED, shown);
            case OTHER_CONTENT -> is(RecordState.CONFLICTING, shown);
            case IN_DOUBT -> unknown(record, shown);
            default -> Optional.empty();
        };
    }

    /**
     * The claim or version that the target has may come from a dismissal, from another record with the same id, or from
     * this record.
     */
    private static Optional<Judgement> byClaim(RecordEvidence record) {
        Evidence target = record.target();
        return record.dismissalOfClaim()
                .flatMap(dismissal -> is(RecordState.DISMISSED, dismissal.toString()))
                .or(() -> record.dismissalWithin(RecordEvidence.CLOCK_SKEW)
                        .flatMap(near ->
                                is(RecordState.CANNOT_KNOW, "its claim may stand for the record that was " + near)))
                .or(() -> record.context().bySharedId)
                .or(() -> is(RecordState.APPLIED, target.at().isPresent() ? "" : target.reason()));
    }

    private static Optional<Judgement> unknown(RecordEvidence record, String evidence) {
        return is(RecordState.UNKNOWN, record.sink().source().deliveryKind().noClearAnswer() + ": " + evidence);
    }

    private static Optional<Judgement> byDecisions(RecordEvidence record) {
        Optional<String> rejected =
                record.rejection().filter(any -> record.isRejected()).map(Rejection::reason);
        if (rejected.isPresent() && record.mayBeDelivered()) {
            return unknown(record, rejected.get());
        }
        String shown = record.target().reason();
        return record.unresolvedWrite()
                .flatMap(write -> is(RecordState.CANNOT_KNOW, write + "; run that command again"))
                .or(() -> rejected.flatMap(reason -> is(RecordState.REJECTED, reason)))
                .or(() -> record.last(Decision::finished)
                        .filter(last -> last.kind() == Kind.REPLAYED && !record.targetCovers(last))
                        .flatMap(replay -> is(RecordState.CANNOT_KNOW, "it was " + replay + ", and " + shown)))
                .or(() -> record.dismissal().flatMap(dismissal -> is(RecordState.DISMISSED, dismissal.toString())))
                .or(() -> record.lastWriteOrDismissal()
                        .filter(write -> record.targetIsSilent())
                        .flatMap(write -> is(RecordState.APPLIED, write.toString())));
    }

    /** Judges a record that the sink has not passed yet. */
    private static Optional<Judgement> byOffsets(RecordEvidence record) {
        if (record.isCommittedPast()) {
            return Optional.empty();
        }
        String shown = record.target().reason();
        Optional<String> failure = record.sink().source().failure(record.inspected());
        if (failure.isPresent()) {
            return is(RecordState.FAILED, "it stops its task: " + failure.get());
        }
        // Whoever wrote such a record alone would replace the later one, which counts as applied and isn't written.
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

    /** Judges a record that the sink has passed, and that has left no claim, dead letter or write by the CLI. */
    private static Judgement ofPassed(RecordEvidence record) {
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
                                + "; it was passed without an effect, or applied under another id, or the record of its effect was deleted",
                        Gap.MISSING);
            case INVALID -> cannotKnow("it has no dead letter, and can't be read here: " + shown, Gap.MISSING);
            default ->
                record.last(any -> true)
                        .filter(last -> last.kind() == Kind.SKIPPED)
                        .map(last -> cannotKnow("it was " + last + ", and " + shown, Gap.MISSING))
                        .orElse(cannotKnow("it was read and has no dead letter, but " + shown, Gap.UNRECORDED));
        };
    }

    static Optional<Judgement> is(RecordState state, String why) {
        return Optional.of(new Judgement(state, why, Gap.NONE));
    }

    static Judgement cannotKnow(String why, Gap gap) {
        return new Judgement(RecordState.CANNOT_KNOW, why, gap);
    }
}
