package io.effectivelyonce.database;

import io.effectivelyonce.database.DatabaseException.Kind;

/** Why a database refused something, independent of its error codes. {@link FailureTable} decides what happens. */
public enum FailureCause {
    UNAVAILABLE(Kind.ENVIRONMENT),
    DEADLOCK(Kind.ENVIRONMENT),
    TIMEOUT(Kind.ENVIRONMENT),
    LASTING_CONFLICT(Kind.ENVIRONMENT),
    CONFLICT(Kind.CONFLICT),
    LOGIN_REFUSED(Kind.CONFIGURATION),
    MISCONFIGURED(Kind.CONFIGURATION),
    COLUMN_TOO_NARROW(Kind.CONFIGURATION),
    UNKNOWN_SETTING(Kind.CONFIGURATION),
    MISSING_REFERENCE(Kind.RECORD),
    DUPLICATE_KEY(Kind.RECORD),
    MISSING_VALUE(Kind.RECORD),
    INVALID_DATA(Kind.RECORD),
    RECORD_OR_TABLE(Kind.UNDECIDED);

    private final Kind kind;

    FailureCause(Kind kind) {
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
