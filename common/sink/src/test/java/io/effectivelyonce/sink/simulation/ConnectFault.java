package io.effectivelyonce.sink.simulation;

/** What can happen to Connect and to Kafka in a run. {@link SimulatedConnect#inject} makes it happen. */
public enum ConnectFault {
    /** A worker dies, and another takes its place. */
    CRASH,
    /** A task is stopped and started. */
    RESTART,
    /**
     * A partition goes to another task. The rebalance is cooperative, or it is eager and revokes all partitions first.
     */
    REBALANCE,
    /**
     * A task's thread stands still until the group has taken its partitions away. The task then loses them, and joins
     * the group again.
     */
    LOST_PARTITIONS,
    /** A worker stands still, is replaced, and then goes on writing. */
    FROZEN_WORKER,
    /** A task's thread stands still and is replaced, while its writers go on. */
    STUCK_TASK,
    /** The connector is paused for a while. */
    PAUSE,
    /** Connect goes back to the committed offsets without telling the task, as it does if {@code preCommit} fails. */
    SEEK_BACK,
    /** The next offset commit fails. */
    LOST_OFFSET_COMMIT,
    /** For a while Connect gets the responses to its offset commits late. */
    SLOW_OFFSET_COMMITS,
    /** For a while dead letters take seconds. */
    SLOW_DEAD_LETTERS,
    /**
     * For a while the dead letter queue fails reports: either later, or at once, which Connect passes on as a success.
     */
    REFUSED_DEAD_LETTERS
}
