package io.effectivelyonce.endtoend;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A time limit for a condition, and the pause between two checks. */
public record Limit(Duration duration, Duration pause) {
    private static final Duration PAUSE = Duration.ofMillis(25);

    /** Checks the condition often. */
    public Limit(Duration duration) {
        this(duration, PAUSE);
    }

    /** A limit in seconds. */
    public static Limit ofSeconds(long seconds) {
        return new Limit(Duration.ofSeconds(seconds));
    }

    /** The same limit with another pause, for a condition that is expensive to check. */
    public Limit lookingEvery(Duration otherPause) {
        return new Limit(duration, otherPause);
    }

    /**
     * Waits until the condition is true.
     *
     * @param report describes what is missing, for the error message
     * @throws IllegalStateException if the condition isn't true in time
     */
    public void await(BooleanSupplier condition, Supplier<String> report) {
        if (!reaches(condition)) {
            throw new IllegalStateException(
                    Thread.currentThread().isInterrupted()
                            ? "Interrupted: " + report.get()
                            : "After " + duration.toSeconds() + " seconds: " + report.get());
        }
    }

    /** Waits until the condition is true or the time is over, and returns whether it is true. */
    public boolean reaches(BooleanSupplier condition) {
        long end = System.nanoTime() + duration.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(pause.toNanos());
        }
        return true;
    }
}
