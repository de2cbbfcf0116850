package io.effectivelyonce.jdbc.simulation;

/**
 * Something that happens to a run. {@link Run#inject} does it.
 *
 * @param after how many steps follow the previous fault first; a step is a request, an answer or a call by Connect
 * @param choice from 0; decides whom it hits, and for how long
 */
record Fault(int after, Kind kind, int choice) {
    enum Kind {
        // These are the constants of ConnectFault, which describes them.
        CRASH,
        RESTART,
        REBALANCE,
        LOST_PARTITIONS,
        FROZEN_WORKER,
        STUCK_TASK,
        PAUSE,
        SEEK_BACK,
        LOST_OFFSET_COMMIT,
        SLOW_OFFSET_COMMITS,
        SLOW_DEAD_LETTERS,
        REFUSED_DEAD_LETTERS,

        /** An operator sets the offset of a partition back. */
        REPLAY,
        LOST_CONNECTION,
        /** The connection breaks after the next COMMIT has been sent. */
        LOST_COMMIT_ANSWER,
        SLOW_COMMIT,
        /**
         * The synchronous standby falls behind, so that each COMMIT waits. One that is cancelled succeeds without the
         * standby.
         */
        SLOW_STANDBY,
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
        CLEANUP,
        /**
         * A migration after which events may not share a transaction. Then an outage is a crash, which loses what isn't
         * flushed.
         */
        TRIGGER,

        // Only runs with holds have the following kinds.

        /** The next events are sent. A run with this fault begins with a third of its events. */
        MORE_EVENTS,
        /** The topic gets another partition, and keys move. */
        MORE_PARTITIONS,
        /** The producer sends a valid event under the id of a head. */
        CORRECTED_EVENT,
        /** An operator writes the held records of a key, until one of them fails. */
        REDRIVE,
        /** An operator writes a corrected head, and re-drives its followers. */
        CORRECTION,
        /** An operator dismisses a head, and re-drives its followers. */
        DISMISSAL
    }
}
