package io.effectivelyonce.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Helpers that run a plugin's own SQL over JDBC, on any supported database. */
public final class Sql {

    /** Converts the current row of a result set to an object. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Processes the current row of a result set. */
    @FunctionalInterface
    public interface RowUser {
        void use(ResultSet row) throws SQLException;
    }

    /** An operation on a connection that the caller already has. */
    @FunctionalInterface
    public interface Work {
        void run() throws SQLException;
    }

    private Sql() {}

    public static <T> List<T> query(Connection connection, String sql, RowReader<T> reader, Object... arguments)
            throws SQLException {
        List<T> found = new ArrayList<>();
        forEach(connection, sql, row -> found.add(reader.read(row)), arguments);
        return found;
    }

    public static void forEach(Connection connection, String sql, RowUser user, Object... arguments)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, arguments)) {
            statement.setFetchSize(ConnectionFactory.ALL_ROWS);
            ResultSet rows = statement.executeQuery();
            while (rows.next()) {
                user.use(rows);
            }
        }
    }

    /** Runs a query and returns the first column of each row as text. */
    public static List<String> texts(Connection connection, String sql, Object... arguments) throws SQLException {
        return query(connection, sql, row -> row.getString(1), arguments);
    }

    /**
     * Runs a query and returns the first column of its first row, or empty if that value is NULL or there is no row.
     */
    public static Optional<String> text(Connection connection, String sql, Object... arguments) throws SQLException {
        List<String> texts = texts(connection, sql, arguments);
        return texts.isEmpty() ? Optional.empty() : Optional.ofNullable(texts.get(0));
    }

    /** Runs a statement and returns the number of affected rows. */
    public static int execute(Connection connection, String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, arguments)) {
            statement.execute();
            return statement.getUpdateCount();
        }
    }

    /** Runs SQL that has no parameters, without preparing it. */
    public static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Returns a statement with its arguments bound, which the caller closes. For MySQL the arguments become
     * {@link MySqlLiterals}.
     */
    public static PreparedStatement prepare(Connection connection, String sql, Object... arguments)
            throws SQLException {
        if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            return connection.prepareStatement(MySqlLiterals.inline(sql, arguments));
        }
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            bind(statement, arguments);
            return statement;
        } catch (SQLException | RuntimeException e) {
            try (statement) {
                throw e;
            }
        }
    }

    /**
     * Binds the arguments as parameters. This is safe only on PostgreSQL, whose driver sends the values separately from
     * the statement.
     */
    public static void bind(PreparedStatement statement, Object... arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
    }

    /** Returns the text repeated several times and separated by commas, as in a list of parameters. */
    public static String repeated(int times, String text) {
        return String.join(",", Collections.nCopies(times, text));
    }

    /** Closes a connection, which may be null, and ignores errors. */
    public static void closeQuietly(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            // The server rolls back the open transaction of a lost connection.
        }
    }

    /**
     * Closes the socket of a connection, which may be null, from any thread. The server may still finish the running
     * statement.
     */
    public static void abortQuietly(Connection connection) {
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException e) {
            // There is no other way to close the connection, so the error is ignored.
        }
    }
}
