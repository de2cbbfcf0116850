package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the session of a writer when it is needed, and again after it failed. Only the writer's thread uses it; other threads may stop it.
 */
final class SessionProvider {
    private static final Logger LOG = LoggerFactory.getLogger(SessionProvider.class);

    private final Dialect dialect;
    private final RefreshableConnectionConfig connectionConfig;
    private final Consumer<WriteSession> onOpen;
    private final AtomicBoolean connectedBefore;
    private volatile boolean stopped;
    private volatile Connection connection;
    private WriteSession session;
    private Optional<String> warned = Optional.empty();
    private Thread connecting;

    /**
     * @param connectedBefore whether any writer of the task has opened a session; shared by all of them
     * @param onOpen is called with each new session
     */
    SessionProvider(
            Dialect dialect,
            RefreshableConnectionConfig connectionConfig,
            AtomicBoolean connectedBefore,
            Consumer<WriteSession> onOpen) {
        this.dialect = dialect;
        this.connectionConfig = connectionConfig;
        this.connectedBefore = connectedBefore;
        this.onOpen = onOpen;
    }

    /** The open session, or a new one. */
    WriteSession session() throws DatabaseException {
        if (session == null || session.closed()) {
            session = open();
            connectedBefore.set(true);
            onOpen.accept(session);
            if (!warned.equals(session.warning())) {
                warned = session.warning();
                warned.ifPresent(LOG::warn);
            }
        }
        return session;
    }

    /** The session, if one is open. */
    Optional<WriteSession> current() {
        return Optional.ofNullable(session);
    }

    private WriteSession open() throws DatabaseException {
        setConnecting(Thread.currentThread());
        try {
            return connect();
        } catch (DatabaseException e) {
            connectionConfig.connectionFailed(e);
            throw e;
        } finally {
            setConnecting(null);
        }
    }

    private WriteSession connect() throws DatabaseException {
        Connection opened = null;
        WriteSession ready = null;
        try {
            opened = ConnectionFactory.connect(connectionConfig.current());
            // at once, so that another thread can close it if a later step hangs
            connected(opened);
            ready = dialect.open(opened, connectionConfig, connectedBefore.get());
            return ready;
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord("connecting to the database", e);
        } finally {
            if (ready == null) {
                Sql.closeQuietly(opened);
            }
        }
    }

    private synchronized void setConnecting(Thread thread) {
        connecting = thread;
    }

    private void connected(Connection opened) {
        connection = opened;
        if (stopped) {
            inBackground(Sql::abortQuietly);
        }
    }

    /** Whether a session was opened before, which shows that the configuration of the connection is correct. */
    boolean hasConnected() {
        return connectedBefore.get();
    }

    /** Closes the session, so that the next call of {@link #session} opens a new one. */
    void drop() {
        WriteSession old = session;
        session = null;
        connection = null;
        if (old != null) {
            old.close();
        }
    }

    /**
     * Ends the session and prevents new ones. Called by other threads than the writer's.
     *
     * @param finishStatement whether the server may finish the statement that it is running
     */
    void stop(boolean finishStatement) {
        stopped = true;
        interruptConnecting();
        inBackground(finishStatement ? Sql::abortQuietly : this::cancelAndAbort);
    }

    /** While it connects to a server that doesn't answer, the driver reacts only to an interrupt. */
    private synchronized void interruptConnecting() {
        if (connecting != null) {
            connecting.interrupt();
        }
    }

    /** Cancels the statement that the server is running, and ends the connection. Called by other threads than the writer's. */
    void cancelStatement() {
        inBackground(this::cancelAndAbort);
    }

    /** The caller doesn't wait for a server that may not answer. */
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
