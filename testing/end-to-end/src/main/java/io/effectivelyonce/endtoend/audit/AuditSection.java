package io.effectivelyonce.endtoend.audit;

/** The sections of the audit. The summary of the demo counts them separately. */
public enum AuditSection {
    /**
     * The topics of events, and the tables that the sink of business tables writes to, including the e-mail commands.
     */
    EFFECTS,
    /** The e-mails that the provider accepted. */
    MAILS,
    /** The index of products. */
    DOCUMENTS,
    /** The table and the index that are copies of a table of the shop. */
    COPIES,
    /** The dead letter queues. */
    DEAD_LETTERS,
    /** The claims, the committed offsets, the outcome of each record, and the versions of documents during the run. */
    RECORDS
}
