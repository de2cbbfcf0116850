package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.mysql.value.ServerWarnings;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Begins and ends the transactions of one connection, whose auto-commit is off.
 *
 * <p>A procedure can commit or roll back, also by DDL, which would separate the claims from their effects. So with CALL, transactions are XA
 * transactions, in which the server refuses that. They are committed in one phase, and none outlives its connection.
 */
public final class Transactions {
    private final Connection connection;
    private final boolean callsProcedures;
    private Optional<String> xid = Optional.empty();

    public Transactions(Connection connection, boolean callsProcedures) {
        this.connection = connection;
        this.callsProcedures = callsProcedures;
    }

    void begin() throws SQLException {
        if (callsProcedures) {
            String name = "'" + UUID.randomUUID() + "'";
            Sql.execute(connection, "XA START " + name);
            xid = Optional.of(name);
        }
    }

    public void commit() throws SQLException {
        if (xid.isEmpty()) {
            connection.commit();
            return;
        }
        Sql.execute(connection, "XA END " + xid.get());
        Sql.execute(connection, "XA COMMIT " + xid.get() + " ONE PHASE");
        xid = Optional.empty();
    }

    /**
     * Rolls back. It must follow every error, because most errors undo only their own statement.
     *
     * @throws ConnectException if changes have stayed, since each further attempt would repeat them
     */
    public void rollback() throws SQLException {
        xid.ifPresent(this::endFailed);
        try (Statement statement = connection.createStatement()) {
            statement.execute(xid.map(name -> "XA ROLLBACK " + name).orElse("ROLLBACK"));
            xid = Optional.empty();
            if (ServerWarnings.find(statement, FailureCause.NO_ROLLBACK).isPresent()) {
                throw new ConnectException(
                        "A rollback has left changes behind (warning 1196): a statement, trigger or procedure writes to a table"
                                + " without transactions. Convert it with ALTER TABLE ... ENGINE=InnoDB, remove its changes by events without a claim,"
                                + " and restart the task");
            }
        }
    }

    private void endFailed(String name) {
        try {
            Sql.execute(connection, "XA END " + name);
        } catch (SQLException e) {
            // after a deadlock the server accepts only the rollback
        }
    }
}
