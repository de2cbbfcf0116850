package io.effectivelyonce.cli.evidence;

/** What became of a record, in the words that every command prints. */
public enum State {
    APPLIED,
    DUPLICATE,
    SUPERSEDED,
    NOT_READ_YET,
    FAILED,
    FILTERED,
    REJECTED,
    DISMISSED,
    UNKNOWN,
    NOT_APPLIED,
    CANNOT_KNOW;

    /** Whether the event has had its effect, or a newer one has replaced it. */
    public boolean isDone() {
        return this == APPLIED || this == DUPLICATE || this == SUPERSEDED;
    }

    /** Whether the record has had no effect, and the sink is not about to give it one. */
    public boolean hadNoEffect() {
        return this == FAILED || this == FILTERED || this == REJECTED || this == DISMISSED || this == NOT_APPLIED;
    }
}
