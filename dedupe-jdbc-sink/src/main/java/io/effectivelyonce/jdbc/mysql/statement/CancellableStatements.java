package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.ServerWarnings;
import io.effectivelyonce.jdbc.statement.AffectedRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Executes statements with a time limit, and lets another thread cancel them. The class is thread-safe. */
public final class CancellableStatements {
    private final Map<Connection, Statement> running = new ConcurrentHashMap<>();

    /** Executes one statement, and returns the number of rows that it has affected or returned. */
    int execute(Connection connection, String sql) throws SQLException {
        return run(connection, sql, (statement, text) -> {
            int affected = AffectedRows.of(statement, statement.execute(text));
            ServerWarnings.throwMisread(statement);
            return affected;
        });
    }

    /** Executes SQL that already contains its values, and returns the number of affected rows. */
    public interface Execution {
        int of(Statement statement, String text) throws SQLException;
    }

    public int run(Connection connection, String sql, Execution execution) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(seconds(connection));
            statement.setEscapeProcessing(false);
            running.put(connection, statement);
            return execution.of(statement, sql);
        } finally {
            running.remove(connection);
        }
    }

    /**
     * Returns a statement timeout of two thirds of the socket timeout, so that the server ends a statement and frees
     * its locks before the sink gives up.
     */
    static int seconds(Connection connection) throws SQLException {
        return connection.getNetworkTimeout() / 1_500;
    }

    public void cancel(Connection connection) throws SQLException {
        Statement statement = running.get(connection);
        if (statement != null) {
            statement.cancel();
        }
    }
}
