package io.effectivelyonce.sink;

/**
 * The result of writing one record, reported when the server has confirmed or rejected it, or when the writer defers
 * it.
 *
 * @param <E> what a record is converted to
 */
public sealed interface WriteResult<E> {

    PendingRecord<E> entry();

    /**
     * The record has one of the outcomes applied, duplicate, stale or filtered.
     *
     * @param remark what the CLI prints beside the outcome; usually empty
     */
    record Done<E>(PendingRecord<E> entry, Outcome outcome, String remark) implements WriteResult<E> {
        public Done(PendingRecord<E> entry, Outcome outcome) {
            this(entry, outcome, "");
        }

        public Done {
            if (outcome == Outcome.REJECTED) {
                throw new IllegalArgumentException("a writer reports an error; only the dead letter report rejects");
            }
        }
    }

    /**
     * The record is invalid. The writer reports this only after the transaction with the other records of its batch has
     * been committed.
     */
    record Rejected<E>(PendingRecord<E> entry, RecordException error) implements WriteResult<E> {}

    /** The record is still a dead letter from an earlier delivery, so it is neither reported nor counted again. */
    record RejectedBefore<E>(PendingRecord<E> entry) implements WriteResult<E> {}

    /**
     * The record was not written, and is removed from memory. The writer must keep an earlier record of the partition
     * pending, and later report {@link ReadAgain} for that earlier record.
     */
    record Dropped<E>(PendingRecord<E> entry) implements WriteResult<E> {}

    /**
     * The record was not written. Its partition is delivered again from the offset that may be committed, as after a
     * restart.
     */
    record ReadAgain<E>(PendingRecord<E> entry) implements WriteResult<E> {}
}
