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
 * <p>A procedure can commit or roll back, also through DDL, which would separate the claims from their events' changes.
 * So if a statement is a CALL, the sink uses XA transactions, in which the server rejects a commit or rollback by the
 * procedure. These transactions are committed in one phase, so none outlives its connection.
 */
public final class MySqlTransactionControl {
    private static final String NO_ROLLBACK = " (warning 1196): a view, trigger or procedure writes to a"
            + " non-transactional table, or creates a temporary table on MariaDB. Convert it with ALTER TABLE ..."
            + " ENGINE=InnoDB or use a permanent one,";

    private final Connection connection;
    private final boolean callsProcedures;
    private Optional<String> xid = Optional.empty();

    public MySqlTransactionControl(Connection connection, boolean callsProcedures) {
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

    /**
     * Commits the transaction.
     *
     * @throws ConnectException if the transaction has changed a table that can't roll back; it is thrown after the
     *     commit, so that those changes have their claims
     */
    public void commit() throws SQLException {
        // Rolling back to a new savepoint undoes nothing, but the server warns if a table without transactions was
        // changed. The catalog can't replace this test, because it hides triggers from most users. MariaDB also warns
        // of temporary tables here, and only a full rollback would distinguish the two cases.
        Sql.run(connection, "SAVEPOINT effectively_once");
        boolean irreversible = leavesChanges("ROLLBACK TO SAVEPOINT effectively_once");
        if (xid.isEmpty()) {
            connection.commit();
        } else {
            Sql.run(connection, "XA END " + xid.get());
            Sql.run(connection, "XA COMMIT " + xid.get() + " ONE PHASE");
            xid = Optional.empty();
        }
        if (irreversible) {
            throw new ConnectException("The batch was committed, but a crash could have applied it twice" + NO_ROLLBACK
                    + " and restart the task");
        }
    }

    /**
     * Rolls the transaction back. This must follow every error, because most errors undo only the statement that
     * failed.
     *
     * @throws ConnectException if some changes could not be undone, because each further attempt would repeat them
     */
    public void rollback() throws SQLException {
        xid.ifPresent(this::endFailed);
        boolean incomplete =
                leavesChanges(xid.map(name -> "XA ROLLBACK " + name).orElse("ROLLBACK"));
        xid = Optional.empty();
        if (incomplete) {
            throw new ConnectException("A rollback has left changes behind" + NO_ROLLBACK
                    + " remove the changes made by events whose IDs are not stored, and restart the task");
        }
    }

    private boolean leavesChanges(String rollback) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(rollback);
            return ServerWarnings.find(statement, FailureCause.NO_ROLLBACK).isPresent();
        }
    }

    private void endFailed(String name) {
        try {
            Sql.execute(connection, "XA END " + name);
        } catch (SQLException e) {
            // After a deadlock the server rejects XA END, and accepts only the XA ROLLBACK that follows.
        }
    }
}
