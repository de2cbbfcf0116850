package io.effectivelyonce.source;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Reads the first unpublished rows. It keeps no cursor, because a row that is committed late would be behind it, and takes no row locks. */
final class OutboxReader {
    /** The server adds up the sizes, and sends only the key of the first row that doesn't fit. OFFSET 0 makes it convert each value once. */
    private static final String QUERY = """
            SELECT total, bytes, age, %1$s FROM (
              SELECT *, %2$s AS bytes, sum((%2$s)::float8) OVER (ORDER BY %3$s ROWS UNBOUNDED PRECEDING) AS total FROM (
                SELECT %3$s, %4$s FROM (SELECT %5$s, * FROM %6$s WHERE %7$s ORDER BY %3$s LIMIT ?) unpublished OFFSET 0
              ) converted
            ) measured WHERE total - bytes <= %8$s ORDER BY %3$s""";

    private static final int FIRST_KEY = 4;

    /**
     * An unpublished row.
     *
     * @param key the text of each column of the primary key
     * @param ageMs its age; empty if the table doesn't tell it
     * @param values empty if the row doesn't fit into the batch
     */
    record Row(List<String> key, long bytes, OptionalLong ageMs, Optional<Struct> values) {}

    private final OutboxTable table;
    private final Schema schema;
    private final int maxBytes;
    private final int keyColumns;
    private final String query;

    OutboxReader(OutboxTable table, Schema schema, int maxBytes) {
        this.table = table;
        this.schema = schema;
        this.maxBytes = maxBytes;
        this.keyColumns = table.key().size();
        this.query = query();
    }

    private String query() {
        StringJoiner converted = new StringJoiner(", ").add(table.ageMs() + " AS age");
        StringJoiner results = new StringJoiner(", ");
        StringJoiner bytes = new StringJoiner(" + ");
        for (int i = 0; i < keyColumns; i++) {
            converted.add(table.key().get(i).sql() + "::text AS k" + i);
            results.add("k" + i);
        }
        for (int i = 0; i < table.columns().size(); i++) {
            Column column = table.columns().get(i);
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
                results, bytes, order, converted, sortKeys, table.name().sql(), table.unpublished(), maxBytes);
    }

    List<Row> read(Connection connection, int limit) throws SQLException {
        return Sql.query(connection, query, this::row, limit);
    }

    private Row row(ResultSet row) throws SQLException {
        List<String> key = new ArrayList<>(keyColumns);
        for (int i = 0; i < keyColumns; i++) {
            key.add(row.getString(FIRST_KEY + i));
        }
        long age = (long) Math.max(0, row.getDouble(3));
        OptionalLong ageMs = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(age);
        return new Row(
                key, row.getLong(2), ageMs, row.getDouble(1) <= maxBytes ? Optional.of(values(row)) : Optional.empty());
    }

    private Struct values(ResultSet row) throws SQLException {
        Struct values = new Struct(schema);
        for (Field field : schema.fields()) {
            Object value = table.columns().get(field.index()).read(row, FIRST_KEY + keyColumns + field.index());
            if (value == null && !field.schema().isOptional()) {
                // the retry reads the definition again
                throw new SQLException("a column allows null now", "40001");
            }
            values.put(field, value);
        }
        return values;
    }
}
