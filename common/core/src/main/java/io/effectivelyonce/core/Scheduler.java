package io.effectivelyonce.core;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;

/** The time, the threads, the waits and the jitter of a task. A simulation replaces them, so that a seed decides what happens when. */
public interface Scheduler extends InstantSource {
    /** The real ones. */
    static Scheduler system() {
        return SystemScheduler.INSTANCE;
    }

    /** For durations, like {@link System#nanoTime()}. */
    long nanoTime();

    /**
     * Waits for a condition, and returns whether it holds. The monitor guards the condition, and whoever fulfils that notifies it. The caller
     * must not own any monitor.
     */
    boolean await(Object monitor, BooleanSupplier condition, Duration atMost) throws InterruptedException;

    /** Waits for the next element of a queue from which no other thread takes, and removes it. Empty if none comes in time. */
    default <T> Optional<T> poll(BlockingQueue<T> queue, Duration atMost) throws InterruptedException {
        await(queue, () -> !queue.isEmpty(), atMost);
        return Optional.ofNullable(queue.poll());
    }

    /** Starts a {@link TaskThread}. */
    Started start(String name, TaskThread.Work work, Consumer<ConnectException> onFailure);

    /** Chooses the length of pauses. Thread-safe. */
    RandomGenerator random();

    /** A thread that has been started. */
    @FunctionalInterface
    interface Started {
        /** Waits for its end. Returns whether it has ended. */
        boolean join(Duration atMost);
    }
}
