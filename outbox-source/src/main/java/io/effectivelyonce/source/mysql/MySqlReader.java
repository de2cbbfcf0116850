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
 */
final class MySqlReader {
    private final OutboxTable<MySqlColumn> table;
    private final List<MySqlColumn> compared;
    private final PrimaryKey key;
    private final int maxBytes;
    private final String sizesQuery;

    MySqlReader(OutboxTable<MySqlColumn> table, Indexes indexes, List<MySqlColumn> compared, int maxBytes) {
        this.compared = compared;
        this.table = table;
        this.key = new PrimaryKey(table);
        this.maxBytes = maxBytes;
        // with a backlog the optimizer may prefer an index of the order alone, and scan all published rows
        Optional<String> index = PollIndex.of(table).in(indexes);
        String hint = index.map(name -> " FORCE INDEX (" + IdentifierSyntax.MYSQL.quoted(name) + ")")
                .orElse("");
        // without an index the rows are sorted anyway; with one, ties follow the primary key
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
        int bytesColumn = key.size() + 1;
        int ageColumn = key.size() + 2;
        return new Row(
                new ReadRows.Id(table.readKey(row), /* digest= */ "", /* transactionId= */ ""),
                row.getLong(bytesColumn),
                Row.readAge(row, ageColumn),
                Optional.empty());
    }

    /** Leaves out rows that were set as published or deleted meanwhile. */
    private List<Row> withValues(Connection connection, Schema schema, List<Row> rows) throws SQLException {
        record Content(List<String> key, String digest, Struct values) {}
        // SELECT key columns, digest, all columns FROM outbox FORCE INDEX (PRIMARY) WHERE waiting AND id IN (?, ?)
        String query = "SELECT " + table.keySelected() + ", " + MySqlRowUpdater.digest(compared) + ", "
                + table.columns().stream().map(MySqlColumn::selected).collect(joining(", ")) + " FROM " + key.from()
                + " WHERE " + table.rows().waiting() + " AND ";
        int digestColumn = key.size() + 1;
        int firstValueColumn = key.size() + 2;
        Map<List<String>, Content> contents = new HashMap<>();
        for (PrimaryKey.Condition keys :
                key.conditions(rows.stream().map(Row::key).toList())) {
            Sql.query(
                            connection,
                            query + keys.sql(),
                            row -> new Content(
                                    table.readKey(row),
                                    row.getString(digestColumn),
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
