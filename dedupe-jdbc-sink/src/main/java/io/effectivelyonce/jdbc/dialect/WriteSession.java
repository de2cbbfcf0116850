package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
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
 * The operations that a writer needs from a database. When a session exists, the sink's own tables exist and have the
 * right columns, and the server has accepted every statement. {@link JdbcSession} implements the operations on a
 * connection, and the simulation implements them in memory.
 */
public interface WriteSession extends AutoCloseable {
    /** Returns the step that begins each transaction and claims its events. */
    TransactionStarter start();

    Statements statements();

    /** Returns the writer for table mode, or empty if the sink runs statements. */
    Optional<TableWriter> tables();

    /**
     * Returns the rows of the offsets table that say at which offset the consumer began in each partition. They are
     * accessed in the current transaction. The sink must have an offsets table.
     */
    PartitionStarts.Rows starts();

    void commit() throws DatabaseException;

    /**
     * Commits statements that may have been combined, or fails if their tables have been altered since they were
     * planned.
     */
    default void commitIfCurrent() throws DatabaseException {
        if (!statements().isCurrent()) {
            throw DatabaseException.outdated("a table of the statements has been altered");
        }
        commit();
    }

    /** Rolls back the transaction. Returns false if that fails, because the connection can't be used any more. */
    boolean rollback();

    boolean closed();

    /**
     * Asks the server to cancel the statement of a connection that has broken, and doesn't wait. This method is never
     * called for a COMMIT.
     */
    default void cancelAbandoned() {}

    @Override
    void close();

    /**
     * Returns a value that changes whenever a task of the consumer writes. This method must be called between
     * transactions.
     */
    Optional<String> progress();

    /**
     * Returns whether an event would have another result if it shared its transaction. The writer calls this method for
     * each event before each transaction.
     */
    default boolean needsOwnTransaction(Optional<RowChange> row, List<StatementRun> runs) {
        return false;
    }

    /** Returns whether an event may not share its transaction, and {@link #loop} is to commit it. */
    default boolean needsOwnCommit(Optional<RowChange> row) {
        return false;
    }

    /**
     * Returns the loop that commits events one by one on the server. Returns empty if the server doesn't support such a
     * loop, or if the sink has no offsets table.
     */
    default Optional<CommitLoop> loop() {
        return Optional.empty();
    }

    /**
     * Asks the server whether {@link #loop} can commit events that may also share a transaction. This method must be
     * called between transactions.
     */
    default boolean acceptsLoop() {
        return loop().isPresent();
    }

    /** Returns a warning about this database that the task logs for the operator, if there is one. */
    default Optional<String> warning() {
        return Optional.empty();
    }

    /**
     * The changes that are known to need the change of another row, each with the reason. This method must be called
     * between transactions.
     */
    default Map<RowChange, WaitReason> blocked(List<RowChange> changes) {
        return Map.of();
    }

    /**
     * Deletes the outdated rows of changes that are waiting for a unique value to become free, commits, and returns
     * those changes. This method must be called between transactions.
     */
    default List<RowChange> removeOutdated(List<RowChange> changes) {
        return List.of();
    }

    /**
     * Returns whether it is known that an event provides no value for the column or key whose constraint has failed.
     * This method must be called between transactions.
     */
    default boolean givesNoValue(Optional<RowChange> row, List<StatementRun> runs, DatabaseException failure)
            throws SQLException {
        return false;
    }

    /**
     * Warns of other connectors with the same consumer, if the server shows them. This method must be called between
     * transactions.
     */
    default void warnOfSharedConsumer() {}
}
