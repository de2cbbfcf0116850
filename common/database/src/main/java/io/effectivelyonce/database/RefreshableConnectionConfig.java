package io.effectivelyonce.database;

import io.effectivelyonce.core.config.ConfigRefresher;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * The connection configuration of a task, whose credentials can change while it runs. The thread that connects reports a refused login. The
 * task thread then reads the configuration again, because only that thread may request it from Connect.
 */
public final class RefreshableConnectionConfig implements ConnectionFactory {
    private final ConfigRefresher refresher = new ConfigRefresher();

    private volatile ConnectionConfig current;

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
            connectionFailed(SqlStateClassifier.beforeAnyRecord(current.kind(), "connecting", e));
            throw e;
        }
    }

    /** Records whether the server refused the role or its password. Thread-safe. */
    public void connectionFailed(DatabaseException error) {
        if (error.refusesLogin()) {
            refresher.refused();
        }
    }

    /** Reads the configuration again if a login was refused since the last time. To be called by the task thread. */
    public void refreshIfRefused(Supplier<ConnectionConfig> configuration) {
        refresher.readIfRefused(configuration).ifPresent(read -> current = read);
    }
}
