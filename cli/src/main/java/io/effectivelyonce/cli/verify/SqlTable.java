package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a table of PostgreSQL, MySQL or MariaDB, with all values as text. Each page is a separate statement, so no long
 * transaction stays open.
 *
 * <p>A page begins after the last key of the page before it. With the key (a, b), the second page is read by:
 *
 * <pre>{@code
 * -- PostgreSQL
 * SELECT t."a"::text, t."b"::text FROM orders t
 * WHERE (t."a", t."b") > (?, ?) ORDER BY t."a", t."b" LIMIT 1000
 * -- MySQL and MariaDB
 * SELECT CAST(t.`a` AS CHAR), CAST(t.`b` AS CHAR) FROM orders t
 * WHERE (t.`a` > ? OR t.`a` = ? AND t.`b` > ?) ORDER BY t.`a`, t.`b` LIMIT 1000
 * }</pre>
 *
 * <p>A key is a list of strings, one for each of its columns. It is <em>canonical</em> if each string is in the normal
 * form that {@link ValueKind#canonical} produces, so that keys from different servers can be compared.
 * {@link ColumnSql} converts values to strings and back.
 */
final class SqlTable {
    static final int PAGE = 1_000;

    /** A page of large rows ends before their values exceed this size, so that it fits into a small heap. */
    private static final int PAGE_BYTES = 4_000_000;

    /**
     * The assumed size of a row that the table lacks, because the other side of the comparison may have a large one.
     */
    private static final int MISSING_ROW_BYTES = 100_000;

    /** The name of a type of MySQL that its drivers report as {@code CHAR}. */
    static final String SET = "SET";

    /**
     * @param name the column's name, or the SQL of a value that {@link ColumnSql} has the server compute
     * @param type the server's name for the type
     */
    record Column(String name, ValueKind kind, String type) {}

    /** A row with its key and its values by column name. A null value stands for SQL's NULL. */
    record TableRow(List<String> key, Map<String, String> values) {}

    /** A piece of SQL, with an argument for each of its parameters. */
    private record Clause(String sql, List<Object> arguments) {
        Clause append(String more) {
            return new Clause(sql + more, arguments);
        }
    }

    // Each parameter of the following queries is the table's name.
    private static final String ROW_SECURITY = "SELECT 1 WHERE row_security_active(?::text)";
    private static final String POSTGRES_SCHEMA = """
            SELECT nspname::text FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE pg_class.oid = to_regclass(?)""";

    /** The columns of the primary key in their order. Those after {@code indnkeyatts} are only INCLUDE columns. */
    private static final String POSTGRES_KEY = """
            SELECT attname FROM pg_index, unnest(indkey::int[]) WITH ORDINALITY AS part (number, place), pg_attribute
            WHERE indrelid = to_regclass(?) AND indisprimary AND attrelid = indrelid AND attnum = number
                AND place <= indnkeyatts ORDER BY place""";

    /** The first column of each index. A partial index counts only if its condition is a single IS NOT NULL. */
    private static final String POSTGRES_INDEXED = """
            SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
            WHERE indrelid = to_regclass(?) AND indisvalid
                AND coalesce(pg_get_expr(indpred, indrelid) ~ '^\\(\\S+ IS NOT NULL\\)$', true)""";

    private static final String POSTGRES_TABLES = """
            SELECT nspname::text, relname::text FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)'""";
    private static final String MYSQL_TABLES = """
            SELECT table_schema, table_name FROM information_schema.tables
            WHERE table_type = 'BASE TABLE' AND table_schema NOT IN ('mysql', 'performance_schema', 'sys')""";

    /**
     * Estimates the rows of a table and its partitions. The statistics may be missing or old, so it counts at least one
     * row for every 1000 bytes.
     */
    private static final String POSTGRES_SIZE = """
            SELECT sum(greatest(reltuples, pg_relation_size(oid) / 1000))::bigint FROM pg_class
            WHERE oid = to_regclass(?) OR oid IN (SELECT relid FROM pg_partition_tree(to_regclass(?)))""";

    private final OnDemandConnection database;
    private final TableName name;
    private final boolean postgres;
    private final ColumnSql columnSql;
    private final List<Column> columns;

    /** A printed statement has this name, because the operator's session may look in another schema than the sink's. */
    private final TableName nameWithSchema;

    SqlTable(OnDemandConnection database, TableName name) {
        this.database = database;
        this.name = name;
        this.postgres = name.syntax() == IdentifierSyntax.POSTGRES;
        this.columnSql = new ColumnSql(name.syntax());
        this.columns = run(connection -> {
            if (postgres && Sql.text(connection, ROW_SECURITY, name.sql()).isPresent()) {
                throw new CommandException(
                        "row-level security may hide rows of " + name + " from this user; grant the role BYPASSRLS");
            }
            return postgres ? selectedColumns(connection, "*") : mySqlColumns(connection);
        });
        this.nameWithSchema = name.schema().isPresent() ? name : run(this::findSchema);
    }

    /** Returns whether the server says that it has no such table. Any other failure is thrown. */
    static boolean isMissing(OnDemandConnection database, TableName name) {
        String noSuchTable = name.syntax() == IdentifierSyntax.POSTGRES ? "42P01" : "42S02";
        return database.run("reading " + name, connection -> {
            try {
                Sql.run(connection, "SELECT 1 FROM " + name.sql() + " WHERE 1 = 0");
                return false;
            } catch (SQLException e) {
                if (noSuchTable.equals(e.getSQLState())) {
                    return true;
                }
                throw e;
            }
        });
    }

    private List<Column> selectedColumns(Connection connection, String selected) throws SQLException {
        try (Statement query = connection.createStatement()) {
            ResultSetMetaData all = query.executeQuery("SELECT " + selected + " FROM " + name.sql() + " WHERE 1 = 0")
                    .getMetaData();
            List<Column> found = new ArrayList<>();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                String type = all.getColumnTypeName(i);
                found.add(new Column(all.getColumnName(i), ValueKind.of(all.getColumnType(i), type), type));
            }
            return found;
        }
    }

    /**
     * The star leaves out invisible columns. It is still needed, because it fails if the principal can't read a column.
     */
    private List<Column> mySqlColumns(Connection connection) throws SQLException {
        record Definition(String name, String type, String extra) {}
        List<Definition> definitions = Sql.query(
                connection,
                "SHOW COLUMNS FROM " + name.sql(),
                row -> new Definition(row.getString("Field"), row.getString("Type"), row.getString("Extra")));
        StringJoiner selected = new StringJoiner(", ").add("*");
        Map<String, String> types = new HashMap<>();
        for (Definition column : definitions) {
            types.put(column.name(), column.type().split("\\(", 2)[0].toUpperCase(Locale.ROOT));
            if (String.valueOf(column.extra()).contains("INVISIBLE")) {
                selected.add(name.syntax().quoted(column.name()));
            }
        }
        List<Column> found = selectedColumns(connection, selected.toString());
        // The drivers report an enum or a set as CHAR, so these two types are taken from the definition.
        found.replaceAll(column -> {
            Column declared = new Column(column.name(), column.kind(), types.getOrDefault(column.name(), ""));
            return columnSql.isSortedByNumber(declared) ? declared : column;
        });
        return found;
    }

    private TableName findSchema(Connection connection) throws SQLException {
        Optional<String> schema = postgres
                ? Sql.text(connection, POSTGRES_SCHEMA, name.sql())
                : Sql.text(connection, "SELECT database()");
        return new TableName(List.of(schema.orElseThrow(), name.simpleName()), name.syntax());
    }

    /** Returns the names of all tables in the database, except the system tables. */
    static List<TableName> names(OnDemandConnection database, Database kind) {
        String sql = kind.identifiers() == IdentifierSyntax.POSTGRES ? POSTGRES_TABLES : MYSQL_TABLES;
        Sql.RowReader<TableName> name =
                row -> new TableName(List.of(row.getString(1), row.getString(2)), kind.identifiers());
        return database.run("listing the tables", connection -> Sql.query(connection, sql, name));
    }

    /** Splits keys into lists that are short enough for one statement. */
    static <T> List<List<T>> inPages(List<T> keys) {
        return IntStream.iterate(0, from -> from < keys.size(), from -> from + PAGE)
                .mapToObj(from -> keys.subList(from, Math.min(keys.size(), from + PAGE)))
                .toList();
    }

    List<Column> columns() {
        return columns;
    }

    /** Returns the column with this name, or else a column whose name differs only in case. */
    Optional<Column> column(String wanted) {
        return Stream.concat(
                        columns.stream().filter(column -> column.name().equals(wanted)),
                        columns.stream().filter(column -> column.name().equalsIgnoreCase(wanted)))
                .findFirst();
    }

    /** Returns no columns if the table has no primary key. */
    List<Column> primaryKey() {
        return keyColumns(POSTGRES_KEY, "Key_name = 'PRIMARY'");
    }

    /** Returns the columns that are the first column of an index. */
    List<Column> indexedColumns() {
        return keyColumns(POSTGRES_INDEXED, "Seq_in_index = 1 AND Column_name IS NOT NULL");
    }

    /**
     * @param inPostgres a query for the columns' names
     * @param inMySql a condition for {@code SHOW KEYS}
     */
    private List<Column> keyColumns(String inPostgres, String inMySql) {
        String show = "SHOW KEYS FROM " + name.sql() + " WHERE " + inMySql;
        List<String> names = run(connection -> postgres
                ? Sql.texts(connection, inPostgres, name.sql())
                : Sql.query(connection, show, row -> row.getString("Column_name")));
        return names.stream().map(each -> column(each).orElseThrow()).toList();
    }

    long estimatedRows() {
        String inMySql = "SELECT coalesce(table_rows, 0) FROM information_schema.tables" + MySqlCatalog.OF_TABLE;
        List<String> estimate = run(connection -> postgres
                ? Sql.texts(connection, POSTGRES_SIZE, name.sql(), name.sql())
                : MySqlCatalog.about(connection, name, inMySql));
        return estimate.isEmpty() ? 0 : Long.parseLong(estimate.get(0));
    }

    /** Returns whether the table has a row for which {@code column operator value} is true. */
    boolean hasRow(Column column, String operator, String value) {
        Clause where = new Clause(
                " WHERE " + columnSql.sql(column) + " " + operator + " ? LIMIT 1",
                List.of(columnSql.argument(column, value)));
        return !select(List.of(column), List.of(), where).isEmpty();
    }

    /** Passes all rows to the action in pages, ordered by a unique key. A page of large rows is made shorter. */
    void forEachPage(List<Column> key, List<Column> wanted, Consumer<List<TableRow>> action) {
        forEachPage(key, wanted, Optional.empty(), PAGE, columnSql.sizeOf(wanted), action);
    }

    /**
     * Passes small rows to the action in pages, ordered by a unique key. If {@code from} is given, it is the least
     * value of the key's first column.
     */
    void forEachPage(
            List<Column> key, List<Column> wanted, Optional<String> from, int size, Consumer<List<TableRow>> action) {
        forEachPage(key, wanted, from, size, Optional.empty(), action);
    }

    /** @param bytes computes a row's size, which is read first to split the page; empty if all rows are small */
    private void forEachPage(
            List<Column> key,
            List<Column> wanted,
            Optional<String> from,
            int size,
            Optional<Column> bytes,
            Consumer<List<TableRow>> action) {
        String order = " ORDER BY " + joined(key, columnSql::sql) + " LIMIT ";
        Clause where = from.isPresent()
                ? new Clause(
                        " WHERE " + columnSql.sql(key.get(0)) + " >= ?",
                        List.of(columnSql.argument(key.get(0), from.get())))
                : new Clause("", List.of());
        while (true) {
            // The limits add up to size even if fewer rows are left: [1000] for small rows, or perhaps [400, 400, 200].
            List<Integer> limits = bytes.isPresent()
                    ? partSizes(select(key, List.of(bytes.get()), where.append(order + size)), bytes.get(), size)
                    : List.of(size);
            for (int limit : limits) {
                List<TableRow> page = select(key, wanted, where.append(order + limit));
                if (!page.isEmpty()) {
                    action.accept(page);
                }
                if (page.size() < limit) {
                    return; // Fewer rows than the LIMIT allows show the end of the table.
                }
                Clause next = after(key, page.get(limit - 1));
                where = new Clause(" WHERE " + next.sql(), next.arguments());
            }
        }
    }

    /** Splits a page of keys into parts whose rows fit into memory with these columns. */
    List<List<List<String>>> inParts(List<Column> key, List<Column> wanted, List<List<String>> keys) {
        Optional<Column> bytes = columnSql.sizeOf(wanted);
        if (bytes.isEmpty()) {
            return List.of(keys);
        }
        Map<List<String>, TableRow> sizes = find(key, List.of(bytes.get()), keys);
        List<List<List<String>>> parts = new ArrayList<>();
        int from = 0;
        for (int size : partSizes(keys.stream().map(sizes::get).toList(), bytes.get(), keys.size())) {
            parts.add(keys.subList(from, from + size));
            from += size;
        }
        return parts;
    }

    /**
     * Divides a number of rows into parts of at most {@link #PAGE_BYTES}, or of one row.
     *
     * @param measured the rows with their sizes, in which null stands for a row that doesn't exist
     * @param total the number to divide; if fewer rows were measured, the last part gets the rest
     * @return the number of rows in each part
     */
    private static List<Integer> partSizes(List<TableRow> measured, Column bytes, int total) {
        List<Integer> sizes = new ArrayList<>();
        int start = 0;
        long sum = 0;
        for (int i = 0; i < measured.size(); i++) {
            long rowBytes = measured.get(i) == null
                    ? MISSING_ROW_BYTES
                    : Long.parseLong(measured.get(i).values().get(bytes.name()));
            if (i > start && sum + rowBytes > PAGE_BYTES) {
                sizes.add(i - start);
                start = i;
                sum = 0;
            }
            sum += rowBytes;
        }
        sizes.add(total - start);
        return sizes;
    }

    /** Returns the condition for the rows after the given one, in the two forms that the class comment shows. */
    private Clause after(List<Column> key, TableRow last) {
        return postgres ? afterInPostgres(key, last) : afterInMySql(key, last);
    }

    private Clause afterInPostgres(List<Column> key, TableRow last) {
        List<Object> arguments =
                key.stream().map(column -> sortedArgument(column, last)).toList();
        return new Clause("(" + joined(key, columnSql::sql) + ") > (" + joined(key, column -> "?") + ")", arguments);
    }

    /** Compares column by column, because MySQL uses no index for a row comparison. */
    private Clause afterInMySql(List<Column> key, TableRow last) {
        String first = columnSql.sql(key.get(0));
        Object value = sortedArgument(key.get(0), last);
        if (key.size() == 1) {
            return new Clause(first + " > ?", Collections.singletonList(value));
        }
        Clause rest = afterInMySql(key.subList(1, key.size()), last);
        List<Object> arguments = new ArrayList<>(Collections.nCopies(2, value));
        arguments.addAll(rest.arguments());
        return new Clause("(" + first + " > ? OR " + first + " = ? AND " + rest.sql() + ")", arguments);
    }

    /**
     * Returns the value by which a key column sorts this row, such as the number of a MySQL enum. {@link #select} reads
     * it into each row as a further column.
     */
    private Object sortedArgument(Column keyColumn, TableRow row) {
        Column sorted = columnSql.sortedValue(keyColumn);
        return columnSql.argument(sorted, row.values().get(sorted.name()));
    }

    /**
     * Returns the rows with these canonical keys. Two tables are compared by lookups and not by merging, because
     * servers sort keys differently.
     */
    Map<List<String>, TableRow> find(List<Column> key, List<Column> wanted, Collection<List<String>> keys) {
        List<List<String>> possible =
                keys.stream().filter(each -> fits(key, each)).toList();
        if (possible.isEmpty()) {
            return Map.of();
        }
        List<Object> arguments = new ArrayList<>();
        possible.forEach(each -> IntStream.range(0, key.size())
                .forEach(i -> arguments.add(columnSql.argument(key.get(i), each.get(i)))));
        String tuples = Sql.repeated(possible.size(), "(" + Sql.repeated(key.size(), "?") + ")");
        String where = " WHERE (" + joined(key, columnSql::sql) + ") IN (" + tuples + ")";
        Map<List<String>, TableRow> stored = new HashMap<>();
        select(key, wanted, new Clause(where, arguments)).forEach(row -> stored.put(unpadded(key, row.key()), row));
        return possible.stream()
                .filter(each -> stored.containsKey(unpadded(key, each)))
                .collect(Collectors.toMap(
                        each -> each, each -> stored.get(unpadded(key, each)), (first, second) -> first));
    }

    /** Returns the text of a statement that deletes the rows with these values, of which some may be null. */
    String deletion(Map<Column, String> values) {
        return "DELETE FROM " + nameWithSchema.sql() + " WHERE "
                + values.entrySet().stream()
                        .map(each -> columnSql.condition(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(" AND "))
                + ";";
    }

    /** Removes the trailing spaces from those texts of a key whose columns have a fixed length. */
    static List<String> unpadded(List<Column> key, List<String> texts) {
        return IntStream.range(0, texts.size())
                .mapToObj(i -> key.get(i).kind().unpadded(texts.get(i)))
                .toList();
    }

    /** Returns whether each text of a key is the canonical text of a value that its column could have. */
    static boolean fits(List<Column> key, List<String> texts) {
        return texts.size() == key.size()
                && IntStream.range(0, key.size())
                        .allMatch(i -> key.get(i).kind().canonical(texts.get(i)).equals(Optional.of(texts.get(i))));
    }

    /** @param rest all that follows the table's name and its alias {@code t} */
    private List<TableRow> select(List<Column> key, List<Column> wanted, Clause rest) {
        List<Object> arguments = rest.arguments();
        // The sorted values are read too, for sortedArgument.
        List<Column> all = Stream.of(key.stream(), key.stream().map(columnSql::sortedValue), wanted.stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
        String sql = "SELECT " + joined(all, columnSql::asText) + " FROM " + name.sql() + " t" + rest.sql();
        return run(connection -> {
            if (!postgres) {
                return Sql.query(connection, sql, row -> read(row, key, all), arguments.toArray());
            }
            try (PreparedStatement query = connection.prepareStatement(sql)) {
                for (int i = 0; i < arguments.size(); i++) {
                    // A string is sent without a type, so that the server infers the column's type.
                    query.setObject(
                            i + 1, arguments.get(i), arguments.get(i) instanceof String ? Types.OTHER : Types.BINARY);
                }
                List<TableRow> rows = new ArrayList<>();
                for (ResultSet row = query.executeQuery(); row.next(); ) {
                    rows.add(read(row, key, all));
                }
                return rows;
            }
        });
    }

    private static TableRow read(ResultSet row, List<Column> key, List<Column> all) throws SQLException {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            values.put(all.get(i).name(), row.getString(i + 1));
        }
        List<String> texts = new ArrayList<>();
        for (Column column : key) {
            String text = String.valueOf(values.get(column.name()));
            texts.add(column.kind().canonical(text).orElse(text));
        }
        return new TableRow(texts, values);
    }

    private static String joined(List<Column> columns, Function<Column, String> text) {
        return columns.stream().map(text).collect(Collectors.joining(", "));
    }

    boolean hasRow() {
        return run(connection -> Sql.text(connection, "SELECT 1 FROM " + name.sql() + " LIMIT 1"))
                .isPresent();
    }

    private <T> T run(OnDemandConnection.Work<T> work) {
        return database.run("reading " + name, work);
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
