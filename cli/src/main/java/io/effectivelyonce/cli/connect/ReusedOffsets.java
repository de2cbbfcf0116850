package io.effectivelyonce.cli.connect;

import io.effectivelyonce.core.MessageParts;

/**
 * The advice for a sink whose IDs or versions are offsets, after its topic was recreated or has moved to another
 * cluster. The repair depends on what the new topic contains, which only the operator knows, so the advice links to the
 * runbook.
 */
public final class ReusedOffsets {
    public static final String PAGE = MessageParts.REUSED_OFFSETS;

    public static final String FIX = "follow \"Reused offsets\" in " + PAGE;

    /** Ends the precaution for a sink that has not stopped, because the sinks can't notice every change of a topic. */
    public static final String PRECAUTION =
            ". If the topic was recreated, renamed, moved to another cluster or given more partitions, don't continue,"
                    + " but "
                    + FIX;

    /**
     * Replaces {@link #PRECAUTION} for a copy of a table. The bytes of a record's key contain its schema, so a new
     * schema moves the rows to other partitions.
     */
    public static final String PRECAUTION_FOR_COPY =
            ". If the topic was recreated, renamed, moved to another cluster or given more partitions, or if it has"
                    + " several partitions and the name, type or default of a key column has changed, don't continue,"
                    + " but "
                    + FIX;

    private ReusedOffsets() {}

    /** Returns whether a task has failed because of reused offsets. */
    public static boolean haveStopped(Connector connector) {
        return connector.failedWith(MessageParts.REUSED_OFFSETS);
    }
}
