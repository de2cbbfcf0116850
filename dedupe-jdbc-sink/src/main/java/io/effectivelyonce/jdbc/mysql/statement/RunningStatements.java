package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.ServerWarnings;
import io.effectivelyonce.jdbc.statement.AffectedRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Executes statements so that they end: after a time limit, or when another thread cancels them. Thread-safe. */
public final class RunningStatements {
    private final Map<Connection, Statement> running = new ConcurrentHashMap<>();

    /** Returns the number of rows that the statement has affected or returned. */
    int execute(Connection connection, String sql) throws SQLException {
        return run(connection, sql, (statement, text) -> {
            int affected = AffectedRows.of(statement, statement.execute(text));
            ServerWarnings.throwMisread(statement);
            return affected;
        });
    }

    /** Executes a text that contains its values, and counts its rows. */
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

    /** Two thirds of the socket timeout, so that the server ends a statement and frees its locks before the sink gives up. */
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
