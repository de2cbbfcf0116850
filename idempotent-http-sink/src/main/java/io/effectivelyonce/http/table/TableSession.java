package io.effectivelyonce.http.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.OwnTable;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import io.effectivelyonce.http.config.HttpSinkConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to the delivery table, opened when it is needed and again after it was lost. Only {@link #cut} may be called on other threads. */
final class TableSession {
    private static final Logger LOG = LoggerFactory.getLogger(TableSession.class);

    private static final Duration BETWEEN_CLEANUPS = Duration.ofHours(1);
    private static final Duration CHECK_AFTER = Duration.ofSeconds(1);

    /** How long writing a result may take. */
    private static final Duration RESULT = Duration.ofSeconds(10);

    private final DeliveryTable table;
    private final RefreshableConnectionConfig config;
    private final TableTransaction transaction;
    private final TableRetention retention;
    private volatile Connection connection;

    /** Whether this task has used the table before. */
    private boolean prepared;

    private long usedAt = System.nanoTime();
    private long nextCleanup = System.nanoTime();

    TableSession(HttpSinkConfig sink, RefreshableConnectionConfig config) {
        DeliveryTableConfig options = sink.deliveryTable().orElseThrow();
        this.table = DeliveryTable.of(options);
        this.config = config;
        this.transaction = new TableTransaction(options, lease(sink));
        this.retention = new TableRetention(options, sink.ageLimits());
    }

    /** Without keys a claim lasts until its request can no longer be in flight. With keys another task may repeat it before. */
    private static Duration lease(HttpSinkConfig sink) {
        return sink.reliesOnKeys()
                ? RequestLog.SEND_WITHIN
                : RequestLog.SEND_WITHIN.plus(sink.receiver().requestTimeout()).plus(RESULT);
    }

    /**
     * Writes all claims and results in one transaction, and returns what calls their callbacks.
     *
     * @throws DatabaseException if the commit failed or its outcome is unknown; the same content can then be written again
     */
    Runnable write(TableWork work) throws DatabaseException {
        Connection open = open();
        try {
            return transaction.write(open, work, retention.ageCheck(open, work.consumer()));
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.ofStatement(config.current().kind(), "writing " + table, e);
            rollBack(open, failure);
            throw failure;
        } catch (DatabaseException e) {
            rollBack(open, e);
            throw e;
        }
    }

    private Connection open() throws DatabaseException {
        if (connection != null && isStillOpen()) {
            return connection;
        }
        close();
        try {
            connection = ConnectionFactory.connectThroughPooler(config.current());
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.beforeAnyRecord(config.current().kind(), "connecting to the delivery table", e);
            config.connectionFailed(failure);
            throw failure;
        }
        try {
            table.prepare(connection, prepared, OwnTable.Traces.NONE);
            prepared = true;
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            close();
            throw SqlStateClassifier.beforeAnyRecord(config.current().kind(), "connecting to the delivery table", e);
        } catch (DatabaseException e) {
            close();
            throw e;
        }
    }

    /** Servers close connections that are idle, which is no outage. */
    private boolean isStillOpen() {
        long idleNanos = System.nanoTime() - usedAt;
        usedAt += idleNanos;
        try {
            return idleNanos < CHECK_AFTER.toNanos() || connection.isValid((int) RESULT.toSeconds());
        } catch (SQLException e) {
            return false;
        }
    }

    private void rollBack(Connection used, DatabaseException failure) {
        try {
            if (failure.sparesConnection()) {
                used.rollback();
                return;
            }
        } catch (SQLException e) {
            // it is closed below, which rolls back too
        }
        close();
    }

    /** The time until old results have to be deleted. */
    Duration untilCleanup() {
        long left = nextCleanup - System.nanoTime();
        return retention.keepsAll() || connection == null ? BETWEEN_CLEANUPS : Duration.ofNanos(Math.max(0, left));
    }

    /** Deletes old results once an hour. A failure is only logged, because the results are then just kept longer. */
    void forgetIfDue() {
        if (retention.keepsAll() || connection == null || System.nanoTime() - nextCleanup < 0) {
            return;
        }
        try {
            boolean more = retention.forget(open());
            connection.commit();
            nextCleanup = System.nanoTime() + (more ? 0 : BETWEEN_CLEANUPS.toNanos());
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.ofStatement(config.current().kind(), "deleting old results", e);
            postponeCleanup(failure);
            rollBack(connection, failure);
        } catch (DatabaseException e) {
            postponeCleanup(e);
        }
    }

    private void postponeCleanup(DatabaseException failure) {
        LOG.warn("Old results can't be deleted from {}: {}", table, failure.getMessage());
        nextCleanup = System.nanoTime() + BETWEEN_CLEANUPS.toNanos();
    }

    void close() {
        Connection open = connection;
        connection = null;
        Sql.closeQuietly(open);
    }

    /** Closes the connection immediately, even during a transaction. May be called on any thread. */
    void cut() {
        Sql.abortQuietly(connection);
    }
}
