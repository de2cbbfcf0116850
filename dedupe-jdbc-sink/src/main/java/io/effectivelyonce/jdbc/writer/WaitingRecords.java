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
 * Holds the records that wait for the change of another row, such as a child whose parent row hasn't arrived. Later
 * records may overtake a record that contains a whole row and a version, because the awaited change may come later in
 * the same partition. Any other record keeps its order, so the rest of its partition waits behind it.
 *
 * <p>A record that may be overtaken <em>waits alone</em>. The writer encloses each batch in {@link #beginBatch} and
 * {@link #endBatch}, and each retry in {@link #beginRetry} and {@link #endRetry}. In between, it calls {@link #admit}
 * before each transaction, and {@link #add} for each record that has to wait.
 *
 * <p>A change may <em>omit</em> a column that its source didn't send, such as a large value that is unchanged. The
 * table would keep that value, but not if the earlier change that has it is still waiting. So this class also copies
 * such values into the later changes of a waiting row.
 */
final class WaitingRecords {
    private final InstantSource clock;
    /** Holds the waiting records, each with the time at which it began to wait. */
    private Map<PendingRecord<JdbcEvent>, Instant> waiting = new LinkedHashMap<>();

    /** Holds the records of the current retry, each with the time at which it began to wait. */
    private Map<PendingRecord<JdbcEvent>, Instant> retried = Map.of();

    private final Set<PartitionAssignment> blockedPartitions = new HashSet<>();

    /**
     * Holds the newest change of each waiting row. If the next change of that row omits a column, it takes the value
     * from here, because the table may not have the value yet.
     */
    private final Map<List<Object>, PendingRecord<JdbcEvent>> newestByRow = new HashMap<>();

    /**
     * Holds the current batch until it is merged into {@link #newestByRow}. That is put off until a row waits, so that
     * the usual batch costs nothing.
     */
    private List<PendingRecord<JdbcEvent>> unmergedBatch = List.of();

    WaitingRecords(InstantSource clock) {
        this.clock = clock;
    }

    static boolean waitsAlone(PendingRecord<JdbcEvent> record) {
        return record.event().change().mayBeOvertaken();
    }

    void beginBatch(List<PendingRecord<JdbcEvent>> records) {
        unmergedBatch = records;
        if (!newestByRow.isEmpty()) {
            fillOmittedColumnsOfBatch();
        }
    }

    /** Forgets the batch, so that its written records don't stay in memory, where the task no longer counts them. */
    void endBatch() {
        unmergedBatch = List.of();
    }

    /** Merges the batch into {@link #newestByRow}, at most once, and so fills the columns that its changes omit. */
    private void fillOmittedColumnsOfBatch() {
        unmergedBatch.stream()
                .filter(WaitingRecords::waitsAlone)
                .forEach(record -> newestByRow.merge(
                        row(record).rowId(), record, WaitingRecords::fillOmittedColumnsAndReturnNewer));
        unmergedBatch = List.of();
    }

    /**
     * Returns the newer of two records of one row. If that is {@code next}, it first takes the columns that it omits
     * from {@code last}. The record of a revoked partition doesn't count.
     */
    private static PendingRecord<JdbcEvent> fillOmittedColumnsAndReturnNewer(
            PendingRecord<JdbcEvent> last, PendingRecord<JdbcEvent> next) {
        // handOnTo returns the newer change. If that is the next one, it also fills its omitted columns.
        return last.assignment().isActive() && row(last).handOnTo(row(next)) == row(last) ? last : next;
    }

    /** Returns the row of a record that {@linkplain #waitsAlone waits alone}. */
    static RowChange row(PendingRecord<JdbcEvent> record) {
        return record.event().change().versionedRow().orElseThrow();
    }

    /** Lets a record wait. If it waits alone, the later changes of its row in this batch need its values. */
    void add(PendingRecord<JdbcEvent> record) {
        waiting.put(record, since(record));
        if (waitsAlone(record)) {
            fillOmittedColumnsOfBatch();
        } else {
            blockedPartitions.add(record.assignment());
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
        if (blockedPartitions.isEmpty()) {
            return records;
        }
        records.stream()
                .filter(record -> blockedPartitions.contains(record.assignment()))
                .forEach(this::add);
        return records.stream()
                .filter(record -> !blockedPartitions.contains(record.assignment()))
                .toList();
    }

    /** Removes all waiting records for a retry, and returns them in the order of their offsets. */
    List<PendingRecord<JdbcEvent>> beginRetry() {
        retried = waiting;
        waiting = new LinkedHashMap<>();
        blockedPartitions.clear();
        return retried.keySet().stream()
                .filter(record -> record.assignment().isActive())
                .sorted(Comparator.comparingLong(PendingRecord::offset))
                .toList();
    }

    /** Ends a retry, and returns whether fewer records wait than before it. */
    boolean endRetry() {
        boolean fewer = waiting.size() < retried.size();
        retried = Map.of();
        removeRowsThatNoLongerWait();
        return fewer;
    }

    private void removeRowsThatNoLongerWait() {
        newestByRow
                .keySet()
                .retainAll(waiting.keySet().stream()
                        .filter(WaitingRecords::waitsAlone)
                        .map(record -> row(record).rowId())
                        .collect(Collectors.toSet()));
    }

    List<PendingRecord<JdbcEvent>> all() {
        return List.copyOf(waiting.keySet());
    }

    Optional<Instant> oldest() {
        return waiting.values().stream().min(Comparator.naturalOrder());
    }
}
