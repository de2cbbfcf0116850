package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.mysql.MySqlDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Defines, reads and writes the offsets table in MySQL. Besides a partition's offset, it has rows whose topic ends with
 * a suffix. The suffix begins with a space, which no topic's name can contain:
 *
 * <pre>{@code
 * consumer  topic                  partition  next_offset
 * shop      orders                 0          42             the partition's offset
 * shop      orders (writer 2)      0          1799000000000  a counter row
 * shop      orders (claims begin)  0          17             a write-once row
 * shop      orders (read until)    0          42             a part of the checkpoint
 * }</pre>
 *
 * <p>{@link OffsetsTable} lists the kinds of rows.
 */
public final class MySqlOffsetsTable extends OffsetsTable {
    /** Reads the binary column as text. */
    private static final String TOPIC = "convert(topic USING utf8mb4)";

    /** A row of {@link #upsert} takes the consumer, the topic, the partition and the offset. */
    private static final int PARAMETERS_PER_ROW = 4;

    private static final int MICROS_PER_MILLI = 1_000;

    public MySqlOffsetsTable(OffsetsConfig config) {
        super(config, new MySqlDatabase());
    }

    /**
     * Reads the previous content of the rows into {@code offsets}, where the caller checks it for lost commits, and
     * writes the new offsets. No offset is lowered, because a task that has lost its partition may still be writing.
     */
    void update(Connection connection, OffsetUpdates offsets) throws SQLException {
        // A key's topic includes the suffix. The value is empty for a row that is only read.
        Map<TopicPartition, OptionalLong> rows = offsets.rows();
        if (!rows.isEmpty()) {
            readPrevious(connection, offsets, rows.keySet());
        }
        List<Object> values = new ArrayList<>();
        rows.forEach((row, next) -> next.ifPresent(
                offset -> Collections.addAll(values, config.consumer(), row.topic(), row.partition(), offset)));
        if (!values.isEmpty()) {
            // The column updated_at is assigned first, because in MySQL an assignment sees the results of earlier
            // assignments.
            Sql.execute(
                    connection,
                    upsert(values.size() / PARAMETERS_PER_ROW)
                            + "updated_at = if(next_offset < VALUES(next_offset), now(6), updated_at),"
                            + " next_offset = greatest(next_offset, VALUES(next_offset))",
                    values.toArray());
        }
    }

    /**
     * Hands {@code offsets} the topic, the partition, the offset and the time in milliseconds of each row that exists.
     */
    private void readPrevious(Connection connection, OffsetUpdates offsets, Set<TopicPartition> rows)
            throws SQLException {
        List<Object> keys = new ArrayList<>(List.of(config.consumer()));
        rows.forEach(row -> Collections.addAll(keys, row.topic(), row.partition()));
        try (PreparedStatement query = Sql.prepare(
                connection,
                "SELECT " + TOPIC + ", `partition`, next_offset, round(" + EpochMicrosSql.of("updated_at")
                        + " / 1000) FROM " + name.sql() + " WHERE consumer = ? AND (topic, `partition`) IN ("
                        + Sql.repeated(rows.size(), "(?, ?)") + ")",
                keys.toArray())) {
            offsets.read(query.executeQuery());
        }
    }

    /** Returns an INSERT of this many rows, to which the caller appends the assignments for a row that exists. */
    private String upsert(int rows) {
        return "INSERT INTO " + name.sql() + " (consumer, topic, `partition`, next_offset) VALUES "
                + Sql.repeated(rows, "(?, ?, ?, ?)") + " ON DUPLICATE KEY UPDATE ";
    }

    @Override
    protected List<String> definitions() {
        return List.of(MySqlClaimsTable.definition(name, columns(), "consumer", "topic", "partition"));
    }

    /** The column topic has room for a topic name of 249 characters and the suffix of a counter row. */
    @Override
    protected List<String> columns() {
        return List.of(
                MySqlClaimsTable.CONSUMER,
                "topic varbinary(300)",
                "partition int",
                "next_offset bigint",
                "updated_at " + EpochMicrosSql.TYPE);
    }

    /** Inserts a write-once row with the start's offset and time. If the row exists, the statement changes nothing. */
    @Override
    protected void store(Connection connection, TopicPartition partition, String suffix, Start start)
            throws SQLException {
        Sql.execute(
                connection,
                "INSERT INTO " + name.sql()
                        + " (consumer, topic, `partition`, next_offset, updated_at) VALUES (?, ?, ?, ?, "
                        + EpochMicrosSql.PARAMETER + ") ON DUPLICATE KEY UPDATE next_offset = next_offset",
                config.consumer(),
                partition.topic() + suffix,
                partition.partition(),
                start.offset(),
                start.millis() * MICROS_PER_MILLI);
    }

    /**
     * Returns the query for the rows whose topic matches a LIKE pattern, such as the write-once rows. It selects the
     * topic's name, which it cuts off before the suffix, the partition, the offset and the time in milliseconds.
     */
    @Override
    protected String selectStarts() {
        return "SELECT substring_index(" + TOPIC + ", ' ', 1), `partition`, next_offset, "
                + EpochMicrosSql.of("updated_at") + " DIV 1000 FROM " + name.sql()
                + " WHERE consumer = ? AND topic LIKE ?";
    }

    /** Returns the statement that sets one offset. Unlike {@link #update}, it can also lower the offset. */
    @Override
    protected String set() {
        return upsert(1) + "updated_at = now(6), next_offset = VALUES(next_offset)";
    }

    /**
     * Returns the statement that deletes a partition's offset and its counter rows. {@code ANY_COUNTER} is the pattern
     * of a counter row's suffix, which is removed before the topic is compared. The cast makes that comparison
     * case-sensitive.
     */
    @Override
    protected String remove() {
        return "DELETE FROM " + name.sql() + " WHERE consumer = ? AND cast(regexp_replace(" + TOPIC + ", '"
                + ANY_COUNTER + "', '') AS binary) = ? AND `partition` = ?";
    }
}
