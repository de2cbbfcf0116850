package io.effectivelyonce.endtoend.proxy;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Notifies a waiting fault of an event on a connection. */
final class Signal {
    private final Semaphore given = new Semaphore(0);

    /** Discards earlier signals. */
    void reset() {
        given.drainPermits();
    }

    void give() {
        given.release();
    }

    /** Waits for the signal, and returns whether it was given within the time. */
    boolean await(Duration within) {
        try {
            return given.tryAcquire(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
