package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the columns of a table from the server's catalog. */
public final class MySqlColumns {

    private static final String COLUMNS =
            "SELECT COLUMN_NAME, COLUMN_TYPE, coalesce(COLLATION_NAME, ''), IS_NULLABLE = 'NO', COLUMN_DEFAULT IS NULL,"
                    + " lower(EXTRA) FROM information_schema.COLUMNS" + MySqlCatalog.OF_TABLE
                    + " ORDER BY ORDINAL_POSITION";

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
        return MySqlCatalog.about(connection, table, COLUMNS, row -> {
            boolean notNull = row.getBoolean(4);
            boolean generated = row.getString(6).contains(" generated");
            boolean numbered = row.getString(6).contains("auto_increment");
            return new Column(
                    row.getString(1),
                    MySqlType.of(row.getString(2), row.getString(3), notNull),
                    notNull && row.getBoolean(5) && !generated && !numbered,
                    generated,
                    numbered);
        });
    }
}
