package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import java.util.List;

/** How a transaction has ended. {@link FailurePolicy} decides what follows a failure. */
sealed interface TransactionResult {
    /**
     * The database has confirmed it.
     *
     * @param results one for each record
     * @param versionTies how many events had a new id and the version that their row already had
     */
    record Committed(List<WriteResult<JdbcEvent>> results, int versionTies) implements TransactionResult {}

    /** The transaction was rolled back, or the result of its COMMIT is unknown. */
    sealed interface Failure extends TransactionResult {}

    /** Nothing is wrong, but the transaction began with outdated knowledge. */
    record Repeat(String why) implements Failure {}

    /** One of the records is invalid. */
    record RecordFailed(RecordException error) implements Failure {}

    /** A failure that may pass with time. */
    sealed interface Refusal extends Failure {
        DatabaseException error();
    }

    /** One of the records needs the change of another row, which may still come. */
    record WaitsForRow(DatabaseException error) implements Refusal {}

    /** Either one of the records is invalid, or the table refuses all. */
    record RecordOrTable(DatabaseException error) implements Refusal {}

    /** The server is down, full or locked. */
    record Unavailable(DatabaseException error) implements Refusal {}

    /** The configuration and the database don't fit each other. */
    record Misconfigured(DatabaseException error) implements Refusal {}
}
