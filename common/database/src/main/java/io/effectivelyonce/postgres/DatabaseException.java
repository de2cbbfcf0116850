package io.effectivelyonce.postgres;

import java.util.Optional;
import java.util.Set;

/**
 * The database refused a statement, or the response to a COMMIT was lost. The exception has no cause and no suppressed exceptions, because
 * those of the driver may quote rows.
 */
public final class DatabaseException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String SERIALIZATION_FAILURE = "40001";

    /** The connection can still be used after these: serialization failure, deadlock, lock timeout, statement timeout. */
    private static final Set<String> CONNECTION_USABLE = Set.of(SERIALIZATION_FAILURE, "40P01", "55P03", "57014");

    /** The session has outdated information about the database; a new session reads it again. */
    public static DatabaseException outdated(String message) {
        return new DatabaseException(Kind.ENVIRONMENT, "", message);
    }

    /** The cause, which decides what happens next. */
    public enum Kind {
        /** Only this record: it is isolated and rejected. */
        RECORD("the record"),
        /** The server or the connection to it: retried until the server is back. */
        ENVIRONMENT("the server"),
        /** The configuration: the task fails, unless the configuration has worked before. */
        CONFIGURATION("the configuration"),
        /** This record, or its table: the records that follow decide. */
        UNDECIDED("the record or its table"),
        /** Another session that changed the same rows: tried again at once, in a new transaction. */
        CONFLICT("another session");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    private final Kind kind;
    private final transient ServerFailure failure;

    /** @param sqlState the SQLSTATE; empty if there is none */
    public DatabaseException(Kind kind, String sqlState, String message) {
        this(kind, ServerFailure.ofState(sqlState), message);
    }

    DatabaseException(Kind kind, ServerFailure failure, String message) {
        super(message, null, false, true);
        this.kind = kind;
        this.failure = failure;
    }

    /** The configuration doesn't match the database, so one of them has to be changed. */
    public static DatabaseException configuration(String message) {
        return new DatabaseException(Kind.CONFIGURATION, "", message);
    }

    /** Another session has changed the same rows; a new transaction will succeed. */
    public static DatabaseException conflict(String message) {
        return new DatabaseException(Kind.CONFLICT, SERIALIZATION_FAILURE, message);
    }

    /** Other sessions keep changing the same rows; the transaction is retried after a pause. */
    public static DatabaseException lastingConflict(String message) {
        return new DatabaseException(Kind.ENVIRONMENT, SERIALIZATION_FAILURE, message);
    }

    public Kind kind() {
        return kind;
    }

    /** The SQLSTATE; empty if there is none. */
    public String sqlState() {
        return failure.state();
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
        return failure.table()
                .map(name -> failure.schema()
                                .map(SqlIdentifier::quoted)
                                .map(schema -> schema + ".")
                                .orElse("")
                        + SqlIdentifier.quoted(name));
    }

    /** The same failure, after a check has shown that the column or key which caused it gets no value from the record. */
    public DatabaseException notFromRecord() {
        ServerFailure known = failure.notFromRecord();
        return new DatabaseException(
                FailureTable.kindOf(known), known, getMessage() + ", which gets no value from the record");
    }

    /** Whether the login was refused, possibly because the credentials have changed. */
    public boolean refusesLogin() {
        return failure.state().startsWith("28") || failure.state().equals("08P01") || failure.loginRefused();
    }

    /** Whether the connection can be used again after a rollback. */
    public boolean sparesConnection() {
        return kind == Kind.RECORD || kind == Kind.UNDECIDED || CONNECTION_USABLE.contains(failure.state());
    }
}
