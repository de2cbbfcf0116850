package io.effectivelyonce.jdbc.sharing;

/**
 * Describes how a writer tries to write its next records.
 *
 * @param size how many records are written; 0 if only offsets are stored
 * @param takesTurn whether the writer first waits for those writers of the same consumer that take turns too
 */
public record Attempt(int size, CommitKind commit, boolean takesTurn) {
    /** A single event waits for locks as an application does, so it takes no turn. */
    public static final Attempt ALONE = new Attempt(1, CommitKind.ALONE, false);

    public enum CommitKind {
        /** The events share one transaction, in which their writes may be combined. */
        SHARED,
        /** The commit loop commits each event separately, and may stop before the last one. */
        LOOP,
        /** One event is alone in its transaction, and is written exactly as configured. */
        ALONE
    }

    public boolean isShared() {
        return commit == CommitKind.SHARED;
    }

    public boolean isInLoop() {
        return commit == CommitKind.LOOP;
    }

    public boolean isAlone() {
        return commit == CommitKind.ALONE;
    }
}
