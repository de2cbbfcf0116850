package io.effectivelyonce.source.table;

/** What a row of the outbox is to the source. */
public enum OutboxRowState {
    /** It will be published. */
    WAITING,
    /** It will be published when its time has come. */
    NOT_DUE,
    /** It has the published status, or the mark if there is no status, from this source or from another relay. */
    MARKED,
    /** It neither waits nor is published: it is cancelled, has failed, or is pending but has a mark. */
    EXCLUDED
}
