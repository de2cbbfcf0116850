package io.effectivelyonce.source;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs statements with parameters. */
final class Sql {
    /**
     * Each transaction sets these, because a pooler may give it any session. Row security must fail instead of hiding rows. Statistics
     * never know the current backlog, so scans of the table are ruled out. Unlike a bitmap scan, an index scan also notes which entries
     * are dead, so that the next poll skips them. A mark must survive a crash of the server.
     */
    private static final String SETTINGS = """
            SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
            SELECT set_config('lock_timeout', '3s', true), set_config('statement_timeout', '60s', true),
              set_config('idle_in_transaction_session_timeout', '10s', true), set_config('timezone', 'UTC', true),
              set_config('row_security', 'off', true), set_config('jit', 'off', true),
              set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
              set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)""";

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Sql() {}

    /** Begins a transaction on the outbox. */
    static void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        execute(connection, SETTINGS);
    }

    /** Returns the number of changed rows. */
    static int execute(Connection connection, String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            statement.execute();
            return statement.getUpdateCount();
        }
    }

    static <T> List<T> query(Connection connection, String sql, RowReader<T> reader, Object... arguments)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            try (ResultSet rows = statement.executeQuery()) {
                List<T> result = new ArrayList<>();
                while (rows.next()) {
                    result.add(reader.read(rows));
                }
                return result;
            }
        }
    }

    private static void bind(PreparedStatement statement, Object[] arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
    }
}
