package io.effectivelyonce.source;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Marks or deletes rows by their primary keys. A range would include rows that were committed late and never read. */
final class OutboxMarker {
    private final int keyColumns;
    private final String statement;

    OutboxMarker(OutboxTable table, boolean deletes) {
        this.keyColumns = table.key().size();
        // coalesce hides the condition from the planner, which would otherwise scan the index of the whole backlog
        this.statement = (deletes ? "DELETE FROM " + table.name().sql() : update(table)) + " WHERE " + hasKey(table)
                + " AND coalesce(" + table.unpublished() + ", false)";
    }

    private static String update(OutboxTable table) {
        Column mark = table.mark().orElseThrow();
        return "UPDATE " + table.name().sql() + " SET " + mark.sql() + (mark.isBoolean() ? " = true" : " = now()");
    }

    private static String hasKey(OutboxTable table) {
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
