package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * Determines from the offsets table which offsets of a partition may have been written as row versions. It works in the
 * current transaction.
 */
public final class WrittenOffsets {
    /** The row has the offset of the first record that the consumer has found to be stale although it was new. */
    private static final String MOVED_KEY = " (moved key)";

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Connection connection;
    private final OffsetsTable table;

    public WrittenOffsets(Connection connection, OffsetsTable table) {
        this.connection = connection;
        this.table = table;
    }

    /**
     * What the table says of this consumer.
     *
     * @param unwrittenFrom the consumer has written no record from this offset on
     * @param storedUntil the consumer has written the records below this offset, and perhaps some more
     * @param movedKey where the consumer has failed on a key that has moved to the partition
     */
    public record Own(long unwrittenFrom, long storedUntil, OptionalLong movedKey) {}

    public Own ofConsumer(TopicPartition partition) throws SQLException {
        Map<String, Long> rows =
                table.rowsByConsumer(connection, partition).getOrDefault(table.config.consumer(), Map.of());
        Long moved = rows.get(MOVED_KEY);
        return new Own(
                unwrittenFrom(rows), storedUntil(rows), moved == null ? OptionalLong.empty() : OptionalLong.of(moved));
    }

    /**
     * Returns the offset from which no other consumer name has written the partition with offsets as versions. Such a
     * name may be an earlier one of this sink, or belong to a second sink of the same tables.
     */
    public long ofOtherConsumers(TopicPartition partition) throws SQLException {
        long highest = 0;
        for (Map.Entry<String, Map<String, Long>> other :
                table.rowsByConsumer(connection, partition).entrySet()) {
            // Only a sink with offsets as its IDs or versions stores a first record.
            if (!other.getKey().equals(table.config.consumer())
                    && other.getValue().containsKey(PartitionStarts.FIRST_RECORD)
                    && mayHaveOffsetsAsVersions(other.getKey(), partition.topic())) {
                highest = Math.max(highest, unwrittenFrom(other.getValue()));
            }
        }
        return highest;
    }

    /** Releases before 0.17.0 have stored no options. */
    private boolean mayHaveOffsetsAsVersions(String consumer, String topic) throws SQLException {
        return new OptionRows(table.starts(connection, consumer))
                .read(topic)
                .map(text -> StoredOptions.valueIn(text, TableModeOptions.VERSION_FROM)
                        .equals(Optional.of("offset")))
                .orElse(true);
    }

    /**
     * The counter row of a writer or a loop shows that records were written ahead of the stored offset, by an unknown
     * distance. An operator can set that offset back, which only the checkpoint shows. A partition that has had no
     * record yet has an offset, but neither a checkpoint nor a first record.
     */
    private static long unwrittenFrom(Map<String, Long> rows) {
        boolean hasWrittenAhead = rows.keySet().stream()
                .anyMatch(suffix -> suffix.startsWith(" (writer ") || suffix.startsWith(" (loop "));
        boolean lacksCheckpoint =
                rows.containsKey(PartitionStarts.FIRST_RECORD) && !rows.containsKey(StoredCheckpoint.UNTIL);
        return hasWrittenAhead || lacksCheckpoint ? UNKNOWN : storedUntil(rows);
    }

    private static long storedUntil(Map<String, Long> rows) {
        return Math.max(rows.getOrDefault(StoredCheckpoint.UNTIL, 0L), rows.getOrDefault("", 0L));
    }

    /** Returns whether a task of this consumer has failed on a moved key in any partition of the topic. */
    public boolean hasMovedKey(String topic) throws SQLException {
        return table.starts(connection).read(MOVED_KEY).keySet().stream()
                .anyMatch(partition -> partition.topic().equals(topic));
    }

    /** Remembers a moved key, so that the next task fails too, whatever other writers commit meanwhile. */
    public void storeMovedKey(TopicPartition partition, long offset, long millis) throws SQLException {
        table.store(connection, partition, MOVED_KEY, new Start(offset, millis));
    }
}
