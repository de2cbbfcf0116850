package io.effectivelyonce.source.table;

/** The state of an outbox row, from the source's point of view. */
public enum OutboxRowState {
    /** It will be published. */
    WAITING,
    /** It will be published when its time has come. */
    NOT_DUE,
    /**
     * It has the published value, or a set published column if there is no such value, from this source or from another
     * relay.
     */
    MARKED,
    /**
     * It neither waits nor is published: it is cancelled, has failed, or meets the pending condition although its
     * published column is set.
     */
    EXCLUDED
}
