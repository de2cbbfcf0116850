package io.effectivelyonce.sink;

import io.effectivelyonce.core.memory.MemoryPool;
import java.time.Duration;

/**
 * The limits of a task: how many records it holds before it pauses its partitions, and how long it may block the
 * worker.
 *
 * @param records the number of pending records at which the task is full
 * @param bytes the memory of pending records at which the task is full, even if its share of the pool is larger
 * @param put the maximum time that one {@code put} waits while the task is full; {@code put} can't see that the worker
 *     is stopping
 * @param close the maximum time that a revocation or a stop waits for work in flight; all tasks of a worker share its
 *     {@code task.shutdown.graceful.timeout.ms}, 5 seconds by default
 * @param pool the memory that the task shares with other tasks
 */
public record Limits(int records, long bytes, Duration put, Duration close, MemoryPool pool) {

    private static final Duration PUT = Duration.ofMillis(500);
    private static final Duration CLOSE = Duration.ofSeconds(2);

    public Limits {
        if (records < 1 || bytes < 1) {
            throw new IllegalArgumentException("a task must be able to hold one record");
        }
    }

    /** Creates the limits of a task that shares memory with no other task. */
    public Limits(int records, long bytes, Duration put, Duration close) {
        this(records, bytes, put, close, new MemoryPool(Long.MAX_VALUE));
    }

    /** Returns the same limits for a task that shares this pool. */
    public Limits sharing(MemoryPool shared) {
        return new Limits(records, bytes, put, close, shared);
    }

    Limits withBytesAtMost(long most) {
        return new Limits(records, Math.min(bytes, most), put, close, pool);
    }

    /**
     * Returns limits whose records and bytes are divided by this number and rounded up. The time limits stay the same.
     */
    Limits dividedBy(int shares) {
        return new Limits((records - 1) / shares + 1, (bytes - 1) / shares + 1, put, close, pool);
    }

    /** Returns limits whose times suit a worker with default settings. */
    public static Limits of(int records, long bytes) {
        return new Limits(records, bytes, PUT, CLOSE);
    }
}
