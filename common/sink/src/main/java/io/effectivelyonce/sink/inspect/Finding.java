package io.effectivelyonce.sink.inspect;

/**
 * Classifies the evidence that a sink's target currently has about a record. The CLI combines this with dead letters,
 * decisions and offsets.
 */
public enum Finding {
    /** The target has the record's claim, delivery or version, so the record would be a duplicate. */
    APPLIED,
    /** The target has the record's version with other contents, so the record would be dropped. */
    OTHER_CONTENT,
    /** The target has the record's version with other contents, which the record would replace. */
    REPLACEABLE,
    /** The target has a newer version than the record's. */
    SUPERSEDED,
    /** The sink's table has no row for the event ID, although the table covers the record's time. */
    NOT_APPLIED,
    /** The sink's table has no row for the event ID, but all rows of the table are newer than the record. */
    UNCOVERED,
    /**
     * The target itself shows that the effect is absent: by a lower version, no document, or the status of a request.
     */
    ABSENT,
    /** The target lacks the record's document, which another record may have deleted. */
    ABSENT_OR_DELETED,
    /** The record deletes a document, and the target doesn't have that document. */
    DELETED,
    /** The connector's configuration filters the record out. */
    FILTERED,
    /** The sink can't read the record. */
    INVALID,
    /** The record's request was sent, and no response shows whether the service carried it out. */
    IN_DOUBT,
    /** The sink records nothing, but an idempotency key or a version prevents a duplicate side effect. */
    REPEATABLE,
    /** The sink records nothing, and writing the record again would undo later events of its key. */
    OVERWRITES,
    /** The sink records nothing, and nothing prevents a duplicate side effect. */
    UNPROTECTED,
    /** The record is outside the deduplication window, and the sink would skip or reject it. */
    TOO_OLD,
    /** The record is outside the deduplication window, and would fail the task. */
    STOPS_TASK;

    /** Returns whether the target already has the event or a newer version of it. */
    public boolean isDone() {
        return this == APPLIED || this == OTHER_CONTENT || this == SUPERSEDED;
    }
}
