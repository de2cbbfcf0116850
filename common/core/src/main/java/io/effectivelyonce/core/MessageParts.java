package io.effectivelyonce.core;

/**
 * The parts of the plugins' errors that the CLI recognises. Connect passes an error on only as text, in a task's status
 * or in a dead letter. That text may come from an earlier release, so these values must not change.
 */
public final class MessageParts {

    /** A sink names this page when it stops because of reused offsets. No other failure of a task may name it. */
    public static final String REUSED_OFFSETS = "docs/runbook/another-cluster.md";

    /** The HTTP sink names this option when it stops at a request whose result is unknown. */
    public static final String UNKNOWN_RESULT = "behavior.on.unknown";

    /** The class name of the transform's exception for an invalid outbox row ends with this text. */
    public static final String INVALID_ROW = ".InvalidRowException";

    /** In the reason for a rejection, this text stands before the event's id or before {@link #WITHOUT_ID}. */
    public static final String EVENT = "event ";

    /** Only the dead letters of earlier releases have this text. */
    public static final String WITHOUT_ID = "without id";

    private MessageParts() {}
}
