package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Sends the sink's own SQL. */
public final class Commands {
    private Commands() {}

    /** Converts the current row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    public static <T> List<T> query(Connection connection, String sql, RowReader<T> reader, Object... arguments)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            bind(query, arguments);
            return rows(query, reader);
        }
    }

    private static <T> List<T> rows(PreparedStatement query, RowReader<T> reader) throws SQLException {
        List<T> found = new ArrayList<>();
        ResultSet rows = query.executeQuery();
        while (rows.next()) {
            found.add(reader.read(rows));
        }
        return found;
    }

    /** The first column of a query that takes the database, which may be null, and the table. */
    public static List<String> about(Connection connection, TableName table, String sql) throws SQLException {
        try (PreparedStatement query = MySqlColumns.query(connection, sql, table)) {
            return rows(query, row -> row.getString(1));
        }
    }

    /** Returns the number of affected rows. */
    public static int update(Connection connection, String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            return statement.executeUpdate();
        }
    }

    public static void bind(PreparedStatement statement, Object... arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
    }

    /** The text several times, with commas between. */
    public static String repeated(int times, String text) {
        return String.join(",", Collections.nCopies(times, text));
    }
}
