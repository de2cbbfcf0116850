package io.effectivelyonce.jdbc.writer;

import java.time.Duration;

/**
 * Recognises a backlog by the polls that deliver it, since Connect doesn't tell a task its lag: full polls follow each other without a
 * pause. A task that keeps up gets small polls, or large ones with pauses between them. Times are nanoseconds of a monotonic clock.
 */
final class BacklogDetector {
    /** Most of the 500 records that a consumer's poll returns by default. */
    private static final int FULL_POLL = 400;

    /** A shorter run of polls may be one transaction of the source. */
    private static final int FEWEST_RECORDS = 2_000;

    private static final long LONGEST_PAUSE = Duration.ofMillis(250).toNanos();

    /** The next poll is expected within this many times the average distance of the polls so far. */
    private static final int MOST_INTERVALS = 3;

    private long records;
    private long polls;
    private long first;
    private long latest;
    private boolean latestWasFull;

    /** The rest of a fetch makes a small poll in a backlog too, so only a second small one ends it. */
    void polled(int size, long now) {
        boolean full = size >= FULL_POLL;
        if (polls == 0 || now - latest > LONGEST_PAUSE || !(full || latestWasFull)) {
            records = 0;
            polls = 0;
            first = now;
        }
        records += size;
        polls++;
        latest = now;
        latestWasFull = full;
    }

    /** How much longer it is worth waiting for the next poll; zero if there is no backlog. */
    Duration untilNextPoll(long now) {
        if (records < FEWEST_RECORDS) {
            return Duration.ZERO;
        }
        long expected = Math.min(LONGEST_PAUSE, MOST_INTERVALS * (latest - first) / polls);
        return Duration.ofNanos(Math.max(0, latest + expected - now));
    }
}
