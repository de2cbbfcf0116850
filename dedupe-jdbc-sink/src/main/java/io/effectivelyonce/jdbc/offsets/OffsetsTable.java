package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The offsets table has a row for each consumer, topic and partition. All records below its {@code next_offset} were applied, rejected or filtered. */
public abstract class OffsetsTable {
    /** A regular expression for what follows the topic's name in the row of a marker. */
    protected static final String ANY_MARKER = OffsetUpdate.ANY_MARKER;

    protected final OffsetsConfig config;
    private final Database database;

    protected OffsetsTable(OffsetsConfig config, Database database) {
        this.config = config;
        this.database = database;
    }

    /** The offset and the time of a row that is written once: see {@link PartitionStarts}. */
    public record Start(long offset, long millis) {}

    /** The table's definition, as an administrator would type it. */
    protected abstract String definition();

    public boolean exists(Connection connection) throws SQLException {
        return database.exists(connection, config.table());
    }

    /** Why the role could not create the table. */
    public Optional<String> creationProblem(Connection connection) throws SQLException {
        return database.creationProblem(connection, config.table(), "offsets table", definition());
    }

    /** Why the existing table can't be used. */
    protected abstract Optional<String> layoutProblem(Connection connection) throws SQLException;

    /** Inserts a row unless it exists. Its name is the topic's, followed by the kind. */
    protected abstract void store(Connection connection, TopicPartition partition, String kind, Start start)
            throws SQLException;

    /** The query for topic, partition, offset and milliseconds of such rows. It takes the consumer and a pattern for LIKE. */
    protected abstract String selectStarts();

    /** The statement that sets an offset. It takes consumer, topic, partition and offset. */
    protected abstract String set();

    /** The statement that removes an offset and its markers. It takes consumer, topic and partition. */
    protected abstract String remove();

    /**
     * Checks the table. Creates it if that is configured and this task had none before. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @throws DatabaseException if the table is missing or can't be used
     */
    public void prepare(Connection connection, boolean existed) throws DatabaseException {
        try {
            if (existed && !exists(connection)) {
                throw DatabaseException.configuration("offsets table " + config.table()
                        + " has disappeared since this task wrote to it: an empty table could not show that commits were lost."
                        + " Restore it under this name, or restart the task to create a new one");
            }
            if (config.create() && !exists(connection)) {
                database.create(connection, config.table(), definition());
            }
            Optional<String> problem = problem(connection);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(database.kind(), "preparing offsets table " + config.table(), e);
        }
    }

    /** Why the table can't be used; empty if it can, or if it is missing and may be created. */
    public Optional<String> problem(Connection connection) throws SQLException {
        if (!exists(connection)) {
            return config.create()
                    ? Optional.empty()
                    : Optional.of(
                            "offsets table " + config.table() + " does not exist and may not be created; create it"
                                    + " with: " + definition() + ", or switch it off with offsets.mode=none");
        }
        return layoutProblem(connection);
    }

    /** The sum of the consumer's offsets and markers. */
    public String sum(Connection connection) throws SQLException {
        String sum =
                "SELECT coalesce(sum(next_offset), 0) FROM " + config.table().sql() + " WHERE consumer = ?";
        return Sql.text(connection, sum, config.consumer()).orElseThrow();
    }

    /** Whether the offsets table shows that the consumer has written before; false without such a table. */
    public static boolean consumerHasWritten(Connection connection, Optional<OffsetsTable> table) throws SQLException {
        return table.isPresent() && table.get().knowsConsumer(connection);
    }

    /** Whether the table contains an offset of this consumer. */
    private boolean knowsConsumer(Connection connection) throws SQLException {
        String any = "SELECT 1 FROM " + config.table().sql() + " WHERE consumer = ? AND topic NOT LIKE '% (%' LIMIT 1";
        return exists(connection)
                && Sql.text(connection, any, config.consumer()).isPresent();
    }

    /**
     * Sets the offsets that an operator requested, which may be lower than before; null removes one. Everything is in one transaction,
     * which the caller ends. Does nothing if the table doesn't exist.
     */
    public void alter(Connection connection, Map<TopicPartition, Long> offsets) throws SQLException {
        if (!exists(connection)) {
            return;
        }
        List<Map.Entry<TopicPartition, Long>> sorted = new ArrayList<>(offsets.entrySet());
        sorted.sort(Map.Entry.comparingByKey((one, other) -> one.toString().compareTo(other.toString())));
        for (Map.Entry<TopicPartition, Long> entry : sorted) {
            boolean removed = entry.getValue() == null;
            if (removed || entry.getValue() > 0) {
                storeClaimsBegin(connection, entry.getKey(), entry.getValue());
            }
            try (PreparedStatement change = connection.prepareStatement(removed ? remove() : set())) {
                change.setString(1, config.consumer());
                change.setString(2, entry.getKey().topic());
                change.setInt(3, entry.getKey().partition());
                if (!removed) {
                    change.setLong(4, entry.getValue());
                }
                change.executeUpdate();
            }
        }
    }

    /**
     * An offset that is set for a new partition is where its claims begin: see {@link PartitionStarts}. A partition whose offset is removed
     * must not look new afterwards, so its claims begin at 0 unless something else is stored.
     */
    private void storeClaimsBegin(Connection connection, TopicPartition partition, Long offset) throws SQLException {

        boolean known = read(connection, partition.topic()).containsKey(partition);
        if (known == (offset == null)) {
            store(
                    connection,
                    partition,
                    PartitionStarts.CLAIMS_BEGIN,
                    new Start(offset == null ? 0 : offset, System.currentTimeMillis()));
        }
    }

    /** The rows that say where the consumer began, on this connection. */
    public PartitionStarts.Rows starts(Connection connection) {
        return new PartitionStarts.Rows() {
            @Override
            public void store(TopicPartition partition, String kind, Start start) throws SQLException {
                OffsetsTable.this.store(connection, partition, kind, start);
            }

            @Override
            public Map<TopicPartition, Start> read(String kind) throws SQLException {
                return OffsetsTable.this.read(connection, "%" + kind);
            }
        };
    }

    /** The rows whose names match a pattern for LIKE, by topic and partition. */
    private Map<TopicPartition, Start> read(Connection connection, String pattern) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(selectStarts())) {
            query.setString(1, config.consumer());
            query.setString(2, pattern);
            Map<TopicPartition, Start> starts = new HashMap<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    starts.put(
                            new TopicPartition(rows.getString(1), rows.getInt(2)),
                            new Start(rows.getLong(3), rows.getLong(4)));
                }
            }
            return starts;
        }
    }
}
