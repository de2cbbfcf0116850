package io.effectivelyonce.core;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Provides a task's clock, threads, waits and random jitter. A simulation replaces this interface, so that a seed
 * decides the order of all events.
 */
public interface Scheduler extends InstantSource {
    /** Returns the scheduler that uses the real clock and real threads. */
    static Scheduler system() {
        return SystemScheduler.INSTANCE;
    }

    /** Returns a time for measuring durations, like {@link System#nanoTime()}. */
    long nanoTime();

    /**
     * Waits for a condition, and returns whether it holds. The monitor protects the condition, and a thread that makes
     * the condition true notifies the monitor. The caller must not hold any monitor.
     */
    boolean await(Object monitor, BooleanSupplier condition, Duration atMost) throws InterruptedException;

    /**
     * Waits for the next element of a queue from which no other thread takes, and removes it. Returns empty if none
     * comes in time.
     */
    default <T> Optional<T> poll(BlockingQueue<T> queue, Duration atMost) throws InterruptedException {
        await(queue, () -> !queue.isEmpty(), atMost);
        return Optional.ofNullable(queue.poll());
    }

    /** Starts a {@link TaskThread}. */
    Started start(String name, TaskThread.Work work, Consumer<ConnectException> onFailure);

    /**
     * Has the JVM run this work before it exits, beside the worker's own shutdown. Returns what cancels that, which the
     * caller must run when it ends, or the JVM keeps the work in memory.
     */
    default Runnable beforeExit(String name, Runnable work) {
        return () -> {};
    }

    /** Returns the thread-safe generator that chooses the length of pauses. */
    RandomGenerator random();

    /** A thread that has been started. */
    @FunctionalInterface
    interface Started {
        /** Waits for the thread to end, and returns whether it has ended. */
        boolean join(Duration atMost);
    }
}
