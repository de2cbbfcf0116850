package io.effectivelyonce.sink.inspect;

/** What a sink knows of an event, and so what another delivery would do. */
public enum Finding {
    /** It has had its effect, and would be a duplicate. */
    APPLIED,
    /** The target has a newer version. */
    SUPERSEDED,
    /** It would be recorded if it had had its effect, and it isn't. */
    NOT_APPLIED,
    /** The configuration excludes it. */
    FILTERED,
    /** The sink can't read it. */
    INVALID,
    /** Its request was sent without a clear answer. */
    IN_DOUBT,
    /** Nothing is recorded, but a key or a version prevents a second effect. */
    REPEATABLE,
    /** Nothing is recorded, and it would undo later events of its key. */
    OVERWRITES,
    /** Nothing is recorded, and nothing prevents a second effect. */
    UNPROTECTED,
    /** It is too old, and would be skipped or rejected. */
    TOO_OLD,
    /** It is too old, and would stop the task. */
    STOPS_TASK;

    /** Whether nothing is left to do for the event. */
    public boolean isDone() {
        return this == APPLIED || this == SUPERSEDED;
    }
}
