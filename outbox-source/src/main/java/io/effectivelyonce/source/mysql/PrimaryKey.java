package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds rows by their keys. A statement that scanned the table instead would wait for the application's open inserts.
 */
final class PrimaryKey {
    /** Both servers plan much longer lists in another way. */
    private static final int PORTION = 500;

    /** A condition in SQL, and the values of its parameters. */
    record Condition(String sql, List<Object> arguments) {
        Condition and(String other, List<?> more) {
            return new Condition(
                    sql + " AND " + other,
                    Stream.<Object>concat(arguments.stream(), more.stream()).toList());
        }
    }

    private final TableName table;
    private final List<MySqlColumn> columns;

    PrimaryKey(OutboxTable<MySqlColumn> table) {
        this.table = table.name();
        this.columns = table.key();
    }

    /** The table, for a statement with one of the {@link #conditions}. */
    String from() {
        return table.sql() + " FORCE INDEX (PRIMARY)";
    }

    int size() {
        return columns.size();
    }

    /** The beginning of a DELETE, in the only form that takes an index hint. */
    String delete() {
        return "DELETE " + table.sql() + " FROM " + from();
    }

    /**
     * Runs a statement that lacks only its last condition for each portion, and returns the number of rows. It runs
     * once for none.
     */
    static int change(Connection connection, String statement, List<Condition> portions) throws SQLException {
        int changed = portions.isEmpty() ? Sql.execute(connection, statement + "false") : 0;
        for (Condition portion : portions) {
            changed += Sql.execute(
                    connection, statement + portion.sql(), portion.arguments().toArray());
        }
        return changed;
    }

    static <T> List<List<T>> portions(List<T> all) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + PORTION)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + PORTION)))
                .toList();
    }

    /** Conditions that together match the rows with these keys. */
    List<Condition> conditions(List<List<String>> keys) {
        return portions(keys).stream().map(this::condition).toList();
    }

    Condition condition(List<List<String>> keys) {
        String one = columns.stream().map(column -> column.sql() + " = ?").collect(joining(" AND "));
        String sql = size() == 1
                ? columns.get(0).sql() + " IN (" + String.join(", ", Collections.nCopies(keys.size(), "?")) + ")"
                : "(" + String.join(" OR ", Collections.nCopies(keys.size(), one)) + ")";
        List<Object> arguments = new ArrayList<>();
        for (List<String> key : keys) {
            for (int i = 0; i < size(); i++) {
                arguments.add(columns.get(i).keyArgument(key.get(i)));
            }
        }
        return new Condition(sql, arguments);
    }
}
