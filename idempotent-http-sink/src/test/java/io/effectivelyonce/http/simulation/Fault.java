package io.effectivelyonce.http.simulation;

/**
 * Something that happens in a run. {@link Run} makes it happen.
 *
 * @param after how many steps follow the previous fault first; a step is a request, a response or a call by Connect
 * @param choice decides whom it hits, and that it lasts for two milliseconds times two to this power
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
        SLOW_DEAD_LETTERS,

        // These are the constants of Receiver.Trouble.
        RECEIVER_DOWN,
        BUSY,
        LOST_REQUESTS,
        LOST_RESPONSES,
        ERRORS_AFTER_WORK,
        LATE_WORK,
        HANGING_REQUESTS,
        MAINTENANCE_PAGE,
        CUT_PAGES,
        CUT_SUCCESSES,

        // These are the constants of SimulatedDatabase.Mishap.
        SLOW_RESPONSE,
        LOST_RESPONSE,
        LATE_COMMIT,

        DATABASE_DOWN,
        /** The table's standby takes over. Unless it is synchronous, it lacks the last commits. */
        FAILOVER,
        /** A worker stands still, as in a garbage collection, and keeps its partitions. */
        PAUSED_WORKER,
        /** An operator sets the offsets back to the beginning. */
        REPLAY,
        /** An operator changes the template of the body, and a task is restarted. */
        NEW_TEMPLATE
    }
}
