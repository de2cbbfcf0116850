package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Polling;
import java.time.Duration;
import java.util.Optional;

/** Limits the average number of records or rows that {@code verify} checks per second, by making the caller sleep. */
final class RateLimit {
    private final long nanosEach;
    private long free = System.nanoTime();

    /** @param perSecond empty for no limit */
    RateLimit(Optional<Integer> perSecond) {
        this.nanosEach = perSecond.map(rate -> 1_000_000_000L / rate).orElse(0L);
    }

    /**
     * Sleeps for the time that this many records may take. Time spent on other work counts toward that, up to one
     * second.
     */
    void acquire(int count) {
        if (nanosEach > 0) {
            long now = System.nanoTime();
            free = Math.max(free - now, -1_000_000_000L) + now + count * nanosEach;
            Polling.pause(Duration.ofNanos(free - now));
        }
    }
}
