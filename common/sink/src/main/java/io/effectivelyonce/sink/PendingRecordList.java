package io.effectivelyonce.sink;

/**
 * A linked list of pending records in the order of delivery. The links are stored in the records themselves, so
 * removal, which happens for every record, is fast and allocates nothing.
 */
final class PendingRecordList<E> {
    private PendingRecord<E> first;
    private PendingRecord<E> last;

    void add(PendingRecord<E> pending) {
        pending.isListed = true;
        pending.before = last;
        if (last == null) {
            first = pending;
        } else {
            last.after = pending;
        }
        last = pending;
    }

    /** Removes a record that is in the list. */
    void remove(PendingRecord<E> pending) {
        if (pending.before == null) {
            first = pending.after;
        } else {
            pending.before.after = pending.after;
        }
        if (pending.after == null) {
            last = pending.before;
        } else {
            pending.after.before = pending.before;
        }
        pending.isListed = false;
        pending.before = null;
        pending.after = null;
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Returns the oldest record, or null if the list is empty. */
    PendingRecord<E> first() {
        return first;
    }
}
