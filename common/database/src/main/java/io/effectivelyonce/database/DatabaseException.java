package io.effectivelyonce.database;

import io.effectivelyonce.core.metrics.WaitCause;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The database refused a statement, or the response to a COMMIT was lost. The exception has no cause and no suppressed exceptions, because
 * those of the driver may quote rows.
 */
public final class DatabaseException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String SERIALIZATION_FAILURE = "40001";

    /** The session has outdated information about the database; a new session reads it again. */
    public static DatabaseException outdated(String message) {
        return new DatabaseException(FailureCause.UNAVAILABLE, "", message);
    }

    /** Whose fault a failure is. */
    public enum Kind {
        RECORD,
        /** The server or the connection to it. */
        ENVIRONMENT,
        CONFIGURATION,
        /** The record or its table. */
        UNDECIDED,
        /** Nobody: something has changed since the transaction was planned. It is tried again at once, in a new transaction. */
        CONFLICT
    }

    private final FailureCause reason;
    private final transient DatabaseError failure;
    private final transient String serverText;

    /** @param sqlState the SQLSTATE; empty if there is none */
    public DatabaseException(FailureCause reason, String sqlState, String message) {
        this(reason, DatabaseKind.POSTGRES.database().errorOf(new SQLException("", sqlState)), message, "");
    }

    DatabaseException(FailureCause reason, DatabaseError failure, String message, String serverText) {
        super(message, null, false, true);
        this.reason = reason;
        this.failure = failure;
        this.serverText = serverText;
    }

    /** The configuration doesn't match the database, so one of them has to be changed. */
    public static DatabaseException configuration(String message) {
        return new DatabaseException(FailureCause.MISCONFIGURED, "", message);
    }

    /** The transaction rests on outdated knowledge, as when another session has changed its rows; a new one will succeed. */
    public static DatabaseException conflict(String message) {
        return new DatabaseException(FailureCause.CONFLICT, SERIALIZATION_FAILURE, message);
    }

    /** Other sessions keep changing the same rows; the transaction is retried after a pause. */
    public static DatabaseException lastingConflict(String message) {
        return new DatabaseException(FailureCause.LASTING_CONFLICT, SERIALIZATION_FAILURE, message);
    }

    public Kind kind() {
        return reason.kind();
    }

    public FailureCause reason() {
        return reason;
    }

    /** For logs and metrics: the SQLSTATE, or MySQL's more exact number; empty if there is none. Decisions go by {@link #reason}. */
    public String sqlState() {
        return failure.code();
    }

    /** What the server said about a statement; empty if nothing. It may quote values, so it must not be logged. */
    public String serverText() {
        return serverText;
    }

    /** The column that caused the failure; empty if it wasn't a single column. */
    public Optional<String> column() {
        return failure.column();
    }

    /** The violated constraint. */
    public Optional<String> constraint() {
        return failure.constraint();
    }

    /** The table that caused the failure, quoted for SQL. */
    public Optional<String> table() {
        return failure.tableName().map(TableName::sql);
    }

    /** The same failure, after a check has shown that the column or key which caused it gets no value from the record. */
    public DatabaseException notFromRecord() {
        return new DatabaseException(
                FailureCause.RECORD_OR_TABLE,
                failure,
                getMessage() + ", which gets no value from the record",
                serverText);
    }

    public DatabaseException withRemedy(String remedy) {
        return new DatabaseException(reason, failure, getMessage() + "; " + remedy, serverText);
    }

    /** Whether the login was refused, possibly because the credentials have changed. */
    public boolean refusesLogin() {
        return reason == FailureCause.LOGIN_REFUSED || is(DatabaseError.LoginProblem.SETTING);
    }

    public boolean is(DatabaseError.LoginProblem problem) {
        return failure.loginProblem().equals(Optional.of(problem));
    }

    Optional<String> hint(ConnectionOptionNames options) {
        return failure.hint(options);
    }

    /** Whether the connection can be used again after a rollback. */
    public boolean sparesConnection() {
        return reason != FailureCause.UNAVAILABLE && kind() != Kind.CONFIGURATION;
    }

    /** What records wait for while this is retried. */
    public WaitCause waitCause() {
        return switch (reason()) {
            case UNAVAILABLE -> WaitCause.UNAVAILABLE;
            case LOGIN_REFUSED -> WaitCause.CREDENTIALS;
            case DEADLOCK, LOCK_TIMEOUT, STATEMENT_TIMEOUT, CONFLICT, LASTING_CONFLICT -> WaitCause.LOCK;
            default -> kind() == Kind.CONFIGURATION ? WaitCause.TARGET : WaitCause.RECORD;
        };
    }
}
