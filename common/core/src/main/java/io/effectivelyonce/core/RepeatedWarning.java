package io.effectivelyonce.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Throttles the warnings about a persistent problem. The problem is logged immediately and then once a minute. If the
 * reason changes, it is logged sooner, but at most every ten seconds. This class is thread-safe.
 */
public final class RepeatedWarning {
    private static final Duration AGAIN = Duration.ofMinutes(1);
    private static final Duration OTHER = Duration.ofSeconds(10);

    private final InstantSource clock;
    private Instant next = Instant.MIN;
    private Instant nextOther = Instant.MIN;
    private String reason = "";

    public RepeatedWarning(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns whether the caller should log the problem now. If so, the interval until the next warning begins. */
    public synchronized boolean isDue(String newReason) {
        Instant time = clock.instant();
        if (time.isBefore(newReason.equals(reason) ? next : nextOther)) {
            return false;
        }
        reason = newReason;
        next = time.plus(AGAIN);
        nextOther = time.plus(OTHER);
        return true;
    }

    /** Resets the interval when the problem has ended, so that the next problem is logged at once. */
    public synchronized void over() {
        next = Instant.MIN;
        nextOther = Instant.MIN;
    }
}
