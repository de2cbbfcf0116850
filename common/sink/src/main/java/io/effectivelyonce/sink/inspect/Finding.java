package io.effectivelyonce.sink.inspect;

/** What a sink's target shows of an event today. It is one piece of evidence, and the command's rules say what follows from it. */
public enum Finding {
    /** The target has its claim, its delivery or its version, so it would be a duplicate. */
    APPLIED,
    /** The target has its version with other contents, so it would be dropped. */
    OTHER_CONTENT,
    /** The target has a newer version. */
    SUPERSEDED,
    /** The sink's table has no row for its id, although it records the events of that time. */
    NOT_APPLIED,
    /** The sink's table has no row for its id, and began to record after the record was made. */
    UNCOVERED,
    /** The target itself shows that the effect is absent: by a lower version, no document, or the status of a request. */
    ABSENT,
    /** The target lacks its document, which another record may have deleted. */
    ABSENT_OR_DELETED,
    /** It deletes a document that the target doesn't have. */
    DELETED,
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
        return this == APPLIED || this == OTHER_CONTENT || this == SUPERSEDED;
    }
}
