package io.effectivelyonce.jdbc.repeat;

/** Why a transaction is rolled back and repeated at once, in the order of the steps that can request it. */
public enum RepeatReason {
    NEW_TABLES_READ("tables had to be read for the first time"),
    CUTOFF_MOVED("the retention cutoff has moved"),
    REWIND("a partition has to be read again"),
    BEFORE_CLAIMS("records precede the offset at which deduplication begins in their partition"),
    TABLES_READ("the tables had to be read"),
    TABLE_ALTERED("the table was altered in the meantime"),
    COLUMN_TYPE_CHANGED("a column of table %s has another type"),
    STATEMENT_PLANS_OUTDATED("a table of the statements has been altered"),
    PARAMETER_TYPES_OUTDATED("a table or a function of the statements has been altered"),
    KEY_SPELLINGS("records write one key in several ways"),
    ROW_EXISTS("a row that was expected to be new exists"),
    ROW_MISSING("a row that was expected to exist is missing"),
    ROW_CHANGED("%s was changed by another session at the same time"),
    ROW_DELETED("a row was deleted by another session at the same time"),
    NEWER_DELETE("a row was deleted with a higher version"),
    EXCLUSIVE_LOCK_NEEDED("the deletion of missing rows of table %s needs another lock"),
    SLOW_CALL("the procedure of %s took so long that a handler may have hidden a lock timeout"),
    COUNTER_ROW_NEEDED("the offsets table needs a counter row"),
    KEY_HELD_BY_OTHER_TASK("another task has blocked the same key"),
    PARTITION_REVOKED("a partition was revoked"),
    COMMIT_CANCELLED("the COMMIT was cancelled"),
    WITHOUT_LOOP("the record is written without the loop"),
    /** The server's commit loop has failed. The subject is the error. */
    LOOP_FAILED("%s"),
    /** The server has reported a conflict, such as a concurrent claim on MySQL. The subject is the error. */
    SERVER_CONFLICT("%s");

    private final String clause;

    RepeatReason(String clause) {
        this.clause = clause;
    }

    /** Returns a clause for the log. Some reasons have a subject, such as a table; the others ignore it. */
    public String describe(String subject) {
        return clause.replace("%s", subject);
    }
}
