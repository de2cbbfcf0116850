package io.effectivelyonce.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A PostgreSQL advisory lock for work on a table that only one task at a time may do. The work runs in its own
 * transaction, and the server releases the lock when that transaction ends.
 */
public final class AdvisoryLock {
    /**
     * Optional work waits only briefly for a table lock, because other sessions queue behind a session that is waiting.
     */
    private static final Duration SHORT_WAIT = Duration.ofMillis(300);

    private static final Duration LONG_WAIT = Duration.ofSeconds(10);

    private final String name;
    private final Duration lockTimeout;

    public AdvisoryLock(TableName table) {
        this(table, LONG_WAIT);
    }

    /** @param lockTimeout how long {@link #run} waits for this lock, and for each lock that the work needs */
    public AdvisoryLock(TableName table, Duration lockTimeout) {
        this.name = "effectively once: " + table;
        this.lockTimeout = lockTimeout;
    }

    /** Waits until no other task holds the lock, and then runs the work. */
    public void run(Connection connection, Sql.Work work) throws SQLException {
        inTransaction(connection, lockTimeout, "SELECT true FROM pg_advisory_xact_lock(hashtextextended(?, 0))", work);
    }

    /** Runs the work unless another task holds the lock. Returns whether the work has run. */
    public boolean tryRun(Connection connection, Sql.Work work) throws SQLException {
        return inTransaction(connection, SHORT_WAIT, "SELECT pg_try_advisory_xact_lock(hashtextextended(?, 0))", work);
    }

    private boolean inTransaction(Connection connection, Duration timeout, String locking, Sql.Work work)
            throws SQLException {
        boolean autocommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            Sql.run(
                    connection,
                    "SET LOCAL lock_timeout = " + timeout.toMillis() + "; SET LOCAL statement_timeout = '30s'");
            boolean locked = Catalog.isTrue(connection, locking, name);
            if (locked) {
                work.run();
            }
            connection.commit();
            return locked;
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(autocommit);
            }
        }
    }
}
