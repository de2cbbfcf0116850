package io.effectivelyonce.cli.evidence;

/** The outcome of a record in a sink. Every subcommand uses these names in its output. */
public enum RecordState {
    APPLIED,
    DUPLICATE,
    /** The record was dropped, because the target has its ID or version from a record with other contents. */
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
     * Returns whether the target has the event's ID or version, or a newer version, so that writing the record would do
     * nothing.
     */
    public boolean isDone() {
        return this == APPLIED || this == DUPLICATE || this == CONFLICTING || this == SUPERSEDED;
    }

    /** Returns whether the record has not been applied, and the sink is not about to apply it. */
    public boolean hadNoEffect() {
        return this == FAILED || this == FILTERED || this == REJECTED || this == DISMISSED || this == NOT_APPLIED;
    }
}
