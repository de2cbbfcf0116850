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
 * Builds MySQL statements for any number of rows with the same columns. The server handles the rows in the given order,
 * each with its triggers and constraints, so the result is the same as with one statement per row.
 *
 * <p>The examples are for two rows of the table {@code t}, with the key {@code id}, the column {@code name} and the
 * version column {@code v}.
 */
final class RowStatementBuilder {
    /**
     * The row limit for a statement that finds rows by key. It is low because the server compares each row with each
     * key of the statement.
     */
    static final int MAX_KEYS = 64;

    private static final String MAX_UNSIGNED_BIGINT = "18446744073709551615";

    /** The bytes that are reserved for a column's name and the keywords of one comparison. */
    private static final int BYTES_PER_COMPARISON = 220;

    private final String table;
    private final List<String> columns;
    private final List<MySqlType> types;
    private final int keyColumns;
    private final List<String> omittedAutoIncrement;
    /** The assignments that reset further columns of an existing row to their defaults. */
    private final List<String> defaults;

    /** @param keyColumns the number of key columns, which come first in {@code columns} */
    RowStatementBuilder(TableDefinition table, List<String> columns, int keyColumns) {
        this(table, columns, keyColumns, List.of());
    }

    RowStatementBuilder(TableDefinition table, List<String> columns, int keyColumns, List<String> defaulted) {
        this.defaults = defaulted.stream()
                .map(name -> BoundSql.quoted(name) + " = DEFAULT")
                .toList();
        this.table = table.sql();
        this.columns = columns.stream().map(BoundSql::quoted).toList();
        this.types = columns.stream()
                .map(name -> (MySqlType) table.column(name).type())
                .toList();
        this.keyColumns = keyColumns;
        this.omittedAutoIncrement = table.orderedDefaults().stream()
                .filter(name -> columns.stream().noneMatch(name::equalsIgnoreCase))
                .map(BoundSql::quoted)
                .toList();
    }

    /** Converts the encoded values of a row to the objects that are bound as parameters. */
    List<Object> row(List<String> encoded) {
        List<Object> row = new ArrayList<>(encoded.size());
        for (int i = 0; i < encoded.size(); i++) {
            row.add(types.get(i).parameter(encoded.get(i)));
        }
        return row;
    }

    /** Returns an upper bound for the bytes that a row adds to an INSERT. */
    static long size(List<?> row) {
        long size = 0;
        for (Object value : row) {
            size += MySqlValues.size(value);
        }
        return size;
    }

    /** Returns an upper bound for the bytes that a row adds to an UPDATE or DELETE, which repeat the row's key. */
    long sizeWithKeys(List<Object> row) {
        long keyConditionSize = size(row.subList(0, keyColumns)) + (long) BYTES_PER_COMPARISON * keyColumns;
        // The key appears once for each column outside the key, and in WHERE and ORDER BY.
        int maxKeyConditions = row.size() + 1;
        return size(row) + maxKeyConditions * keyConditionSize;
    }

    /** Builds {@code INSERT INTO t (id, name, v) VALUES (?,?,?),(?,?,?)}. */
    BoundSql insert(List<List<Object>> rows) {
        return insert(rows, List.of());
    }

    /** @param zeroed further columns, which get the value 0 */
    private BoundSql insert(List<List<Object>> rows, List<String> zeroed) {
        List<String> names = new ArrayList<>(columns);
        names.addAll(zeroed);
        String endOfRow = ",0".repeat(zeroed.size()) + ")";
        BoundSql sql = new BoundSql("INSERT INTO " + table + " (" + String.join(", ", names) + ") VALUES (");
        return sql.list(
                        rows.size(),
                        endOfRow + ",(",
                        row -> sql.list(
                                columns.size(), ",", i -> sql.bind(rows.get(row).get(i))))
                .add(endOfRow);
    }

    /**
     * Builds an upsert, which is safe only for a table with one unique key, because MySQL matches any unique key. The
     * count of affected rows can't distinguish a new row from a stale one. So a version that isn't higher causes a
     * deliberate overflow error, which {@link #foundHigherVersion} recognises.
     *
     * <pre>{@code
     * INSERT INTO t (id, name, v) VALUES (?,?,?),(?,?,?) ON DUPLICATE KEY UPDATE name = VALUES(name),
     *     v = IF(v >= VALUES(v), 18446744073709551615 + (v >= VALUES(v)), VALUES(v))
     * }</pre>
     */
    BoundSql upsert(List<List<Object>> rows, Optional<String> versionColumn) {
        return insert(rows).add(onDuplicateKey(versionColumn));
    }

    /**
     * Builds an upsert for rows that are certain to exist. The AUTO_INCREMENT column gets a 0 that is never stored, so
     * that the server uses up no numbers; the session has NO_AUTO_VALUE_ON_ZERO.
     */
    BoundSql upsertExisting(List<List<Object>> rows) {
        return insert(rows, omittedAutoIncrement).add(onDuplicateKey(Optional.empty()));
    }

    private String onDuplicateKey(Optional<String> versionColumn) {
        String version = versionColumn.map(BoundSql::quoted).orElse("");
        // The clause needs an assignment, so a row with only a key assigns its first column to itself.
        StringJoiner set = new StringJoiner(", ").setEmptyValue(columns.get(0) + " = " + columns.get(0));
        for (String column : columns.subList(keyColumns, columns.size())) {
            String value = "VALUES(" + column + ")";
            set.add(column + " = " + (column.equals(version) ? higherVersionOrOverflow(column, value) : value));
        }
        defaults.forEach(set::add);
        return " ON DUPLICATE KEY UPDATE " + set;
    }

    /**
     * The sum adds the comparison, which is 1 there, so that it is no constant that the server could evaluate in
     * advance.
     */
    private static String higherVersionOrOverflow(String column, String value) {
        return "IF(" + column + " >= " + value + ", " + MAX_UNSIGNED_BIGINT + " + (" + column + " >= " + value + "), "
                + value + ")";
    }

    static boolean foundHigherVersion(SQLException error) {
        return SqlStateClassifier.causeOf(DatabaseKind.MYSQL, error) == FailureCause.OUT_OF_RANGE
                && String.valueOf(error.getMessage()).contains(MAX_UNSIGNED_BIGINT);
    }

    /**
     * Builds one UPDATE for several rows. No key may occur twice among the rows.
     *
     * <pre>{@code
     * UPDATE t FORCE INDEX (PRIMARY) SET name = CASE WHEN id = ? THEN ? WHEN id = ? THEN ? END, v = CASE ... END
     * WHERE id IN (?,?) ORDER BY CASE WHEN id = ? THEN 0 WHEN id = ? THEN 1 END
     * }</pre>
     *
     * @param hint the FORCE INDEX clause for the key, with a leading space, or an empty text
     */
    BoundSql update(List<List<Object>> rows, String hint) {
        BoundSql sql = new BoundSql("UPDATE " + table + hint + " SET ");
        sql.list(columns.size() - keyColumns, ", ", i -> appendAssignment(sql, rows, keyColumns + i));
        if (!defaults.isEmpty()) {
            sql.add((columns.size() > keyColumns ? ", " : "") + String.join(", ", defaults));
        }
        return appendOrderBy(appendWhere(sql, rows), rows);
    }

    private void appendAssignment(BoundSql sql, List<List<Object>> rows, int column) {
        sql.add(columns.get(column) + " = ");
        appendCaseByKey(sql, rows, row -> sql.bind(rows.get(row).get(column)));
    }

    /**
     * Builds one DELETE for several rows. In a small table the server would prefer a scan, which waits for rows that
     * other sessions have locked, and a DELETE takes no FORCE INDEX. So MySQL gets an optimizer hint. MariaDB avoids a
     * scan in its mode for safe updates, and without that mode the limit at least makes a scan look more expensive.
     *
     * <p>Without the hints, which stand in SQL comments, the statement is:
     *
     * <pre>{@code
     * DELETE FROM t WHERE id IN (?,?) ORDER BY CASE WHEN id = ? THEN 0 WHEN id = ? THEN 1 END LIMIT 2
     * }</pre>
     *
     * @param withoutTriggers whether the table certainly has no trigger, whose statements could fail in that mode
     */
    BoundSql delete(List<List<Object>> rows, boolean withoutTriggers) {
        if (rows.size() == 1) {
            return appendWhere(new BoundSql("DELETE FROM " + table), rows);
        }
        // Only MariaDB runs a comment that begins with M!. The one with !80016 declares, for MySQL, the alias that its
        // hint references.
        BoundSql sql = new BoundSql((withoutTriggers ? "/*M! SET STATEMENT sql_safe_updates = 1 FOR */ " : "")
                + "DELETE /*+ INDEX(t) */ FROM " + table + " /*!80016 AS t */");
        return appendOrderBy(appendWhere(sql, rows), rows).add(" LIMIT " + rows.size());
    }

    /** Builds {@code SELECT 1 FROM t WHERE id IN (?) AND flag IS NOT TRUE LIMIT 1}. */
    BoundSql selectOne(List<Object> key, Optional<String> flag) {
        return appendWhere(new BoundSql("SELECT 1 FROM " + table), List.of(key))
                .add(flag.map(name -> " AND " + BoundSql.quoted(name) + " IS NOT TRUE")
                                .orElse("") + " LIMIT 1");
    }

    /** Makes the server handle the rows in the given order, by sorting them by their positions. */
    private BoundSql appendOrderBy(BoundSql sql, List<List<Object>> rows) {
        return rows.size() == 1 ? sql : appendPosition(sql.add(" ORDER BY "), rows);
    }

    /** Appends an expression whose value is the position of a row in {@code rows}. */
    private BoundSql appendPosition(BoundSql sql, List<List<Object>> rows) {
        appendCaseByKey(sql, rows, row -> sql.add(Integer.toString(row)));
        return sql;
    }

    /**
     * Appends {@code CASE WHEN id = ? THEN value WHEN id = ? THEN value END}, or only the value for a single row.
     *
     * @param value appends the value for the row with this index
     */
    private void appendCaseByKey(BoundSql sql, List<List<Object>> rows, IntConsumer value) {
        if (rows.size() == 1) {
            value.accept(0);
            return;
        }
        sql.add("CASE WHEN ")
                .list(rows.size(), " WHEN ", row -> {
                    appendKeyCondition(sql, rows.get(row)).add(" THEN ");
                    value.accept(row);
                })
                .add(" END");
    }

    private BoundSql appendWhere(BoundSql sql, List<List<Object>> rows) {
        return keyColumns == 1
                ? sql.add(" WHERE " + columns.get(0) + " IN (")
                        .list(rows.size(), ",", row -> sql.bind(rows.get(row).get(0)))
                        .add(")")
                : sql.add(" WHERE ").list(rows.size(), " OR ", row -> appendKeyCondition(sql, rows.get(row)));
    }

    private BoundSql appendKeyCondition(BoundSql sql, List<Object> row) {
        return sql.list(
                keyColumns, " AND ", i -> sql.add(columns.get(i)).add(" = ").bind(row.get(i)));
    }
}
