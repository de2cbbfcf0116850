package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.holds.HeldRecordsTable;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.TableModeContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The operations of the sink that differ between PostgreSQL and MySQL. An instance serves one configuration. */
public interface Dialect {
    /** Returns the claims table, or empty if events are not claimed. */
    Optional<ClaimsTable> claimsTable();

    /** Returns the connector's offsets table, or empty if offsets are not stored in the database. */
    Optional<OffsetsTable> offsetsTable();

    /** Returns the table of held records, which may not exist, or empty if events are not claimed. */
    Optional<HeldRecordsTable> heldRecordsTable();

    /** Returns whether this task writes to the offsets table. The CLI's task only reads it, and never creates it. */
    boolean storesOffsets();

    /**
     * Checks the sink's own tables, and creates them if that is allowed.
     *
     * @return the rows of the held records, if the task has to respect them
     */
    default Optional<HeldRows> prepareSinkTables(Connection connection, boolean connectedBefore)
            throws DatabaseException {
        if (claimsTable().isPresent()) {
            claimsTable().get().prepare(connection, connectedBefore, OffsetsTable.traces(connection, offsetsTable()));
        }
        if (storesOffsets()) {
            offsetsTable().orElseThrow().prepare(connection, connectedBefore, PluginTable.Traces.NONE);
        }
        Optional<HeldRecordsTable> holds = heldRecordsTable();
        return holds.isPresent() ? holds.get().forTask(connection, connectedBefore, offsetsTable()) : Optional.empty();
    }

    /**
     * Checks all tables and statements that the configuration names, and makes a new connection ready to write.
     *
     * @param others opens further connections
     * @param connectedBefore whether this task has opened a session before; if so, missing tables aren't replaced by
     *     empty ones
     */
    WriteSession open(Connection connection, RefreshableConnectionConfig others, boolean connectedBefore)
            throws SQLException, DatabaseException;

    /** Returns the settings for the connection that is passed to {@link #open}. */
    default ConnectionConfig forWriting(ConnectionConfig connection) {
        return connection;
    }

    /** Lets the server check the statements, and executes none. This method must be called outside of transactions. */
    Statements describe(Connection connection) throws DatabaseException;

    /**
     * Returns the operations of table mode, which must be configured. Tables are created and altered on other
     * connections.
     */
    TableModeContext tables(Connection connection, ConnectionFactory others);

    /**
     * Returns the start of transactions that only claim events, without running statements. The caller commits them on
     * the connection.
     */
    TransactionStarter claimsOnly(Connection connection) throws SQLException;

    /** Adds the problems of the statements, and the problems that are specific to this database, to a validation. */
    void validate(DatabaseCheck check, Connection connection) throws SQLException;

    /** Gives the current transaction short time limits, because an operator waits for its result. */
    void limitWaits(Connection connection) throws SQLException;

    /** Cancels the statement that another thread is running. */
    void cancel(Connection connection) throws SQLException;
}
