package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Finds rows by their keys. A statement that scanned the table instead would wait for the application's open inserts. */
final class PrimaryKey {
    /** Both servers plan much longer lists in another way. */
    private static final int PORTION = 500;

    /** A condition in SQL, and the values of its parameters. */
    record Condition(String sql, List<Object> arguments) {}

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

    String selected() {
        return columns.stream().map(MySqlColumn::selected).collect(joining(", "));
    }

    /** Reads a result that begins with {@link #selected}. */
    List<String> read(ResultSet row) throws SQLException {
        List<String> key = new ArrayList<>(size());
        for (int i = 0; i < size(); i++) {
            key.add(columns.get(i).keyText(row, i + 1));
        }
        return key;
    }

    /** Conditions that together match the rows with these keys. */
    List<Condition> conditions(List<List<String>> keys) {
        return IntStream.iterate(0, from -> from < keys.size(), from -> from + PORTION)
                .mapToObj(from -> condition(keys.subList(from, Math.min(keys.size(), from + PORTION))))
                .toList();
    }

    private Condition condition(List<List<String>> keys) {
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
