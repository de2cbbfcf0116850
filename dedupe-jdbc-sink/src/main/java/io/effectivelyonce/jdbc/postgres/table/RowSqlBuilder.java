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
 */
final class RowSqlBuilder {
    /** The cache is limited, because records without a schema may have any combination of fields. */
    private static final int MAX_CACHED = 1_000;

    private final Optional<String> guard;
    private final IntFunction<String> source;
    private final Map<Form, String> cached = new HashMap<>();

    /** @param guard the name of the version column, if there is one; only a higher version then changes a row */
    RowSqlBuilder(Optional<String> guard) {
        this(guard, columns -> SqlFragments.rows(columns, "s"));
    }

    /**
     * @param source gives the SQL for the input rows {@code s}, with the given number of text columns {@code c0},
     *     {@code c1} and so on
     */
    RowSqlBuilder(Optional<String> guard, IntFunction<String> source) {
        this.guard = guard;
        this.source = source;
    }

    /** Returns the statement for this write, which also serves all writes with the same kind, table and columns. */
    String of(RowWrite write) {
        if (cached.size() > MAX_CACHED) {
            cached.clear();
        }
        return cached.computeIfAbsent(write.form(), first -> statement(write));
    }

    /** Returns a statement that checks the values of this upsert as those of a new row, and changes no existing row. */
    String insertIfMissing(RowWrite upsert) {
        return insert(upsert) + conflictTarget(upsert) + " DO NOTHING";
    }

    /** Returns whether any statement that was built for this table contains the column. */
    boolean hasWrittenColumn(String table, String column) {
        return cached.keySet().stream()
                .anyMatch(form ->
                        form.definition().sql().equals(table) && form.columns().contains(column));
    }

    private String statement(RowWrite form) {
        return switch (form.kind()) {
            case INSERT -> insert(form);
            case UPSERT -> insert(form) + onConflict(form);
            case UPDATE -> update(form);
            case DELETE -> delete(form);
        };
    }

    private String insert(RowWrite form) {
        boolean identity = form.columns().stream()
                .anyMatch(name -> form.definition().column(name).identity());
        return "INSERT INTO " + form.definition().sql() + " AS t (" + names(form.columns()) + ")"
                + (identity ? " OVERRIDING SYSTEM VALUE" : "") + " SELECT "
                + SqlFragments.listed(form.columns().size(), i -> cast(form, i)) + " FROM " + rows(form);
    }

    private String onConflict(RowWrite form) {
        List<String> set = new ArrayList<>();
        for (int i = form.keyColumns(); i < form.columns().size(); i++) {
            if (form.sets(i)) {
                String name = POSTGRES.quoted(form.columns().get(i));
                set.add(name + " = EXCLUDED." + name);
            }
        }
        String key = conflictTarget(form);
        return set.isEmpty()
                ? key + " DO NOTHING"
                : key + " DO UPDATE SET " + String.join(", ", set)
                        + guard.map(column -> " WHERE " + higher(column, "EXCLUDED." + POSTGRES.quoted(column)))
                                .orElse("");
    }

    private static String conflictTarget(RowWrite form) {
        return " ON CONFLICT (" + names(form.columns().subList(0, form.keyColumns())) + ")";
    }

    private String update(RowWrite form) {
        List<String> set = new ArrayList<>();
        for (int i = form.keyColumns(); i < form.columns().size(); i++) {
            if (form.sets(i)) {
                set.add(POSTGRES.quoted(form.columns().get(i)) + " = " + cast(form, i));
            }
        }
        return "UPDATE " + form.definition().sql() + " AS t SET " + String.join(", ", set) + " FROM " + rows(form)
                + where(form);
    }

    private String delete(RowWrite form) {
        return "DELETE FROM " + form.definition().sql() + " AS t USING " + rows(form) + where(form);
    }

    private String where(RowWrite form) {
        return " WHERE "
                + SqlFragments.joined(
                        form.keyColumns(),
                        " AND ",
                        i -> "t." + POSTGRES.quoted(form.columns().get(i)) + " = "
                                + KeyComparison.given(
                                        form.definition(), form.columns().get(i), i))
                + guard.map(column -> " AND "
                                + higher(column, cast(form, form.columns().indexOf(column))))
                        .orElse("");
    }

    /** A row without a version is older than any version. */
    private static String higher(String column, String version) {
        return "coalesce(t." + POSTGRES.quoted(column) + " < " + version + ", true)";
    }

    private static String cast(RowWrite form, int column) {
        return "s.c" + column + "::"
                + form.definition().column(form.columns().get(column)).sqlType();
    }

    private String rows(RowWrite form) {
        return source.apply(form.columns().size());
    }

    private static String names(List<String> columns) {
        return SqlFragments.listed(columns.size(), i -> POSTGRES.quoted(columns.get(i)));
    }
}
