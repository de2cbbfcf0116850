package io.effectivelyonce.jdbc.writer;

/**
 * Limits the size of one writer's batches after a rejection. A failed batch is wasted work, so batches then start
 * small, and grow by what has been committed.
 */
final class BatchSizeLimit {
    private static final int MAX_AFTER_REJECTION = 100;

    /** Where bad records are dense, a batch after a rejection is only this many times as long as their distance. */
    private static final int DISTANCES_PER_BATCH = 8;

    private int limit = Integer.MAX_VALUE;
    private long committedSinceRejection = MAX_AFTER_REJECTION;

    /** Returns how many records the next batch may have. */
    int limit() {
        return limit;
    }

    void committed(int records) {
        limit += Math.min(records, Integer.MAX_VALUE - limit);
        committedSinceRejection += records;
    }

    void rejected() {
        limit = (int) Math.min(MAX_AFTER_REJECTION, 1 + DISTANCES_PER_BATCH * committedSinceRejection);
        committedSinceRejection = 0;
    }
}
