package io.effectivelyonce.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection configuration of a task, whose credentials can change while it runs. The thread that connects reports a refused login. The
 * task thread then reads the configuration again, because only that thread may request it from Connect.
 */
public final class RefreshableConnectionConfig implements ConnectionFactory {
    private static final Logger LOG = LoggerFactory.getLogger(RefreshableConnectionConfig.class);

    private volatile ConnectionConfig current;
    private volatile boolean loginRefused;
    private boolean readable = true;

    public RefreshableConnectionConfig(ConnectionConfig initial) {
        this.current = initial;
    }

    /** The current configuration. Thread-safe. */
    public ConnectionConfig current() {
        return current;
    }

    /** A connection that also works through a pooler, with the current credentials. */
    @Override
    public Connection open() throws SQLException {
        try {
            return ConnectionFactory.connectThroughPooler(current);
        } catch (SQLException e) {
            connectionFailed(SqlStateClassifier.beforeAnyRecord("connecting", e));
            throw e;
        }
    }

    /** Records whether the server refused the role or its password. Thread-safe. */
    public void connectionFailed(DatabaseException error) {
        if (error.refusesLogin()) {
            loginRefused = true;
        }
    }

    /**
     * Reads the configuration again if a login was refused since the last time. Connect resolves config providers each time, so a rotated
     * password takes effect without a restart. To be called by the task thread.
     */
    public void refreshIfRefused(Supplier<ConnectionConfig> configuration) {
        if (!loginRefused) {
            return;
        }
        loginRefused = false;
        try {
            current = configuration.get();
            readable = true;
        } catch (RuntimeException e) {
            if (readable) {
                // The exception's message is not logged, because it might contain resolved secrets.
                LOG.warn(
                        "The configuration could not be read again ({}); the task continues with the previous one",
                        e.getClass().getName());
            }
            readable = false;
        }
    }
}
