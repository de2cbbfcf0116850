package io.effectivelyonce.sink.limit;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of records that a task has in flight at its server. A server continues work that its client has
 * abandoned, so resending the same amount after a timeout would keep the server from ever responding in time.
 * {@link InFlightLimitRules} defines when the limit decreases and increases. Each task has one limit. This class is
 * thread-safe.
 */
public final class InFlightLimit {
    public static final Metric METRIC = Metric.of(
            "in-flight-limit", "Current limit on the task's in-flight records. Timeouts and throttling lower it.");

    private static final Logger LOG = LoggerFactory.getLogger(InFlightLimit.class);

    /** No proxy has a shorter timeout than this, so a connection that is lost sooner does not count as a timeout. */
    private static final long MIN_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final InFlightLimitRules rules;
    private final LongSupplier nanos;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /**
     * The lock is fair. Otherwise a thread that has just finished a request could always take the free capacity before
     * the waiting threads.
     */
    private final Lock turn = new ReentrantLock(true);

    private int recordsInFlight;
    private int requestsInFlight;

    /** The number of all records that the server has confirmed. */
    private long confirmed;

    /**
     * Creates a limit for a caller that chooses the size of its requests itself, and may have {@code ceiling} records
     * in flight.
     */
    public InFlightLimit(int ceiling, TaskMetrics metrics, LongSupplier nanos) {
        this(1, ceiling, metrics, nanos);
    }

    /**
     * @param requests how many requests the options allow at once
     * @param requestSize how many records the options allow in a request
     * @param nanos the clock, normally {@link System#nanoTime()}
     */
    public InFlightLimit(int requests, int requestSize, TaskMetrics metrics, LongSupplier nanos) {
        this.rules = new InFlightLimitRules(requests, requestSize);
        this.nanos = nanos;
        metrics.register(METRIC, this::current);
    }

    /** Returns how many records may be in flight; at least one. */
    public synchronized int current() {
        return rules.limit();
    }

    /** Begins a request with these records, for a caller that keeps to {@link #current} itself. */
    public synchronized Work begin(int records) {
        recordsInFlight += records;
        requestsInFlight++;
        return new Work(records);
    }

    /** Waits until there is room, and begins a request with as many of these records as a request may have. */
    public Work acquire(int records) throws InterruptedException {
        turn.lockInterruptibly();
        try {
            return awaitRoom(records);
        } finally {
            turn.unlock();
        }
    }

    private synchronized Work awaitRoom(int records) throws InterruptedException {
        Optional<Work> work = tryAcquire(records);
        while (work.isEmpty()) {
            wait();
            work = tryAcquire(records);
        }
        return work.get();
    }

    /** Works like {@link #acquire}, but returns empty instead of waiting. */
    synchronized Optional<Work> tryAcquire(int records) {
        int size = Math.min(records, rules.requestSize());
        return recordsInFlight + size <= current() ? Optional.of(begin(size)) : Optional.empty();
    }

    private enum End {
        SUCCESS,
        TIMEOUT,
        TOO_BUSY,
        OTHER
    }

    private synchronized void end(Work work, End end) {
        if (work.ended) {
            return;
        }
        work.ended = true;
        recordsInFlight -= work.records;
        requestsInFlight--;
        if (end != End.OTHER && work.records > 0) {
            learnFrom(work, end);
        }
        notifyAll();
    }

    private void learnFrom(Work work, End end) {
        long now = nanos.getAsLong();
        int accepted = end == End.SUCCESS ? work.records : 0;
        confirmed += accepted;
        rules.accepted(accepted, now);
        if (work.changesBefore != rules.changes()) {
            // Failures have changed the limit since the request began, so its end says nothing about this limit.
            return;
        }
        int before = current();
        InFlightLimitRules.Ended request = new InFlightLimitRules.Ended(
                work.records, now - work.began, confirmed - work.confirmedBefore, requestsInFlight, recordsInFlight);
        switch (end) {
            case TIMEOUT -> rules.timedOut(request);
            case TOO_BUSY -> rules.tooBusy(request);
            default -> rules.succeeded(request);
        }
        if (LOG.isDebugEnabled() && current() != before) {
            LOG.debug(
                    "The in-flight limit goes from {} to {} records ({})",
                    before,
                    current(),
                    end.name().toLowerCase(Locale.ROOT));
        }
        if (current() < before && warning.isDue("")) {
            LOG.warn(
                    "The server {}, so the task backs off to at most {} records at once instead of {}. Successes"
                            + " raise this limit again; the metric {} shows it.",
                    end == End.TOO_BUSY
                            ? "is too busy"
                            : "has not responded within " + request.took() / 1_000_000 + " ms",
                    current(),
                    before,
                    METRIC.name());
        }
    }

    /** A request in flight. Only the first call that ends it counts. */
    public final class Work implements AutoCloseable {
        private final int records;
        private final long began = nanos.getAsLong();
        private final long confirmedBefore = confirmed;
        private final long changesBefore = rules.changes();
        private boolean ended;

        private Work(int records) {
            this.records = records;
        }

        public int records() {
            return records;
        }

        public void succeeded() {
            end(this, End.SUCCESS);
        }

        /** Ends a request that the task or the server has given up because of a timeout. */
        public void timedOut() {
            end(this, End.TIMEOUT);
        }

        /**
         * Ends a request whose connection was lost, or to which a proxy has responded in place of the server. This
         * counts as a timeout unless it happened within a second.
         */
        public void cut() {
            end(this, nanos.getAsLong() - began >= MIN_TIMEOUT ? End.TIMEOUT : End.OTHER);
        }

        /** Ends a request that the server has rejected as a whole because it is too busy. */
        public void tooBusy() {
            end(this, End.TOO_BUSY);
        }

        /** Ends the request in a way that says nothing about the server's speed. */
        @Override
        public void close() {
            end(this, End.OTHER);
        }
    }
}
