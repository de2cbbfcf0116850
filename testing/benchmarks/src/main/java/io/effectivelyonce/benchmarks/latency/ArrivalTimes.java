package io.effectivelyonce.benchmarks.latency;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The times at which the events of a run first arrived in a topic, table or index, as {@link System#nanoTime()}.
 * Thread-safe.
 */
final class ArrivalTimes {
    private static final long NEVER = Long.MIN_VALUE;

    private final AtomicLongArray at;
    private final AtomicInteger seen = new AtomicInteger();

    ArrivalTimes(int events) {
        at = new AtomicLongArray(events);
        for (int event = 0; event < events; event++) {
            at.set(event, NEVER);
        }
    }

    /** Records that an event has arrived. Events of other runs are ignored. */
    void note(int event) {
        if (event >= 0 && event < at.length() && at.compareAndSet(event, NEVER, System.nanoTime())) {
            seen.incrementAndGet();
        }
    }

    boolean has(int event) {
        return at.get(event) != NEVER;
    }

    double millisBetween(int earlier, int later) {
        return (at.get(later) - at.get(earlier)) / 1e6;
    }

    int count() {
        return seen.get();
    }

    int events() {
        return at.length();
    }

    /** The milliseconds between the event's arrival in {@code there} and its arrival here. */
    double millisAfter(ArrivalTimes there, int event) {
        return (at.get(event) - there.at.get(event)) / 1e6;
    }
}
