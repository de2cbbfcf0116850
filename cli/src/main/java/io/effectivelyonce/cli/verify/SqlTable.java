package io.effectivelyonce.cli.verify;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table of PostgreSQL, MySQL or MariaDB, read as text. Each page is a statement of its own, so no snapshot is held. */
final class SqlTable {
    static final int PAGE = 1_000;

    record Column(String name, ValueKind kind, String type) {}

    /** The values are by the names of their columns; null is SQL's null. */
    record TableRow(List<String> key, Map<String, String> values) {}

    private static final String POSTGRES_KEY = """
            SELECT attname FROM pg_index, unnest(indkey::int[]) WITH ORDINALITY AS part (number, place), pg_attribute
            WHERE indrelid = to_regclass(?) AND indisprimary AND attrelid = indrelid AND attnum = number
                AND place <= indnkeyatts ORDER BY place""";

    private final OnDemandConnection database;
    private final TableName name;
    private final boolean postgres;
    private final List<Column> columns;

    SqlTable(OnDemandConnection database, TableName name) {
        this.database = database;
        this.name = name;
        this.postgres = name.syntax() == IdentifierSyntax.POSTGRES;
        this.columns = run(connection -> {
            try (Statement query = connection.createStatement()) {
                ResultSetMetaData all = query.executeQuery("SELECT * FROM " + name.sql() + " WHERE 1 = 0")
                        .getMetaData();
                List<Column> found = new ArrayList<>();
                for (int i = 1; i <= all.getColumnCount(); i++) {
                    String type = all.getColumnTypeName(i);
                    found.add(new Column(all.getColumnName(i), ValueKind.of(all.getColumnType(i), type), type));
                }
                return found;
            }
        });
    }

    List<Column> columns() {
        return columns;
    }

    /** The one with this name, or else one that differs only in case. */
    Optional<Column> column(String wanted) {
        return Stream.concat(
                        columns.stream().filter(column -> column.name().equals(wanted)),
                        columns.stream().filter(column -> column.name().equalsIgnoreCase(wanted)))
                .findFirst();
    }

    /** Empty if it has none. */
    List<Column> primaryKey() {
        List<String> names = run(connection -> postgres
                ? Sql.texts(connection, POSTGRES_KEY, name.sql())
                : Sql.query(
                        connection,
                        "SHOW KEYS FROM " + name.sql() + " WHERE Key_name = 'PRIMARY'",
                        row -> row.getString("Column_name")));
        return names.stream().map(each -> column(each).orElseThrow()).toList();
    }

    /** The server's estimate of its rows, for showing progress. */
    long size() {
        String sql = postgres
                ? "SELECT reltuples::bigint FROM pg_class WHERE oid = to_regclass(?)"
                : "SELECT max(table_rows) FROM information_schema.tables WHERE table_name = ?";
        String argument = postgres ? name.sql() : name.parts().get(name.parts().size() - 1);
        return run(connection -> Sql.query(connection, sql, row -> row.getLong(1), argument)).stream()
                .findFirst()
                .orElse(0L);
    }

    /** Passes on all rows, in the server's order of this unique key. */
    void pages(List<Column> key, List<Column> wanted, Consumer<List<TableRow>> action) {
        String order = " ORDER BY " + joined(key, this::sql) + " LIMIT " + PAGE;
        List<Column> all =
                Stream.concat(key.stream(), wanted.stream()).distinct().toList();
        List<TableRow> page = select(key, all, order, List.of());
        while (!page.isEmpty()) {
            action.accept(page);
            Map<String, String> last = page.get(page.size() - 1).values();
            List<Object> arguments = new ArrayList<>();
            String after = after(key, last, arguments);
            page = page.size() < PAGE ? List.of() : select(key, all, " WHERE " + after + order, arguments);
        }
    }

    /** MySQL uses no index to compare rows. */
    private String after(List<Column> key, Map<String, String> last, List<Object> arguments) {
        if (postgres) {
            key.forEach(column -> arguments.add(argument(column, last.get(column.name()))));
            return "(" + joined(key, this::sql) + ") > (" + joined(key, column -> "?") + ")";
        }
        Column first = key.get(0);
        arguments.add(argument(first, last.get(first.name())));
        if (key.size() == 1) {
            return sql(first) + " > ?";
        }
        arguments.add(argument(first, last.get(first.name())));
        return "(" + sql(first) + " > ? OR " + sql(first) + " = ? AND "
                + after(key.subList(1, key.size()), last, arguments) + ")";
    }

    /** The rows with these canonical keys. They are looked up, because servers sort keys differently. */
    Map<List<String>, TableRow> find(List<Column> key, List<Column> wanted, Collection<List<String>> keys) {
        List<List<String>> possible =
                keys.stream().filter(each -> fits(key, each)).toList();
        if (possible.isEmpty()) {
            return Map.of();
        }
        List<Object> arguments = new ArrayList<>();
        possible.forEach(each ->
                IntStream.range(0, key.size()).forEach(i -> arguments.add(argument(key.get(i), each.get(i)))));
        String one = "(" + joined(key, column -> "?") + ")";
        String where = " WHERE (" + joined(key, this::sql) + ") IN ("
                + String.join(", ", Collections.nCopies(possible.size(), one)) + ")";
        List<Column> all =
                Stream.concat(key.stream(), wanted.stream()).distinct().toList();
        return select(key, all, where, arguments).stream()
                .collect(Collectors.toMap(TableRow::key, row -> row, (first, second) -> first));
    }

    private static boolean fits(List<Column> key, List<String> parts) {
        return parts.size() == key.size()
                && IntStream.range(0, key.size())
                        .allMatch(i -> key.get(i).kind().canonical(parts.get(i)).equals(Optional.of(parts.get(i))));
    }

    private Object argument(Column column, String text) {
        if (column.kind() == ValueKind.BYTES) {
            return HexFormat.of().parseHex(text);
        }
        if (postgres) {
            return text;
        }
        return switch (column.kind()) {
            case NUMBER -> new BigDecimal(text);
            case TIMESTAMP -> text.replace('T', ' ').replace("Z", "");
            default -> text;
        };
    }

    private List<TableRow> select(List<Column> key, List<Column> all, String rest, List<Object> arguments) {
        String sql = "SELECT " + joined(all, this::asText) + " FROM " + name.sql() + " t" + rest;
        return run(connection -> {
            try (PreparedStatement query = Sql.prepare(connection, sql, arguments.toArray())) {
                for (int i = 0; i < arguments.size(); i++) {
                    if (postgres && arguments.get(i) instanceof String text) {
                        query.setObject(i + 1, text, Types.OTHER); // takes the type of its column
                    }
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
        List<String> parts = new ArrayList<>();
        for (Column column : key) {
            String text = String.valueOf(values.get(column.name()));
            parts.add(column.kind().canonical(text).orElse(text));
        }
        return new TableRow(parts, values);
    }

    private String asText(Column column) {
        if (column.kind() == ValueKind.BYTES || (!postgres && column.kind() == ValueKind.OTHER)) {
            return postgres ? "encode(" + sql(column) + ", 'hex')" : "HEX(" + sql(column) + ")";
        }
        return postgres ? sql(column) + "::text" : "CAST(" + sql(column) + " AS CHAR)";
    }

    private String sql(Column column) {
        return "t." + name.syntax().quoted(column.name());
    }

    private static String joined(List<Column> columns, Function<Column, String> text) {
        return columns.stream().map(text).collect(Collectors.joining(", "));
    }

    private <T> T run(OnDemandConnection.Work<T> work) {
        return database.run("reading " + name, work);
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
