package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.Row;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Schema;

/** Reads the first waiting rows with one statement. */
final class PostgresReader {
    /**
     * The server adds up the sizes, and sends only the key of the first row that doesn't fit. OFFSET 0 makes it convert
     * each value once. For a table with the columns {@code id} and {@code payload}, the query is in outline:
     *
     * <pre>
     * SELECT k0, bytes, age, __version, digest, c0, c1 FROM (   -- the last three are null if the row doesn't fit
     *   SELECT *, size AS bytes, sum(size) OVER (ORDER BY __order0 ...) AS total FROM (
     *     SELECT __order0, __version, ... AS age, id::text AS k0, id AS c0, payload::text AS c1 FROM (
     *       SELECT id AS __order0, xmin::text AS __version, * FROM outbox WHERE waiting ORDER BY __order0 LIMIT ?
     *     ) unpublished OFFSET 0
     *   ) converted
     * ) measured WHERE total - bytes &lt;= maxBytes ORDER BY __order0
     * </pre>
     */
    private static final String QUERY = """
            SELECT %1$s FROM (
              SELECT *, %2$s AS bytes, sum((%2$s)::float8) OVER (ORDER BY %3$s ROWS UNBOUNDED PRECEDING) AS total FROM (
                SELECT %3$s, %9$s, %4$s FROM (
                  SELECT %5$s, xmin::text AS %9$s, * FROM %6$s WHERE %7$s ORDER BY %3$s LIMIT ?) unpublished OFFSET 0
              ) converted
            ) measured WHERE total - bytes <= %8$s ORDER BY %3$s""";

    private final OutboxTable<PostgresColumn> table;
    private final int maxBytes;
    private final String query;

    /** @param compared the columns that a row's digest covers */
    PostgresReader(OutboxTable<PostgresColumn> table, List<PostgresColumn> compared, int maxBytes) {
        this.table = table;
        this.maxBytes = maxBytes;
        this.query = query(compared);
    }

    /**
     * The expressions that give the order. Ties go by a serial column, or else by transaction ({@code xmin}), statement
     * ({@code cmin}) and place in the table ({@code ctid}).
     *
     * <p>The transaction is left out for a time that has microseconds. Rows share such a time only within one
     * transaction, in which savepoints have different IDs that would disturb the order.
     */
    static List<String> sortKeys(OutboxTable<PostgresColumn> table) {
        String order = table.order().sql();
        if (table.order().isSerial() || table.key().equals(List.of(table.order()))) {
            return List.of(order);
        }
        // date_trunc would fail for the last timestamp, if the column has rounded it up.
        String transaction = table.order().isTimestamp()
                ? "CASE WHEN date_part('microseconds', " + order + ")::int % 1000 > 0 THEN NULL ELSE -age(xmin) END"
                : "-age(xmin)";
        return table.serial()
                .map(serial -> List.of(order, serial.sql()))
                .orElse(List.of(order, transaction, "cmin::text::bigint", "ctid"));
    }

    private String query(List<PostgresColumn> compared) {
        StringJoiner converted = new StringJoiner(", ").add(table.ageMs() + " AS age");
        StringJoiner results = new StringJoiner(", ");
        for (int i = 0; i < table.key().size(); i++) {
            converted.add(table.key().get(i).selectedAsKey() + " AS k" + i);
            results.add("k" + i);
        }
        StringJoiner bytes = new StringJoiner(" + ");
        List<String> values = new ArrayList<>();
        for (PostgresColumn column : table.columns()) {
            String value = "c" + values.size();
            converted.add(column.selected() + " AS " + value);
            bytes.add(column.bytesOf(value));
            values.add(value);
        }
        List<String> digested = compared.stream()
                .map(column -> values.get(table.columns().indexOf(column)))
                .toList();
        // The transaction ID and the sort keys are selected beside the table's own columns, so their names must differ.
        String transactionId = table.freeName("__version");
        results.add("bytes, age").add(transactionId).add(ifItFits(PostgresRowUpdater.digest(digested)));
        values.forEach(value -> results.add(ifItFits(value)));
        StringJoiner order = new StringJoiner(", ");
        StringJoiner sorted = new StringJoiner(", ");
        List<String> sortKeys = sortKeys(table);
        for (int i = 0; i < sortKeys.size(); i++) {
            String alias = table.freeName("__order" + i);
            order.add(alias);
            sorted.add(sortKeys.get(i) + " AS " + alias);
        }
        return QUERY.formatted(
                results, // %1$s: the columns that row() reads
                bytes, // %2$s: the size of a row
                order, // %3$s: the aliases of the sort keys
                converted, // %4$s: the age, the key (k0, k1, ...) and the values (c0, c1, ...)
                sorted, // %5$s: the sort keys with their aliases
                table.name().sql(), // %6$s
                table.rows().waiting(), // %7$s
                maxBytes, // %8$s
                transactionId); // %9$s: the alias of xmin
    }

    private String ifItFits(String value) {
        return "CASE WHEN total <= " + maxBytes + " THEN " + value + " END";
    }

    List<Row> read(Connection connection, Schema schema, int limit) throws SQLException {
        return Sql.query(connection, query, row -> row(row, schema), limit);
    }

    private Row row(ResultSet row, Schema schema) throws SQLException {
        List<String> key = table.readKey(row);
        int bytesColumn = key.size() + 1;
        int ageColumn = key.size() + 2;
        int transactionIdColumn = key.size() + 3;
        int digestColumn = key.size() + 4;
        int firstValueColumn = key.size() + 5;
        // The digest is null if the row doesn't fit into the batch.
        String digest = row.getString(digestColumn);
        return new Row(
                new ReadRows.Id(key, digest == null ? "" : digest, row.getString(transactionIdColumn)),
                row.getLong(bytesColumn),
                Row.readAge(row, ageColumn),
                digest == null ? Optional.empty() : Optional.of(table.values(schema, row, firstValueColumn)));
    }
}
