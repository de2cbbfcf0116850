package io.effectivelyonce.sink.limit;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the records that a task has at its server at once. A server goes on with work that its client has given up, so repeating as much
 * after a time-out keeps it from ever answering in time.
 *
 * <p>The limit begins at its ceiling. A time-out lowers it to half of what the server has finished during that wait. Successes raise it by
 * a quarter of their records, or by a thirty-second if they took more than half as long as the time-out. One for each task; thread-safe.
 */
public final class InFlightLimit {
    public static final Metric METRIC = Metric.of(
            "in-flight-limit",
            "Records that the task may have at its server at once. Lower than the options allow after a time-out or while the server"
                    + " is too busy; successes raise it again.");

    private static final Logger LOG = LoggerFactory.getLogger(InFlightLimit.class);
    private static final double GROWTH = 1.0 / 4;
    private static final double GROWTH_NEAR_TIMEOUT = 1.0 / 32;

    /** No proxy gives up sooner. */
    private static final long SHORTEST_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final int ceiling;
    private final LongSupplier nanos;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /** Fair, or a thread that has just finished could always take the room before those that wait. */
    private final Lock turn = new ReentrantLock(true);

    private double limit;
    private int inFlight;
    private long finished;
    private long lowerings;
    private long timeout = Long.MAX_VALUE;

    /**
     * @param ceiling how many records the options allow at once
     * @param nanos the clock, normally {@link System#nanoTime()}
     */
    public InFlightLimit(int ceiling, TaskMetrics metrics, LongSupplier nanos) {
        this.ceiling = ceiling;
        this.limit = ceiling;
        this.nanos = nanos;
        metrics.show(METRIC, this::current);
    }

    /** How many records may be in flight; at least one. */
    public synchronized int current() {
        return (int) limit;
    }

    /** Begins work on these records, for a caller that keeps to {@link #current} itself. */
    public synchronized Work begin(int records) {
        inFlight += records;
        return new Work(records);
    }

    /** Waits until there is room, and begins work on as many of these records as fit. */
    public Work acquire(int records) throws InterruptedException {
        turn.lockInterruptibly();
        try {
            return awaitRoom(records);
        } finally {
            turn.unlock();
        }
    }

    private synchronized Work awaitRoom(int records) throws InterruptedException {
        while (inFlight >= current()) {
            wait();
        }
        return begin(Math.min(records, current() - inFlight));
    }

    private enum End {
        SUCCESS,
        TIMEOUT,
        REFUSAL,
        OTHER
    }

    private synchronized void end(Work work, End end) {
        if (work.ended) {
            return;
        }
        work.ended = true;
        long took = work.age();
        long finishedMeanwhile = finished - work.finishedBefore;
        finished += end == End.SUCCESS ? work.records : 0;
        // work from before the last lowering says nothing about the present limit
        if (work.loweringsBefore == lowerings && work.records > 0) {
            switch (end) {
                case SUCCESS -> raise(work.records * (took > timeout / 2 ? GROWTH_NEAR_TIMEOUT : GROWTH));
                case TIMEOUT -> {
                    timeout = took;
                    halve(finishedMeanwhile, "has not answered within " + took / 1_000_000 + " ms");
                }
                case REFUSAL -> halve(Math.max(inFlight, work.inFlightBefore), "is too busy");
                case OTHER -> {}
            }
        }
        inFlight -= work.records;
        notifyAll();
    }

    private void raise(double records) {
        limit = Math.min(ceiling, limit + records);
        if (limit == ceiling) {
            timeout = Long.MAX_VALUE;
        }
    }

    private void halve(long records, String finding) {
        int before = current();
        limit = Math.max(1, Math.min(limit, (double) records) / 2);
        lowerings++;
        if (current() < before && warning.isDue("")) {
            LOG.warn(
                    "The server {}, so it gets less work: at most {} records at once instead of {}. Successes raise this limit again;"
                            + " the metric {} shows it.",
                    finding,
                    current(),
                    before,
                    METRIC.name());
        }
    }

    /** Records in flight. Only the first call that ends the work counts. */
    public final class Work implements AutoCloseable {
        private final int records;
        private final long began = nanos.getAsLong();
        private final long finishedBefore = finished;
        private final long loweringsBefore = lowerings;
        private final int inFlightBefore = inFlight;
        private boolean ended;

        private Work(int records) {
            this.records = records;
        }

        public int records() {
            return records;
        }

        private long age() {
            return nanos.getAsLong() - began;
        }

        public void succeeded() {
            end(this, End.SUCCESS);
        }

        /** The task or the server has given up because of a time limit. */
        public void timedOut() {
            end(this, End.TIMEOUT);
        }

        /** The connection was lost, or a proxy has answered for the server. That is a time-out, unless it happened within a second. */
        public void cut() {
            end(this, age() >= SHORTEST_TIMEOUT ? End.TIMEOUT : End.OTHER);
        }

        /** The server says that it is too busy. The limit becomes half of what was in flight. */
        public void refused() {
            end(this, End.REFUSAL);
        }

        /** Ends the work in a way that says nothing about the server's speed. */
        @Override
        public void close() {
            end(this, End.OTHER);
        }
    }
}
