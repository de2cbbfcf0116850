package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.change.ChangeWriter;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.offsets.WrittenOffsets;
import java.sql.SQLException;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The operations that a writer needs from a database. When a session exists, the sink's own tables exist and have the
 * right columns, and the server has accepted every statement. {@link JdbcSession} implements the operations on a
 * connection, and the simulation implements them in memory.
 */
public interface WriteSession extends AutoCloseable {
    /** Returns the step that begins each transaction and claims its events. */
    TransactionStarter transactionStarter();

    /** Returns the step that writes the changes of the new events. */
    ChangeWriter changes();

    /**
     * Returns the rows of the offsets table that say at which offset the consumer began in each partition. They are
     * accessed in the current transaction. The sink must have an offsets table.
     */
    PartitionStarts.Rows partitionStartRows();

    /** Records in the offsets table that the current transaction claims an event of this partition. */
    void storeClaimed(TopicPartition partition) throws SQLException;

    /** Returns the rows of the held records, if the task has to respect them. */
    default Optional<HeldRows> heldRows() {
        return Optional.empty();
    }

    /** Returns what the offsets table shows of the records that were written, if the session has such a table. */
    default Optional<WrittenOffsets> writtenOffsets() {
        return Optional.empty();
    }

    /**
     * Reads where the connector's claims begin, for a task that stores no offsets itself. This method must be called
     * between transactions.
     */
    PartitionStarts storedStarts() throws SQLException;

    void commit() throws DatabaseException;

    /**
     * Commits statements that may have been combined, or fails if their tables have been altered since they were
     * planned.
     */
    default void commitIfCurrent() throws DatabaseException {
        if (!changes().isCurrent()) {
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
    Optional<String> changeToken();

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
     * Returns whether it is known that an event provides no value for the column or key whose constraint has failed.
     * This method must be called between transactions.
     */
    default boolean givesNoValue(Change change, DatabaseException failure) throws SQLException {
        return false;
    }
}
