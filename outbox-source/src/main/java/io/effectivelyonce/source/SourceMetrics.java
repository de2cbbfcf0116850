package io.effectivelyonce.source;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import io.effectivelyonce.source.table.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The metrics of the source. Thread-safe. */
final class SourceMetrics {
    private static final Metric AGE = Metric.of(
            "oldest-unpublished-age-ms",
            "How long the first due row has waited. Without a suitable timestamp column, it is the"
                    + " time since the task last saw the end of the table.");
    private static final Metric PUBLISHED = Metric.of(
            "rows-published-total",
            "Rows that were marked as published or deleted, including those that a transform dropped.");
    private static final Metric DURATION = Metric.of(
            "poll-duration-ms",
            "How long the last poll took in the database. Long transactions and a missing index raise it.");

    private static final Metric PENDING_BYTES = Metric.of("pending-bytes", "Memory used by the current batch.");

    static final List<Metric> METRICS =
            List.of(AGE, PUBLISHED, DURATION, PENDING_BYTES, WaitingMetrics.WAITING, WaitingMetrics.SINCE);

    private final AtomicLong published = new AtomicLong();
    private volatile Optional<Instant> oldest = Optional.empty();
    private volatile double pollMillis;
    private volatile long pendingBytes;
    private Instant endReached = Instant.now();
    private Instant lookedAt = Instant.EPOCH;

    SourceMetrics(TaskMetrics metrics, Outage outage) {
        metrics.register(
                AGE,
                () -> oldest.map(since -> Duration.between(since, Instant.now()).toMillis())
                        .orElse(0L));
        metrics.register(PUBLISHED, published::get);
        metrics.register(DURATION, () -> pollMillis);
        metrics.register(PENDING_BYTES, () -> pendingBytes);
        metrics.waiting().add(outage::since);
    }

    void holds(long bytes) {
        pendingBytes = bytes;
    }

    synchronized void polled(int rows, OutboxSession.Poll poll, Duration took) {
        Instant now = Instant.now();
        published.addAndGet(rows);
        pollMillis = took.toNanos() / 1e6;
        looked(now, poll.first());
        if (!poll.full()) {
            endReached = now;
        }
    }

    /** Remembers the first waiting row at a time, unless a later look is known. */
    synchronized void looked(Instant at, Optional<Row> first) {
        if (at.isBefore(lookedAt) && Instant.now().isAfter(lookedAt)) {
            return;
        }
        lookedAt = at;
        if (first.isEmpty()) {
            endReached = at;
        }
        oldest = first.map(Row::ageMs)
                .map(age ->
                        age.isPresent() ? at.minusMillis(Math.min(age.getAsLong(), at.toEpochMilli())) : endReached);
    }

    /** Rows may have come since the last look. */
    synchronized void lookFailed() {
        oldest = oldest.or(() -> Optional.of(endReached));
    }
}
