package io.effectivelyonce.core;

/**
 * The fragments of the plugins' error messages that the CLI matches on. Connect exposes an error only as a string, in a
 * task's status or in a dead letter. That string may come from an earlier release, so these values must not change.
 */
public final class MessageParts {

    /** A sink names this page when it stops because of reused offsets. No other failure of a task may name it. */
    public static final String REUSED_OFFSETS = "docs/runbook/another-cluster.md";

    /** A sink names this section when it stops because two of its topics have the same IDs. */
    public static final String COLLIDING_TOPICS = "docs/runbook/topics-and-indices.md#topics-that-collide";

    /** Advice to take a snapshot of a copied table names this section, because other ways can republish an outbox. */
    public static final String REPAIR_OF_COPY =
            "docs/guides/change-data-capture.md#find-and-repair-missing-wrong-or-extra-rows";

    /** The HTTP sink names this option when it stops at a request whose result is unknown. */
    public static final String UNKNOWN_RESULT = "behavior.on.unknown";

    /** The JDBC sink's error has this text when too many records wait behind blocked keys. */
    public static final String HOLD_LIMIT = "the limit of holds.max.records";

    /** The task has failed at a record that it has never tried, because it cannot write the record to the DLQ. */
    public static final String ONLY_WAITS = "the record only waits behind an earlier dead letter of its key";

    /** The class name of the transform's exception for an invalid outbox row ends with this text. */
    public static final String INVALID_ROW = ".InvalidRowException";

    /** In the reason for a rejection, this text stands before the event's ID or before {@link #WITHOUT_ID}. */
    public static final String EVENT = "event ";

    /** Only the dead letters of earlier releases have this text. */
    public static final String WITHOUT_ID = "without id";

    /** The log and the CLI give this advice if the JDBC sink's own table or rows have vanished under a running task. */
    public static final String LOST_STATE_FIX =
            "don't restart the task, because a new one may not notice the loss. If only the sink's own tables or rows"
                    + " were removed, restore them exactly as they were, the offsets last. If the whole database is from"
                    + " an old backup, replay the records with effectively-once replay. If you have no copy of the"
                    + " rows, see docs/runbook/failover.md#if-the-sinks-own-rows-are-gone";

    private MessageParts() {}
}
