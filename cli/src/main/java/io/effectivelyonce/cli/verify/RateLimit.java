package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Polling;
import java.time.Duration;
import java.util.Optional;

/** Keeps the records or rows that are checked in a second below a number, on average. */
final class RateLimit {
    private final long nanosEach;
    private long free = System.nanoTime();

    /** @param perSecond empty for no limit */
    RateLimit(Optional<Integer> perSecond) {
        this.nanosEach = perSecond.map(rate -> 1_000_000_000L / rate).orElse(0L);
    }

    /** Waits as long as this many take. Time that was spent on something else earns at most a second. */
    void take(int count) {
        if (nanosEach > 0) {
            long now = System.nanoTime();
            free = Math.max(free - now, -1_000_000_000L) + now + count * nanosEach;
            Polling.pause(Duration.ofNanos(free - now));
        }
    }
}
