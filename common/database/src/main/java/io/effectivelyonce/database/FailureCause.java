package io.effectivelyonce.database;

import io.effectivelyonce.database.DatabaseException.Kind;

/** The cause of a database failure, independent of vendor-specific error codes. */
public enum FailureCause {
    UNAVAILABLE(Kind.ENVIRONMENT),
    DEADLOCK(Kind.ENVIRONMENT),
    LOCK_TIMEOUT(Kind.ENVIRONMENT),
    STATEMENT_TIMEOUT(Kind.ENVIRONMENT),
    LASTING_CONFLICT(Kind.ENVIRONMENT),
    CONFLICT(Kind.CONFLICT),
    LOGIN_REFUSED(Kind.CONFIGURATION),
    MISCONFIGURED(Kind.CONFIGURATION),
    NO_PRIVILEGE(Kind.CONFIGURATION),
    NO_CONFLICT_KEY(Kind.CONFIGURATION),
    NO_ROLLBACK(Kind.CONFIGURATION),
    COLUMN_TOO_NARROW(Kind.CONFIGURATION),
    UNKNOWN_SETTING(Kind.CONFIGURATION),
    /** A plugin's own table, or a row of it, has vanished under a running task. */
    LOST_STATE(Kind.CONFIGURATION),
    MISSING_REFERENCE(Kind.RECORD),
    DUPLICATE_KEY(Kind.RECORD),
    MISSING_VALUE(Kind.RECORD),
    OUT_OF_RANGE(Kind.RECORD),
    MISREAD_VALUE(Kind.RECORD),
    TOO_MANY_ROWS(Kind.RECORD),
    INVALID_DATA(Kind.RECORD),
    NO_DEFAULT(Kind.UNDECIDED),
    RECORD_OR_TABLE(Kind.UNDECIDED),
    /** The error doesn't show who is at fault. It may be an outage, so it never fails a task. */
    UNKNOWN(Kind.UNDECIDED);

    private final Kind kind;

    FailureCause(Kind kind) {
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whether this is a configuration error that the operator corrects in the database and not in the
     * connector's options.
     */
    public boolean isMendedInDatabase() {
        return this == COLUMN_TOO_NARROW || this == UNKNOWN_SETTING || this == LOST_STATE;
    }
}
