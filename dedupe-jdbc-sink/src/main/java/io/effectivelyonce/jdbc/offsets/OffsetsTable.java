package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.OwnTable;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The offsets table has a row for each consumer, topic and partition. All records below its {@code next_offset} were applied, rejected or filtered. */
public abstract class OffsetsTable extends OwnTable {
    /** A regular expression for what follows the topic's name in the row of a marker. */
    protected static final String ANY_MARKER = OffsetUpdate.ANY_MARKER;

    protected final OffsetsConfig config;

    protected OffsetsTable(OffsetsConfig config, Database database) {
        super(
                database,
                "offsets table",
                config.table(),
                unless(config.create(), OffsetOptions.CREATE)
                        .map(refusal -> refusal + " (offsets.mode=none needs no table)"));
        this.config = config;
    }

    /** The offset and the time of a row that is written once: see {@link PartitionStarts}. */
    public record Start(long offset, long millis) {}

    /** The columns with their types. */
    protected abstract List<String> columns();

    /** Inserts a row unless it exists. Its name is the topic's, followed by the kind. */
    protected abstract void store(Connection connection, TopicPartition partition, String kind, Start start)
            throws SQLException;

    /** The query for topic, partition, offset and milliseconds of such rows. It takes the consumer and a pattern for LIKE. */
    protected abstract String selectStarts();

    /** The statement that sets an offset. It takes consumer, topic, partition and offset. */
    protected abstract String set();

    /** The statement that removes an offset and its markers. It takes consumer, topic and partition. */
    protected abstract String remove();

    @Override
    protected String loss() {
        return "has disappeared since this task wrote to it: an empty table could not show that commits were lost."
                + " Restore it under this name, or restart the task to create a new one";
    }

    /** Lost commits can't be detected if a crash or a failover loses the rows, or if a rule or trigger changes them. */
    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        return Check.first(
                () -> layoutProblem(connection, name, columns(), "consumer", "topic", "partition")
                        .map(this::unlikeDefinition),
                () -> unlessPartitioned(connection, unreliability(connection, name, "INSERT", "UPDATE"))
                        .map(this::unlikeDefinition),
                () -> privilegeProblem(connection, name, "INSERT", "SELECT", "UPDATE"));
    }

    /** The sum of the consumer's offsets and markers. */
    public String sum(Connection connection) throws SQLException {
        String sum =
                "SELECT coalesce(sum(next_offset), 0) FROM " + config.table().sql() + " WHERE consumer = ?";
        return Sql.text(connection, sum, config.consumer()).orElseThrow();
    }

    /** Whether the offsets table shows that the consumer has written before; it doesn't without such a table. */
    public static Traces traces(Connection connection, Optional<OffsetsTable> table) {
        return () -> table.isPresent() && table.get().knowsConsumer(connection);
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
            TopicPartition partition = entry.getKey();
            if (removed) {
                Sql.execute(connection, remove(), config.consumer(), partition.topic(), partition.partition());
            } else {
                Sql.execute(
                        connection,
                        set(),
                        config.consumer(),
                        partition.topic(),
                        partition.partition(),
                        entry.getValue());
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
        Map<TopicPartition, Start> starts = new HashMap<>();
        Sql.RowUser add = row -> starts.put(
                new TopicPartition(row.getString(1), row.getInt(2)), new Start(row.getLong(3), row.getLong(4)));
        Sql.forEach(connection, selectStarts(), add, config.consumer(), pattern);
        return starts;
    }
}
