package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A connection for the CLI, which is opened at its first use. Failures aren't retried, because a person is waiting for
 * the result.
 */
public final class OnDemandConnection implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 30;

    /** An operation on the connection. Auto-commit is on when the operation begins. */
    @FunctionalInterface
    public interface Work<T> {
        T run(Connection connection) throws SQLException, DatabaseException;
    }

    private final ConnectionConfig config;
    private Connection connection;

    public OnDemandConnection(ConnectionConfig config) {
        this.config = config;
    }

    /** Runs the work, or throws a {@link ConnectException} that describes the activity and contains no values. */
    public <T> T run(String activity, Work<T> work) {
        try {
            // The server may have closed the idle connection while the CLI was doing other work.
            if (connection == null || !connection.isValid(TIMEOUT_SECONDS)) {
                close();
                connection = ConnectionFactory.connectThroughPooler(config.within(TIMEOUT_SECONDS));
            }
            connection.setAutoCommit(true);
            return work.run(connection);
        } catch (SQLException e) {
            throw failed(SqlStateClassifier.beforeAnyRecord(config.kind(), activity, e));
        } catch (DatabaseException e) {
            throw failed(e);
        }
    }

    private ConnectException failed(DatabaseException cause) {
        String fix = connection == null
                ? "; check the connector's address, user and password, and that they work from this machine"
                : "";
        close();
        return new ConnectException(cause.getMessage() + fix);
    }

    @Override
    public void close() {
        Sql.closeQuietly(connection);
        connection = null;
    }
}
