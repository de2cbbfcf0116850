package io.effectivelyonce.sink;

/**
 * The result of writing one record, reported when the server has confirmed or rejected it.
 *
 * @param <E> what a record is converted to
 */
public sealed interface WriteResult<E> {

    PendingRecord<E> entry();

    /** {@link Outcome#APPLIED}, {@link Outcome#DUPLICATE}, {@link Outcome#STALE} or {@link Outcome#FILTERED}. */
    record Done<E>(PendingRecord<E> entry, Outcome outcome) implements WriteResult<E> {
        public Done {
            if (outcome == Outcome.REJECTED) {
                throw new IllegalArgumentException("a writer reports an error; only the dead letter report rejects");
            }
        }
    }

    /** The record is invalid. Reported only after the transaction with the other records of its batch has been committed. */
    record Rejected<E>(PendingRecord<E> entry, RecordException error) implements WriteResult<E> {}
}
