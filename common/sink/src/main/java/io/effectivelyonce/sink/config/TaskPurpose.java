package io.effectivelyonce.sink.config;

/**
 * Specifies who runs a sink's task, and why. A task in the CLI uses the connector's own options, so that it evaluates a
 * record exactly as the worker's task does. However, it receives individual records in any order. It therefore stores
 * no position, and doesn't treat their order as evidence of a recreated topic.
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
