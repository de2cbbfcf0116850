package io.effectivelyonce.jdbc.simulation;

/**
 * Something that happens to a life. {@link Life#inject} does it.
 *
 * @param after how many steps follow the previous fault first; a step is a request, an answer or a call by Connect
 * @param choice from 0; decides whom it hits, and for how long
 */
record Fault(int after, Kind kind, int choice) {
    enum Kind {
        /** A worker dies, and another takes its place. */
        CRASH,
        /** A task is stopped and started. */
        RESTART,
        /** A partition goes to another task, or is revoked and assigned again. */
        REBALANCE,
        /** A worker stands still, is replaced, and then goes on writing. */
        FROZEN_WORKER,
        /** A task's thread stands still and is replaced, while its writers go on. */
        STUCK_TASK,
        /** Connect goes back to the committed offsets without telling the task. */
        SEEK_BACK,
        /** An operator sets the offset of a partition back. */
        REPLAY,
        LOST_OFFSET_COMMIT,
        /** The dead letter queue fails reports, or Connect drops them and reports success. */
        REFUSED_DEAD_LETTERS,
        LOST_CONNECTION,
        /** The connection breaks after the next COMMIT has been sent. */
        LOST_COMMIT_ANSWER,
        SLOW_COMMIT,
        OUTAGE,
        /** The last commits are lost. Behind a pooler, idle connections stay open. */
        FAILOVER,
        DEADLOCK,
        /** Another session holds a row. */
        LOCKED_ROW,
        /** A statement for many rows fails, although each would succeed. */
        COMBINED_WRITE_FAILS,
        SLOW_SERVER,
        /** The table is altered, so that plans made before are wrong. */
        MIGRATION,
        MISSING_TABLE,
        /** For a while the table refuses each row with an error that one record could have caused. */
        REFUSING_TABLE,
        /** The row that events refer to is written by someone else. */
        PARENT_ARRIVES,
        /** The retention cutoff moves, and old claims are deleted. */
        CLEANUP
    }
}
