package io.effectivelyonce.source.postgres;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Marks or deletes rows by their primary keys. */
final class PostgresMarker {
    private final int keyColumns;
    private final String statement;

    PostgresMarker(OutboxTable<PostgresColumn> table, boolean deletes) {
        this.keyColumns = table.key().size();
        // coalesce hides the condition from the planner, which would otherwise scan the index of the whole backlog
        this.statement = (deletes ? "DELETE FROM " + table.name().sql() : update(table)) + " WHERE " + hasKey(table)
                + " AND coalesce(" + PostgresReader.unpublished(table) + ", false)";
    }

    private static String update(OutboxTable<PostgresColumn> table) {
        PostgresColumn mark = table.mark().orElseThrow();
        return "UPDATE " + table.name().sql() + " SET " + mark.sql() + (mark.isBoolean() ? " = true" : " = now()");
    }

    private static String hasKey(OutboxTable<PostgresColumn> table) {
        String arrays = table.key().stream()
                .map(column -> "?::text[]::" + column.declared() + "[]")
                .collect(joining(", "));
        return table.key().size() == 1
                ? table.keySql() + " = ANY (" + arrays + ")"
                : "(" + table.keySql() + ") IN (SELECT * FROM unnest(" + arrays + "))";
    }

    /** Returns how many of the rows were still unmarked. */
    int mark(Connection connection, List<List<String>> keys) throws SQLException {
        Object[] arrays = IntStream.range(0, keyColumns)
                .mapToObj(column -> keys.stream().map(key -> key.get(column)).toArray(String[]::new))
                .toArray();
        return Sql.execute(connection, statement, arrays);
    }
}
