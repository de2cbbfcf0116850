package io.effectivelyonce.mysql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the engine, the columns and the indexes of one table or view from the catalog of MySQL or MariaDB. Each method
 * sends one query. The catalog shows only the tables and columns on which the user has some privilege, so a hidden
 * table looks like a missing one.
 */
public final class MySqlTableDescription {
    /**
     * The table's entry in {@code information_schema.TABLES}.
     *
     * @param name the name with its database, as the server spells them
     * @param type such as {@code BASE TABLE} or {@code VIEW}
     * @param engine empty for a view
     */
    public record Entry(TableName name, String type, String engine) {}

    /**
     * A column.
     *
     * @param declared the type as in CREATE TABLE
     * @param collation empty if the type has none
     * @param defaultValue the default without quotes; empty if there is none or if it is NULL
     * @param extra the further attributes in lower case, such as {@code auto_increment}
     */
    public record Column(
            String name,
            String declared,
            String collation,
            boolean notNull,
            Optional<String> defaultValue,
            String extra) {
        public boolean isGenerated() {
            return extra.contains(" generated");
        }

        public boolean isAutoIncrement() {
            return extra.contains("auto_increment");
        }

        /** Returns whether an INSERT fails unless it supplies a value for this column. */
        public boolean isRequired() {
            return notNull && defaultValue.isEmpty() && !isGenerated() && !isAutoIncrement();
        }
    }

    /**
     * An index.
     *
     * @param visible whether the optimizer may use the index
     */
    public record Index(String name, boolean unique, boolean visible, List<IndexPart> parts) {
        public List<String> columns() {
            return parts.stream().map(IndexPart::column).toList();
        }
    }

    /**
     * A column of an index.
     *
     * @param column empty for an expression
     * @param prefix whether only the beginning of each value is indexed
     */
    public record IndexPart(String column, boolean prefix) {}

    private static final String ENTRY =
            "SELECT table_schema, table_name, table_type, coalesce(engine, '') AS engine_name"
                    + " FROM information_schema.tables" + MySqlCatalog.OF_TABLE;

    /** Only MariaDB runs the comment, so the last value tells which server has responded. */
    private static final String COLUMNS =
            "SELECT column_name, column_type, coalesce(collation_name, '') AS column_collation,"
                    + " is_nullable = 'NO' AS not_null, column_default, lower(extra) AS extra_words,"
                    + " 0 /*M! + 1 */ AS is_mariadb FROM information_schema.columns" + MySqlCatalog.OF_TABLE
                    + " ORDER BY ordinal_position";

    /** Each server runs only one of the two comments. */
    private static final String INDEXES = "SELECT index_name, non_unique = 0 AS is_unique,"
            + " true /*!80000 AND is_visible = 'YES' */ /*M!100600 AND ignored = 'NO' */ AS is_usable,"
            + " coalesce(column_name, '') AS part_name, sub_part IS NOT NULL AS is_prefix"
            + " FROM information_schema.statistics"
            + MySqlCatalog.OF_TABLE + " ORDER BY index_name <> 'PRIMARY', non_unique, index_name, seq_in_index";

    private final Connection connection;
    private final TableName table;

    public MySqlTableDescription(Connection connection, TableName table) {
        this.connection = connection;
        this.table = table;
    }

    public Optional<Entry> entry() throws SQLException {
        Sql.RowReader<Entry> entry = row -> new Entry(
                new TableName(
                        List.of(row.getString("table_schema"), row.getString("table_name")), IdentifierSyntax.MYSQL),
                row.getString("table_type"),
                row.getString("engine_name"));
        return MySqlCatalog.about(connection, table, ENTRY, entry).stream().findFirst();
    }

    /** Returns the columns in the table's order. */
    public List<Column> columns() throws SQLException {
        return MySqlCatalog.about(connection, table, COLUMNS, MySqlTableDescription::column);
    }

    /**
     * MariaDB shows a default as SQL, with quotes around a string and with the word NULL. MySQL shows the value itself.
     */
    private static Column column(ResultSet row) throws SQLException {
        Optional<String> shown = Optional.ofNullable(row.getString("column_default"));
        Optional<String> defaultValue = row.getBoolean("is_mariadb")
                ? shown.filter(sql -> !sql.equals("NULL")).map(sql -> sql.replaceFirst("(?s)^'(.*)'$", "$1"))
                : shown;
        return new Column(
                row.getString("column_name"),
                row.getString("column_type"),
                row.getString("column_collation"),
                row.getBoolean("not_null"),
                defaultValue,
                row.getString("extra_words"));
    }

    /** Returns the indexes, beginning with the primary key and the other unique ones. */
    public List<Index> indexes() throws SQLException {
        Map<String, Index> indexes = new LinkedHashMap<>();
        // Each row is one part of an index.
        MySqlCatalog.about(connection, table, INDEXES, row -> {
            String name = row.getString("index_name");
            indexes.putIfAbsent(
                    name, new Index(name, row.getBoolean("is_unique"), row.getBoolean("is_usable"), new ArrayList<>()));
            return indexes.get(name)
                    .parts()
                    .add(new IndexPart(row.getString("part_name"), row.getBoolean("is_prefix")));
        });
        return List.copyOf(indexes.values());
    }
}
