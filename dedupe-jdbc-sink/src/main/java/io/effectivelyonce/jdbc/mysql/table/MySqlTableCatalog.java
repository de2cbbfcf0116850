package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.mysql.statement.MySqlReach;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the definitions of tables. The names of columns match in any case, as they do in the server. */
final class MySqlTableCatalog implements TableCatalog {
    private static final String TABLE =
            "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE = 'VIEW' FROM information_schema.TABLES"
                    + MySqlCatalog.OF_TABLE;

    private static final Pattern NEXT_NUMBER = Pattern.compile(" AUTO_INCREMENT=\\d+");

    private final Connection connection;

    MySqlTableCatalog(Connection connection) {
        this.connection = connection;
    }

    static Set<String> inAnyCase(List<String> columns) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(columns);
        return names;
    }

    @Override
    public boolean exists(TableName table) throws SQLException {
        return new MySqlDatabase().exists(connection, table);
    }

    @Override
    public Optional<TableDefinition> read(TableName table) throws SQLException {
        Sql.RowReader<TableDefinition> definition = row -> read(
                table, BoundSql.quoted(row.getString(1)) + "." + BoundSql.quoted(row.getString(2)), row.getBoolean(3));
        return MySqlCatalog.about(connection, table, TABLE, definition).stream().findFirst();
    }

    private TableDefinition read(TableName table, String sql, boolean view) throws SQLException {
        Optional<String> problem = view
                ? Optional.of(
                        table
                                + " is a view, whose keys and engine the server doesn't show; name its table, or write to it with statements")
                : MySqlCatalog.engineProblem(connection, table);
        List<String> lines = view ? List.of() : fullCreateTable(table).lines().toList();
        List<MySqlColumns.Column> all = MySqlColumns.inOrder(connection, table);
        Map<String, ColumnShape> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.forEach(column -> columns.put(
                column.name(),
                new ColumnShape(
                        definitionOf(column.name(), lines), column.type(), false, column.generated(), true, -1)));
        List<String> numbered = names(all, MySqlColumns.Column::numbered);
        List<Set<String>> keys = keys(table);
        // an upsert would match any unique key, and would use up a number for each existing row
        boolean upserts = keys.size() == 1 && keys.get(0).containsAll(numbered);
        return new TableDefinition(
                sql,
                columns,
                names(all, MySqlColumns.Column::required),
                keys,
                false,
                false,
                numbered,
                view,
                false,
                true,
                upserts,
                problem);
    }

    private static List<String> names(List<MySqlColumns.Column> columns, Predicate<MySqlColumns.Column> wanted) {
        return columns.stream().filter(wanted).map(MySqlColumns.Column::name).toList();
    }

    /** The column's type with all attributes; empty if it isn't found. */
    private static String definitionOf(String column, List<String> createTable) {
        String start = "  " + BoundSql.quoted(column) + " ";
        return createTable.stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).replaceFirst(",$", ""))
                .findFirst()
                .orElse("");
    }

    private List<Set<String>> keys(TableName table) throws SQLException {
        return new MySqlDatabase()
                .uniqueKeys(connection, table).stream()
                        .map(key -> inAnyCase(List.copyOf(key)))
                        .toList();
    }

    @Override
    public Map<TableName, String> digests(Set<TableName> tables) throws SQLException {
        Map<TableName, String> digests = new HashMap<>();
        for (TableName table : tables) {
            digests.put(table, NEXT_NUMBER.matcher(createTable(table)).replaceAll(""));
        }
        return digests;
    }

    /** Modes such as ANSI change the quotes and leave out attributes. The session keeps them for the user's statements. */
    String fullCreateTable(TableName table) throws SQLException {
        Sql.run(
                connection,
                "SET @effectively_once_modes = @@sql_mode, sql_mode = 'STRICT_ALL_TABLES', sql_quote_show_create = 1");
        try {
            return createTable(table);
        } finally {
            Sql.run(connection, "SET sql_mode = @effectively_once_modes");
        }
    }

    private String createTable(TableName table) throws SQLException {
        return Sql.query(connection, "SHOW CREATE TABLE " + table.sql(), row -> row.getString(2))
                .get(0);
    }

    /** Only altering it would tell. */
    @Override
    public boolean mayAlter(TableName table) {
        return true;
    }

    @Override
    public boolean isGranted(String privilege, TableName table) throws SQLException {
        List<String> columns = names(MySqlColumns.inOrder(connection, table), column -> !column.generated()).stream()
                .map(BoundSql::quoted)
                .toList();
        if (columns.isEmpty()) {
            // the server hides the columns from a user who may neither read nor write them
            return false;
        }
        String statement = switch (privilege) {
            case "SELECT" -> "SELECT 1 FROM " + table.sql();
            case "INSERT" ->
                "INSERT INTO " + table.sql() + " (" + String.join(", ", columns) + ") VALUES ("
                        + Sql.repeated(columns.size(), "?") + ")";
            case "DELETE" -> "DELETE FROM " + table.sql();
            default -> "UPDATE " + table.sql() + " SET " + String.join(" = ?, ", columns) + " = ?";
        };
        return MySqlCatalog.permits(connection, statement);
    }

    @Override
    public List<SharedState> sharedState(TableName table, String writes, TableConfig config) throws SQLException {
        return SharedState.in(MySqlReach.of(connection, List.of(MySqlReach.statement("table " + table, writes))));
    }

    @Override
    public Optional<String> makingExact(TableDefinition table, String column) throws SQLException {
        ColumnShape shape = table.column(column);
        if (ComparableKeys.isExact((MySqlType) shape.type())) {
            return Optional.empty();
        }
        String exact = "$1 CHARACTER SET utf8mb4 COLLATE " + MySqlCatalog.exactCollation(connection);
        return Optional.of("ALTER TABLE " + table.sql() + " MODIFY " + BoundSql.quoted(column) + " "
                + shape.sqlType().replaceFirst("^(\\S+)( CHARACTER SET \\w+)?( COLLATE \\w+)?", exact));
    }
}
