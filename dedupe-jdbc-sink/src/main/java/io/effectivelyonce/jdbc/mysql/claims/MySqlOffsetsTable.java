package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The offsets table in MySQL. */
public final class MySqlOffsetsTable extends OffsetsTable {
    private static final String TOPIC = "convert(topic USING utf8mb4)";

    private final OwnTable table;

    public MySqlOffsetsTable(OffsetsConfig config) {
        super(config, OwnTable.DATABASE);
        this.table = new OwnTable(
                config.table(),
                List.of(
                        OwnTable.CONSUMER,
                        // the 249 characters of a topic, and the suffix of a marker
                        new OwnTable.Column("topic", "varbinary(300)"),
                        new OwnTable.Column("partition", "int"),
                        new OwnTable.Column("next_offset", "bigint"),
                        new OwnTable.Column("updated_at", OwnTable.TIME)),
                List.of("consumer", "topic", "partition"));
    }

    /** Reads the previous offsets, and writes the new ones. None is lowered, because a task that has lost its partition may still be writing. */
    void update(Connection connection, OffsetUpdates offsets) throws SQLException {
        Map<TopicPartition, OptionalLong> rows = offsets.rows();
        if (!rows.isEmpty()) {
            readPrevious(connection, offsets, rows.keySet());
        }
        List<Object> values = new ArrayList<>();
        rows.forEach((row, next) -> next.ifPresent(
                offset -> Collections.addAll(values, config.consumer(), row.topic(), row.partition(), offset)));
        if (!values.isEmpty()) {
            // the time comes first, because an assignment sees the earlier ones
            Sql.execute(
                    connection,
                    upsert(values.size() / 4)
                            + "updated_at = if(next_offset < VALUES(next_offset), now(6), updated_at),"
                            + " next_offset = greatest(next_offset, VALUES(next_offset))",
                    values.toArray());
        }
    }

    private void readPrevious(Connection connection, OffsetUpdates offsets, Set<TopicPartition> rows)
            throws SQLException {
        List<Object> keys = new ArrayList<>(List.of(config.consumer()));
        rows.forEach(row -> Collections.addAll(keys, row.topic(), row.partition()));
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT " + TOPIC + ", `partition`, next_offset, round(" + OwnTable.micros("updated_at")
                        + " / 1000000) FROM " + table.sql() + " WHERE consumer = ? AND (topic, `partition`) IN ("
                        + Sql.repeated(rows.size(), "(?, ?)") + ")")) {
            Sql.bind(query, keys.toArray());
            offsets.read(query.executeQuery());
        }
    }

    private String upsert(int rows) {
        return "INSERT INTO " + table.sql() + " (consumer, topic, `partition`, next_offset) VALUES "
                + Sql.repeated(rows, "(?, ?, ?, ?)") + " ON DUPLICATE KEY UPDATE ";
    }

    @Override
    protected String definition() {
        return table.definition();
    }

    @Override
    protected Optional<String> layoutProblem(Connection connection) throws SQLException {
        Optional<String> layout = table.problem(connection)
                .map(problem -> "offsets table " + config.table() + " " + problem + "; expected: " + definition());
        return layout.isPresent() ? layout : table.privilegeProblem(connection, "SELECT", "INSERT", "UPDATE");
    }

    @Override
    protected void store(Connection connection, TopicPartition partition, String kind, Start start)
            throws SQLException {
        Sql.execute(
                connection,
                "INSERT INTO " + table.sql()
                        + " (consumer, topic, `partition`, next_offset, updated_at) VALUES (?, ?, ?, ?, "
                        + OwnTable.TIME_PARAMETER + ") ON DUPLICATE KEY UPDATE next_offset = next_offset",
                config.consumer(),
                partition.topic() + kind,
                partition.partition(),
                start.offset(),
                start.millis() * 1_000);
    }

    @Override
    protected String selectStarts() {
        return "SELECT substring_index(" + TOPIC + ", ' ', 1), `partition`, next_offset, "
                + OwnTable.micros("updated_at") + " DIV 1000 FROM " + table.sql()
                + " WHERE consumer = ? AND topic LIKE ?";
    }

    @Override
    protected String set() {
        return upsert(1) + "updated_at = now(6), next_offset = VALUES(next_offset)";
    }

    @Override
    protected String remove() {
        return "DELETE FROM " + table.sql() + " WHERE consumer = ? AND cast(regexp_replace(" + TOPIC + ", '"
                + ANY_MARKER + "', '') AS binary) = ? AND `partition` = ?";
    }
}
