package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetMark;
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
 * before.
 */
public final class OffsetUpdates {

    private final JdbcOffsetStore<?> store;
    private final Map<TopicPartition, ReadPosition> positions;
    private final int generation;
    private final List<TopicPartition> required;
    private final Map<PartitionAssignment, Long> toLower = new TreeMap<>(
            Comparator.comparing(assignment -> assignment.partition().toString()));
    private final Map<TopicPartition, List<OffsetMark>> marks = new HashMap<>();
    private List<OffsetUpdate> updates;
    private boolean mayStopEarly;
    private Map<TopicPartition, Row> previous = Map.of();

    /**
     * The content of a row before the transaction.
     *
     * @param updated the time at which the row was written, in milliseconds since 1970
     */
    public record Row(long next, long updated) {}

    /** What the writer must do with its transaction after a check of the rows. */
    public enum Decision {
        CONTINUE,
        /** Roll back, and write the records again unless their partition is rewound. */
        REPEAT,
        /** Roll back, {@link #lower} the offsets of another log, and then repeat. */
        LOWER_ROWS;

        /** Returns the decision that satisfies both checks. */
        Decision and(Decision other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    OffsetUpdates(
            JdbcOffsetStore<?> store,
            List<OffsetUpdate> updates,
            Map<TopicPartition, ReadPosition> positions,
            int generation) {
        this.positions = positions;
        this.generation = generation;
        this.store = store;
        this.updates = updates;
        this.required = store.requiredRows(assignments());
    }

    /**
     * Returns the value to write for each row, which is empty if the row is only checked. The rows are sorted, so that
     * all tasks lock them in the same order.
     */
    public Map<TopicPartition, OptionalLong> rows() {
        Map<TopicPartition, OptionalLong> rows =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        required.forEach(row -> rows.put(row, OptionalLong.empty()));
        if (store.hasMarks()) {
            for (PartitionAssignment assignment : assignments()) {
                StoredCheckpoint.SUFFIXES.forEach(
                        suffix -> rows.put(StoredCheckpoint.row(assignment.partition(), suffix), OptionalLong.empty()));
            }
        }
        positions.forEach((partition, position) -> StoredCheckpoint.values(partition, position)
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
     * Refuses the transaction if a row is gone that no failover would have lost. The events may still have their
     * effects then, so the rewind of {@link #verify} could apply them twice.
     */
    public void requireEstablishedRows() throws DatabaseException {
        List<TopicPartition> gone =
                required.stream().filter(row -> !previous.containsKey(row)).toList();
        if (!gone.isEmpty()) {
            throw DatabaseException.lostState("the sink's own rows for " + gone + " are gone from its offsets table");
        }
    }

    /** Looks for lost commits and for another log in the previous rows, and requests the rewinds that they call for. */
    public Decision verify() {
        return store.verify(this);
    }

    void planLowering(PartitionAssignment assignment, long offset) {
        toLower.put(assignment, offset);
    }

    /** Lowers the rows of another log. The caller must commit that without events, and then call {@link #lowered}. */
    public void lower(PartitionStarts.Rows rows) throws SQLException {
        for (Map.Entry<PartitionAssignment, Long> each : toLower.entrySet()) {
            TopicPartition partition = each.getKey().partition();
            StoredCheckpoint found = storedMark(partition);
            rows.lower(partition, found.offset().next(), Math.min(found.offset().next(), each.getValue()));
            rows.lower(
                    StoredCheckpoint.row(partition, StoredCheckpoint.UNTIL),
                    found.until().next(),
                    0);
        }
    }

    /** Returns false if another transaction has lowered rows since this one was planned. */
    public boolean isCurrent() {
        return generation == store.generation();
    }

    public void lowered() {
        store.lowered(toLower.keySet());
    }

    /** Returns updates without any rows, with which the transaction of {@link #lower} begins. */
    public OffsetUpdates withoutRows() {
        return new OffsetUpdates(store, List.of(), Map.of(), generation);
    }

    /**
     * Makes sure that the offsets table would reveal it if a failover lost this transaction. It wouldn't if a row is
     * already above new events, as after a topic was recreated. The transaction is then repeated with a counter.
     *
     * @param fresh supplies the new events; it is called only if a stored offset is ahead of this task
     */
    public Decision ensureLossWouldShow(Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        return store.ensureLossWouldShow(this, fresh);
    }

    /**
     * An upper limit for a stored offset, which applies unless the server-side commit loop has committed at least
     * {@code commits} events.
     */
    public record Bound(TopicPartition row, long offset, int commits) {}

    /**
     * Returns the limits that keep each stored offset from passing a record that the server-side commit loop has not
     * reached.
     *
     * @param commits for each record, how many events the loop must commit to reach that record
     */
    public List<Bound> bounds(List<? extends PendingRecord<?>> records, int[] commits) {
        Map<TopicPartition, OptionalLong> rows = rows();
        List<Bound> bounds = new ArrayList<>();
        rows.forEach((row, next) -> next.ifPresent(value -> bounds.add(new Bound(row, value, Integer.MAX_VALUE))));
        for (int i = 0; i < records.size(); i++) {
            TopicPartition row = records.get(i).assignment().partition();
            if (commits[i] > 0 && rows.getOrDefault(row, OptionalLong.empty()).isPresent()) {
                bounds.add(new Bound(row, records.get(i).offset(), commits[i]));
            }
            if (commits[i] > 0 && positions.containsKey(row)) {
                int needed = commits[i];
                StoredCheckpoint.values(row, records.get(i).readBefore())
                        .forEach((name, value) -> bounds.add(new Bound(name, value, needed)));
            }
        }
        return bounds;
    }

    /**
     * Notes that the server-side commit loop may stop early and store lower offsets than planned, which
     * {@link #ensureLossWouldShow} must allow for.
     */
    public void mayStopEarly() {
        mayStopEarly = true;
    }

    /** Returns whether the transaction is certain to write a higher value than the row had before. */
    boolean surelyRaises(OffsetUpdate update) {
        return !mayStopEarly
                && update.next().isPresent()
                && update.next().getAsLong() > before(update).orElse(-1);
    }

    /**
     * Lowers the planned offsets to those that the server-side commit loop has stored when it stopped before these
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
     * Returns the name of the row in which the server-side commit loop stores its progress in a partition, for a sink
     * without claims.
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

    OptionalLong before(TopicPartition name) {
        Row row = previous.get(name);
        return row == null ? OptionalLong.empty() : OptionalLong.of(row.next());
    }

    /**
     * Returns the partitions whose row this transaction has created, each with the offset at which the task began to
     * read the partition.
     */
    Map<TopicPartition, Long> newPartitions() {
        Map<TopicPartition, Long> begins = new HashMap<>();
        for (OffsetUpdate update : updates) {
            if (!update.isCounter()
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

    StoredCheckpoint storedMark(TopicPartition partition) {
        return StoredCheckpoint.in(previous, partition);
    }

    /** Returns the marks that the record's partition had before the transaction. */
    public List<OffsetMark> checkpointsBeforeTransaction(PendingRecord<?> record) {
        return marks.computeIfAbsent(
                record.assignment().partition(),
                partition -> storedMark(partition).marks());
    }
}
