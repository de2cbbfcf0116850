package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Holds the records that wait for the change of another row. Later records may overtake a record that has a whole row
 * and a version, because the awaited change may come later in the same partition. Any other record keeps its order, so
 * the rest of its partition waits behind it.
 */
final class WaitingRecords {
    private final InstantSource clock;
    private Map<PendingRecord<JdbcEvent>, Instant> waiting = new LinkedHashMap<>();

    /** Holds the records of the current retry, each with the time at which it began to wait. */
    private Map<PendingRecord<JdbcEvent>, Instant> retried = Map.of();

    private final Set<PartitionAssignment> blocked = new HashSet<>();

    /**
     * Holds the newest change of each waiting row. If the next change of that row omits a column, it takes the value
     * from here, because the table may not have the value yet.
     */
    private final Map<List<Object>, PendingRecord<JdbcEvent>> newest = new HashMap<>();

    private List<PendingRecord<JdbcEvent>> batch = List.of();

    WaitingRecords(InstantSource clock) {
        this.clock = clock;
    }

    static boolean waitsAlone(PendingRecord<JdbcEvent> record) {
        return record.event().change().mayBeOvertaken();
    }

    void beginBatch(List<PendingRecord<JdbcEvent>> records) {
        batch = records;
        if (!newest.isEmpty()) {
            passOnValues();
        }
    }

    /** Forgets the batch, whose written records no longer count against the limits of the task. */
    void endBatch() {
        batch = List.of();
    }

    private void passOnValues() {
        batch.stream()
                .filter(WaitingRecords::waitsAlone)
                .forEach(record -> newest.merge(
                        row(record).rowId(),
                        record,
                        (last, next) ->
                                last.assignment().isActive() && row(last).handOnTo(row(next)) == row(last)
                                        ? last
                                        : next));
        batch = List.of();
    }

    /** Returns the row of a record that {@linkplain #waitsAlone waits alone}. */
    static RowChange row(PendingRecord<JdbcEvent> record) {
        return record.event().change().versionedRow().orElseThrow();
    }

    void add(PendingRecord<JdbcEvent> record) {
        waiting.put(record, since(record));
        if (waitsAlone(record)) {
            passOnValues();
        } else {
            blocked.add(record.assignment());
        }
    }

    /** Returns when the record began to wait, or the current time if it hasn't waited before. */
    Instant since(PendingRecord<JdbcEvent> record) {
        return retried.getOrDefault(record, waiting.getOrDefault(record, clock.instant()));
    }

    /** Removes these records, none of which may block its partition. */
    void remove(List<PendingRecord<JdbcEvent>> records) {
        records.forEach(waiting::remove);
    }

    boolean isRetried(PendingRecord<JdbcEvent> record) {
        return retried.containsKey(record);
    }

    /** Sets aside the records of partitions that a waiting record blocks, and returns the remaining records. */
    List<PendingRecord<JdbcEvent>> admit(List<PendingRecord<JdbcEvent>> records) {
        if (blocked.isEmpty()) {
            return records;
        }
        records.stream().filter(record -> blocked.contains(record.assignment())).forEach(this::add);
        return records.stream()
                .filter(record -> !blocked.contains(record.assignment()))
                .toList();
    }

    /** Removes all waiting records for a retry, and returns them in the order of their offsets. */
    List<PendingRecord<JdbcEvent>> beginRetry() {
        retried = waiting;
        waiting = new LinkedHashMap<>();
        blocked.clear();
        return retried.keySet().stream()
                .filter(record -> record.assignment().isActive())
                .sorted(Comparator.comparingLong(PendingRecord::offset))
                .toList();
    }

    /** Ends a retry, and returns whether fewer records wait than before it. */
    boolean endRetry() {
        boolean fewer = waiting.size() < retried.size();
        retried = Map.of();
        newest.keySet()
                .retainAll(waiting.keySet().stream()
                        .filter(WaitingRecords::waitsAlone)
                        .map(record -> row(record).rowId())
                        .collect(Collectors.toSet()));
        return fewer;
    }

    List<PendingRecord<JdbcEvent>> all() {
        return List.copyOf(waiting.keySet());
    }

    Optional<Instant> oldest() {
        return waiting.values().stream().min(Comparator.naturalOrder());
    }
}
