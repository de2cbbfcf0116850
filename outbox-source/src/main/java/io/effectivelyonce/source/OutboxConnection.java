package io.effectivelyonce.source;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Dialect;
import io.effectivelyonce.source.table.Outbox;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Runs short transactions on an outbox, separately from the polls. It connects on demand, and reconnects after a
 * failure.
 */
final class OutboxConnection implements AutoCloseable {
    private static final int PING_SECONDS = 5;

    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection, Outbox outbox) throws SQLException;
    }

    private final SourceConfig config;
    private final ConnectionFactory connections;
    private final Dialect dialect;
    private Connection connection;
    private Outbox outbox;

    OutboxConnection(SourceConfig config, ConnectionFactory connections) {
        this.config = config;
        this.connections = connections;
        this.dialect = Dialects.of(config);
    }

    <T> T run(Work<T> work) throws SQLException {
        try {
            if (connection == null || !connection.isValid(PING_SECONDS)) {
                close();
                connection = connections.open();
            }
            dialect.begin(connection);
            dialect.requirePrimary(connection);
            if (outbox == null) {
                outbox = dialect.describe(connection, config);
            }
            T result = work.run(connection, outbox);
            connection.commit();
            return result;
        } catch (SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        Sql.closeQuietly(connection);
        connection = null;
        outbox = null;
    }
}
