package io.effectivelyonce.cli.evidence;

/** What became of a record, in the words that every command prints. */
public enum RecordState {
    APPLIED,
    DUPLICATE,
    /** The target has its id or version from something with other contents, so it was dropped. */
    CONFLICTING,
    SUPERSEDED,
    NOT_READ_YET,
    FAILED,
    FILTERED,
    REJECTED,
    DISMISSED,
    UNKNOWN,
    NOT_APPLIED,
    CANNOT_KNOW;

    /** Whether the target has the event's id or version, or a newer one, so that writing it would do nothing. */
    public boolean isDone() {
        return this == APPLIED || this == DUPLICATE || this == CONFLICTING || this == SUPERSEDED;
    }

    /** Whether the record has had no effect, and the sink is not about to give it one. */
    public boolean hadNoEffect() {
        return this == FAILED || this == FILTERED || this == REJECTED || this == DISMISSED || this == NOT_APPLIED;
    }
}
