package io.effectivelyonce.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides when a lasting problem is logged: at once, then once a minute, and earlier if the reason changes, but at most
 * every ten seconds. This class is thread-safe.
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
