package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * The rows of the offsets table that one transaction writes and checks, together with the values that those rows had
 * before. This class holds the data, and {@link JdbcOffsetStore}, which outlives the transaction, evaluates it.
 *
 * <p>A row holds one number. Its name is a {@link TopicPartition} whose topic may have a suffix, so variables of that
 * type are called {@code row} or {@code partition}. For example, a partition of {@code orders} has these rows:
 *
 * <ul>
 *   <li>{@code orders} has the next offset to read. If it is lower than this task has committed, commits were lost.
 *   <li>{@code orders (writer 1)} is a counter row ({@link OffsetUpdate}).
 *   <li>{@code orders (read until)} and {@code orders (newest)} are the {@link StoredCheckpoint}.
 * </ul>
 *
 * <p>One writer's thread uses an instance, and calls it in this order. The steps in brackets are for the commit loop,
 * which may stop before a batch's last event.
 *
 * <ol>
 *   <li>{@link #rows} tells the first statement what to write, and {@link #read} takes the values that it has found.
 *   <li>{@link #requireEstablishedRows} and {@link #verify} check those values.
 *   <li>[{@link #mayStopEarly()} announces the loop.]
 *   <li>{@link #ensureLossWouldShow} follows when the new events are known.
 *   <li>[{@link #bounds} tells the loop what to store, and {@link #stopBefore} follows the loop.]
 * </ol>
 *
 * <p>Writes only raise rows. So if step 2 finds the offsets of another topic, a separate transaction has to
 * {@link #lower} them.
 */
public final class OffsetUpdates {

    /** With this value in its row "read until", a checkpoint covers no offset. */
    private static final long NO_CHECKPOINT = 0;

    /** As {@link Bound#commits}, this makes a limit apply however many events are committed. */
    private static final int ALWAYS = Integer.MAX_VALUE;

    private final JdbcOffsetStore<?> store;
    /** The checkpoints that the transaction stores together with the offsets. */
    private final Map<TopicPartition, ReadPosition> newCheckpoints;
    /** How often the store had lowered rows when this transaction was planned. */
    private final int loweringsWhenPlanned;
    /** The rows that must exist, because the task has seen them for longer than a failover could undo. */
    private final List<TopicPartition> establishedRows;
    /**
     * The offset to which each partition's row is to be lowered. {@link #verify} fills this map, which is sorted so
     * that all writers lock the rows in the same order.
     */
    private final Map<PartitionAssignment, Long> offsetsToLower = new TreeMap<>(
            Comparator.comparing(assignment -> assignment.partition().toString()));
    /** Caches the results of {@link #checkpointsBeforeTransaction}, which is called for each record. */
    private final Map<TopicPartition, List<OffsetCheckpoint>> storedCheckpoints = new HashMap<>();
    /** The planned rows: those with the partitions' offsets, and the counter rows ({@link OffsetUpdate}). */
    private List<OffsetUpdate> updates;

    private boolean mayStopEarly;
    /**
     * The rows as the transaction has found them. It is empty before {@link #read}, and lacks the rows that don't
     * exist.
     */
    private Map<TopicPartition, Row> previous = Map.of();

    /**
     * The content of a row before the transaction.
     *
     * @param next the row's offset or other value
     * @param updated the time at which the row was written, in milliseconds since 1970
     */
    public record Row(long next, long updated) {}

    /** What the writer must do with its transaction after a check of the rows. */
    public enum Decision {
        CONTINUE,
        /** Roll back, and write the records again unless their partition is rewound. */
        REPEAT,
        /** Roll back, {@link #lower} the offsets of another topic of the same name, and then repeat. */
        LOWER_ROWS;

        /** Returns the decision that satisfies both checks, which is the later constant. */
        Decision and(Decision other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    OffsetUpdates(
            JdbcOffsetStore<?> store,
            List<OffsetUpdate> updates,
            Map<TopicPartition, ReadPosition> newCheckpoints,
            int loweringsWhenPlanned) {
        this.newCheckpoints = newCheckpoints;
        this.loweringsWhenPlanned = loweringsWhenPlanned;
        this.store = store;
        this.updates = updates;
        this.establishedRows = store.requiredRows(assignments());
    }

    /**
     * Returns the value to write for each row, which is empty if the row is only checked. The rows are sorted, so that
     * all tasks lock them in the same order.
     */
    public Map<TopicPartition, OptionalLong> rows() {
        Map<TopicPartition, OptionalLong> rows =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        // The rows that are only checked come first, so that a value to write replaces the empty one.
        establishedRows.forEach(row -> rows.put(row, OptionalLong.empty()));
        if (store.hasCheckpoints()) {
            for (PartitionAssignment assignment : assignments()) {
                StoredCheckpoint.SUFFIXES.forEach(
                        suffix -> rows.put(StoredCheckpoint.row(assignment.partition(), suffix), OptionalLong.empty()));
            }
        }
        newCheckpoints.forEach((partition, position) -> StoredCheckpoint.values(partition, position)
                .forEach((row, value) -> rows.put(row, OptionalLong.of(value))));
        updates.forEach(update -> rows.put(update.row(), update.next()));
        return rows;
    }

    /**
     * Reads the previous content of the rows from a result with topic, partition, offset, and the time in milliseconds
     * since 1970.
     */
    public void read(ResultSet rows) throws SQLException {
        Map<TopicPartition, Row> found = new HashMap<>();
        while (rows.next()) {
            found.put(new TopicPartition(rows.getString(1), rows.getInt(2)), new Row(rows.getLong(3), rows.getLong(4)));
        }
        setPrevious(found);
    }

    /** Sets the content that the rows had before the transaction. */
    public void setPrevious(Map<TopicPartition, Row> rows) {
        previous = rows;
    }

    /**
     * Rejects the transaction if a row is gone that no failover would have lost. The events' changes may still be in
     * the database then, so the rewind of {@link #verify} could apply them twice.
     */
    public void requireEstablishedRows() throws DatabaseException {
        List<TopicPartition> gone = establishedRows.stream()
                .filter(row -> !previous.containsKey(row))
                .toList();
        if (!gone.isEmpty()) {
            throw DatabaseException.lostState("the sink's own rows for " + gone + " are gone from its offsets table");
        }
    }

    /**
     * Looks for lost commits and for another topic of the same name in the previous rows, and requests the rewinds that
     * they call for.
     */
    public Decision verify() {
        return store.verify(this);
    }

    /** Called during {@link #verify} for each partition that makes it return {@link Decision#LOWER_ROWS}. */
    void planLowering(PartitionAssignment assignment, long offset) {
        offsetsToLower.put(assignment, offset);
    }

    /**
     * Lowers the rows of another topic of the same name. The caller must commit that without events, and then call
     * {@link #lowered}.
     */
    public void lower(PartitionStarts.Rows rows) throws SQLException {
        for (Map.Entry<PartitionAssignment, Long> each : offsetsToLower.entrySet()) {
            TopicPartition partition = each.getKey().partition();
            StoredCheckpoint found = storedCheckpoint(partition);
            long foundOffset = found.offset().next();
            long foundReadUntil = found.until().next();
            // Each call has the row, the value that it must still have, and its new value.
            rows.lower(partition, foundOffset, Math.min(foundOffset, each.getValue()));
            rows.lower(StoredCheckpoint.row(partition, StoredCheckpoint.UNTIL), foundReadUntil, NO_CHECKPOINT);
        }
    }

    /**
     * Returns false if another transaction has lowered rows since this one was planned. This one may then have read
     * their old values, and must be repeated.
     */
    public boolean isCurrent() {
        return loweringsWhenPlanned == store.timesLowered();
    }

    /** Reports that {@link #lower} was committed. No transaction that was planned before is current afterwards. */
    public void lowered() {
        store.lowered(offsetsToLower.keySet());
    }

    /** Returns updates without any rows, with which the transaction of {@link #lower} begins. */
    public OffsetUpdates withoutRows() {
        return new OffsetUpdates(store, List.of(), Map.of(), loweringsWhenPlanned);
    }

    /**
     * Makes sure that the offsets table would reveal it if a failover lost this transaction. It wouldn't if a row is
     * already above new events, as after a topic was recreated. The transaction is then repeated with a counter row,
     * whose value increases with each transaction.
     *
     * @param newEvents supplies the new events; it is called only if a stored offset is ahead of this task
     */
    public Decision ensureLossWouldShow(Supplier<? extends List<? extends PendingRecord<?>>> newEvents) {
        return store.ensureLossWouldShow(this, newEvents);
    }

    /**
     * An upper limit for a stored offset, which applies unless the server-side commit loop has committed at least
     * {@code commits} events.
     */
    public record Bound(TopicPartition row, long offset, int commits) {}

    /**
     * Returns the limits that keep each stored offset below the first record that the server-side commit loop has not
     * reached.
     *
     * <p>For example, with new events at offsets 10 and 11 and the planned offset 12, the row is limited to 10 unless
     * one event is committed, to 11 unless two are, and always to 12.
     *
     * @param commitsNeeded for each record, how many events the loop must commit before the stored offset may pass it;
     *     a record with 0 needs no limit
     */
    public List<Bound> bounds(List<? extends PendingRecord<?>> records, int[] commitsNeeded) {
        Map<TopicPartition, OptionalLong> rows = rows();
        List<Bound> bounds = new ArrayList<>();
        rows.forEach((row, next) -> next.ifPresent(value -> bounds.add(new Bound(row, value, ALWAYS))));
        for (int i = 0; i < records.size(); i++) {
            PendingRecord<?> record = records.get(i);
            TopicPartition partition = record.assignment().partition();
            int needed = commitsNeeded[i];
            if (needed > 0 && writesOffsetOf(partition, rows)) {
                bounds.add(new Bound(partition, record.offset(), needed));
            }
            if (needed > 0 && newCheckpoints.containsKey(partition)) {
                checkpointRowsBefore(record).forEach((row, value) -> bounds.add(new Bound(row, value, needed)));
            }
        }
        return bounds;
    }

    /** The row with a partition's offset has no suffix, so the partition itself is its name. */
    private static boolean writesOffsetOf(TopicPartition partition, Map<TopicPartition, OptionalLong> rows) {
        return rows.getOrDefault(partition, OptionalLong.empty()).isPresent();
    }

    /** Returns the values of the checkpoint's two rows for what the task had read just before this record. */
    private static Map<TopicPartition, Long> checkpointRowsBefore(PendingRecord<?> record) {
        return StoredCheckpoint.values(record.assignment().partition(), record.readBefore());
    }

    /**
     * Records that the server-side commit loop may stop early and store lower offsets than planned, which
     * {@link #ensureLossWouldShow} must allow for.
     */
    public void mayStopEarly() {
        mayStopEarly = true;
    }

    /** Returns whether the transaction is certain to write a higher value than the row had before. */
    boolean isCertainToRaiseRow(OffsetUpdate update) {
        return !mayStopEarly
                && update.next().isPresent()
                && update.next().getAsLong() > before(update).orElse(-1);
    }

    /**
     * Reduces the planned offsets to those that the server-side commit loop has stored when it stopped before these
     * records.
     */
    public void stopBefore(List<? extends PendingRecord<?>> unreached) {
        Map<PartitionAssignment, Long> firsts = new HashMap<>();
        unreached.forEach(record -> firsts.merge(record.assignment(), record.offset(), Math::min));
        updates = updates.stream()
                .map(update -> update.atMost(firsts.getOrDefault(update.assignment(), Long.MAX_VALUE)))
                .toList();
    }

    /**
     * Returns the name of the row in which the server-side commit loop counts the events that it has committed in a
     * partition, for a sink without claims.
     */
    public static TopicPartition loopCounterRow(TopicPartition partition, int writer) {
        return new TopicPartition(partition.topic() + " (loop " + (writer + 1) + ")", partition.partition());
    }

    List<OffsetUpdate> all() {
        return updates;
    }

    OptionalLong before(OffsetUpdate update) {
        return before(update.row());
    }

    OptionalLong before(TopicPartition row) {
        Row found = previous.get(row);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found.next());
    }

    /**
     * Returns the partitions whose row this transaction has created, each with the offset at which the task began to
     * read the partition.
     */
    Map<TopicPartition, Long> newPartitions() {
        Map<TopicPartition, Long> begins = new HashMap<>();
        for (OffsetUpdate update : updates) {
            if (!update.isCounterRow()
                    && update.next().isPresent()
                    && before(update).isEmpty()) {
                begins.put(update.row(), update.begin());
            }
        }
        return begins;
    }

    List<PartitionAssignment> assignments() {
        return updates.stream().map(OffsetUpdate::assignment).distinct().toList();
    }

    StoredCheckpoint storedCheckpoint(TopicPartition partition) {
        return StoredCheckpoint.in(previous, partition);
    }

    /** Returns whether the sink had read beyond this record before the transaction, so that it is being replayed. */
    public boolean wasReadBefore(PendingRecord<?> record) {
        return record.offset()
                < storedCheckpoint(record.assignment().partition()).highestOffset();
    }

    /** Returns the checkpoints that the record's partition had before the transaction. */
    public List<OffsetCheckpoint> checkpointsBeforeTransaction(PendingRecord<?> record) {
        return storedCheckpoints.computeIfAbsent(
                record.assignment().partition(),
                partition -> storedCheckpoint(partition).checkpoints());
    }
}
