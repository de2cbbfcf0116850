package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PartitionProgress;
import io.effectivelyonce.sink.PendingRecord;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** The progress of one partition, and how much of it the database has confirmed. */
final class StoredPartition<E> {
    private static final String OWN_ROW = "";

    private final PartitionAssignment assignment;
    private final InstantSource clock;

    /** Records that are not committed, in offset order. An invalid one stays until the task reports its outcome. */
    private final ArrayDeque<PendingRecord<E>> pending = new ArrayDeque<>();

    private long begin;
    /** The upper limit of the safe offset, even when no records are pending. */
    private long bound;

    private long confirmed = -1;

    /** The last value of each row that was confirmed to this task, by its suffix; -1 for none. */
    private final Map<String, Long> inRows = new TreeMap<>(Map.of(OWN_ROW, -1L));

    /** For each marker, the values that this task has tried to write since the last one that was confirmed. */
    private final Map<String, Set<Long>> unconfirmed = new HashMap<>();

    /** The highest value that this task has given to a marker or seen in one. */
    private long highestMarker;

    /** The offset in the row when an event below it was new; -1 if there was none. */
    private long rowAbove = -1;

    private boolean rewinding;

    StoredPartition(PartitionAssignment assignment, long begin, InstantSource clock) {
        this.clock = clock;
        this.assignment = assignment;
        this.begin = begin;
        this.bound = begin;
    }

    void add(PendingRecord<E> record) {
        pending.add(record);
    }

    void update(PartitionProgress progress) {
        begin = progress.begin();
        bound = Math.min(progress.held(), progress.next());
        while (!pending.isEmpty() && pending.getFirst().offset() < progress.safe()) {
            pending.removeFirst();
        }
    }

    /** The offset below which all records are processed once these, in offset order, are committed. */
    long safeAfter(List<PendingRecord<E>> records) {
        Iterator<PendingRecord<E>> done = records.iterator();
        for (PendingRecord<E> record : pending) {
            if (!done.hasNext() || done.next() != record) {
                return Math.min(bound, record.offset());
            }
        }
        return bound;
    }

    /** Whether a transaction with these records has to raise the offset or a marker. */
    boolean hasUpdate(List<PendingRecord<E>> records) {
        return !records.isEmpty() || safeAfter(records) > confirmed;
    }

    /**
     * The rows that a transaction with these records writes: the partition's if its offset increases, and the marker if needed. It checks
     * the other markers, so that no offset is stored which covers a lost commit.
     */
    List<OffsetUpdate> write(List<PendingRecord<E>> records) {
        OptionalLong safe = OptionalLong.of(safeAfter(records));
        Map<String, OffsetUpdate> rows = checks();
        if (safe.getAsLong() > rowAbove) {
            rows.put(OWN_ROW, row(OWN_ROW, safe, safe));
        }
        if (rowAbove >= 0) {
            rows.put(OffsetUpdate.MARKER, raised(OffsetUpdate.MARKER, safe));
        } else if (!records.isEmpty() && records.get(records.size() - 1).offset() >= safe.getAsLong()) {
            rows.put(OffsetUpdate.markerOf(0), raised(OffsetUpdate.markerOf(0), safe));
        }
        return List.copyOf(rows.values());
    }

    /** The rows of a transaction that raises only this marker. */
    List<OffsetUpdate> mark(String marker) {
        Map<String, OffsetUpdate> rows = checks();
        rows.put(marker, raised(marker, OptionalLong.empty()));
        return List.copyOf(rows.values());
    }

    /** The rows that a transaction checks if it writes nothing for this partition. */
    List<OffsetUpdate> check() {
        return List.copyOf(checks().values());
    }

    private Map<String, OffsetUpdate> checks() {
        Map<String, OffsetUpdate> rows = new TreeMap<>();
        inRows.keySet().forEach(suffix -> rows.put(suffix, row(suffix, OptionalLong.empty(), OptionalLong.empty())));
        return rows;
    }

    private OffsetUpdate raised(String marker, OptionalLong safe) {
        highestMarker = Math.max(highestMarker + 1, clock.millis());
        unconfirmed.computeIfAbsent(marker, first -> new HashSet<>()).add(highestMarker);
        return row(marker, OptionalLong.of(highestMarker), safe);
    }

    /** Whether the update raises its marker from this value. The clock of an earlier owner may have been ahead; the next update then does. */
    boolean raises(OffsetUpdate marker, long before) {
        highestMarker = Math.max(highestMarker, before);
        return marker.next().orElse(Long.MAX_VALUE) > before;
    }

    /** Whether another task has raised the marker to this value since this one did. */
    boolean isOverwritten(OffsetUpdate marker, long value) {
        return value > inRows.get(marker.suffix())
                && !unconfirmed.getOrDefault(marker.suffix(), Set.of()).contains(value);
    }

    private OffsetUpdate row(String suffix, OptionalLong next, OptionalLong safe) {
        return new OffsetUpdate(assignment, begin, next, orEmpty(inRows.getOrDefault(suffix, -1L)), safe, suffix);
    }

    private static OptionalLong orEmpty(long number) {
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /** Called when an event is new although the partition's row has this higher offset. */
    void setRowAbove(long row) {
        rowAbove = row;
    }

    /** Whether the offset is higher than the one given to {@link #setRowAbove}. */
    boolean isAboveKnown(long row) {
        return row > rowAbove;
    }

    /** Whether the row of the partition has had every offset that was confirmed to this task. */
    boolean alwaysInRow() {
        return rowAbove < 0;
    }

    /** Called after the update was committed. */
    void committed(OffsetUpdate update) {
        confirmed = Math.max(confirmed, update.safe().orElse(-1));
        unconfirmed.remove(update.suffix());
        inRows.merge(update.suffix(), update.next().orElse(-1), Math::max);
    }

    /** Removes committed records, which are in offset order and usually the first ones. */
    void removeCommitted(List<PendingRecord<E>> records) {
        ArrayDeque<PendingRecord<E>> passed = new ArrayDeque<>();
        for (PendingRecord<E> record : records) {
            while (!pending.isEmpty() && pending.getFirst().offset() < record.offset()) {
                passed.addLast(pending.removeFirst());
            }
            if (pending.peekFirst() == record) {
                pending.removeFirst();
            }
        }
        while (!passed.isEmpty()) {
            pending.addFirst(passed.removeLast());
        }
    }

    /** The offset that the database has confirmed; empty before the first time. */
    OptionalLong confirmed() {
        return confirmed < 0 ? OptionalLong.empty() : OptionalLong.of(confirmed);
    }

    void rewind() {
        rewinding = true;
    }

    boolean isRewinding() {
        return rewinding;
    }

    PartitionAssignment assignment() {
        return assignment;
    }

    long begin() {
        return begin;
    }
}
