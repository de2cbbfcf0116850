package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;

/**
 * The only thread that uses {@link Deliveries}. Other threads hand new records, responses and database results to it as
 * tasks, so no locks are needed.
 */
final class DeliveryThread<R extends Request> implements Executor {

    /** How long an outcome waits to be handed on with others, because each time wakes the task's thread. */
    private static final long OUTCOME_WAIT = Duration.ofMillis(2).toNanos();

    /** The time between two reports of the records that are held up, because each report copies them all. */
    private static final long REPORT_INTERVAL = Duration.ofMillis(100).toNanos();

    /** Keeps the end of a wait from overflowing. */
    private static final long MAX_WAIT = Duration.ofDays(1).toNanos();

    private final Scheduler scheduler;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final List<Waiter> waiters = new ArrayList<>();

    /** Gets an element when the JVM may exit. */
    private final BlockingQueue<Boolean> mayExit = new LinkedBlockingQueue<>();

    private Deliveries<R> deliveries;
    private DeliveryResults<R> results;
    private volatile List<PendingRecord<R>> heldUp = List.of();
    private long handedOnAt;
    private long reportedAt;

    /** Whether any record was failing at the last report. A change is reported at once. */
    private boolean reportedFailing;

    private boolean ended;

    /**
     * Another thread that waits for a condition, which this thread checks in each round of its loop.
     *
     * @param signal gets an element when the condition holds
     */
    private record Waiter(BooleanSupplier condition, BlockingQueue<Boolean> signal) {}

    DeliveryThread(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.handedOnAt = scheduler.nanoTime();
        this.reportedAt = handedOnAt;
    }

    void start(String name, Deliveries<R> ofTask, DeliveryResults<R> toTask) {
        this.deliveries = ofTask;
        this.results = toTask;
        scheduler.start(name, this::run, results::fail);
    }

    /** Runs this on the thread. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    private void run() throws InterruptedException {
        try {
            while (!ended) {
                runOnce();
            }
        } finally {
            mayExit.add(true);
        }
    }

    /**
     * Does all that is due, sleeps until the next thing is due or a task arrives, and runs the tasks that have arrived.
     */
    private void runOnce() throws InterruptedException {
        long pause = deliveries.proceed();
        pause = Math.min(pause, handOnOutcomes(scheduler.nanoTime()));
        pause = Math.min(pause, reportHeldUp(scheduler.nanoTime()));
        waiters.removeIf(each -> {
            boolean over = each.condition().getAsBoolean();
            if (over) {
                each.signal().add(true);
            }
            return over;
        });
        Runnable task = scheduler
                .poll(tasks, Duration.ofNanos(Math.min(pause, MAX_WAIT)))
                .orElse(null);
        while (task != null) {
            task.run();
            task = tasks.poll();
        }
    }

    /** Returns after how many nanoseconds outcomes have to be handed on. */
    private long handOnOutcomes(long now) {
        if (results.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long left = OUTCOME_WAIT - (now - handedOnAt);
        if (left > 0 && waiters.isEmpty() && deliveries.hasUnfinished()) {
            return left;
        }
        results.flush();
        handedOnAt = now;
        return Long.MAX_VALUE;
    }

    /**
     * Returns after how many nanoseconds a report that was left out is due. Nothing else may wake this thread before
     * the next retry, and with an outdated report the task pauses partitions that could go on.
     */
    private long reportHeldUp(long now) {
        boolean failing = deliveries.hasFailing();
        long left = REPORT_INTERVAL - (now - reportedAt);
        if (left > 0 && failing == reportedFailing) {
            return left;
        }
        reportedAt = now;
        reportedFailing = failing;
        heldUp = deliveries.heldUp();
        return Long.MAX_VALUE;
    }

    /** The records that were held up at the last report. */
    List<PendingRecord<R>> heldUp() {
        return heldUp;
    }

    /** Drops unsent records of these assignments, and waits until the attempts of the others are finished. */
    void revoke(Set<PartitionAssignment> assignments, Duration atMost) throws InterruptedException {
        await(deliveries::dropRevoked, () -> !deliveries.hasUnfinished(assignments), atMost);
    }

    /** Stops sending, and waits until the results of all attempts are stored. Returns false if that took too long. */
    boolean stopSending(Duration atMost) throws InterruptedException {
        return await(deliveries::stop, () -> !deliveries.hasUnfinished(), atMost);
    }

    /**
     * Stops sending, and waits until the results of the requests in flight are recorded, or this thread has ended. It
     * doesn't wait for new attempts, so an unavailable database doesn't delay the exit of an idle task.
     */
    void prepareExit(Duration atMost) throws InterruptedException {
        await(deliveries::stop, new Waiter(() -> !deliveries.awaitsResults(), mayExit), atMost);
    }

    private boolean await(Runnable first, BooleanSupplier condition, Duration atMost) throws InterruptedException {
        return await(first, new Waiter(condition, new LinkedBlockingQueue<>()), atMost);
    }

    private boolean await(Runnable first, Waiter caller, Duration atMost) throws InterruptedException {
        execute(() -> {
            first.run();
            waiters.add(caller);
        });
        return scheduler.poll(caller.signal(), atMost).isPresent();
    }

    void end() {
        execute(() -> ended = true);
    }
}
