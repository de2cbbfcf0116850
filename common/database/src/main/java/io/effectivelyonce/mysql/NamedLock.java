package io.effectivelyonce.mysql;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/**
 * A MySQL named lock ({@code GET_LOCK}) for work on a table that only one task at a time may do. The lock is
 * independent of transactions.
 */
public final class NamedLock {
    private static final int WAIT_SECONDS = 10;

    private final TableName table;

    public NamedLock(TableName table) {
        this.table = table;
    }

    /** Waits until no other task holds the lock, and then runs the work. The work has to commit by itself. */
    public void run(Connection connection, Sql.Work work) throws SQLException {
        if (!runWithin(WAIT_SECONDS, connection, work)) {
            throw new SQLException("another task is working on " + table, "HY000", MySqlErrorCodes.LOCK_TIMEOUT);
        }
    }

    /** Runs the work unless another task holds the lock. Returns whether the work has run. */
    public boolean tryRun(Connection connection, Sql.Work work) throws SQLException {
        return runWithin(0, connection, work);
    }

    private boolean runWithin(int seconds, Connection connection, Sql.Work work) throws SQLException {
        // Lock names are shared by all databases of a server, and have at most 64 characters.
        String qualified = (table.schema().isEmpty() ? connection.getCatalog() + "." : "") + table;
        String name = "effectively once: " + UUID.nameUUIDFromBytes(qualified.getBytes(StandardCharsets.UTF_8));
        if (!Sql.text(connection, "SELECT get_lock(?, " + seconds + ")", name)
                .orElse("")
                .equals("1")) {
            return false;
        }
        try {
            work.run();
            return true;
        } finally {
            if (!connection.isClosed()) {
                Sql.text(connection, "SELECT release_lock(?)", name);
            }
        }
    }
}
