package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Records where a consumer began in each partition. The offsets table has two kinds of rows for that, under names that
 * no topic can have. They are written once and survive a reset of offsets:
 *
 * <ul>
 *   <li>{@code TOPIC (claims begin)}: the first offset that the consumer read, and when. Another sink may have applied
 *       the records below. Without this row, the claims cover the whole partition.
 *   <li>{@code TOPIC (first record)}: the offset and the timestamp of one record, by which a recreated topic is
 *       detected.
 * </ul>
 *
 * <p>Only the first transaction with records of an assignment reads these rows. Each writer has one instance, and calls
 * {@link #storeClaimsBegin} and {@link #refresh} in each transaction, and {@link #committed} after it.
 */
public final class PartitionStarts {
    static final String CLAIMS_BEGIN = " (claims begin)";
    static final String FIRST_RECORD = " (first record)";

    /**
     * The allowance for differing clocks is generous, because an old record that is mistaken for one of a recreated
     * topic is applied twice.
     */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Later timestamps are not stored, because Kafka accepts times that a database doesn't. */
    private static final long LATEST = Instant.parse("9999-01-01T00:00:00Z").toEpochMilli();

    private final boolean storesFirstRecords;
    /** The assignments for which a committed transaction has read the rows. */
    private final Set<PartitionAssignment> assignmentsRead = new HashSet<>();
    /** The assignments for which the current transaction reads the rows. */
    private final Set<PartitionAssignment> assignmentsBeingRead = new HashSet<>();

    private Map<TopicPartition, Start> claimsBegin = Map.of();
    private Map<TopicPartition, Start> firstRecords = Map.of();

    /**
     * Reads and writes the write-once rows in a database. The {@code suffix} follows the topic's name in a row, and
     * says which kind of row it is.
     */
    public interface Rows {
        /** Inserts a row unless it exists. */
        void store(TopicPartition partition, String suffix, Start start) throws SQLException;

        Map<TopicPartition, Start> read(String suffix) throws SQLException;

        /** Sets the number of any row of the table, unless another writer has changed it from {@code found}. */
        void lower(TopicPartition row, long found, long value) throws SQLException;

        /**
         * Returns whether the topic has a checkpoint or an offset above zero. A replay doesn't remove the checkpoint.
         */
        default boolean hasRead(String topic) throws SQLException {
            return true;
        }

        /** Deletes the {@link OptionRows} with a hash of secrets that no topic refers to, if the role may delete. */
        default void removeUnusedHashes() throws SQLException {}
    }

    public PartitionStarts(boolean storesFirstRecords) {
        this.storesFirstRecords = storesFirstRecords;
    }

    /**
     * Returns an instance that has read where the claims begin in each partition, and that writes nothing. The table
     * doesn't have to exist, because a task creates it with its first transaction.
     */
    public static PartitionStarts stored(Connection connection, OffsetsTable table) throws SQLException {
        PartitionStarts starts = new PartitionStarts(false);
        if (table.exists(connection)) {
            starts.claimsBegin = table.starts(connection).read(CLAIMS_BEGIN);
        }
        return starts;
    }

    /**
     * Stores the offset at which the claims begin, for each partition whose first offset this transaction has written.
     */
    public void storeClaimsBegin(Rows rows, OffsetUpdates offsets, long millis) throws SQLException {
        for (Map.Entry<TopicPartition, Long> begin : offsets.newPartitions().entrySet()) {
            if (begin.getValue() > 0) {
                rows.store(begin.getKey(), CLAIMS_BEGIN, new Start(begin.getValue(), millis));
            }
        }
    }

    /**
     * Reads the rows from the database if one of the records is the first since its partition was assigned. Returns
     * whether the rows were read.
     */
    public boolean refresh(Rows rows, List<? extends PendingRecord<?>> records) throws SQLException {
        assignmentsBeingRead.clear();
        // The partitions are sorted, so that all writers lock the rows in the same order.
        SortedMap<String, PendingRecord<?>> firsts = new TreeMap<>();
        PartitionAssignment last = null;
        for (PendingRecord<?> record : records) {
            if (record.assignment() != last
                    && !assignmentsRead.contains(record.assignment())
                    && assignmentsBeingRead.add(record.assignment())) {
                firsts.put(record.assignment().partition().toString(), record);
            }
            last = record.assignment();
        }
        if (firsts.isEmpty()) {
            return false;
        }
        if (storesFirstRecords) {
            storeFirstRecords(rows, firsts.values());
            firstRecords = rows.read(FIRST_RECORD);
        }
        claimsBegin = rows.read(CLAIMS_BEGIN);
        claimsBegin.values().removeIf(start -> start.offset() == 0);
        return true;
    }

    /** Must be called when the transaction of the last {@link #refresh} has been committed. */
    public void committed() {
        if (assignmentsRead.addAll(assignmentsBeingRead)) {
            assignmentsRead.removeIf(assignment -> !assignment.isActive());
        }
    }

    /**
     * Returns the topics that the consumer has read. The result is empty unless the first record of each partition is
     * stored.
     */
    public Stream<String> topics() {
        return firstRecords.keySet().stream().map(TopicPartition::topic).distinct();
    }

    /**
     * Returns whether the claims of some partition begin after offset 0, so that earlier records may have been applied
     * without a claim.
     */
    public boolean hasLateClaims() {
        return !claimsBegin.isEmpty();
    }

    /**
     * Returns where and when the partition's claims begin if the record lies before that offset. A record that was
     * created after the claims began belongs to a recreated topic, and yields no result. The timestamp of a dead letter
     * queue doesn't show when a record was created.
     */
    public Optional<Start> claimsBeginAfter(SinkRecord record) {
        Start begin = claimsBegin.get(new TopicPartition(record.originalTopic(), record.originalKafkaPartition()));
        boolean before = begin != null
                && record.originalKafkaOffset() < begin.offset()
                && (record.timestamp() == null
                        || record instanceof RestampedRecord
                        || record.timestamp() <= begin.millis() + CLOCK_SKEW.toMillis());
        return before ? Optional.of(begin) : Optional.empty();
    }

    /**
     * Returns the offset and the timestamp of the partition's stored first record as a checkpoint, if the given record
     * has the same offset. Otherwise the list is empty.
     */
    public List<OffsetCheckpoint> firstRecordCheckpoint(PendingRecord<?> record) {
        Start first = firstRecords.get(record.assignment().partition());
        // Half a second is tolerated, because a table that was created by hand may round times to seconds.
        return first != null && first.offset() == record.offset()
                ? List.of(OffsetCheckpoint.ofRecord(first.offset(), first.millis(), 500))
                : List.of();
    }

    private static void storeFirstRecords(Rows rows, Collection<PendingRecord<?>> firsts) throws SQLException {
        for (PendingRecord<?> first : firsts) {
            Long timestamp = first.record().timestamp();
            if (timestamp != null && timestamp < LATEST) {
                rows.store(first.assignment().partition(), FIRST_RECORD, new Start(first.offset(), timestamp));
            }
        }
    }
}
