package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.postgres.PostgresDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets table in PostgreSQL: {@code (consumer text, topic text, partition int, next_offset bigint, updated_at
 * timestamptz, primary key (consumer, topic, partition))}. All records below {@code next_offset} were applied, rejected
 * or filtered.
 *
 * <p>Some rows hold other values than a partition's offset. Their topic has a suffix that begins with a space, which no
 * topic's name can contain. For example, {@code ('shop', 'orders (loop 1)', 0, 8194)} is a loop counter (see
 * {@code LoopCounters}) for partition 0 of {@code orders}.
 */
public final class PostgresOffsetsTable extends OffsetsTable {
    public PostgresOffsetsTable(OffsetsConfig config) {
        super(config, new PostgresDatabase());
    }

    @Override
    protected List<String> definitions() {
        return List.of(
                "CREATE TABLE IF NOT EXISTS " + config.table().sql() + " (consumer text NOT NULL, topic text NOT NULL,"
                        + " partition int NOT NULL, next_offset bigint NOT NULL, updated_at timestamptz NOT NULL DEFAULT now(),"
                        + " PRIMARY KEY (consumer, topic, partition))");
    }

    /**
     * Returns the statement that writes offsets and returns the previous ones. A row whose new offset is null is only
     * read. {@link #arguments} returns the five parameters:
     *
     * <pre>{@code
     * WITH moved AS (SELECT * FROM unnest(?::text[], ?::int[], ?::bigint[])   -- topics, partitions, offsets
     *                AS one(topic, partition, next_offset)),
     * kept AS (INSERT INTO offsets AS held (consumer, topic, partition, next_offset)
     *     SELECT ?::text, topic, partition, next_offset FROM moved            -- consumer
     *     WHERE next_offset IS NOT NULL ORDER BY topic, partition
     *     ON CONFLICT (consumer, topic, partition)
     *     DO UPDATE SET next_offset = excluded.next_offset, updated_at = excluded.updated_at
     *     WHERE held.next_offset < excluded.next_offset)
     * SELECT before.topic, before.partition, before.next_offset, MILLISECONDS(before.updated_at)
     * FROM moved JOIN offsets AS before
     *     ON before.topic = moved.topic AND before.partition = moved.partition AND before.consumer = ?  -- consumer
     * }</pre>
     *
     * <p>The last SELECT sees the table as it was before the INSERT, because both use one snapshot.
     */
    public String update() {
        return "WITH moved AS (SELECT * FROM unnest(?::text[], ?::int[], ?::bigint[]) AS one(topic, partition, next_offset)), kept AS ("
                + raise("SELECT ?::text, topic, partition, next_offset FROM moved WHERE next_offset IS NOT NULL")
                + ") SELECT before.topic, before.partition, before.next_offset,"
                + " (extract(epoch FROM before.updated_at) * 1000)::bigint"
                + " FROM moved JOIN " + config.table().sql() + " AS before"
                + " ON before.topic = moved.topic AND before.partition = moved.partition AND before.consumer = ?";
    }

    /**
     * Returns the statement that stores the rows of a query, whose columns are consumer, topic, partition and offset.
     * The statement never lowers an offset, because a task that has lost its partition may still be writing.
     */
    public String raise(String query) {
        return upsert(query, "excluded.next_offset") + " WHERE held.next_offset < excluded.next_offset";
    }

    /** The rows are sorted, so that all tasks lock them in the same order. */
    private String upsert(String query, String ifPresent) {
        return "INSERT INTO " + config.table().sql() + " AS held (consumer, topic, partition, next_offset) " + query
                + " ORDER BY topic, partition ON CONFLICT (consumer, topic, partition) DO UPDATE SET next_offset = "
                + ifPresent + ", updated_at = excluded.updated_at";
    }

    /**
     * Writes a number to the rows of loop counters, and returns the numbers that those rows have afterwards.
     *
     * @param ifPresent the SQL for the new number of a row that already exists, and which that SQL calls {@code held}
     */
    public Map<TopicPartition, Long> writeLoopCounters(
            Connection connection, Set<TopicPartition> rows, long value, String ifPresent) throws SQLException {
        Map<TopicPartition, Long> values = new HashMap<>();
        Sql.forEach(
                connection,
                upsert(
                                "SELECT ?::text, topic, partition, ? FROM unnest(?::text[], ?::int[]) AS one (topic, partition)",
                                ifPresent)
                        + " RETURNING topic, partition, next_offset",
                row -> values.put(new TopicPartition(row.getString(1), row.getInt(2)), row.getLong(3)),
                config.consumer(),
                value,
                connection.createArrayOf(
                        "text", rows.stream().map(TopicPartition::topic).toArray()),
                connection.createArrayOf(
                        "int4", rows.stream().map(TopicPartition::partition).toArray()));
        return values;
    }

    @Override
    protected List<String> columns() {
        return List.of(
                "consumer text",
                "topic text",
                "partition integer",
                "next_offset bigint",
                "updated_at timestamp with time zone");
    }

    /**
     * The statement also removes the loop counters, and the counter rows, which only serve to notice lost commits.
     * {@link #ANY_COUNTER} matches their suffixes.
     */
    @Override
    public String remove() {
        return "DELETE FROM " + config.table().sql() + " WHERE consumer = ? AND regexp_replace(topic, '" + ANY_COUNTER
                + "', '') = ? AND partition = ?";
    }

    /** The parameters are consumer, topic, partition and offset. Unlike {@link #raise}, this may lower the offset. */
    @Override
    public String set() {
        return "INSERT INTO " + config.table().sql() + " (consumer, topic, partition, next_offset) VALUES (?, ?, ?, ?)"
                + " ON CONFLICT (consumer, topic, partition) DO UPDATE SET next_offset = excluded.next_offset,"
                + " updated_at = excluded.updated_at";
    }

    /** Inserts a row that says where the consumer began, unless it exists. Its topic has the given suffix. */
    @Override
    protected void store(Connection connection, TopicPartition partition, String suffix, Start start)
            throws SQLException {
        Sql.execute(
                connection,
                "INSERT INTO " + name.sql()
                        + " (consumer, topic, partition, next_offset, updated_at) VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                config.consumer(),
                partition.topic() + suffix,
                partition.partition(),
                start.offset(),
                Instant.ofEpochMilli(start.millis()).atOffset(ZoneOffset.UTC));
    }

    /** Reads the rows of {@link #store}. The parameters are the consumer and a LIKE pattern for the topic column. */
    @Override
    protected String selectStarts() {
        return "SELECT split_part(topic, ' ', 1), partition, next_offset, (extract(epoch FROM updated_at) * 1000)::bigint FROM "
                + config.table().sql() + " WHERE consumer = ? AND topic LIKE ?";
    }

    /**
     * Returns the arguments of {@link #update()}. If {@code writes} is false, the arguments make that statement only
     * read the rows.
     */
    List<Object> arguments(Connection connection, OffsetUpdates offsets, boolean writes) throws SQLException {
        Map<TopicPartition, OptionalLong> rows = offsets.rows();
        return List.of(
                connection.createArrayOf(
                        "text",
                        rows.keySet().stream().map(TopicPartition::topic).toArray()),
                connection.createArrayOf(
                        "int4",
                        rows.keySet().stream().map(TopicPartition::partition).toArray()),
                connection.createArrayOf(
                        "int8",
                        rows.values().stream()
                                .map(next -> writes && next.isPresent() ? (Long) next.getAsLong() : null)
                                .toArray()),
                config.consumer(),
                config.consumer());
    }
}
