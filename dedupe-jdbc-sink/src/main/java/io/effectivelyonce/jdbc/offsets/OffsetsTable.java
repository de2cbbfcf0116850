package io.effectivelyonce.jdbc.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database table that stores an offset for each consumer, topic and partition. All records below a row's
 * {@code next_offset} were applied, rejected or filtered.
 *
 * <p>Rows whose topic is like {@code '% (%'} hold no offset of a partition. Their topic column has the topic's name and
 * a suffix, as in {@code orders (newest)}:
 *
 * <ul>
 *   <li>Counter rows show lost commits ({@link OffsetUpdate}).
 *   <li>Two rows make up the checkpoint ({@link StoredCheckpoint}).
 *   <li>Two <em>write-once rows</em> record where the consumer began ({@link PartitionStarts}).
 *   <li>Further rows have the options with which the consumer reads the topic ({@link OptionRows}).
 *   <li>A row shows that the consumer has blocked a key in the partition ({@link #storeHold}).
 *   <li>Two rows show that it has used the claims table ({@link #storeClaimed}) and the table of deleted rows.
 * </ul>
 */
public abstract class OffsetsTable extends PluginTable {
    /** This regular expression matches the suffix that follows the topic's name in a counter row. */
    protected static final String ANY_COUNTER = OffsetUpdate.ANY_COUNTER;

    /** The suffix of the row that {@link #storeClaimed} writes. */
    public static final String CLAIMED = " (claimed)";

    private static final String HELD = " (held)";
    private static final String DELETES = " (deletes)";

    private static final Logger LOG = LoggerFactory.getLogger(OffsetsTable.class);

    protected final OffsetsConfig config;

    protected OffsetsTable(OffsetsConfig config, Database database) {
        super(
                database,
                "offsets table",
                config.table(),
                unless(config.create(), OffsetOptions.CREATE)
                        .map(reason -> reason + " (offsets.mode=none needs no table)"));
        this.config = config;
    }

    /** The columns {@code next_offset} and {@code updated_at} of a row, usually of a write-once row. */
    public record Start(long offset, long millis) {}

    /** Returns the table's columns, each as its name followed by its type. */
    protected abstract List<String> columns();

    /**
     * Inserts a write-once row unless it exists. The row's topic column holds the topic's name followed by the suffix
     * {@code suffix}.
     */
    protected abstract void store(Connection connection, TopicPartition partition, String suffix, Start start)
            throws SQLException;

    /**
     * Returns the query for the topic without its suffix, the partition, the offset and the milliseconds of rows. Its
     * parameters are the consumer and a LIKE pattern for the topic column.
     */
    protected abstract String selectStarts();

    /** Returns the statement that sets an offset. Its parameters are consumer, topic, partition and offset. */
    protected abstract String set();

    /**
     * Returns the statement that removes an offset and its counter rows. Its parameters are consumer, topic and
     * partition.
     */
    protected abstract String remove();

    @Override
    protected String loss() {
        return "has disappeared since this task wrote to it: an empty table could not show that commits were lost";
    }

    /**
     * Rejects a table whose rows a crash or a failover would lose, or that a rule or trigger changes, because such a
     * table can't show lost commits.
     */
    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        return Check.first(
                () -> layoutProblem(connection, name, columns(), "consumer", "topic", "partition")
                        .map(this::unlikeDefinition),
                () -> unlessPartitioned(connection, unreliability(connection, name, "INSERT", "UPDATE"))
                        .map(this::unlikeDefinition),
                () -> privilegeProblem(connection, name, "INSERT", "SELECT", "UPDATE"));
    }

    /**
     * Returns the sum of the consumer's stored offsets and other values, which changes whenever a task of that consumer
     * makes progress.
     */
    public String sum(Connection connection) throws SQLException {
        String sum =
                "SELECT coalesce(sum(next_offset), 0) FROM " + config.table().sql() + " WHERE consumer = ?";
        return Sql.text(connection, sum, config.consumer()).orElseThrow();
    }

    /**
     * Returns a test for whether the offsets table shows that the consumer has written before. Without an offsets table
     * the test is false.
     */
    public static Traces traces(Connection connection, Optional<OffsetsTable> table) {
        return () -> table.isPresent() && table.get().knowsConsumer(connection);
    }

    /** Returns a test for whether the offsets table shows that the consumer has ever blocked a key. */
    public static Traces tracesOfHolds(Connection connection, Optional<OffsetsTable> table) {
        return tracesOf(HELD, connection, table);
    }

    /** Returns a test for whether the offsets table shows that the consumer has ever stored an event ID. */
    public static Traces tracesOfClaims(Connection connection, Optional<OffsetsTable> table) {
        return tracesOf(CLAIMED, connection, table);
    }

    /** Returns a test for whether the offsets table shows that the consumer has ever had a table of deleted rows. */
    public static Traces tracesOfDeletes(Connection connection, Optional<OffsetsTable> table) {
        return tracesOf(DELETES, connection, table);
    }

    private static Traces tracesOf(String suffix, Connection connection, Optional<OffsetsTable> table) {
        return () -> table.isPresent()
                && table.get().exists(connection)
                && !table.get().read(connection, "%" + suffix).isEmpty();
    }

    /** Stores that the transaction claims an event, so that an empty claims table is known to have been emptied. */
    public void storeClaimed(Connection connection, TopicPartition partition) throws SQLException {
        store(connection, partition, CLAIMED, new Start(0, System.currentTimeMillis()));
    }

    /** Removes the evidence of {@link #storeClaimed}. */
    public void removeClaimed(Connection connection) throws SQLException {
        String delete = "DELETE FROM " + name.sql() + " WHERE consumer = ? AND topic LIKE ?";
        Sql.execute(connection, delete, config.consumer(), "%" + CLAIMED);
    }

    /** Stores that the table of deleted rows exists, so that its later absence is known to be a loss. */
    public void storeDeletes(Connection connection) throws SQLException {
        if (read(connection, DELETES).isEmpty()) {
            store(connection, new TopicPartition("", 0), DELETES, new Start(0, System.currentTimeMillis()));
        }
    }

    /** Returns whether the consumer has got beyond offset 0. A task stores that offset even for an empty partition. */
    public boolean showsProgress(Connection connection) throws SQLException {
        String any = "SELECT 1 FROM " + name.sql() + " WHERE consumer = ? AND next_offset > 0 LIMIT 1";
        return exists(connection)
                && Sql.text(connection, any, config.consumer()).isPresent();
    }

    /** Returns the topics in which any consumer has got beyond offset 0. */
    public List<String> topicsWithProgress(Connection connection) throws SQLException {
        String all = "SELECT DISTINCT topic FROM " + name.sql() + " WHERE next_offset > 0 AND topic NOT LIKE '% (%'";
        return exists(connection) ? Sql.texts(connection, all) : List.of();
    }

    /** Stores the first hold of a partition, so that a missing table of held records is known to be lost. */
    public void storeHold(Connection connection, TopicPartition partition, Start hold) throws SQLException {
        store(connection, partition, HELD, hold);
    }

    /** Returns whether the table exists, and has the consumer's row for each of these partitions. */
    public boolean hasRows(Connection connection, Collection<TopicPartition> partitions) throws SQLException {
        return exists(connection) && offsets(connection, partitions).keySet().containsAll(partitions);
    }

    /** Returns the consumer's offsets in these partitions. The result is empty if the table doesn't exist. */
    public Map<TopicPartition, Long> offsets(Connection connection, Collection<TopicPartition> partitions)
            throws SQLException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (exists(connection)) {
            for (TopicPartition partition : partitions) {
                Sql.text(connection, selectOffset(), config.consumer(), partition.topic(), partition.partition())
                        .ifPresent(offset -> offsets.put(partition, Long.valueOf(offset)));
            }
        }
        return offsets;
    }

    private String selectOffset() {
        return "SELECT next_offset FROM " + name.sql() + " AS held"
                + " WHERE consumer = ? AND topic = ? AND held.partition = ?";
    }

    /** Returns the topics for which the consumer has an offset. Without an offsets table there are none. */
    public static List<String> topics(Connection connection, Optional<OffsetsTable> table) throws SQLException {
        if (table.isEmpty() || !table.get().exists(connection)) {
            return List.of();
        }
        OffsetsConfig config = table.get().config;
        String all =
                "SELECT DISTINCT topic FROM " + config.table().sql() + " WHERE consumer = ? AND topic NOT LIKE '% (%'";
        return Sql.texts(connection, all, config.consumer());
    }

    /** Returns whether the table contains an offset of this consumer. */
    private boolean knowsConsumer(Connection connection) throws SQLException {
        String any = "SELECT 1 FROM " + config.table().sql() + " WHERE consumer = ? AND topic NOT LIKE '% (%' LIMIT 1";
        return exists(connection)
                && Sql.text(connection, any, config.consumer()).isPresent();
    }

    /**
     * Stores the offsets that an operator has requested, which may be lower than before. A null value removes an
     * offset. All changes are made in one transaction, which the caller ends. Does nothing if the table doesn't exist.
     *
     * <p>It also clears the checkpoint, so that a replay doesn't look like a move to another cluster. With offsets as
     * IDs or versions, the checkpoint stays.
     */
    public void alter(Connection connection, Map<TopicPartition, Long> offsets, CheckpointPolicy policy)
            throws SQLException {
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
            Start before = read(connection, partition.topic()).get(partition);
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
            // A replay may deliver records that the sink has never seen. They could contradict the checkpoint, and a
            // scan would then apply records from before the operator's offset. A sink that fails on a contradiction
            // never scans, and keeps its checkpoint, because its IDs or versions remain.
            if (policy.readsAgain()) {
                clearCheckpoint(connection, partition);
                if (!removed && before != null && entry.getValue() > before.offset()) {
                    logSkip(partition, before, entry.getValue());
                }
            }
        }
    }

    /**
     * The task can't go back to check whether this is a skip or a translation. The worker's converter would read the
     * skipped records again, and might fail on them.
     */
    private static void logSkip(TopicPartition partition, Start before, long offset) {
        LOG.info(
                "{}: the stored offset is set forward from {} to {}, so the sink skips the records in between. If the new"
                        + " offset was translated for another Kafka cluster, the sink won't notice commits that the database"
                        + " has lost. In that case follow \"Translated offsets\" in docs/runbook/another-cluster.md.",
                partition,
                before.offset(),
                offset);
    }

    private void clearCheckpoint(Connection connection, TopicPartition partition) throws SQLException {
        for (String suffix : List.of(StoredCheckpoint.NEWEST, StoredCheckpoint.UNTIL)) {
            Start found = read(connection, partition.topic() + suffix).get(partition);
            if (found != null) {
                starts(connection).lower(StoredCheckpoint.row(partition, suffix), found.offset(), 0);
            }
        }
    }

    /**
     * If an operator sets the first offset of a partition, the partition's claims begin at that offset (see
     * {@link PartitionStarts}). A partition whose offset is removed must not look new afterwards, so its claims begin
     * at 0 unless another beginning is stored.
     */
    private void storeClaimsBegin(Connection connection, TopicPartition partition, Long offset) throws SQLException {

        boolean known = read(connection, partition.topic()).containsKey(partition);
        boolean removesKnownOffset = known && offset == null;
        boolean setsFirstOffset = !known && offset != null;
        if (removesKnownOffset || setsFirstOffset) {
            store(
                    connection,
                    partition,
                    PartitionStarts.CLAIMS_BEGIN,
                    new Start(offset == null ? 0 : offset, System.currentTimeMillis()));
        }
    }

    /** Returns access through this connection to the rows that record where the consumer began in each partition. */
    public PartitionStarts.Rows starts(Connection connection) {
        return starts(connection, config.consumer());
    }

    /** Returns the same access, which reads the rows of this consumer name. It must not write those of another one. */
    PartitionStarts.Rows starts(Connection connection, String reader) {
        return new PartitionStarts.Rows() {
            @Override
            public void store(TopicPartition partition, String suffix, Start start) throws SQLException {
                OffsetsTable.this.store(connection, partition, suffix, start);
            }

            @Override
            public Map<TopicPartition, Start> read(String suffix) throws SQLException {
                return OffsetsTable.this.read(connection, reader, "%" + suffix);
            }

            @Override
            public void lower(TopicPartition row, long found, long value) throws SQLException {
                Sql.execute(
                        connection,
                        "UPDATE " + name.sql() + " AS held SET next_offset = ?"
                                + " WHERE consumer = ? AND topic = ? AND held.partition = ? AND next_offset = ?",
                        value,
                        config.consumer(),
                        row.topic(),
                        row.partition(),
                        found);
            }

            @Override
            public boolean hasRead(String topic) throws SQLException {
                String any = "SELECT 1 FROM " + name.sql()
                        + " WHERE consumer = ? AND (topic = ? OR (topic = ? AND next_offset > 0)) LIMIT 1";
                return Sql.text(connection, any, reader, topic + StoredCheckpoint.UNTIL, topic)
                        .isPresent();
            }

            @Override
            public void removeUnusedHashes() throws SQLException {
                if (privilegeProblem(connection, name, "DELETE").isEmpty()) {
                    deleteUnusedHashes(connection);
                }
            }
        };
    }

    private void deleteUnusedHashes(Connection connection) throws SQLException {
        List<String> used = read(connection, "%" + OptionRows.OPTIONS).values().stream()
                .map(row -> OptionRows.suffixOfText(row.offset()))
                .toList();
        String rows = " FROM " + name.sql() + " WHERE consumer = ? AND topic LIKE ?";
        List<String> parts = Sql.query(
                connection,
                "SELECT topic" + rows,
                row -> new String(row.getBytes(1), UTF_8),
                config.consumer(),
                "% (text %");
        for (String part : parts) {
            String suffix = part.substring(part.indexOf(' '));
            if (StoredOptions.containsHash(part) && !used.contains(suffix)) {
                Sql.execute(connection, "DELETE" + rows, config.consumer(), "%" + suffix);
            }
        }
    }

    /** Returns the consumer's stored options by topic. The result is empty if the table doesn't exist. */
    public Map<String, String> storedOptions(Connection connection) throws SQLException {
        return exists(connection) ? new OptionRows(starts(connection)).readAll() : Map.of();
    }

    /** Returns the consumer's rows whose topic column matches a LIKE pattern, by topic and partition. */
    private Map<TopicPartition, Start> read(Connection connection, String pattern) throws SQLException {
        return read(connection, config.consumer(), pattern);
    }

    private Map<TopicPartition, Start> read(Connection connection, String consumer, String pattern)
            throws SQLException {
        Map<TopicPartition, Start> starts = new HashMap<>();
        Sql.RowUser add = row -> starts.put(
                new TopicPartition(row.getString(1), row.getInt(2)), new Start(row.getLong(3), row.getLong(4)));
        Sql.forEach(connection, selectStarts(), add, consumer, pattern);
        return starts;
    }

    /**
     * Returns the numbers in a partition's rows, by the consumer name and the suffix, apart from the stored options.
     */
    Map<String, Map<String, Long>> rowsByConsumer(Connection connection, TopicPartition partition) throws SQLException {
        Map<String, Map<String, Long>> rows = new HashMap<>();
        Sql.RowUser add = row -> {
            String[] topicAndSuffix = new String(row.getBytes(2), UTF_8).split("(?= )", 2);
            String suffix = topicAndSuffix.length == 2 ? topicAndSuffix[1] : "";
            // In a LIKE pattern, the underscore of a topic's name matches any character.
            if (topicAndSuffix[0].equals(partition.topic()) && !suffix.equals(OptionRows.OPTIONS)) {
                rows.computeIfAbsent(new String(row.getBytes(1), UTF_8), consumer -> new HashMap<>())
                        .put(suffix, row.getLong(3));
            }
        };
        String select = "SELECT consumer, topic, next_offset FROM " + name.sql()
                + " AS held WHERE topic LIKE ? AND held.partition = ?";
        Sql.forEach(connection, select, add, partition.topic() + "%", partition.partition());
        return rows;
    }
}
