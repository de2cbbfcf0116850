package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PartitionProgress;
import io.effectivelyonce.sink.PendingRecord;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;

/** The progress of one partition, and how much of it the database has confirmed. */
final class StoredPartition<E> {
    private final PartitionAssignment assignment;

    /** Records that are not committed, in offset order. An invalid one stays until the task reports its outcome. */
    private final ArrayDeque<PendingRecord<E>> pending = new ArrayDeque<>();

    private long begin;
    /** The upper limit of the safe offset, even when no records are pending. */
    private long bound;

    private long confirmed = -1;

    /** The last offset in the partition's row that was confirmed to this task. */
    private long inRow = -1;

    /** The offset in the row when an event below it was new, or 0 once a record was overtaken; -1 if no marker is needed. */
    private long rowAbove = -1;

    private long marker = -1;
    private boolean rewinding;

    StoredPartition(PartitionAssignment assignment, long begin) {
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

    /** Whether the confirmed offset is below the one that is safe once these records are committed, or the marker has to rise. */
    boolean hasUpdate(List<PendingRecord<E>> records) {
        return safeAfter(records) > confirmed || (rowAbove >= 0 && !records.isEmpty());
    }

    void useMarker() {
        rowAbove = Math.max(rowAbove, 0);
    }

    /** The rows that a transaction with these records writes: the partition's if its offset increases, and the marker if needed. */
    List<OffsetUpdate> write(List<PendingRecord<E>> records) {
        long safe = safeAfter(records);
        OptionalLong next = OptionalLong.of(safe);
        OffsetUpdate row = new OffsetUpdate(assignment, begin, next, orEmpty(inRow), next, false);
        if (rowAbove < 0) {
            return List.of(row);
        }
        OptionalLong nextMarker = OptionalLong.of(Math.max(marker + 1, System.currentTimeMillis()));
        OffsetUpdate markerRow = new OffsetUpdate(assignment, begin, nextMarker, orEmpty(marker), next, true);
        return safe > rowAbove || rowAbove == 0 ? List.of(markerRow, row) : List.of(markerRow);
    }

    /** The row that a transaction checks if it writes nothing for this partition. */
    OffsetUpdate check() {
        boolean hasMarker = marker >= 0;
        return new OffsetUpdate(
                assignment,
                begin,
                OptionalLong.empty(),
                orEmpty(hasMarker ? marker : inRow),
                OptionalLong.empty(),
                hasMarker);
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

    /** Whether the row of the partition, not a marker, shows everything that was confirmed to this task. */
    boolean alwaysInRow() {
        return rowAbove < 0;
    }

    /** Called after the update was committed. */
    void committed(OffsetUpdate update) {
        confirmed = Math.max(confirmed, update.safe().orElse(-1));
        if (update.isMarker()) {
            marker = Math.max(marker, update.next().orElse(-1));
        } else {
            inRow = Math.max(inRow, update.next().orElse(-1));
        }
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
