package io.effectivelyonce.core;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits on a monitor for a condition, with a time limit. */
public final class TimedWait {
    private TimedWait() {}

    /**
     * Returns whether the condition holds. The caller holds the monitor, and a thread that makes the condition true
     * notifies the monitor.
     */
    public static boolean until(Object monitor, BooleanSupplier condition, Duration atMost)
            throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(monitor, left);
        }
        return true;
    }
}
