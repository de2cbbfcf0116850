package io.effectivelyonce.source.table;

/** What a row of the outbox is to the source. */
public enum RowState {
    /** It will be published. */
    WAITING,
    /** It will be published when its time has come. */
    NOT_DUE,
    /** Its mark or the published status is set, by this source or by another relay. */
    MARKED,
    /** It doesn't meet the user's condition, as a cancelled row doesn't. */
    EXCLUDED
}
