package io.effectivelyonce.source;

import java.time.Duration;

/**
 * Chooses the pause after a poll that has found no backlog. Polls become slow while a long transaction keeps the
 * database from removing old versions of published rows, and at the usual interval they would keep a session busy.
 *
 * <p>Only the time that the server spends searching an empty outbox lengthens the pause. A poll that waits for the
 * network costs the server nothing, and a poll that publishes rows is necessary.
 */
final class PollPause {
    /** Slow searches take at most a fifth of the time, up to the longest pause. */
    private static final int TIMES_THE_SEARCH = 4;

    /** Well below the time after which {@link StallWatcher} takes a task without a poll for stalled. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /** A user who has shortened the interval gets shorter pauses too. */
    private static final int MAX_INTERVALS = 80;

    private final Duration interval;
    private final Duration longest;
    private Duration previous = Duration.ZERO;

    PollPause(Duration interval) {
        this.interval = interval;
        this.longest = shorter(interval.multipliedBy(MAX_INTERVALS), MAX_PAUSE);
    }

    /**
     * The shorter of the last two searches counts, so that one that has waited for a lock delays nothing.
     *
     * @param took the time of the whole poll
     * @param emptySearch the part of that time in which the server searched without finding a row
     */
    Duration after(Duration took, Duration emptySearch) {
        Duration forSlowPolls = shorter(shorter(emptySearch, previous).multipliedBy(TIMES_THE_SEARCH), longest);
        previous = emptySearch;
        Duration restOfInterval = interval.minus(took);
        return restOfInterval.compareTo(forSlowPolls) > 0 ? restOfInterval : forSlowPolls;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
