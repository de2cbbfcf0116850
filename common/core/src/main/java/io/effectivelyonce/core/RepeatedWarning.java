package io.effectivelyonce.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides when a lasting problem is logged: at once, then once a minute, and earlier if the reason changes, but at most every ten seconds.
 * Thread-safe.
 */
public final class RepeatedWarning {
    private static final Duration AGAIN = Duration.ofMinutes(1);
    private static final Duration OTHER = Duration.ofSeconds(10);

    private final InstantSource clock;
    private Instant next = Instant.MIN;
    private Instant nextOther = Instant.MIN;
    private String reason = "";

    /** For a problem that has not been logged yet. */
    public RepeatedWarning(InstantSource clock) {
        this.clock = clock;
    }

    /** Whether the caller should log the problem now. */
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

    /** To be called when the problem is over: the next one is logged at once. */
    public synchronized void over() {
        next = Instant.MIN;
        nextOther = Instant.MIN;
    }
}
