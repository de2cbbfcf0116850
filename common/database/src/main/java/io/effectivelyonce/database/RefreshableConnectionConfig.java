package io.effectivelyonce.database;

import io.effectivelyonce.core.ConfigRefresher;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The connection configuration of a task, whose credentials can change while it runs. The thread that connects reports
 * an authentication failure. The task thread then reads the configuration again, because only that thread may request
 * it from Connect.
 */
public final class RefreshableConnectionConfig implements ConnectionFactory {
    private final ConfigRefresher refresher = new ConfigRefresher();

    private volatile ConnectionConfig current;

    public RefreshableConnectionConfig(ConnectionConfig initial) {
        this.current = initial;
    }

    /** Returns the current configuration. Any thread may call this method. */
    public ConnectionConfig current() {
        return current;
    }

    /** Opens a connection with the current credentials, and adapts it if it goes through a connection pooler. */
    @Override
    public Connection open() throws SQLException {
        try {
            return ConnectionFactory.connectThroughPooler(current);
        } catch (SQLException e) {
            connectionFailed(SqlStateClassifier.beforeAnyRecord(current.kind(), "connecting", e));
            throw e;
        }
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    public BooleanSupplier staleCredentialsCheck() {
        return refresher.staleCredentialsCheck();
    }

    /**
     * Records an authentication failure, so that the task reads its configuration again. Any thread may call this
     * method.
     */
    public void connectionFailed(DatabaseException error) {
        if (error.refusesLogin()) {
            refresher.refused();
        }
    }

    /**
     * Reads the configuration again if authentication has failed since the last call. Only the task thread may call
     * this method.
     */
    public void refreshIfRefused(Supplier<ConnectionConfig> configuration) {
        refresher.refreshIfRefused(() -> current = configuration.get());
    }
}
