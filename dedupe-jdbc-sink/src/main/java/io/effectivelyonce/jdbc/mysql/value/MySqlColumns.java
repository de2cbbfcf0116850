package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the columns of a table from the server's catalog. */
public final class MySqlColumns {
    /** The condition for one table of {@code information_schema}, whose parameters {@link #query} sets. */
    public static final String OF_TABLE = " WHERE TABLE_SCHEMA = coalesce(?, database()) AND TABLE_NAME = ?";

    private static final String COLUMNS =
            "SELECT COLUMN_NAME, COLUMN_TYPE, coalesce(COLLATION_NAME, ''), IS_NULLABLE = 'NO', COLUMN_DEFAULT IS NULL,"
                    + " lower(EXTRA) FROM information_schema.COLUMNS" + OF_TABLE + " ORDER BY ORDINAL_POSITION";

    /**
     * A column.
     *
     * @param required whether a new row needs a value for it
     * @param numbered whether it has AUTO_INCREMENT
     */
    public record Column(String name, MySqlType type, boolean required, boolean generated, boolean numbered) {}

    private MySqlColumns() {}

    /** The types by the columns' names in any case; none if the table doesn't exist. */
    public static Map<String, MySqlType> read(Connection connection, TableName table) throws SQLException {
        Map<String, MySqlType> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        inOrder(connection, table).forEach(column -> types.put(column.name(), column.type()));
        return types;
    }

    public static List<Column> inOrder(Connection connection, TableName table) throws SQLException {
        List<Column> columns = new ArrayList<>();
        try (PreparedStatement query = query(connection, COLUMNS, table);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                boolean notNull = rows.getBoolean(4);
                boolean generated = rows.getString(6).contains(" generated");
                boolean numbered = rows.getString(6).contains("auto_increment");
                columns.add(new Column(
                        rows.getString(1),
                        MySqlType.of(rows.getString(2), rows.getString(3), notNull),
                        notNull && rows.getBoolean(5) && !generated && !numbered,
                        generated,
                        numbered));
            }
        }
        return columns;
    }

    /** Prepares a query whose parameters are the database, which may be null, and the name of a table. */
    public static PreparedStatement query(Connection connection, String sql, TableName table) throws SQLException {
        List<String> parts = table.parts();
        PreparedStatement query = connection.prepareStatement(sql);
        query.setString(1, parts.size() > 1 ? parts.get(0) : null);
        query.setString(2, parts.get(parts.size() - 1));
        return query;
    }
}
