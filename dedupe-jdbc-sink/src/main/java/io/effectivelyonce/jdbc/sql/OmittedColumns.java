package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the columns for which an INSERT supplies no value. */
public final class OmittedColumns {
    private OmittedColumns() {}

    /**
     * Returns true only if it is certain that the statement inserts into the table and supplies no value for the
     * column.
     *
     * @param position the column's position in the table, from 1
     */
    public static boolean omits(ParsedSql sql, String table, String column, int position) {
        Set<String> names = sql.expression().names();
        if (!names.contains(table) || names.contains(column)) {
            return false;
        }
        return TableStatement.find(sql)
                .flatMap(TableStatement::insert)
                .filter(insert -> insert.columns().isEmpty())
                .map(insert -> position > insert.values().size())
                .orElseGet(() -> listsColumns(sql.expression()));
    }

    /** Returns whether the statement has an INSERT with a list of columns, also inside a WITH clause. */
    private static boolean listsColumns(Expression all) {
        return IntStream.range(0, all.size())
                .filter(at -> all.has(at, "INSERT") && all.has(at + 1, "INTO"))
                .map(at -> at + (all.has(at + 3, ".") ? 5 : 3))
                .anyMatch(afterTable -> all.has(afterTable + (all.has(afterTable, "AS") ? 2 : 0), "("));
    }
}
