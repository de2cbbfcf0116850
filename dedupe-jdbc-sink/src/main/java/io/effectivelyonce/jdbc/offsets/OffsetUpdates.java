package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** The rows of the offsets table that one transaction writes and checks, together with the values that those rows had before. */
public final class OffsetUpdates {

    private final JdbcOffsetStore<?> store;
    private List<OffsetUpdate> updates;
    private boolean mayStopEarly;
    private Map<TopicPartition, Row> previous = Map.of();

    /**
     * The content of a row before the transaction.
     *
     * @param updated the time at which the row was written, in seconds since 1970
     */
    public record Row(long next, long updated) {}

    OffsetUpdates(JdbcOffsetStore<?> store, List<OffsetUpdate> updates) {
        this.store = store;
        this.updates = updates;
    }

    /**
     * Returns the value to write for each row, which is empty if the row is only checked. The rows are sorted, so that all tasks lock them
     * in the same order.
     */
    public Map<TopicPartition, OptionalLong> rows() {
        Map<TopicPartition, OptionalLong> rows =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        updates.forEach(update -> rows.put(update.row(), update.next()));
        return rows;
    }

    /** Reads the previous content of the rows from a result with topic, partition, offset, and the time in seconds since 1970. */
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

    /** Returns whether the offsets table still contains all committed offsets. If it doesn't, the transaction must not be committed. */
    public boolean verify() {
        return store.verify(this);
    }

    /**
     * Returns whether the offsets table would reveal it if a failover lost this transaction. If it wouldn't, the transaction must not be
     * committed.
     *
     * @param fresh supplies the new events; it is called only if a stored offset is ahead of this task
     */
    public boolean checkLossWouldShow(Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        return store.checkLossWouldShow(this, fresh);
    }

    /** An upper limit for a stored offset, which applies unless the server-side commit loop has committed at least {@code commits} events. */
    public record Bound(TopicPartition row, long offset, int commits) {}

    /**
     * Returns the limits that keep each stored offset from passing a record that the server-side commit loop has not reached.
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
        }
        return bounds;
    }

    /** Notes that the server-side commit loop may stop early and store lower offsets than planned, which {@link #checkLossWouldShow} must allow for. */
    public void mayStopEarly() {
        mayStopEarly = true;
    }

    /** Returns whether the transaction is certain to write a higher value than the row had before. */
    boolean surelyRaises(OffsetUpdate update) {
        return !mayStopEarly
                && update.next().isPresent()
                && update.next().getAsLong() > before(update).orElse(-1);
    }

    /** Lowers the planned offsets to those that the server-side commit loop has stored when it stopped before these records. */
    public void stopBefore(List<? extends PendingRecord<?>> unreached) {
        Map<PartitionAssignment, Long> firsts = new HashMap<>();
        unreached.forEach(record -> firsts.merge(record.assignment(), record.offset(), Math::min));
        updates = updates.stream()
                .map(update -> update.atMost(firsts.getOrDefault(update.assignment(), Long.MAX_VALUE)))
                .toList();
    }

    /** Returns the name of the row in which the server-side commit loop stores its progress in a partition, for a sink without claims. */
    public static TopicPartition progressRow(TopicPartition partition, int writer) {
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

    /** Returns the partitions whose row this transaction has created, each with the offset at which the task began to read the partition. */
    Map<TopicPartition, Long> newPartitions() {
        Map<TopicPartition, Long> begins = new HashMap<>();
        for (OffsetUpdate update : updates) {
            if (!update.isMarker()
                    && update.next().isPresent()
                    && before(update).isEmpty()) {
                begins.put(update.row(), update.begin());
            }
        }
        return begins;
    }

    /** Returns the time of the previously stored offset if that offset was already past this record, and otherwise nothing. */
    public Optional<Instant> passedBy(PendingRecord<?> record) {
        Row row = previous.get(record.assignment().partition());
        return row != null && row.updated() > 0 && record.offset() < row.next()
                ? Optional.of(Instant.ofEpochSecond(row.updated()))
                : Optional.empty();
    }
}
