package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.Row;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Reads the keys and sizes of the first unpublished rows, and then the values of those that fit into a batch. A single statement that adds up
 * the sizes would copy the payloads to a temporary table.
 */
final class MySqlReader {
    private final OutboxTable<MySqlColumn> table;
    private final PrimaryKey key;
    private final int maxBytes;
    private final String fromUnpublished;
    private final String sizesQuery;

    MySqlReader(OutboxTable<MySqlColumn> table, Indexes indexes, int maxBytes) {
        this.table = table;
        this.key = new PrimaryKey(table);
        this.maxBytes = maxBytes;
        // with a backlog the optimizer may prefer an index of the order alone, and pass all marked rows
        String index = indexes.beginningWith(indexColumns(table))
                .map(name -> " FORCE INDEX (" + IdentifierSyntax.MYSQL.quoted(name) + ")")
                .orElse("");
        this.fromUnpublished = " FROM " + table.name().sql() + index + " WHERE " + unpublished();
        String bytes = table.columns().stream()
                .map(column -> "coalesce(octet_length(" + column.sql() + "), 0)")
                .collect(joining(" + "));
        this.sizesQuery = "SELECT " + key.selected() + ", " + bytes + ", " + ageMs() + fromUnpublished + " ORDER BY "
                + table.order().sql() + " LIMIT ?";
    }

    /** The columns of the index with which a poll reads only the rows that it returns. */
    static List<MySqlColumn> indexColumns(OutboxTable<MySqlColumn> table) {
        return Stream.concat(table.mark().stream(), Stream.of(table.order())).toList();
    }

    /** The condition for unpublished rows. */
    String unpublished() {
        return table.mark()
                .map(mark -> {
                    if (mark.isBoolean()) {
                        return mark.nullable()
                                ? "(%1$s = 0 OR %1$s IS NULL)".formatted(mark.sql())
                                : mark.sql() + " = 0";
                    }
                    return mark.sql() + " IS NULL";
                })
                .orElse("true");
    }

    private String ageMs() {
        return table.created()
                .map(column -> "timestampdiff(MICROSECOND, " + column.sql() + ", now(6)) / 1000")
                .orElse("NULL");
    }

    Outbox.Backlog backlog(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT count(*), max(" + ageMs() + ")" + fromUnpublished, Outbox.Backlog::read)
                .get(0);
    }

    List<Row> read(Connection connection, Schema schema, int limit) throws SQLException {
        List<Row> found = Sql.query(connection, sizesQuery, this::withoutValues, limit);
        int fitting = 0;
        for (long left = maxBytes; fitting < found.size() && found.get(fitting).bytes() <= left; fitting++) {
            left -= found.get(fitting).bytes();
        }
        List<Row> rows = withValues(connection, schema, found.subList(0, fitting));
        // a row without values in the first place means that it is too large for any batch
        if (fitting < found.size() && rows.size() == fitting) {
            rows.add(found.get(fitting));
        }
        return rows;
    }

    private Row withoutValues(ResultSet row) throws SQLException {
        return new Row(key.read(row), row.getLong(key.size() + 1), Row.readAge(row, key.size() + 2), Optional.empty());
    }

    /** Leaves out rows that were marked or deleted meanwhile. */
    private List<Row> withValues(Connection connection, Schema schema, List<Row> rows) throws SQLException {
        Map<List<String>, Struct> values = new HashMap<>();
        for (PrimaryKey.Condition keys :
                key.conditions(rows.stream().map(Row::key).toList())) {
            String query = "SELECT " + key.selected() + ", "
                    + table.columns().stream().map(MySqlColumn::selected).collect(joining(", ")) + " FROM " + key.from()
                    + " WHERE " + unpublished() + " AND " + keys.sql();
            Sql.query(
                            connection,
                            query,
                            row -> Map.entry(key.read(row), table.values(schema, row, key.size() + 1)),
                            keys.arguments().toArray())
                    .forEach(row -> values.put(row.getKey(), row.getValue()));
        }
        return rows.stream()
                .filter(row -> values.containsKey(row.key()))
                .map(row -> new Row(row.key(), row.bytes(), row.ageMs(), Optional.of(values.get(row.key()))))
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
