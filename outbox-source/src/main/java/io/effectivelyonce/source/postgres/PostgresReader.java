package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.Row;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Schema;

/** Reads the first unpublished rows with one statement. */
final class PostgresReader {
    /** The server adds up the sizes, and sends only the key of the first row that doesn't fit. OFFSET 0 makes it convert each value once. */
    private static final String QUERY = """
            SELECT total, bytes, age, %1$s FROM (
              SELECT *, %2$s AS bytes, sum((%2$s)::float8) OVER (ORDER BY %3$s ROWS UNBOUNDED PRECEDING) AS total FROM (
                SELECT %3$s, %4$s FROM (SELECT %5$s, * FROM %6$s WHERE %7$s ORDER BY %3$s LIMIT ?) unpublished OFFSET 0
              ) converted
            ) measured WHERE total - bytes <= %8$s ORDER BY %3$s""";

    private static final int FIRST_KEY = 4;

    private final OutboxTable<PostgresColumn> table;
    private final int maxBytes;
    private final int keyColumns;
    private final String query;

    PostgresReader(OutboxTable<PostgresColumn> table, int maxBytes) {
        this.table = table;
        this.maxBytes = maxBytes;
        this.keyColumns = table.key().size();
        this.query = query();
    }

    private String query() {
        StringJoiner converted = new StringJoiner(", ").add(ageMs(table) + " AS age");
        StringJoiner results = new StringJoiner(", ");
        StringJoiner bytes = new StringJoiner(" + ");
        for (int i = 0; i < keyColumns; i++) {
            converted.add(table.key().get(i).sql() + "::text AS k" + i);
            results.add("k" + i);
        }
        for (int i = 0; i < table.columns().size(); i++) {
            PostgresColumn column = table.columns().get(i);
            converted.add(column.selected() + " AS c" + i);
            bytes.add(column.bytesOf("c" + i));
            results.add("CASE WHEN total <= " + maxBytes + " THEN c" + i + " END");
        }
        String order = "__order";
        String sortKeys = table.order().sql() + " AS __order";
        if (table.order().isTimestamp()) {
            // Rows of one transaction share now(). The number of the inserting statement keeps them in order.
            order += ", __statement, __place";
            sortKeys += ", cmin::text::bigint AS __statement, ctid AS __place";
        }
        return QUERY.formatted(
                results, bytes, order, converted, sortKeys, table.name().sql(), unpublished(table), maxBytes);
    }

    List<Row> read(Connection connection, Schema schema, int limit) throws SQLException {
        return Sql.query(connection, query, row -> row(row, schema), limit);
    }

    private Row row(ResultSet row, Schema schema) throws SQLException {
        List<String> key = new ArrayList<>(keyColumns);
        for (int i = 0; i < keyColumns; i++) {
            key.add(row.getString(FIRST_KEY + i));
        }
        return new Row(
                key,
                row.getLong(2),
                Row.readAge(row, 3),
                row.getDouble(1) <= maxBytes
                        ? Optional.of(table.values(schema, row, FIRST_KEY + keyColumns))
                        : Optional.empty());
    }

    /** The condition for unpublished rows, as a partial index would have it. */
    static String unpublished(OutboxTable<?> table) {
        return table.mark()
                .map(column -> {
                    if (column.isBoolean()) {
                        return column.nullable() ? column.sql() + " IS NOT TRUE" : "NOT " + column.sql();
                    }
                    return column.sql() + " IS NULL";
                })
                .orElse("true");
    }

    /** An expression for the age of a row in milliseconds, by the server's clock; null if no column tells it. */
    static String ageMs(OutboxTable<?> table) {
        return table.created()
                .map(column -> "1000 * (date_part('epoch', now()) - date_part('epoch', " + column.sql() + "))")
                .orElse("NULL::float8");
    }
}
