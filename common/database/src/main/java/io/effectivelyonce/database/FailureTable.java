package io.effectivelyonce.database;

import io.effectivelyonce.database.DatabaseException.Kind;
import java.util.function.Supplier;

/**
 * What a failure of the database means. One table of codes for each kind of database gives the {@link FailureCause}
 * ({@code PostgresCodes}, {@code MySqlCodes}), and this class alone decides what follows from it.
 */
public final class FailureTable {
    private FailureTable() {}

    /** No record can be the cause if none of its values were sent. */
    static FailureCause withoutRecord(FailureCause cause) {
        return mayBeOneRecord(cause, false) ? FailureCause.MISCONFIGURED : cause;
    }

    /** Whether the connection can be used again after a rollback. */
    static boolean sparesConnection(FailureCause cause) {
        return cause != FailureCause.UNAVAILABLE && cause.kind() != Kind.CONFIGURATION;
    }

    /** Whether a batch is split until the record is alone, so that the records before it are written. */
    public static boolean mayBeOneRecord(FailureCause cause, boolean worked) {
        return cause.kind() == Kind.RECORD
                || cause.kind() == Kind.UNDECIDED
                || (cause.kind() == Kind.CONFIGURATION && canBeWaitedOut(cause, worked));
    }

    /** Whether the configuration is known to be right, so that the remedy lies in the database. */
    private static boolean canBeWaitedOut(FailureCause cause, boolean worked) {
        return worked || cause == FailureCause.COLUMN_TOO_NARROW || cause == FailureCause.UNKNOWN_SETTING;
    }

    /**
     * Whether a record waits for the change of another row before it gets its verdict.
     *
     * @param replacesRows whether records update their own rows, so that a duplicate key is one of another row, which may give it up
     */
    public static boolean waitsForAnotherRow(FailureCause cause, boolean replacesRows) {
        return cause == FailureCause.MISSING_REFERENCE || (cause == FailureCause.DUPLICATE_KEY && replacesRows);
    }

    /** Whether the records could be written that follow the failed one and use the same table or statements. */
    public enum Followers {
        WRITTEN,
        REFUSED,
        NONE
    }

    /** What happens after a failure: the record is rejected, the sink retries until it works, or the task fails. */
    public enum Verdict {
        INVALID_RECORD,
        OUTAGE,
        CONFIGURATION_ERROR
    }

    /**
     * What happens to a record that has failed alone, or to a batch whose records are not the cause.
     *
     * @param worked whether the same operation has worked before, so that the configuration can't have been wrong
     * @param followers called only if they decide
     */
    public static Verdict verdict(FailureCause cause, boolean worked, Supplier<Followers> followers) {
        Verdict ofConfiguration = canBeWaitedOut(cause, worked) ? Verdict.OUTAGE : Verdict.CONFIGURATION_ERROR;
        return switch (cause.kind()) {
            case RECORD -> Verdict.INVALID_RECORD;
            case ENVIRONMENT, CONFLICT -> Verdict.OUTAGE;
            case CONFIGURATION -> ofConfiguration;
            case UNDECIDED ->
                switch (followers.get()) {
                    case WRITTEN -> Verdict.INVALID_RECORD;
                    case REFUSED -> ofConfiguration;
                    case NONE -> Verdict.OUTAGE;
                };
        };
    }
}
