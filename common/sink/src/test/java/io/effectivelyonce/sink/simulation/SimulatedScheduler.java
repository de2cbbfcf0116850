package io.effectivelyonce.sink.simulation;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.TaskThread;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Runs one thread at a time, on a virtual clock. When that thread waits, the seed chooses the next among those that can
 * go on, and if none can, the clock jumps. So a seed repeats a run exactly, and an hour of waiting takes no time.
 */
public final class SimulatedScheduler implements Scheduler {
    public static final long SECOND = 1_000_000_000;

    /** In the past, because the sink refuses events from the future by the real clock. */
    public static final Instant BEGIN = Instant.parse("2025-01-20T12:00:00Z");

    /** Reading the clock takes this long, so that a loop which watches it ends. */
    private static final long TICK = 100;

    /** A run that reads the clock or waits more often than this is taken for an endless loop. */
    private static final int MAX_STEPS = 3_000_000;

    public static final Executor POOL = Executors.newCachedThreadPool(TaskThread.factory("simulated"));

    /** Threads that die or freeze together. */
    public static final class Jvm {
        public boolean dead;
        public boolean replaced;
        public long frozenUntil;

        /** How far its wall clock is ahead. */
        public long skew;
    }

    /** Unwinds a thread of a dead process. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super(null, null, false, false);
        }
    }

    private static final class Strand {
        final Jvm jvm;
        Runnable unstarted;
        volatile Thread thread;
        BooleanSupplier condition = () -> false;
        long deadline;
        boolean ended;

        Strand(Jvm jvm) {
            this.jvm = jvm;
        }
    }

    private final SplittableRandom random;
    private final Executor threads;
    private final List<Strand> strands = new ArrayList<>();
    private final List<Runnable> shutdownHooks = new ArrayList<>();
    private final Strand first = new Strand(new Jvm());
    private volatile Strand current = first;
    private long now;
    private int steps;
    private boolean over;
    private Throwable failure;

    public SimulatedScheduler(long seed) {
        this(seed, POOL);
    }

    public SimulatedScheduler(long seed, Executor threads) {
        this.random = new SplittableRandom(seed);
        this.threads = threads;
    }

    /**
     * Runs the work on the caller's thread, and then ends all threads that it has started. Throws what any of them has
     * thrown.
     */
    public void run(Runnable work) {
        first.thread = Thread.currentThread();
        strands.add(first);
        runCatching(work);
        over = true;
        while (strands.size() > 1) {
            handOver(strands.get(1));
            awaitTurn(first);
        }
        if (failure != null) {
            throw failure instanceof AssertionError broken ? broken : new AssertionError(failure.toString(), failure);
        }
    }

    private void runCatching(Runnable work) {
        try {
            work.run();
        } catch (Killed e) {
            // the thread has ended with its process
        } catch (RuntimeException | Error e) {
            failure = failure == null ? e : failure;
            over = true;
        }
    }

    /** Ends the run with this failure, even if the caller's callers catch all errors, as Connect does. */
    public void fail(Throwable error) {
        if (!(error instanceof Killed)) {
            failure = failure == null ? error : failure;
            over = true;
        }
        throw new Killed();
    }

    /** Runs a check in a place where Connect would catch its error. */
    public void check(Runnable check) {
        checkAlive();
        try {
            check.run();
        } catch (AssertionError broken) {
            fail(broken);
        }
    }

    /** The nanoseconds since the beginning. Unlike {@link #nanoTime}, it takes no time. */
    public long now() {
        return now;
    }

    @Override
    public long nanoTime() {
        countStep();
        now += TICK;
        return now;
    }

    @Override
    public Instant instant() {
        return BEGIN.plusNanos(nanoTime() + current.jvm.skew);
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public boolean await(Object monitor, BooleanSupplier condition, Duration atMost) {
        return await(condition, atMost.toNanos());
    }

    public boolean await(BooleanSupplier condition, long nanos) {
        if (nanos > 0 && !condition.getAsBoolean()) {
            suspend(condition, nanos);
        }
        return condition.getAsBoolean();
    }

    /** Lets other threads run for this time, which may be zero. */
    public void sleep(long nanos) {
        suspend(() -> false, nanos);
    }

    @Override
    public Started start(String name, TaskThread.Work work, Consumer<ConnectException> onFailure) {
        return start(current.jvm, () -> {
            try {
                work.run();
            } catch (ConnectException e) {
                onFailure.accept(e);
            } catch (InterruptedException e) {
                throw new AssertionError("nothing interrupts " + name, e);
            }
        });
    }

    public Started start(Jvm jvm, Runnable work) {
        Strand strand = new Strand(jvm);
        strand.unstarted = work;
        strands.add(strand);
        return atMost -> await(() -> strand.ended, atMost.toNanos());
    }

    @Override
    public Runnable beforeExit(String name, Runnable work) {
        shutdownHooks.add(work);
        return () -> shutdownHooks.remove(work);
    }

    /** The work that the tasks of all workers want done before an exit. */
    public List<Runnable> shutdownHooks() {
        return List.copyOf(shutdownHooks);
    }

    /** Ends the calling thread if its process is dead, so that its {@code finally} blocks have no effect outside. */
    public void checkAlive() {
        if (over || current.jvm.dead) {
            throw new Killed();
        }
    }

    private void countStep() {
        if (++steps == MAX_STEPS) {
            throw new AssertionError("a loop doesn't end");
        }
    }

    private void suspend(BooleanSupplier condition, long nanos) {
        checkAlive();
        countStep();
        Strand self = current;
        self.condition = condition;
        self.deadline = now + nanos;
        Strand next = next();
        if (next != self) {
            handOver(next);
            awaitTurn(self);
        }
        checkAlive();
    }

    private Strand next() {
        while (!over) {
            Strand chosen = null;
            int ready = 0;
            long earliest = Long.MAX_VALUE;
            for (Strand strand : strands) {
                boolean waits = !strand.jvm.dead && strand.deadline > now && !strand.condition.getAsBoolean();
                long from = Math.max(strand.jvm.frozenUntil, waits ? strand.deadline : now);
                earliest = Math.min(earliest, from);
                if (from <= now && random.nextInt(++ready) == 0) {
                    chosen = strand;
                }
            }
            if (chosen != null) {
                return chosen;
            }
            now = earliest;
        }
        return first;
    }

    private void handOver(Strand next) {
        Runnable work = next.unstarted;
        next.unstarted = null;
        current = next;
        if (work == null) {
            LockSupport.unpark(next.thread);
            return;
        }
        threads.execute(() -> {
            next.thread = Thread.currentThread();
            runCatching(() -> {
                checkAlive();
                work.run();
            });
            next.ended = true;
            strands.remove(next);
            handOver(next());
        });
    }

    private void awaitTurn(Strand self) {
        while (current != self) {
            LockSupport.park();
        }
    }
}
