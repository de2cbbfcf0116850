package io.effectivelyonce.core;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;

/** The clocks and threads of the JVM. */
final class SystemScheduler implements Scheduler {
    static final Scheduler INSTANCE = new SystemScheduler();

    private final Random random = new Random();

    @Override
    public Instant instant() {
        return Instant.now();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public boolean await(Object monitor, BooleanSupplier condition, Duration atMost) throws InterruptedException {
        synchronized (monitor) {
            return TimedWait.until(monitor, condition, atMost);
        }
    }

    @Override
    public Started start(String name, TaskThread.Work work, Consumer<ConnectException> onFailure) {
        TaskThread thread = new TaskThread(name, work, onFailure);
        thread.start();
        return thread::join;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }
}
