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

/** The offsets that a transaction writes and checks, and the table's previous offsets. */
public final class OffsetUpdates {

    private final JdbcOffsetStore<?> store;
    private List<OffsetUpdate> updates;
    private boolean mayStopEarly;
    private Map<TopicPartition, Row> previous = Map.of();

    /**
     * A previous row of the table.
     *
     * @param updated when it was written, in seconds since 1970
     */
    public record Row(long next, long updated) {}

    OffsetUpdates(JdbcOffsetStore<?> store, List<OffsetUpdate> updates) {
        this.store = store;
        this.updates = updates;
    }

    /** The rows by name, each with the value to write; empty if it is only checked. All tasks get them in the same order. */
    public Map<TopicPartition, OptionalLong> rows() {
        Map<TopicPartition, OptionalLong> rows =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        updates.forEach(update -> rows.put(update.row(), update.next()));
        return rows;
    }

    /** Reads the table's previous rows: topic, partition, offset, and the time in seconds since 1970. */
    public void read(ResultSet rows) throws SQLException {
        Map<TopicPartition, Row> found = new HashMap<>();
        while (rows.next()) {
            found.put(new TopicPartition(rows.getString(1), rows.getInt(2)), new Row(rows.getLong(3), rows.getLong(4)));
        }
        setPrevious(found);
    }

    /** Takes the table's previous rows, by their names. */
    public void setPrevious(Map<TopicPartition, Row> rows) {
        previous = rows;
    }

    /** Whether the table still contains all committed offsets. If not, the transaction must not be committed. */
    public boolean verify() {
        return store.verify(this);
    }

    /**
     * Whether the table would show the loss of this transaction. If not, it must not be committed.
     *
     * @param fresh supplies the new events; called only if they matter
     */
    public boolean showLoss(Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        return store.showsLoss(this, fresh);
    }

    /** A row gets this offset at most, unless the server's loop has committed that many events. */
    public record Bound(TopicPartition row, long offset, int commits) {}

    /**
     * What the rows get, however far the server's loop gets: no partition's offset passes a record that the loop has not reached.
     *
     * @param commits for each record, how many events the loop must commit to reach it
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

    /** Says that the rows may get lower offsets than planned, which matters to {@link #showLoss}. */
    public void mayStopEarly() {
        mayStopEarly = true;
    }

    /** Returns whether the transaction is certain to write a higher value than the row had. */
    boolean surelyRaises(OffsetUpdate update) {
        return !mayStopEarly
                && update.next().isPresent()
                && update.next().getAsLong() > before(update).orElse(-1);
    }

    /** Lowers the offsets to those that were written by a loop that did not reach these records. */
    public void stopBefore(List<? extends PendingRecord<?>> unreached) {
        Map<PartitionAssignment, Long> firsts = new HashMap<>();
        unreached.forEach(record -> firsts.merge(record.assignment(), record.offset(), Math::min));
        updates = updates.stream()
                .map(update -> update.atMost(firsts.getOrDefault(update.assignment(), Long.MAX_VALUE)))
                .toList();
    }

    /** The row in which the server's loop stores how far it has got in a partition, for a sink without claims. */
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

    /** The partitions whose row this transaction has made, each with the offset at which the task began to read it. */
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

    /** A time by which the table was past this record's offset; empty if it wasn't before this transaction. */
    public Optional<Instant> passedBy(PendingRecord<?> record) {
        Row row = previous.get(record.assignment().partition());
        return row != null && row.updated() > 0 && record.offset() < row.next()
                ? Optional.of(Instant.ofEpochSecond(row.updated()))
                : Optional.empty();
    }
}
