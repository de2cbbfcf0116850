package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Reads chosen rows, whatever their state, a page at a time in the order of the primary key. */
public final class RowSearch {
    /** A row may have a megabyte. */
    private static final int PAGE = 200;

    public record Found(List<String> key, OutboxRowState state, Struct values) {}

    private final String condition;
    private final List<Object> arguments;
    private List<String> after = List.of();
    private boolean ended;

    private RowSearch(String condition, List<Object> arguments) {
        this.condition = condition;
        this.arguments = arguments;
    }

    /** The rows with one of these values, given as an event shows them; none without the column. */
    public static RowSearch oneOf(Optional<? extends Column> column, Collection<String> values) {
        List<Object> arguments = column.stream()
                .flatMap(known -> values.stream()
                        .flatMap(value -> known.keyTextOf(value).stream())
                        .map(known::keyArgument))
                .toList();
        return new RowSearch(
                arguments.isEmpty()
                        ? "false"
                        : column.orElseThrow().sql() + " IN ("
                                + Sql.repeated(
                                        arguments.size(), column.orElseThrow().keyParameter()) + ")",
                arguments);
    }

    /** The rows that have this text somewhere in the column; none without the column. */
    public static RowSearch containing(Optional<? extends Column> column, String text) {
        return column.map(known -> new RowSearch("position(? IN " + known.selected() + ") > 0", List.of(text)))
                .orElseGet(() -> new RowSearch("false", List.of()));
    }

    public boolean hasEnded() {
        return ended;
    }

    public List<Found> next(Connection connection, OutboxTable<?> table, Schema rowSchema) throws SQLException {
        List<? extends Column> key = table.key();
        List<Object> values = new ArrayList<>(arguments);
        // PostgreSQL would sort by the selected text, which has the same name
        String order = key.stream()
                .map(column -> table.name().sql() + "." + column.sql())
                .collect(joining(", "));
        String following = "";
        if (!after.isEmpty()) {
            following = " AND (" + order + ") > ("
                    + key.stream().map(Column::keyParameter).collect(joining(", ")) + ")";
            for (int i = 0; i < key.size(); i++) {
                values.add(key.get(i).keyArgument(after.get(i)));
            }
        }
        List<Found> page = Sql.query(
                connection,
                "SELECT " + table.keySelected() + ", " + state(table) + ", "
                        + table.columns().stream().map(Column::selected).collect(joining(", ")) + " FROM "
                        + table.name().sql() + " WHERE " + condition + following + " ORDER BY " + order + " LIMIT "
                        + PAGE,
                row -> new Found(
                        table.readKey(row),
                        OutboxRowState.valueOf(row.getString(key.size() + 1)),
                        table.values(rowSchema, row, key.size() + 2)),
                values.toArray());
        ended = page.size() < PAGE;
        if (!ended) {
            after = page.get(PAGE - 1).key();
        }
        return page;
    }

    private static String state(OutboxTable<?> table) {
        PendingRows<?> rows = table.rows();
        return "CASE WHEN " + rows.waiting() + " THEN 'WAITING' WHEN " + rows.pending() + " THEN 'NOT_DUE' WHEN "
                + table.published().condition() + " THEN 'MARKED' ELSE 'EXCLUDED' END";
    }
}
