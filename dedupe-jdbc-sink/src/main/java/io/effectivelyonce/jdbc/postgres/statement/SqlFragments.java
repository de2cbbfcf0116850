package io.effectivelyonce.jdbc.postgres.statement;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the SQL fragments and array arguments for statements that take many rows at once. */
public final class SqlFragments {
    private SqlFragments() {}

    /**
     * Returns a subquery for rows that are passed as one text array for each column. In a select list, unnest doesn't
     * have to store all elements first.
     */
    public static String rows(int columns, String alias) {
        return "(SELECT " + listed(columns, i -> "unnest(?::text[]) AS c" + i) + ") AS " + alias;
    }

    /**
     * Returns a FROM item like that of {@link #rows}, which also has the number of each row, counted from 1, as
     * {@code ord}.
     */
    public static String numberedRows(int columns, String alias) {
        return "unnest(" + listed(columns, i -> "?::text[]") + ") WITH ORDINALITY AS " + alias + "("
                + listed(columns, i -> "c" + i) + ", ord)";
    }

    public static String listed(int count, IntFunction<String> each) {
        return joined(count, ", ", each);
    }

    public static String joined(int count, String separator, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
    }

    /**
     * Returns one text array for each column of these rows, followed by the further arguments. There must be at least
     * one row.
     */
    public static <R> Object[] arguments(
            Connection connection, List<R> rows, Function<R, List<String>> columnsOf, Object... more)
            throws SQLException {
        int columns = columnsOf.apply(rows.get(0)).size();
        String[][] values = new String[columns][rows.size()];
        for (int row = 0; row < rows.size(); row++) {
            List<String> texts = columnsOf.apply(rows.get(row));
            for (int i = 0; i < columns; i++) {
                values[i][row] = texts.get(i);
            }
        }
        List<Object> arguments = new ArrayList<>();
        for (String[] column : values) {
            arguments.add(connection.createArrayOf("text", column));
        }
        Collections.addAll(arguments, more);
        return arguments.toArray();
    }
}
