package io.effectivelyonce.cli.evidence;

/** Says what became of a record in a sink. Every subcommand prints these words as the record's outcome. */
public enum RecordState {
    APPLIED,
    DUPLICATE,
    /** The record was dropped, because the target has its id or version from a record with other contents. */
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

    /**
     * Returns whether the target has the event's id or version, or a newer version, so that writing the record would do
     * nothing.
     */
    public boolean isDone() {
        return this == APPLIED || this == DUPLICATE || this == CONFLICTING || this == SUPERSEDED;
    }

    /** Returns whether the record has had no effect, and the sink is not about to give it one. */
    public boolean hadNoEffect() {
        return this == FAILED || this == FILTERED || this == REJECTED || this == DISMISSED || this == NOT_APPLIED;
    }
}
