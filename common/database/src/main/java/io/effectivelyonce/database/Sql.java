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

/** Sends a plugin's own SQL, to any kind of database. */
public final class Sql {

    /** Converts the current row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Uses the current row. */
    @FunctionalInterface
    public interface RowUser {
        void use(ResultSet row) throws SQLException;
    }

    /** Work with a connection that the caller has. */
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

    /** The first value of each row. */
    public static List<String> texts(Connection connection, String sql, Object... arguments) throws SQLException {
        return query(connection, sql, row -> row.getString(1), arguments);
    }

    /** The first value of the first row; empty for NULL and if there is no row. */
    public static Optional<String> text(Connection connection, String sql, Object... arguments) throws SQLException {
        List<String> texts = texts(connection, sql, arguments);
        return texts.isEmpty() ? Optional.empty() : Optional.ofNullable(texts.get(0));
    }

    /** Returns the number of affected rows. */
    public static int execute(Connection connection, String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, arguments)) {
            statement.execute();
            return statement.getUpdateCount();
        }
    }

    /** Sends a text as it is, without preparing it. */
    public static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** A statement with its arguments, which the caller closes. For MySQL they become {@link MySqlLiterals}. */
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

    /** Only for PostgreSQL, whose driver sends the values apart from the statement. */
    public static void bind(PreparedStatement statement, Object... arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
    }

    /** The text several times, with commas between. */
    public static String repeated(int times, String text) {
        return String.join(",", Collections.nCopies(times, text));
    }

    /** Closes a connection, if there is one. */
    public static void closeQuietly(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            // the server rolls back what a lost connection has left open
        }
    }

    /** Closes this side of a connection, if there is one, on any thread. The server may finish the running statement. */
    public static void abortQuietly(Connection connection) {
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException e) {
            // nothing else can be done to close it
        }
    }
}
