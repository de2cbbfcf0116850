package io.effectivelyonce.sink.config;

/**
 * Says who runs a sink's task, and for what. A task in the CLI has the connector's own options, so that it judges a
 * record as the worker's task does. But it gets single records in any order, so it stores no position, and doesn't take
 * their order for a sign of a recreated topic.
 */
public enum TaskPurpose {
    /** A worker runs the task, which reads the connector's topics. */
    CONNECTOR,
    /** The CLI writes records that an operator has chosen, which includes requests that were rejected before. */
    REPAIR,
    /** The CLI writes the records before a skipped one, and must write none that the worker's task would reject. */
    SKIP,
    /** The CLI writes the records of a file. Their offsets are made up, so no stored offset applies to them. */
    TEST;

    /** Returns whether the task runs in the CLI. */
    public boolean isDetached() {
        return this != CONNECTOR;
    }
}
