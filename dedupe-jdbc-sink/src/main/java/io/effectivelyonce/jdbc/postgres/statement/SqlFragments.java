package io.effectivelyonce.jdbc.postgres.statement;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** SQL fragments that the statements of table mode share. */
public final class SqlFragments {
    private SqlFragments() {}

    /** Rows that are passed as one text array for each column. In a select list, unnest needn't store all elements first. */
    public static String rows(int columns, String alias) {
        return "(SELECT " + listed(columns, i -> "unnest(?::text[]) AS c" + i) + ") AS " + alias;
    }

    /** Like {@link #rows}, with the number of each row, from 1, as {@code ord}. */
    public static String numberedRows(int columns, String alias) {
        return "unnest(" + listed(columns, i -> "?::text[]") + ") WITH ORDINALITY AS " + alias + "("
                + listed(columns, i -> "c" + i) + ", ord)";
    }

    public static String listed(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(", "));
    }

    public static String joined(int count, String separator, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
    }

    /** Binds one array for each column, starting at parameter {@code first}. */
    public static <R> void bindRows(
            PreparedStatement target, int first, List<R> rows, Function<R, List<String>> columnsOf, int columns)
            throws SQLException {
        String[][] values = new String[columns][rows.size()];
        for (int row = 0; row < rows.size(); row++) {
            List<String> texts = columnsOf.apply(rows.get(row));
            for (int i = 0; i < columns; i++) {
                values[i][row] = texts.get(i);
            }
        }
        for (int i = 0; i < columns; i++) {
            target.setArray(first + i, target.getConnection().createArrayOf("text", values[i]));
        }
    }
}
