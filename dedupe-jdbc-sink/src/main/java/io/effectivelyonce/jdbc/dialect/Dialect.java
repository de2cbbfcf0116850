package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.OwnTable;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.TransactionStart;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.TableModeContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** What the sink asks of a kind of database. An instance serves one configuration. */
public interface Dialect {
    /** Empty if no events are claimed. */
    Optional<ClaimsTable> claimsTable();

    /** Empty if no offsets are stored. */
    Optional<OffsetsTable> offsetsTable();

    /** Checks these two tables, and creates them if that is allowed. */
    default void prepareOwnTables(Connection connection, boolean connectedBefore) throws DatabaseException {
        if (claimsTable().isPresent()) {
            claimsTable().get().prepare(connection, connectedBefore, OffsetsTable.traces(connection, offsetsTable()));
        }
        if (offsetsTable().isPresent()) {
            offsetsTable().get().prepare(connection, connectedBefore, OwnTable.Traces.NONE);
        }
    }

    /**
     * Checks everything that the configuration names, and makes a new connection ready to write.
     *
     * @param others opens further connections
     * @param connectedBefore whether this task has opened a session before; if so, missing tables aren't replaced by empty ones
     */
    WriteSession open(Connection connection, RefreshableConnectionConfig others, boolean connectedBefore)
            throws SQLException, DatabaseException;

    /** How a connection for {@link #open} is made. */
    default ConnectionConfig forWriting(ConnectionConfig connection) {
        return connection;
    }

    /** Lets the server check the statements, and executes none. Must be called outside of transactions. */
    Statements describe(Connection connection) throws DatabaseException;

    /** The operations of table mode, which must be configured. Tables are created and altered on other connections. */
    TableModeContext tables(Connection connection, ConnectionFactory others);

    /** Begins transactions that only claim events, and which the connection commits. */
    TransactionStart claimsOnly(Connection connection) throws SQLException;

    /** Adds the problems of the statements, and those that only this database has, to a validation. */
    void validate(DatabaseCheck check, Connection connection) throws SQLException;

    /** Gives the current transaction short time limits, because an operator waits for its result. */
    void limitWaits(Connection connection) throws SQLException;

    /** Cancels the statement that another thread is running. */
    void cancel(Connection connection) throws SQLException;
}
