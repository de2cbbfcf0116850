package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.statement.CanonicalKeyFormat;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner.Step;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares key values as the table does: by the column's type and collation, and after rounding to the digits that the
 * column keeps.
 */
final class KeyComparison {

    /** PostgreSQL adds this number to the length or precision when it stores a type modifier. */
    private static final int HEADER = 4;

    private KeyComparison() {}

    /**
     * Returns the SQL for a value as the column would store and compare it. A value that the column would reject stays
     * unchanged, and so matches no row.
     *
     * @param value an SQL expression of the column's type, without its length or precision
     */
    static String stored(TableDefinition table, String column, String value) {
        TableDefinition.ColumnShape shape = table.column(column);
        String stored = shape.modifier() < 0 ? value : withModifier(shape.type().name(), shape.modifier(), value);
        // The NULL field of the table's row type gives the expression the column's collation.
        return shape.deterministic()
                ? stored
                : "coalesce((NULL::" + table.sql() + ")." + POSTGRES.quoted(column) + ", " + stored + ")";
    }

    /**
     * Returns the SQL that applies a column's length or precision. A varchar loses only the trailing spaces that don't
     * fit.
     */
    private static String withModifier(String type, int modifier, String value) {
        int size = modifier - HEADER;
        return switch (type) {
            // The scale is a signed number in the lowest 11 bits of the modifier.
            case "numeric" -> "round(" + value + ", " + (((size & 2047) ^ 1024) - 1024) + ")";
            case "timestamp", "timestamptz", "time", "timetz", "interval" ->
                "pg_catalog.\"" + type + "\"(" + value + ", " + modifier + ")";
            case "varchar" -> "left(" + value + ", greatest(" + size + ", length(rtrim(" + value + "))))";
            default -> value;
        };
    }

    /** Returns the SQL that converts the text parameter {@code s.c<index>} to the value that the column would store. */
    static String given(TableDefinition table, String column, int index) {
        return stored(table, column, "s.c" + index + "::" + table.column(column).sqlType());
    }

    /**
     * Returns the writes of one table with keys that are equal exactly if they name the same row. The server ranks the
     * keys, and the rank becomes the step's key. It is asked only if different texts could name the same row and the
     * writes could then run in the wrong order.
     */
    static List<Step> withComparableKeys(Connection connection, List<Step> steps) throws SQLException {
        if (steps.size() == 1 || needNoKeys(steps) || steps.stream().allMatch(step -> isCanonical(step.row()))) {
            return steps;
        }
        EncodedChange first = steps.get(0).row();
        int size = first.key().size();
        String sql = "SELECT dense_rank() OVER (ORDER BY "
                + SqlFragments.listed(
                        size, i -> given(first.definition(), first.keyNames().get(i), i)) + ") FROM "
                + SqlFragments.numberedRows(size, "s") + " ORDER BY ord";
        List<Long> ranks = Sql.query(
                connection,
                sql,
                row -> row.getLong(1),
                SqlFragments.arguments(connection, steps, step -> step.row().key()));
        return IntStream.range(0, steps.size())
                .mapToObj(i ->
                        new Step(steps.get(i).row(), ranks.get(i), steps.get(i).write()))
                .toList();
    }

    /**
     * Returns whether the writes need no comparison of keys. If all have the same kind and columns, the first statement
     * contains each key string once, and the server rejects it if two strings identify the same row. The exception is
     * an upsert that sets no column, which is sent with DO NOTHING.
     */
    private static boolean needNoKeys(List<Step> steps) {
        RowWrite first = steps.get(0).write();
        RowWrite.Form form = first.form();
        return first.keyColumns() == 0
                || ((first.kind() != RowWrite.Kind.UPSERT || first.setsAnyColumn())
                        && steps.stream().allMatch(step -> step.write().form().equals(form)));
    }

    /** Returns whether the key is written in the one spelling that its types have, so that Java can compare it. */
    private static boolean isCanonical(EncodedChange row) {
        for (int i = 0; i < row.key().size(); i++) {
            TableDefinition.ColumnShape column =
                    row.definition().column(row.keyNames().get(i));
            if (!column.deterministic()
                    || !CanonicalKeyFormat.of(column.type().name())
                            .isCanonical(row.key().get(i))) {
                return false;
            }
        }
        return true;
    }
}
