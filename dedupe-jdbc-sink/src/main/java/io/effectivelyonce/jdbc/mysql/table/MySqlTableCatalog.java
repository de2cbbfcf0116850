package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.mysql.statement.HiddenTriggerWarning;
import io.effectivelyonce.jdbc.mysql.statement.ShowCreateTable;
import io.effectivelyonce.jdbc.mysql.statement.TableCatalogEntry;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.jdbc.table.WrittenColumns;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlDatabase;
import io.effectivelyonce.mysql.MySqlGrants;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.mysql.MySqlTableDescription.Entry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Reads the definitions of target tables from MySQL's catalog. As in the server, the case of column names doesn't
 * matter.
 */
final class MySqlTableCatalog implements TableCatalog {

    private final Connection connection;
    private final HiddenTriggerWarning hiddenTriggers;

    /** The tables that {@link #read} has found. This map and the next two are keyed by a table's name in SQL. */
    private final Map<String, TableName> tableNames = new HashMap<>();

    private final Map<String, Boolean> sharesStatements = new HashMap<>();
    private final Map<String, LockedRowBatching> batching = new HashMap<>();

    MySqlTableCatalog(Connection connection, HiddenTriggerWarning hiddenTriggers) {
        this.connection = connection;
        this.hiddenTriggers = hiddenTriggers;
    }

    static Set<String> inAnyCase(List<String> columns) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(columns);
        return names;
    }

    @Override
    public Optional<TableDefinition> read(TableName table) throws SQLException {
        Optional<Entry> entry = new MySqlTableDescription(connection, table).entry();
        return entry.isEmpty() ? Optional.empty() : Optional.of(read(table, entry.get()));
    }

    private TableDefinition read(TableName table, Entry entry) throws SQLException {
        tableNames.put(entry.name().sql(), entry.name());
        boolean view = entry.type().equals("VIEW");
        Optional<String> problem = view
                ? Optional.of(table
                        + " is a view, whose keys and engine the server doesn't show; specify the underlying table,"
                        + " or write to it with statements")
                : MySqlCatalog.engineProblem(connection, table);
        List<String> lines = view
                ? List.of()
                : ShowCreateTable.full(connection, table).lines().toList();
        if (!view && lines.isEmpty()) {
            problem = Optional.of("the user has grants only on columns of " + table
                    + ", so the server hides its definition; grant SELECT on the whole table");
        }
        List<Column> all = new MySqlTableDescription(connection, table).columns();
        Map<String, ColumnShape> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.forEach(column -> columns.put(
                column.name(),
                new ColumnShape(
                        definitionOf(column.name(), lines),
                        MySqlType.of(column),
                        /* identity= */ false,
                        column.isGenerated(),
                        /* deterministic= */ true,
                        /* modifier= */ -1)));
        List<String> autoIncrement = names(all, Column::isAutoIncrement);
        List<Set<String>> keys = keys(table);
        // An upsert would match any unique key, and would waste an AUTO_INCREMENT number for each row that already
        // exists.
        boolean upserts = keys.size() == 1 && keys.get(0).containsAll(autoIncrement);
        // Only PostgreSQL's writer acts on countsRows, hasForeignKeys, partitioned and captured. The last is true,
        // because change data capture may read any table from the binary log.
        return new TableDefinition(
                entry.name().sql(),
                columns,
                names(all, Column::isRequired),
                keys,
                new MySqlTableDescription(connection, table)
                        .indexes().stream()
                                .filter(index -> index.name().equals("PRIMARY"))
                                .flatMap(index -> index.columns().stream())
                                .toList(),
                /* countsRows= */ false,
                /* hasForeignKeys= */ false,
                autoIncrement,
                view,
                /* partitioned= */ false,
                /* captured= */ true,
                upserts,
                problem);
    }

    private static List<String> names(List<Column> columns, Predicate<Column> wanted) {
        return columns.stream().filter(wanted).map(Column::name).toList();
    }

    /**
     * Returns the column's type and attributes from the lines of CREATE TABLE, or an empty text if the column isn't
     * found.
     */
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
                        .map(key -> inIndexOrder(List.copyOf(key)))
                        .toList();
    }

    /** Returns a set that keeps the order of these names, which are in lower case, and that finds them in any case. */
    private static Set<String> inIndexOrder(List<String> columns) {
        Set<String> names =
                new TreeSet<>(Comparator.comparingInt(name -> columns.indexOf(name.toLowerCase(Locale.ROOT))));
        names.addAll(columns);
        return names;
    }

    @Override
    public Map<TableName, String> digests(Set<TableName> tables) throws SQLException {
        Map<TableName, String> digests = new HashMap<>();
        for (TableName table : tables) {
            digests.put(table, ShowCreateTable.definitionDigest(connection, table));
        }
        return digests;
    }

    /** Always returns true, because MySQL shows whether the user may alter a table only when that is tried. */
    @Override
    public boolean mayAlter(TableName table) {
        return true;
    }

    @Override
    public List<String> missingGrants(TableName table, List<String> privileges) throws SQLException {
        List<String> columns =
                names(new MySqlTableDescription(connection, table).columns(), column -> !column.isGenerated());
        // The server hides the columns from a user who may neither read nor write them.
        if (columns.isEmpty() && !isDenied(table)) {
            return List.of();
        }
        List<String> lacking = new ArrayList<>();
        for (String privilege : privileges) {
            if (columns.isEmpty() || !MySqlCatalog.isGranted(connection, table, privilege, columns)) {
                lacking.add(privilege);
            }
        }
        if (lacking.isEmpty()) {
            return List.of();
        }
        String user = DatabaseKind.MYSQL.database().grantee(connection);
        return List.of("GRANT " + String.join(", ", lacking) + " ON " + table.sql() + " TO " + user);
    }

    /** Returns false if the server admits that the table doesn't exist. */
    private boolean isDenied(TableName table) throws SQLException {
        try {
            return !MySqlCatalog.isGranted(connection, table, "SELECT", List.of());
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e).kind() == DatabaseException.Kind.ENVIRONMENT) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Returns the restrictions, and also stores what {@link #sharesStatements} and {@link #batching} return for the
     * table.
     */
    @Override
    public List<BatchRestriction> batchRestriction(TableName table, TableConfig config, WrittenColumns columns)
            throws SQLException {
        List<TableCatalogEntry> found = TableCatalogEntry.read(connection, table, new MySqlGrants(connection)).stream()
                .toList();
        hiddenTriggers.warn(connection, found);
        List<BatchRestriction> restrictions =
                found.stream().flatMap(TableCatalogEntry::batchRestrictions).toList();
        read(table).ifPresent(definition -> {
            sharesStatements.put(definition.sql(), restrictions.isEmpty());
            found.forEach(entry -> batching.put(definition.sql(), LockedRowBatching.of(entry)));
        });
        if (!restrictions.isEmpty()
                || !config.mayAppendRowsOfKey()
                || columns.supplied().isEmpty()) {
            return restrictions;
        }
        return found.stream()
                .flatMap(entry -> entry
                        .sharedTimestamp(entry.timedByDefault(columns.supplied().get()))
                        .stream())
                .toList();
    }

    /** Returns the name of a table that this catalog has read. */
    TableName nameOf(TableDefinition table) {
        return tableNames.get(table.sql());
    }

    /** Returns how locked rows of the table may be written, according to the last call of {@link #batchRestriction}. */
    LockedRowBatching batching(TableDefinition table) {
        return batching.getOrDefault(table.sql(), LockedRowBatching.UNKNOWN);
    }

    /**
     * Returns whether several rows of the table may be written with one statement, according to the last call of
     * {@link #batchRestriction}.
     */
    boolean sharesStatements(TableDefinition table) {
        return sharesStatements.getOrDefault(table.sql(), false);
    }
}
