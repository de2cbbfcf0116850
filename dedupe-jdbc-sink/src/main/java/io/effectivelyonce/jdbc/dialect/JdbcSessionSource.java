package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Opens each session on a new connection. */
public final class JdbcSessionSource implements SessionSource {
    private final Dialect dialect;
    private final RefreshableConnectionConfig connectionConfig;

    private final LostTablesCheck lostTables;
    private volatile boolean stopped;
    /** The latest connection, or null. The writer's thread sets it, and the task's thread may abort it. */
    private volatile Connection connection;
    /** The thread that is inside {@link #open}, or null. It is accessed under this object's lock. */
    private Thread connecting;

    public JdbcSessionSource(
            Dialect dialect, RefreshableConnectionConfig connectionConfig, LostTablesCheck lostTables) {
        this.dialect = dialect;
        this.lostTables = lostTables;
        this.connectionConfig = connectionConfig;
    }

    @Override
    public WriteSession open(boolean connectedBefore) throws DatabaseException {
        setConnecting(Thread.currentThread());
        try {
            return connect(connectedBefore);
        } catch (DatabaseException e) {
            connectionConfig.connectionFailed(e);
            throw e;
        } finally {
            setConnecting(null);
        }
    }

    @Override
    public BooleanSupplier staleCredentialsCheck() {
        return connectionConfig.staleCredentialsCheck();
    }

    private WriteSession connect(boolean connectedBefore) throws DatabaseException {
        Connection opened = null;
        WriteSession ready = null;
        try {
            ConnectionConfig settings = dialect.forWriting(connectionConfig.current());
            opened = ConnectionFactory.connect(settings);
            // The connection is published at once, so that another thread can close it if a later step hangs.
            connection = opened;
            if (stopped) {
                inBackground(Sql::abortQuietly);
            }
            settings.database().adaptToPooler(opened, settings);
            if (!connectedBefore) {
                refuseMissingRetention(opened);
                lostTables.check(opened);
            }
            ready = dialect.open(opened, connectionConfig, connectedBefore);
            return ready;
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(
                    connectionConfig.current().kind(), "connecting to the database", e);
        } finally {
            if (ready == null) {
                Sql.closeQuietly(opened);
            }
        }
    }

    /**
     * Validation rejects this too, but another connector with the same consumer name may have been configured with a
     * retention period since.
     */
    private void refuseMissingRetention(Connection opened) throws SQLException, DatabaseException {
        if (dialect.claimsTable().isPresent()) {
            Optional<String> problem = dialect.claimsTable().get().retentionProblem(opened);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
        }
    }

    private synchronized void setConnecting(Thread thread) {
        connecting = thread;
    }

    @Override
    public void stop(boolean finishStatement) {
        stopped = true;
        interruptConnecting();
        inBackground(finishStatement ? Sql::abortQuietly : this::cancelAndAbort);
    }

    /** While it connects to a server that doesn't respond, the driver reacts only to an interrupt. */
    private synchronized void interruptConnecting() {
        if (connecting != null) {
            connecting.interrupt();
        }
    }

    @Override
    public void cancelStatement() {
        inBackground(this::cancelAndAbort);
    }

    private void inBackground(Consumer<Connection> action) {
        Connection running = connection;
        if (running != null) {
            TaskThread.factory("dedupe-jdbc-sink-abort")
                    .newThread(() -> action.accept(running))
                    .start();
        }
    }

    private void cancelAndAbort(Connection running) {
        try {
            dialect.cancel(running);
        } catch (SQLException e) {
            // the connection is closed even if the server doesn't respond
        } finally {
            Sql.abortQuietly(running);
        }
    }
}
