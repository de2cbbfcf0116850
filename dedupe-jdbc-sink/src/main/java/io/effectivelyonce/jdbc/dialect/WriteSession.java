package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.claims.TransactionStart;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.TableWriter;
import io.effectivelyonce.jdbc.table.WaitReason;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that a writer asks of a database. The sink's own tables exist and have the right columns, and the server has accepted every statement.
 * {@link JdbcSession} does it on a connection, and the simulation in memory.
 */
public interface WriteSession extends AutoCloseable {
    /** Begins each transaction. */
    TransactionStart start();

    Statements statements();

    /** Writes rows in table mode; empty otherwise. */
    Optional<TableWriter> tables();

    /** The rows that say where the consumer began, in the current transaction. There must be an offsets table. */
    PartitionStarts.Rows starts();

    void commit() throws DatabaseException;

    /** Commits statements that may have been combined, or fails if their tables have been altered since they were planned. */
    default void commitIfCurrent() throws DatabaseException {
        if (!statements().isCurrent()) {
            throw DatabaseException.outdated("a table of the statements has been altered");
        }
        commit();
    }

    /** Rolls back the transaction. Returns false if that fails, because the connection can't be used any more. */
    boolean rollback();

    boolean closed();

    /** Asks the server to cancel the statement of a connection that has broken, and doesn't wait. Never called for a COMMIT. */
    default void cancelAbandoned() {}

    @Override
    void close();

    /** A value that changes whenever a task of the consumer writes. Must be called between transactions. */
    Optional<String> progress();

    /** Whether an event would have another result if it shared its transaction. Asked for each event before each transaction. */
    default boolean needsOwnTransaction(Optional<RowChange> row, List<StatementRun> runs) {
        return false;
    }

    /** Whether an event may not share its transaction, and {@link #loop} is to commit it. */
    default boolean needsOwnCommit(Optional<RowChange> row) {
        return false;
    }

    /** Empty if the server has no such loop, or the sink has no offsets table. */
    default Optional<CommitLoop> loop() {
        return Optional.empty();
    }

    /** What the operator should know about this database. */
    default Optional<String> warning() {
        return Optional.empty();
    }

    /** The changes that are known to need the change of another row, each with the reason. Must be called between transactions. */
    default Map<RowChange, WaitReason> blocked(List<RowChange> changes) {
        return Map.of();
    }

    /** Removes outdated rows of changes that wait for unique values, commits, and returns those changes. Must be called between transactions. */
    default List<RowChange> removeOutdated(List<RowChange> changes) {
        return List.of();
    }

    /** Whether it is known that an event gives no value to the column or key which refused it. Must be called between transactions. */
    default boolean givesNoValue(Optional<RowChange> row, List<StatementRun> runs, DatabaseException failure)
            throws SQLException {
        return false;
    }

    /** Warns of other connectors with the same consumer, if the server shows them. Must be called between transactions. */
    default void warnOfSharedConsumer() {}
}
