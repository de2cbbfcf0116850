package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.cli.evidence.RecordEvidence.Context;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * What became of a record, and why. The first case that holds decides: the target's own state, then dead letters and decisions, then
 * offsets.
 *
 * @param why contains no value of the record, and is empty where the state says all
 */
public record Judgement(RecordState state, String why, Gap gap) {

    /** Why the target shows nothing of a record that the sink has passed. */
    public enum Gap {
        NONE,
        /** There should be a claim, a delivery or a document. */
        MISSING,
        /** None is to be expected, because the sink records nothing, or began after the record. */
        UNRECORDED
    }

    static Judgement of(RecordEvidence facts) {
        return byTarget(facts).or(() -> byDecisions(facts)).orElseGet(() -> byOffsets(facts));
    }

    private static Optional<Judgement> byTarget(RecordEvidence facts) {
        String shown = facts.target().reason();
        if (facts.decisionsReadError().isPresent()
                && !facts.shows(Finding.IN_DOUBT)
                && !(facts.target().finding().isDone() && facts.consumer().isEmpty())) {
            return is(RecordState.CANNOT_KNOW, facts.decisionsReadError().get());
        }
        if (facts.shows(Finding.APPLIED)) {
            return facts.dismissalOfClaim()
                    .flatMap(dismissal -> is(RecordState.DISMISSED, dismissal.toString()))
                    .or(() -> facts.dismissalNearClaim()
                            .flatMap(dismissal -> is(
                                    RecordState.CANNOT_KNOW,
                                    "its claim may stand for the record that was " + dismissal)))
                    .or(() -> switch (facts.context()) {
                        case REPEATS_OTHER -> is(RecordState.DUPLICATE, "");
                        case DIFFERS_FROM_OTHER ->
                            is(
                                    RecordState.CONFLICTING,
                                    "it was dropped as a duplicate, but an earlier record with its id has another value");
                        case REPAIRED_BY_OTHER ->
                            is(
                                    RecordState.SUPERSEDED,
                                    "it had no effect, and was sent again under its id with another value");
                        default -> is(RecordState.APPLIED, facts.target().at().isPresent() ? "" : shown);
                    });
        }
        return switch (facts.target().finding()) {
            case SUPERSEDED -> is(RecordState.SUPERSEDED, shown);
            case OTHER_CONTENT -> is(RecordState.CONFLICTING, shown);
            case IN_DOUBT -> is(RecordState.UNKNOWN, "its request has no clear answer: " + shown);
            default -> Optional.empty();
        };
    }

    private static Optional<Judgement> byDecisions(RecordEvidence facts) {
        Optional<String> rejected =
                facts.rejection().filter(letter -> facts.isRejected()).map(Rejection::reason);
        if (rejected.isPresent() && facts.mayBeDelivered()) {
            return is(RecordState.UNKNOWN, "its request has no clear answer: " + rejected.get());
        }
        return facts.unresolvedWrite()
                .flatMap(write -> is(RecordState.CANNOT_KNOW, write + "; run that command again"))
                .or(() -> rejected.flatMap(reason -> is(RecordState.REJECTED, reason)))
                .or(() -> facts.last(Decision::finished)
                        .filter(last -> last.kind() == Kind.REPLAYED && !facts.targetCovers(last))
                        .flatMap(replay -> is(
                                RecordState.CANNOT_KNOW,
                                "it was " + replay + ", and " + facts.target().reason())))
                .or(() -> facts.dismissal().flatMap(dismissal -> is(RecordState.DISMISSED, dismissal.toString())))
                .or(() -> facts.choice()
                        .filter(write -> facts.targetIsSilent())
                        .flatMap(write -> is(RecordState.APPLIED, write.toString())));
    }

    private static Judgement byOffsets(RecordEvidence facts) {
        String shown = facts.target().reason();
        if (facts.failure().isPresent() && !facts.isPassed()) {
            return new Judgement(
                    RecordState.FAILED, "it stops its task: " + facts.failure().get(), Gap.NONE);
        }
        if (facts.isUnread()) {
            return new Judgement(RecordState.NOT_READ_YET, "its offset is not committed; " + shown, Gap.NONE);
        }
        if (!facts.isPassed()) {
            String why = "the connector's group has no offset: it is new, or its offsets have expired; " + shown;
            return new Judgement(RecordState.CANNOT_KNOW, why, Gap.UNRECORDED);
        }
        Optional<Decision> skip = facts.skipWithoutEffect();
        if (skip.isPresent()) {
            return new Judgement(RecordState.NOT_APPLIED, skip.get().toString(), Gap.MISSING);
        }
        if (facts.context() == Context.FILTERED_EARLIER) {
            return new Judgement(RecordState.FILTERED, "the configuration of its time excluded it", Gap.NONE);
        }
        if (facts.context() == Context.HAD_DELIVERY_TABLE) {
            String why =
                    shown + ", but the sink had the table by then; it was passed without an effect, or rows were lost";
            return new Judgement(RecordState.CANNOT_KNOW, why, Gap.MISSING);
        }
        if (facts.shows(Finding.ABSENT_OR_DELETED)
                && facts.later().flatMap(RecordEvidence.Later::position).isPresent()) {
            return new Judgement(
                    RecordState.SUPERSEDED, shown + ", and " + facts.later().get(), Gap.NONE);
        }
        return switch (facts.target().finding()) {
            case ABSENT, ABSENT_OR_DELETED -> new Judgement(RecordState.NOT_APPLIED, shown, Gap.MISSING);
            case DELETED -> new Judgement(RecordState.APPLIED, shown, Gap.NONE);
            case FILTERED -> new Judgement(RecordState.FILTERED, "", Gap.NONE);
            case NOT_APPLIED ->
                new Judgement(
                        RecordState.CANNOT_KNOW,
                        shown
                                + "; it was passed without an effect, or applied under another id, or the record of its effect was deleted",
                        Gap.MISSING);
            case INVALID ->
                new Judgement(
                        RecordState.CANNOT_KNOW,
                        "it has no dead letter, and can't be read here: " + shown,
                        Gap.MISSING);
            default ->
                facts.last(any -> true)
                        .filter(last -> last.kind() == Kind.SKIPPED)
                        .map(last -> new Judgement(
                                RecordState.CANNOT_KNOW, "it was " + last + ", and " + shown, Gap.MISSING))
                        .orElse(new Judgement(
                                RecordState.CANNOT_KNOW,
                                "it was read and has no dead letter, but " + shown,
                                Gap.UNRECORDED));
        };
    }

    private static Optional<Judgement> is(RecordState state, String why) {
        return Optional.of(new Judgement(state, why, Gap.NONE));
    }
}
