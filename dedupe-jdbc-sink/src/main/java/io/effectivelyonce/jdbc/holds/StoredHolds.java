package io.effectivelyonce.jdbc.holds;

import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.jdbc.holds.HeldRow.State;
import io.effectivelyonce.jdbc.holds.HeldRows.Lookup;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.HeldRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/** Lets the CLI read and release the held records of one consumer. */
public final class StoredHolds implements HeldRecords {
    private final HeldRecordsTable table;
    private final OnDemandConnection database;
    private final Function<SinkRecord, Optional<String>> eventIds;

    /** Only a yes is remembered, because a task may create the table at any time. */
    private boolean isReadable;

    public StoredHolds(
            HeldRecordsTable table, OnDemandConnection database, Function<SinkRecord, Optional<String>> eventIds) {
        this.table = table;
        this.database = database;
        this.eventIds = eventIds;
    }

    private boolean isReadable(Connection connection) throws SQLException {
        isReadable = isReadable || table.isReadable(connection);
        return isReadable;
    }

    @Override
    public List<HeldRecord> open() {
        return database.run("reading the " + table, connection -> {
            if (!isReadable(connection)) {
                return List.of();
            }
            HeldRows rows = table.rows(connection);
            List<HeldRow> notClosed = rows.notClosed();
            Set<HeldRow> released = new HashSet<>(rows.released(notClosed));
            return notClosed.stream()
                    .filter(row -> !released.contains(row))
                    .map(StoredHolds::recordOf)
                    .toList();
        });
    }

    private static HeldRecord recordOf(HeldRow row) {
        return new HeldRecord(
                row.key(),
                row.position(),
                row.partition(),
                row.offset(),
                row.eventId(),
                row.state() == State.WAITING,
                Instant.ofEpochMilli(row.heldAt()));
    }

    @Override
    public void close(HeldRecord record) {
        change(rows -> close(rows, rowsOf(List.of(record), rows)));
    }

    @Override
    public void removeApplied(List<HeldRecord> records) {
        change(rows -> rows.delete(rows.released(rowsOf(records, rows))));
    }

    @Override
    public void close(SinkRecord record) {
        int partition = record.originalKafkaPartition();
        long offset = record.originalKafkaOffset();
        Optional<String> id = eventIds.apply(record);
        HeldKey.of(record)
                .ifPresent(heldKey -> change(rows -> {
                    Lookup lookup = new Lookup(heldKey, 0, offset, offset);
                    KeyRows key = new KeyRows(lookup, rows.find(List.of(lookup)));
                    List<HeldRow> own = key.at(partition, offset);
                    if (own.isEmpty() && rows.claimed(id.stream().toList()).isEmpty()) {
                        rows.insert(List.of(key.add(partition, offset, id, State.CLOSED, System.currentTimeMillis())));
                    }
                    close(rows, own);
                }));
    }

    /** A row with a claim is deleted, because the claim already shows that its record holds nothing. */
    private static void close(HeldRows rows, List<HeldRow> own) throws SQLException {
        List<HeldRow> released = rows.released(own);
        rows.delete(released);
        for (HeldRow row : own) {
            if (!released.contains(row)) {
                rows.setState(row, State.CLOSED);
            }
        }
    }

    @Override
    public void markRejected(HeldRecord record) {
        change(rows -> {
            for (HeldRow row : rowsOf(List.of(record), rows)) {
                rows.setState(row, State.REJECTED);
            }
        });
    }

    /** Reads the current rows of these records, with one lookup for each key. */
    private static List<HeldRow> rowsOf(List<HeldRecord> records, HeldRows rows) throws SQLException {
        record Place(HeldKey key, int partition, long offset) {}
        Set<Place> places = records.stream()
                .map(record -> new Place(record.key(), record.partition(), record.offset()))
                .collect(Collectors.toSet());
        List<Lookup> lookups = new ArrayList<>();
        places.stream()
                .collect(Collectors.groupingBy(Place::key, Collectors.summarizingLong(Place::offset)))
                .forEach((key, offsets) -> lookups.add(new Lookup(key, 0, offsets.getMin(), offsets.getMax())));
        return rows.find(lookups).stream()
                .distinct()
                .filter(row -> places.contains(new Place(row.key(), row.partition(), row.offset())))
                .toList();
    }

    /** A change must be idempotent. */
    private interface Change {
        void make(HeldRows rows) throws SQLException;
    }

    /** A task also deletes released rows, and may lock them in another order. So a deadlock is retried once. */
    private void change(Change change) {
        database.run("changing the " + table, connection -> {
            if (isReadable(connection)) {
                try {
                    change.make(table.rows(connection));
                } catch (SQLException e) {
                    if (!table.isDeadlock(e)) {
                        throw e;
                    }
                    change.make(table.rows(connection));
                }
            }
            return null;
        });
    }
}
