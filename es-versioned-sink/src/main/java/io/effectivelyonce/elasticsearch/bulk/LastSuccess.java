package io.effectivelyonce.elasticsearch.bulk;

import java.time.Duration;

/** The time of the last successful write by any worker. */
final class LastSuccess {
    private final long start = System.nanoTime();
    private volatile long last = start;
    private volatile boolean everSucceeded;

    void update() {
        last = System.nanoTime();
        everSucceeded = true;
    }

    /** Whether a write has ever succeeded, which shows that the configuration is right. */
    boolean hasEverSucceeded() {
        return everSucceeded;
    }

    /** How long the task has been running. */
    Duration sinceStart() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    Duration sinceLast() {
        return Duration.ofNanos(System.nanoTime() - last);
    }
}
