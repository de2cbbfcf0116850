package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the records of one assignment that no transaction has committed, and derives the offset that may be stored.
 */
final class UncommittedRecords<E> {

    /** The records are in offset order. An invalid record stays until the task reports its outcome. */
    private final ArrayDeque<PendingRecord<E>> pending = new ArrayDeque<>();

    /** The offsets that the task's thread has last reported for this assignment. */
    private AssignmentOffsets taskOffsets;

    UncommittedRecords(AssignmentOffsets taskOffsets) {
        this.taskOffsets = taskOffsets;
    }

    AssignmentOffsets taskOffsets() {
        return taskOffsets;
    }

    void add(PendingRecord<E> record) {
        pending.add(record);
    }

    void update(AssignmentOffsets taskOffsets) {
        this.taskOffsets = taskOffsets;
        while (!pending.isEmpty() && pending.getFirst().offset() < taskOffsets.safe()) {
            pending.removeFirst();
        }
    }

    /** Returns the offset that may be stored together with these records, which must be in offset order. */
    long safeAfter(List<PendingRecord<E>> records) {
        return firstPendingAfter(records).map(PendingRecord::offset).orElse(taskOffsets.held());
    }

    private Optional<PendingRecord<E>> firstPendingAfter(List<PendingRecord<E>> records) {
        Iterator<PendingRecord<E>> done = records.iterator();
        for (PendingRecord<E> record : pending) {
            if (!done.hasNext() || done.next() != record) {
                return record.offset() < taskOffsets.held() ? Optional.of(record) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Returns the position that belongs to the offset {@link #safeAfter}. */
    ReadPosition positionAfter(List<PendingRecord<E>> records) {
        return firstPendingAfter(records).map(PendingRecord::readBefore).orElse(taskOffsets.read());
    }

    /**
     * Returns the last known position up to an offset. Filtered records are never pending, so that may be the position
     * {@code first}, after the assignment's first record.
     */
    ReadPosition positionUpTo(long last, ReadPosition first) {
        if (taskOffsets.read().offset() <= last) {
            return taskOffsets.read();
        }
        ReadPosition known = first;
        for (PendingRecord<E> record : pending) {
            if (record.offset() > last) {
                return record.readBefore().offset() > last ? known : record.readBefore();
            }
            known = record.readBefore().after(record.record());
        }
        return known;
    }

    /** Stops tracking committed records. The list is in offset order, and usually holds the oldest pending records. */
    void removeCommitted(List<PendingRecord<E>> records) {
        ArrayDeque<PendingRecord<E>> stillPending = new ArrayDeque<>();
        for (PendingRecord<E> record : records) {
            while (!pending.isEmpty() && pending.getFirst().offset() < record.offset()) {
                stillPending.addLast(pending.removeFirst());
            }
            if (pending.peekFirst() == record) {
                pending.removeFirst();
            }
        }
        while (!stillPending.isEmpty()) {
            pending.addFirst(stillPending.removeLast());
        }
    }
}
