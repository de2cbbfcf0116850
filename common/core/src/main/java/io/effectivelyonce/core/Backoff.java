package io.effectivelyonce.core;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes the pauses between attempts. The ceiling doubles with each attempt up to a limit, and each pause is random
 * between half of the ceiling and the whole ceiling, so that tasks that failed together don't retry together. This
 * class is not thread-safe.
 */
public final class Backoff {
    private final Duration first;
    private final Duration longest;
    private final RandomGenerator random;
    private Duration ceiling;

    /**
     * @param first the ceiling of the first pause
     * @param longest the highest ceiling, which also limits {@code first}
     */
    public Backoff(Duration first, Duration longest) {
        this(first, longest, Scheduler.system().random());
    }

    public Backoff(Duration first, Duration longest, RandomGenerator random) {
        this.random = random;
        this.first = first.compareTo(longest) < 0 ? first : longest;
        this.longest = longest;
        this.ceiling = this.first;
    }

    /** Returns how long to pause before the next attempt. */
    public Duration next() {
        long nanos = nextCeiling().toNanos();
        return Duration.ofNanos(nanos / 2 + random.nextLong(nanos / 2 + 1));
    }

    /** Returns the next pause without jitter, for a user who expects the attempts at certain times. */
    public Duration nextCeiling() {
        Duration current = ceiling;
        Duration doubled = ceiling.multipliedBy(2);
        ceiling = doubled.compareTo(longest) < 0 ? doubled : longest;
        return current;
    }

    /** This method must be called when an attempt has succeeded: the next pause is short again. */
    public void reset() {
        ceiling = first;
    }
}
