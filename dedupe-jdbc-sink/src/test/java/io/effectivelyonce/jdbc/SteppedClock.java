package io.effectivelyonce.jdbc;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.core.memory.MemoryPool;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * The clock of a task whose waits a test measures in steps, and not in seconds. A step needs both a call from the test
 * and a pause of the task's writer, so a wait of some steps allows as many polls and retries on a slow machine as on a
 * fast one.
 */
public final class SteppedClock implements Scheduler {
    /**
     * A shorter wait is a pause between two retries. It may end early, because the writer then looks at the clock
     * again.
     */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    private static final Duration SHORTENED_PAUSE = Duration.ofMillis(10);

    private final Duration step;
    private final Scheduler system = Scheduler.system();
    private final AtomicInteger steps = new AtomicInteger();
    private final AtomicBoolean paused = new AtomicBoolean();
    private final AtomicLong skippedNanos = new AtomicLong();

    /**
     * @param step what each step adds to the real time. The waits of a test must be far longer than the real time that
     *     the test takes.
     */
    public SteppedClock(Duration step) {
        this.step = step;
    }

    /** Returns the value for an option in milliseconds that lasts for this number of steps. */
    public String millisOf(int steps) {
        return Long.toString(step.multipliedBy(steps).toMillis());
    }

    /** Creates a task that has this clock. */
    public SinkTask newTask() {
        return newTask(MemoryPool.forPlugin());
    }

    /** Creates a task that has this clock and shares this pool. */
    public SinkTask newTask(MemoryPool memory) {
        return new DedupeJdbcSinkTask(this, memory);
    }

    /** Takes a step if the writer has paused since the last one, and returns the number of steps so far. */
    public int step() {
        return steps.addAndGet(paused.getAndSet(false) ? 1 : 0);
    }

    /** Moves the monotonic clock forward, which steps leave alone. */
    public void skip(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    @Override
    public Instant instant() {
        return system.instant().plus(step.multipliedBy(steps.get()));
    }

    @Override
    public long nanoTime() {
        return system.nanoTime() + skippedNanos.get();
    }

    @Override
    public boolean await(Object monitor, BooleanSupplier condition, Duration atMost) throws InterruptedException {
        boolean isPause = atMost.compareTo(SHORTENED_PAUSE) > 0 && atMost.compareTo(MAX_PAUSE) < 0;
        boolean holds = system.await(monitor, condition, isPause ? SHORTENED_PAUSE : atMost);
        if (!holds) {
            paused.set(true);
        }
        return holds;
    }

    @Override
    public Started start(String name, TaskThread.Work work, Consumer<ConnectException> onFailure) {
        return system.start(name, work, onFailure);
    }

    @Override
    public RandomGenerator random() {
        return system.random();
    }
}
