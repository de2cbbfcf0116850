package io.effectivelyonce.jdbc.writer;

import java.time.Duration;

/**
 * Detects whether the task has a backlog, because Connect doesn't tell a task its lag. In a backlog, full polls follow
 * each other without a pause. A task that keeps up gets small polls, or large ones with pauses between them. Times are
 * nanoseconds of a monotonic clock.
 */
final class BacklogDetector {
    /** A poll counts as full if it has most of the 500 records that a consumer returns by default. */
    private static final int FULL_POLL = 400;

    /** Fewer records than this may be one large transaction of the source, and not a backlog. */
    private static final int MIN_RECORDS = 2_000;

    private static final long MAX_PAUSE = Duration.ofMillis(250).toNanos();

    /** The next poll is expected within this many times the average interval between the polls so far. */
    private static final int MAX_INTERVALS = 3;

    private long records;
    private long polls;
    private long first;
    private long latest;
    private boolean latestWasFull;

    /**
     * Records a poll. The last records of a fetch make a small poll even in a backlog, so only a second small poll ends
     * the backlog.
     */
    void polled(int size, long now) {
        boolean full = size >= FULL_POLL;
        if (polls == 0 || now - latest > MAX_PAUSE || !(full || latestWasFull)) {
            records = 0;
            polls = 0;
            first = now;
        }
        records += size;
        polls++;
        latest = now;
        latestWasFull = full;
    }

    /** Returns how much longer the writer should wait for the next poll, or zero if the task has no backlog. */
    Duration untilNextPoll(long now) {
        if (records < MIN_RECORDS) {
            return Duration.ZERO;
        }
        long expected = Math.min(MAX_PAUSE, MAX_INTERVALS * (latest - first) / polls);
        return Duration.ofNanos(Math.max(0, latest + expected - now));
    }
}
