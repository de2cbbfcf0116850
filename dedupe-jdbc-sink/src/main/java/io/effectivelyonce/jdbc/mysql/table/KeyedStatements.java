package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntConsumer;

/**
 * Builds statements for any number of rows with the same columns. The server handles the rows one after the other, in the given order and
 * each with its triggers and constraints, so the result is that of single statements.
 */
final class KeyedStatements {
    /** The most rows of a statement that looks for keys, because it compares each row with each key. */
    static final int MOST_KEYS = 64;

    private static final String LARGEST = "18446744073709551615";

    /** Room for a name and the keywords around a comparison. */
    private static final int COMPARISON = 220;

    private final String table;
    private final List<String> columns;
    private final List<MySqlType> types;
    private final int keyColumns;

    /** @param keyColumns the number of key columns, which are the first ones */
    KeyedStatements(TableDefinition table, List<String> columns, int keyColumns) {
        this.table = table.sql();
        this.columns = columns.stream().map(BoundSql::quoted).toList();
        this.types = columns.stream()
                .map(name -> (MySqlType) table.column(name).type())
                .toList();
        this.keyColumns = keyColumns;
    }

    /** The parameters for the encoded values of a row. */
    List<Object> row(List<String> encoded) {
        List<Object> row = new ArrayList<>(encoded.size());
        for (int i = 0; i < encoded.size(); i++) {
            row.add(types.get(i).parameter(encoded.get(i)));
        }
        return row;
    }

    /** The most bytes that a row adds to an insert. */
    static long size(List<?> row) {
        long size = 0;
        for (Object value : row) {
            size += MySqlValues.size(value);
        }
        return size;
    }

    /** The most bytes that a row adds to any other statement. */
    long sizeWithKeys(List<Object> row) {
        return size(row) + (row.size() + 1) * (size(row.subList(0, keyColumns)) + (long) COMPARISON * keyColumns);
    }

    BoundSql insert(List<List<Object>> rows) {
        BoundSql sql = new BoundSql("INSERT INTO " + table + " (" + String.join(", ", columns) + ") VALUES (");
        return sql.list(
                        rows.size(),
                        "),(",
                        row -> sql.list(
                                columns.size(), ",", i -> sql.bind(rows.get(row).get(i))))
                .add(")");
    }

    /**
     * Only for tables with one unique key, because any key would match. The count of rows can't tell a new row from a stale one, so a version
     * that isn't higher makes the statement fail with an overflow, which {@link #foundHigherVersion} recognizes.
     */
    BoundSql upsert(List<List<Object>> rows, Optional<String> versionColumn) {
        String version = versionColumn.map(BoundSql::quoted).orElse("");
        StringJoiner set = new StringJoiner(", ").setEmptyValue(columns.get(0) + " = " + columns.get(0));
        for (String column : columns.subList(keyColumns, columns.size())) {
            String value = "VALUES(" + column + ")";
            set.add(column + " = "
                    + (column.equals(version)
                            ? "IF(" + column + " >= " + value + ", " + LARGEST + " + (" + column + " >= " + value
                                    + "), " + value + ")"
                            : value));
        }
        return insert(rows).add(" ON DUPLICATE KEY UPDATE " + set);
    }

    static boolean foundHigherVersion(SQLException error) {
        return SqlStateClassifier.causeOf(DatabaseKind.MYSQL, error) == FailureCause.OUT_OF_RANGE
                && String.valueOf(error.getMessage()).contains(LARGEST);
    }

    /** No key may occur twice. */
    BoundSql update(List<List<Object>> rows) {
        BoundSql sql = new BoundSql("UPDATE " + table + " SET ");
        sql.list(
                columns.size() - keyColumns,
                ", ",
                i -> byKey(
                        sql.add(columns.get(keyColumns + i) + " = "),
                        rows,
                        row -> sql.bind(rows.get(row).get(keyColumns + i))));
        return inOrder(where(sql, rows), rows);
    }

    BoundSql delete(List<List<Object>> rows) {
        return inOrder(where(new BoundSql("DELETE FROM " + table), rows), rows);
    }

    /** Selects for each existing row the index of its key, and an expression. */
    BoundSql select(List<List<Object>> rows, String expression) {
        return where(index(new BoundSql("SELECT "), rows).add(", " + expression + " FROM " + table), rows);
    }

    private BoundSql inOrder(BoundSql sql, List<List<Object>> rows) {
        return rows.size() == 1 ? sql : index(sql.add(" ORDER BY "), rows);
    }

    private BoundSql index(BoundSql sql, List<List<Object>> rows) {
        byKey(sql, rows, row -> sql.add(Integer.toString(row)));
        return sql;
    }

    private void byKey(BoundSql sql, List<List<Object>> rows, IntConsumer value) {
        if (rows.size() == 1) {
            value.accept(0);
            return;
        }
        sql.add("CASE WHEN ")
                .list(rows.size(), " WHEN ", row -> {
                    hasKey(sql, rows.get(row)).add(" THEN ");
                    value.accept(row);
                })
                .add(" END");
    }

    private BoundSql where(BoundSql sql, List<List<Object>> rows) {
        return keyColumns == 1
                ? sql.add(" WHERE " + columns.get(0) + " IN (")
                        .list(rows.size(), ",", row -> sql.bind(rows.get(row).get(0)))
                        .add(")")
                : sql.add(" WHERE ").list(rows.size(), " OR ", row -> hasKey(sql, rows.get(row)));
    }

    private BoundSql hasKey(BoundSql sql, List<Object> row) {
        return sql.list(
                keyColumns, " AND ", i -> sql.add(columns.get(i)).add(" = ").bind(row.get(i)));
    }
}
