package io.effectivelyonce.jdbc.holds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The SQL for the table of held records, which is the same on all databases. Numbers are inlined as literals, so that
 * PostgreSQL doesn't reuse a plan that it made while the table was empty.
 */
final class SqlHeldRows implements HeldRows {
    private static final String COLUMNS =
            "topic, key_hash, key_position, record_partition, record_offset, event_id, state, reported, held_at_ms";
    private static final String NOT_CLOSED = " AND state <> 'closed'";

    /** One statement has at most this many rows or lookups. */
    private static final int AT_ONCE = 100;

    private final Connection connection;
    private final String table;
    private final String consumer;
    private final ClaimsTable claims;

    /** The table that gets a trace of the holds; empty for a user that stores no offsets, such as the CLI. */
    private final Optional<OffsetsTable> offsets;

    SqlHeldRows(
            Connection connection,
            TableName table,
            String consumer,
            ClaimsTable claims,
            Optional<OffsetsTable> offsets) {
        this.connection = connection;
        this.table = table.sql();
        this.consumer = consumer;
        this.claims = claims;
        this.offsets = offsets;
    }

    @Override
    public List<HeldRow> notClosed() throws SQLException {
        String select = "SELECT " + COLUMNS + " FROM " + table + " WHERE consumer = ?" + NOT_CLOSED
                + " ORDER BY topic, key_hash, key_position";
        return Sql.query(connection, select, SqlHeldRows::read, consumer);
    }

    @Override
    public List<HeldRow> find(List<Lookup> lookups) throws SQLException {
        List<HeldRow> rows = new ArrayList<>();
        for (List<Lookup> chunk : chunks(lookups)) {
            StringJoiner union = new StringJoiner(") UNION ALL (", "(", ")");
            List<Object> arguments = new ArrayList<>();
            for (Lookup lookup : chunk) {
                for (String kind : List.of(
                        NOT_CLOSED + " ORDER BY key_position LIMIT " + lookup.first(),
                        " ORDER BY key_position DESC LIMIT 1",
                        " AND record_offset BETWEEN " + lookup.fromOffset() + " AND " + lookup.toOffset())) {
                    union.add("SELECT " + COLUMNS + " FROM " + table + where(lookup.key()) + kind);
                    Collections.addAll(arguments, consumer, lookup.key().topic());
                }
            }
            rows.addAll(Sql.query(connection, union.toString(), SqlHeldRows::read, arguments.toArray()));
        }
        return rows;
    }

    /** Returns the condition for the rows of a key. Its parameters are the consumer and the topic. */
    private static String where(HeldKey key) {
        return " WHERE consumer = ? AND topic = ? AND key_hash = " + key.hash();
    }

    private static HeldRow read(ResultSet row) throws SQLException {
        return new HeldRow(
                new HeldKey(text(row, "topic").orElseThrow(), row.getLong("key_hash")),
                row.getLong("key_position"),
                row.getInt("record_partition"),
                row.getLong("record_offset"),
                text(row, "event_id"),
                HeldRow.State.valueOf(text(row, "state").orElseThrow().toUpperCase(Locale.ROOT)),
                row.getBoolean("reported"),
                row.getLong("held_at_ms"));
    }

    /** MySQL stores these strings as bytes, because its collations treat some different strings as equal. */
    private static Optional<String> text(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getBytes(column)).map(bytes -> new String(bytes, UTF_8));
    }

    @Override
    public Set<String> claimed(Collection<String> eventIds) throws SQLException {
        return eventIds.isEmpty()
                ? Set.of()
                : claims.findTexts(connection, eventIds).keySet();
    }

    @Override
    public void insert(List<HeldRow> rows) throws SQLException {
        for (List<HeldRow> chunk : chunks(rows)) {
            List<Object> values = new ArrayList<>();
            for (HeldRow row : chunk) {
                Collections.addAll(
                        values,
                        consumer,
                        row.key().topic(),
                        row.key().hash(),
                        row.position(),
                        row.partition(),
                        row.offset(),
                        row.eventId().orElse(null),
                        word(row.state()),
                        row.reported(),
                        row.heldAt());
            }
            String insert = "INSERT INTO " + table + " (consumer, " + COLUMNS + ") VALUES "
                    + Sql.repeated(chunk.size(), "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");
            Sql.execute(connection, insert, values.toArray());
        }
        // One trace is enough, and two writers could lock several in different orders.
        if (offsets.isPresent() && !rows.isEmpty()) {
            HeldRow first = rows.get(0);
            TopicPartition partition = new TopicPartition(first.key().topic(), first.partition());
            offsets.get().storeHold(connection, partition, new OffsetsTable.Start(first.offset(), first.heldAt()));
        }
    }

    private static String word(HeldRow.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void delete(List<HeldRow> rows) throws SQLException {
        change("DELETE FROM " + table, rows, "");
    }

    @Override
    public void markReported(List<HeldRow> rows) throws SQLException {
        change("UPDATE " + table + " SET reported = true", rows, "");
    }

    @Override
    public void setState(HeldRow row, HeldRow.State state) throws SQLException {
        change("UPDATE " + table + " SET state = '" + word(state) + "'", List.of(row), NOT_CLOSED);
    }

    @Override
    public void setEventId(HeldRow row, String eventId) throws SQLException {
        String update = "UPDATE " + table + " SET event_id = ?" + whereRows(List.of(row));
        Sql.execute(connection, update, eventId, consumer, row.key().topic());
    }

    private void change(String statement, List<HeldRow> rows, String condition) throws SQLException {
        Map<HeldKey, List<HeldRow>> byKey =
                rows.stream().collect(Collectors.groupingBy(HeldRow::key, LinkedHashMap::new, Collectors.toList()));
        for (Map.Entry<HeldKey, List<HeldRow>> key : byKey.entrySet()) {
            for (List<HeldRow> chunk : chunks(key.getValue())) {
                Sql.execute(
                        connection,
                        statement + whereRows(chunk) + condition,
                        consumer,
                        key.getKey().topic());
            }
        }
    }

    /** The offsets are compared too, because a key that is blocked again uses the positions of its deleted rows. */
    private static String whereRows(List<HeldRow> ofOneKey) {
        return where(ofOneKey.get(0).key()) + " AND key_position IN " + list(ofOneKey, HeldRow::position)
                + " AND record_offset IN " + list(ofOneKey, HeldRow::offset);
    }

    private static String list(List<HeldRow> rows, ToLongFunction<HeldRow> number) {
        return rows.stream().mapToLong(number).mapToObj(Long::toString).collect(Collectors.joining(", ", "(", ")"));
    }

    private static <T> List<List<T>> chunks(List<T> all) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += AT_ONCE) {
            chunks.add(all.subList(from, Math.min(all.size(), from + AT_ONCE)));
        }
        return chunks;
    }
}
