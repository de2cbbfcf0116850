package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.List;

/**
 * The table of cases, of which the first that holds decides: the target's own state, then dead letters and decisions, then offsets. The
 * manual's page on evidence is checked against it.
 */
public enum Rule {
    DECISIONS_HIDDEN(State.CANNOT_KNOW, "the decisions can't be read, and the answer depends on them"),
    CLAIMED_BY_DISMISSAL(State.DISMISSED, "its claim is the one that `dismiss` wrote"),
    CLAIMED_NEAR_DISMISSAL(State.CANNOT_KNOW, "its claim may be one that `dismiss` of 0.2.0 wrote"),
    REPEATED_ID(State.DUPLICATE, "the target has its id, and so has an earlier record"),
    IN_TARGET(State.APPLIED, "the target has its claim, its delivery or its version"),
    NEWER_VERSION(State.SUPERSEDED, "the document has a newer version"),
    IN_DOUBT(State.UNKNOWN, "the delivery table or its dead letter says that the request may have been carried out"),
    INTERRUPTED(
            State.CANNOT_KNOW,
            "a command was interrupted while it wrote the record, and the target can't tell the result"),
    DEAD_LETTER(State.REJECTED, "it has a dead letter that is newer than every decision"),
    REPLAYED(State.CANNOT_KNOW, "it had no effect, then it was replayed, and the target can't tell the result"),
    DISMISSED(State.DISMISSED, "it was dismissed"),
    WRITTEN(State.APPLIED, "a command has written it, and the sink records nothing"),
    STOPS_TASK(State.FAILED, "a task has stopped at it"),
    UNREAD(State.NOT_READ_YET, "its offset is not committed"),
    NO_OFFSET(State.CANNOT_KNOW, "the connector's group has no offset: it is new, or its offsets have expired"),
    SKIPPED(State.NOT_APPLIED, "it was skipped, and the sink would have recorded an effect or can't read it"),
    DELETED_LATER(State.SUPERSEDED, "the document is gone, and a record with a higher version deletes it"),
    LACKING(
            State.NOT_APPLIED,
            "the index lacks the document or its version, or the request is `not_done` or `rejected`"),
    DELETION(State.APPLIED, "it deletes a document, and the index doesn't have that"),
    FILTERED(State.FILTERED, "today's configuration excludes it"),
    NO_CLAIM(
            State.CANNOT_KNOW,
            "it has neither a claim nor a dead letter: it was lost, or the ids or filters have changed"),
    UNREADABLE(State.CANNOT_KNOW, "it can't be read, and has no dead letter"),
    UNRECORDED(State.CANNOT_KNOW, "the sink records nothing, or nothing of that time");

    private static final List<Rule> RANKED = List.of(values());

    private final State state;
    private final String condition;

    Rule(State state, String condition) {
        this.state = state;
        this.condition = condition;
    }

    static Rule of(RecordEvidence facts) {
        for (Rule rule : RANKED) {
            if (rule.holds(facts)) {
                return rule;
            }
        }
        throw new IllegalStateException("the last rule always holds");
    }

    private boolean holds(RecordEvidence facts) {
        return switch (this) {
            case DECISIONS_HIDDEN ->
                facts.decisionsReadError().isPresent()
                        && !facts.shows(Finding.IN_DOUBT)
                        && !(facts.target().finding().isDone()
                                && facts.consumer().isEmpty());
            case CLAIMED_BY_DISMISSAL -> facts.dismissalOfClaim().isPresent();
            case CLAIMED_NEAR_DISMISSAL -> facts.dismissalNearClaim().isPresent();
            case REPEATED_ID -> facts.shows(Finding.APPLIED) && facts.repeatsId();
            case IN_TARGET -> facts.shows(Finding.APPLIED);
            case NEWER_VERSION -> facts.shows(Finding.SUPERSEDED);
            case IN_DOUBT -> facts.shows(Finding.IN_DOUBT) || (facts.mayBeDelivered() && facts.isRejected());
            case INTERRUPTED ->
                facts.claimWasRemoved()
                        || facts.interruptedWrite()
                                .filter(write -> !facts.targetCovers(write))
                                .isPresent();
            case DEAD_LETTER -> facts.isRejected();
            case REPLAYED ->
                facts.last(Decision::finished)
                        .filter(decision -> decision.kind() == Kind.REPLAYED && !facts.targetCovers(decision))
                        .isPresent();
            case DISMISSED -> facts.dismissal().isPresent();
            case WRITTEN -> facts.choice().isPresent() && facts.targetIsSilent();
            case STOPS_TASK -> facts.failure().isPresent() && !facts.isPassed();
            case UNREAD -> facts.isUnread();
            case NO_OFFSET -> !facts.isPassed();
            case SKIPPED -> facts.skipIsItsLastReading() && facts.choice().isEmpty();
            case DELETED_LATER ->
                facts.shows(Finding.ABSENT_OR_DELETED)
                        && facts.later().flatMap(RecordEvidence.Later::place).isPresent();
            case LACKING -> facts.shows(Finding.ABSENT) || facts.shows(Finding.ABSENT_OR_DELETED);
            case DELETION -> facts.shows(Finding.DELETED);
            case FILTERED -> facts.shows(Finding.FILTERED);
            case NO_CLAIM -> facts.shows(Finding.NOT_APPLIED);
            case UNREADABLE -> facts.shows(Finding.INVALID);
            case UNRECORDED -> true;
        };
    }

    /** For one record, without its values. Empty where the state says all. */
    String why(RecordEvidence facts) {
        String shown = facts.target().reason();
        return switch (this) {
            case DECISIONS_HIDDEN -> facts.decisionsReadError().orElseThrow();
            case CLAIMED_BY_DISMISSAL -> facts.dismissalOfClaim().orElseThrow().toString();
            case DISMISSED -> facts.dismissal().orElseThrow().toString();
            case CLAIMED_NEAR_DISMISSAL ->
                "its claim may stand for the record that was "
                        + facts.dismissalNearClaim().orElseThrow();
            case REPEATED_ID, FILTERED -> "";
            case IN_TARGET -> facts.target().at().isPresent() ? "" : shown;
            case NEWER_VERSION, LACKING, DELETION -> shown;
            case IN_DOUBT ->
                "its request has no clear answer: "
                        + (facts.shows(Finding.IN_DOUBT)
                                ? shown
                                : facts.rejection().orElseThrow().reason());
            case INTERRUPTED -> facts.interruptedWrite().orElseThrow() + "; run that command again";
            case DEAD_LETTER -> facts.rejection().orElseThrow().reason();
            case REPLAYED -> "it was " + facts.last(Decision::finished).orElseThrow() + ", and " + shown;
            case WRITTEN -> facts.choice().orElseThrow().toString();
            case STOPS_TASK -> "it stops its task: " + facts.failure().orElseThrow();
            case UNREAD, NO_OFFSET -> condition + "; " + shown;
            case SKIPPED ->
                facts.last(decision -> decision.kind() == Kind.SKIPPED)
                        .orElseThrow()
                        .toString();
            case DELETED_LATER -> shown + ", and " + facts.later().orElseThrow();
            case NO_CLAIM ->
                shown + "; it was passed without an effect, or applied under another id, or its claim was deleted";
            case UNREADABLE -> "it has no dead letter, and can't be read here: " + shown;
            case UNRECORDED -> "it was read and has no dead letter, but " + shown;
        };
    }

    public State state() {
        return state;
    }

    /** When it holds, for the manual. */
    public String condition() {
        return condition;
    }

    /** Whether the sink has passed the record, and there is no trace of it where there should be one. */
    public boolean isMissing() {
        return this == SKIPPED || this == LACKING || this == NO_CLAIM || this == UNREADABLE;
    }
}
