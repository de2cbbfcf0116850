package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.Row;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Reads the keys and sizes of the first unpublished rows, and then the values of those that fit into a batch. A single
 * statement that adds up the sizes would copy the payloads to a temporary table.
 *
 * <p>A row is waiting if it has yet to be published. Its digest is a hash of its key and of the columns that reach its
 * record. The digest later shows whether the row under that key is still the one that was read.
 */
final class MySqlReader {
    private final OutboxTable<MySqlColumn> table;
    private final List<MySqlColumn> digestColumns;
    private final PrimaryKey key;
    private final int maxBytes;
    private final String sizesQuery;

    MySqlReader(OutboxTable<MySqlColumn> table, Indexes indexes, List<MySqlColumn> digestColumns, int maxBytes) {
        this.digestColumns = digestColumns;
        this.table = table;
        this.key = new PrimaryKey(table);
        this.maxBytes = maxBytes;
        // The index that finds the waiting rows in order is forced. With a backlog, the optimizer may otherwise prefer
        // an index of the order column alone, and scan all published rows.
        Optional<String> index = PollIndex.of(table).in(indexes);
        String hint = index.map(name -> " FORCE INDEX (" + IdentifierSyntax.MYSQL.quoted(name) + ")")
                .orElse("");
        // Without that index the server sorts anyway, so ties can follow the serial column, which numbers the rows in
        // the order of insertion. With the index, ties follow the primary key, which spares the sort.
        String ties = table.serial()
                .filter(serial -> index.isEmpty())
                .map(serial -> ", " + serial.sql())
                .orElse("");
        String bytes = table.columns().stream()
                .map(column -> "coalesce(octet_length(" + column.sql() + "), 0)")
                .collect(joining(" + "));
        // SELECT key columns, bytes, age FROM outbox FORCE INDEX (i) WHERE waiting ORDER BY seq LIMIT ?
        this.sizesQuery = "SELECT " + table.keySelected() + ", " + bytes + ", " + table.ageMs() + " FROM "
                + table.name().sql() + hint + " WHERE " + table.rows().waiting() + " ORDER BY "
                + table.order().sql() + ties + " LIMIT ?";
    }

    /**
     * Returns the rows that fit into {@code maxBytes}, with their values, and then the first row that doesn't fit,
     * without values. If that row is the first of the result, the caller reports it as too large for any batch.
     */
    List<Row> read(Connection connection, Schema schema, int limit) throws SQLException {
        List<Row> found = Sql.query(connection, sizesQuery, this::withoutValues, limit);
        int fitting = 0;
        for (long left = maxBytes; fitting < found.size() && found.get(fitting).bytes() <= left; fitting++) {
            left -= found.get(fitting).bytes();
        }
        List<Row> rows = withValues(connection, schema, found.subList(0, fitting));
        // If rows have vanished between the queries, the next row could come first and be mistaken for too large.
        boolean noneVanished = rows.size() == fitting;
        if (fitting < found.size() && noneVanished) {
            rows.add(found.get(fitting));
        }
        return rows;
    }

    private Row withoutValues(ResultSet row) throws SQLException {
        int bytesColumn = key.size() + 1;
        int ageColumn = key.size() + 2;
        return new Row(
                new ReadRows.Id(table.readKey(row), /* digest= */ "", /* transactionId= */ ""),
                row.getLong(bytesColumn),
                Row.readAge(row, ageColumn),
                Optional.empty());
    }

    /** Leaves out rows that were marked as published or deleted meanwhile. */
    private List<Row> withValues(Connection connection, Schema schema, List<Row> rows) throws SQLException {
        record Content(List<String> key, String digest, Struct values) {}
        // SELECT key columns, digest, all columns FROM outbox FORCE INDEX (PRIMARY) WHERE waiting AND ID IN (?, ?)
        String query = "SELECT " + table.keySelected() + ", " + MySqlRowUpdater.digest(digestColumns) + ", "
                + table.columns().stream().map(MySqlColumn::selected).collect(joining(", ")) + " FROM " + key.from()
                + " WHERE " + table.rows().waiting() + " AND ";
        int digestPosition = key.size() + 1;
        int firstValueColumn = key.size() + 2;
        Map<List<String>, Content> contents = new HashMap<>();
        // The keys may be spread over several conditions, each of which gets its own query.
        for (PrimaryKey.Condition keys :
                key.conditions(rows.stream().map(Row::key).toList())) {
            Sql.query(
                            connection,
                            query + keys.sql(),
                            row -> new Content(
                                    table.readKey(row),
                                    row.getString(digestPosition),
                                    table.values(schema, row, firstValueColumn)),
                            keys.arguments().toArray())
                    .forEach(content -> contents.put(content.key(), content));
        }
        List<Row> complete = new ArrayList<>();
        for (Row row : rows) {
            Content content = contents.get(row.key());
            if (content != null) {
                ReadRows.Id id = new ReadRows.Id(row.key(), content.digest(), /* transactionId= */ "");
                complete.add(new Row(id, row.bytes(), row.ageMs(), Optional.of(content.values())));
            }
        }
        return complete;
    }
}
