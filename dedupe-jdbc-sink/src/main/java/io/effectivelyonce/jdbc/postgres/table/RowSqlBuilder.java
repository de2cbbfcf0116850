package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.RowWrite.Form;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Builds the statements of table mode. Each takes any number of rows, as one text array for each column, so the SQL is
 * the same for every batch size. The server converts each value to the type of its column with the type's input
 * function.
 *
 * <p>For the key {@code id}, the column {@code name} and the version column {@code v}, they are as follows, with
 * {@code s} for the input rows:
 *
 * <pre>{@code
 * INSERT INTO orders AS t (id, name, v) SELECT s.c0::int, s.c1::text, s.c2::bigint FROM s
 *     ON CONFLICT (id) DO UPDATE SET name = EXCLUDED.name, v = EXCLUDED.v WHERE coalesce(t.v < EXCLUDED.v, true)
 * UPDATE orders AS t SET name = s.c1::text, v = s.c2::bigint FROM s
 *     WHERE t.id = s.c0::int AND coalesce(t.v <= s.c2::bigint, true)
 * DELETE FROM orders AS t USING s WHERE t.id = s.c0::int AND coalesce(t.v <= s.c1::bigint, true)
 * }</pre>
 */
final class RowSqlBuilder {
    /** The cache is limited, because records without a schema may have any combination of fields. */
    private static final int MAX_CACHED = 1_000;

    private final Optional<String> versionColumn;
    private final IntFunction<String> source;
    private final Map<Form, Statements> cached = new HashMap<>();

    private record Statements(String ofSource, String ofOneRow) {}

    /** @param versionColumn the name of the version column, if there is one; a lower version then changes no row */
    RowSqlBuilder(Optional<String> versionColumn) {
        this(versionColumn, columns -> SqlFragments.rows(columns, "s"));
    }

    /**
     * @param source returns the SQL for the input rows {@code s}, with the given number of text columns {@code c0},
     *     {@code c1} and so on
     */
    RowSqlBuilder(Optional<String> versionColumn, IntFunction<String> source) {
        this.versionColumn = versionColumn;
        this.source = source;
    }

    /** Returns the statement for this write, which also serves all writes with the same kind, table and columns. */
    String of(RowWrite write) {
        return statements(write).ofSource();
    }

    /**
     * Returns the same statement for one row, with a text parameter for each column. The server keeps its plan, whereas
     * it plans a DELETE with arrays again for each execution.
     */
    String ofOneRow(RowWrite write) {
        return statements(write).ofOneRow();
    }

    private Statements statements(RowWrite write) {
        if (cached.size() > MAX_CACHED) {
            cached.clear();
        }
        return cached.computeIfAbsent(
                write.form(), form -> new Statements(statement(write, rows(write)), statement(write, oneRow(write))));
    }

    /** Returns a statement that checks the values of this upsert as those of a new row, and changes no existing row. */
    String insertIfMissing(RowWrite upsert) {
        return insert(upsert, rows(upsert)) + conflictTarget(upsert) + " DO NOTHING";
    }

    /** Returns whether any statement that was built for this table contains the column. */
    boolean hasWrittenColumn(String table, String column) {
        return cached.keySet().stream()
                .anyMatch(form ->
                        form.definition().sql().equals(table) && form.columns().contains(column));
    }

    private String statement(RowWrite write, String rows) {
        return switch (write.kind()) {
            case INSERT -> insert(write, rows);
            case UPSERT -> insert(write, rows) + onConflict(write);
            case UPDATE -> update(write, rows);
            case DELETE -> delete(write, rows);
        };
    }

    private String insert(RowWrite write, String rows) {
        boolean hasIdentityColumn = write.columns().stream()
                .anyMatch(name -> write.definition().column(name).identity());
        return "INSERT INTO " + write.definition().sql() + " AS t (" + names(write.columns()) + ")"
                + (hasIdentityColumn ? " OVERRIDING SYSTEM VALUE" : "") + " SELECT "
                + SqlFragments.listed(write.columns().size(), i -> cast(write, i)) + " FROM " + rows;
    }

    private String onConflict(RowWrite write) {
        List<String> set = new ArrayList<>();
        for (int i = write.keyColumns(); i < write.columns().size(); i++) {
            if (write.sets(i)) {
                String name = POSTGRES.quoted(write.columns().get(i));
                set.add(name + " = EXCLUDED." + name);
            }
        }
        // The row that was proposed for the insert has the defaults.
        write.defaulted().stream().map(POSTGRES::quoted).forEach(name -> set.add(name + " = EXCLUDED." + name));
        String key = conflictTarget(write);
        return set.isEmpty()
                ? key + " DO NOTHING"
                : key + " DO UPDATE SET " + String.join(", ", set)
                        + versionColumn
                                .map(column ->
                                        " WHERE " + compared(column, " < ", "EXCLUDED." + POSTGRES.quoted(column)))
                                .orElse("");
    }

    private static String conflictTarget(RowWrite write) {
        return " ON CONFLICT (" + names(write.columns().subList(0, write.keyColumns())) + ")";
    }

    private String update(RowWrite write, String rows) {
        List<String> set = new ArrayList<>();
        for (int i = write.keyColumns(); i < write.columns().size(); i++) {
            if (write.sets(i)) {
                set.add(POSTGRES.quoted(write.columns().get(i)) + " = " + cast(write, i));
            }
        }
        write.defaulted().forEach(name -> set.add(POSTGRES.quoted(name) + " = DEFAULT"));
        return "UPDATE " + write.definition().sql() + " AS t SET " + String.join(", ", set) + " FROM " + rows
                + where(write);
    }

    private String delete(RowWrite write, String rows) {
        return "DELETE FROM " + write.definition().sql() + " AS t USING " + rows + where(write);
    }

    /** An equal version is accepted for the sake of deletes. The planner has locked the row, and drops other ties. */
    private String where(RowWrite write) {
        return " WHERE "
                + SqlFragments.joined(
                        write.keyColumns(),
                        " AND ",
                        i -> "t." + POSTGRES.quoted(write.columns().get(i)) + " = "
                                + KeyComparison.given(
                                        write.definition(), write.columns().get(i), i))
                + versionColumn
                        .map(column -> " AND "
                                + compared(
                                        column,
                                        " <= ",
                                        cast(write, write.columns().indexOf(column))))
                        .orElse("");
    }

    /** A row without a version is older than any version. */
    private static String compared(String column, String operator, String version) {
        return "coalesce(t." + POSTGRES.quoted(column) + operator + version + ", true)";
    }

    private static String cast(RowWrite write, int column) {
        return "s.c" + column + "::"
                + write.definition().column(write.columns().get(column)).sqlType();
    }

    private String rows(RowWrite write) {
        return source.apply(write.columns().size());
    }

    private static String oneRow(RowWrite write) {
        return "(SELECT " + SqlFragments.listed(write.columns().size(), i -> "?::text AS c" + i) + ") AS s";
    }

    private static String names(List<String> columns) {
        return SqlFragments.listed(columns.size(), i -> POSTGRES.quoted(columns.get(i)));
    }
}
