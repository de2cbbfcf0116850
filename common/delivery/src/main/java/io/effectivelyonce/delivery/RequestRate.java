package io.effectivelyonce.delivery;

import java.util.OptionalDouble;

/** Spaces out requests to enforce the configured limit per second. Used only by the delivery thread. */
final class RequestRate {
    private final long interval;
    private long next;

    /**
     * @param perSecond the maximum number of requests in a second; empty for no limit
     * @param now on the clock of {@link System#nanoTime()}, as all times here
     */
    RequestRate(OptionalDouble perSecond, long now) {
        this.interval = perSecond.isPresent() ? (long) (1e9 / perSecond.getAsDouble()) : 0;
        this.next = now;
    }

    /** How many nanoseconds the next request has to wait; 0 or less if it doesn't. */
    long pauseLeft(long now) {
        return interval == 0 ? 0 : next - now;
    }

    /**
     * How many requests may start at the same time: as many as the rate allows in ten milliseconds, and at least one.
     */
    int together() {
        return interval == 0 ? Integer.MAX_VALUE : (int) Math.max(1, 10_000_000 / interval);
    }

    void began(long now) {
        next = Math.max(next, now) + interval;
    }
}
