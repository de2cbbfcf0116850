package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaggedCounter;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import io.effectivelyonce.core.metrics.WindowedStat;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.sink.BatchMetrics;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.ConflictCheck;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records the metrics of a task's writers. */
public final class WriterMetrics {
    private static final Metric RETRIES =
            Metric.by("cause", "retries-total", "Retried transactions, by SQLSTATE or none.");
    private static final Metric DEADLOCKS =
            Metric.of("deadlocks-total", "Transactions of this task that lost a deadlock.");
    private static final Metric GIVEN_WAY = Metric.of(
            "batches-given-way-total",
            "Batches that were rolled back on PostgreSQL because another session had locked their rows.");
    private static final Metric FALLBACKS = Metric.by(
            "constraint",
            "fallbacks-total",
            "Events that violated this constraint and ran their fallback statements. They also count as applied.");
    private static final Metric TIES = Metric.of(
            "version-ties-total",
            "Records with a new event ID and the same version as their row. They count as duplicates, but may be"
                    + " different changes.");
    private static final Metric EVENT_TO_COMMIT_AVG =
            Metric.of("event-to-commit-ms-avg", "Average time from the event time to the commit, in milliseconds.");
    private static final Metric EVENT_TO_COMMIT_MAX =
            Metric.of("event-to-commit-ms-max", "Maximum time from the event time to the commit, in milliseconds.");
    private static final Metric HORIZON = Metric.of(
            "claims-horizon-ms",
            "The start of the period for which all event IDs are retained, in epoch" + " milliseconds.");
    private static final Metric OLDEST_DAY =
            Metric.of("claims-oldest-ms", "The day of the dedupe table's oldest partition, in epoch milliseconds.");

    private static final Metric HELD = Metric.of(
            "held-records",
            "Blocking and waiting records of this consumer name, across all tasks. A repair"
                    + " is reflected within 30 seconds.");
    private static final Metric OLDEST_HOLD =
            Metric.of("oldest-hold-age-ms", "The age of the oldest blocking or waiting record.");

    /** Lists the metrics that this sink has in addition to the metrics of all sinks. */
    static final List<Metric> METRICS = BatchMetrics.and(
            RETRIES,
            DEADLOCKS,
            GIVEN_WAY,
            FALLBACKS,
            TIES,
            ConflictCheck.CONFLICTS,
            EVENT_TO_COMMIT_AVG,
            EVENT_TO_COMMIT_MAX,
            HORIZON,
            OLDEST_DAY,
            HELD,
            OLDEST_HOLD);

    private final BatchMetrics batches;
    private final LongAdder deadlocks = new LongAdder();
    private final LongAdder givenWay = new LongAdder();
    private final LongAdder ties = new LongAdder();
    private final WindowedStat eventToCommit = new WindowedStat();
    private final TaggedCounter retries;
    private final TaggedCounter fallbacks;
    private final TaskMetrics metrics;

    /** These two lists have a value of each writer. All writers read the same table, so the highest value counts. */
    private final List<LongSupplier> heldRecords = new CopyOnWriteArrayList<>();

    private final List<LongSupplier> holdAges = new CopyOnWriteArrayList<>();

    public WriterMetrics(TaskMetrics metrics) {
        this.metrics = metrics;
        this.retries = new TaggedCounter(RETRIES, metrics);
        this.fallbacks = new TaggedCounter(FALLBACKS, metrics);
        this.batches = new BatchMetrics(metrics);
        metrics.register(DEADLOCKS, deadlocks::sum);
        metrics.register(GIVEN_WAY, givenWay::sum);
        metrics.register(TIES, ties::sum);

        metrics.register(EVENT_TO_COMMIT_AVG, eventToCommit::average);
        metrics.register(EVENT_TO_COMMIT_MAX, eventToCommit::max);
        metrics.register(HELD, () -> highest(heldRecords));
        metrics.register(OLDEST_HOLD, () -> highest(holdAges));
    }

    private static long highest(List<LongSupplier> values) {
        return values.stream().mapToLong(LongSupplier::getAsLong).max().orElse(0);
    }

    void addHolds(LongSupplier count, LongSupplier oldestAgeMillis) {
        heldRecords.add(count);
        holdAges.add(oldestAgeMillis);
    }

    /** Registers the metrics for the retention cutoff and for the oldest day that still has claims. */
    void registerDays(Supplier<Optional<LocalDate>> horizon, Supplier<Optional<LocalDate>> oldest) {
        metrics.register(HORIZON, () -> millis(horizon.get()));
        metrics.register(OLDEST_DAY, () -> millis(oldest.get()));
    }

    private static long millis(Optional<LocalDate> day) {
        return day.map(first -> first.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli())
                .orElse(0L);
    }

    WaitingMetrics waiting() {
        return metrics.waiting();
    }

    /** Records a committed transaction. */
    void committed(TransactionResult.Committed committed, Duration took) {
        List<WriteResult<JdbcEvent>> results = committed.results();
        if (results.isEmpty()) {
            // A transaction with only offsets would make batches look smaller and faster than they are.
            return;
        }
        batches.confirmed(results.size(), took);
        ties.add(committed.versionTies());
        long now = System.currentTimeMillis();
        DoubleSummaryStatistics delays = new DoubleSummaryStatistics();
        for (WriteResult<JdbcEvent> result : results) {
            if (TransactionWriter.isApplied(result)) {
                time(result.entry()).ifPresent(at -> delays.accept((double) Math.max(0, now - at)));
            }
        }
        eventToCommit.addAll(delays);
    }

    /** Records an event whose fallback was committed. */
    void ranFallback(Fallback fallback) {
        fallbacks.add(fallback.constraint());
    }

    private static Optional<Long> time(PendingRecord<JdbcEvent> entry) {
        return entry.event()
                .time()
                .map(Instant::toEpochMilli)
                .or(() -> Optional.ofNullable(entry.record().timestamp()));
    }

    /** Records a transaction that was rolled back and will be retried. */
    void retried(DatabaseException error) {
        retries.add(error.sqlState().isEmpty() ? "none" : error.sqlState());
        if (error.reason() == FailureCause.DEADLOCK) {
            deadlocks.increment();
        }
    }

    /** Records a batch that has given way. Its short lock timeout is intended, so only a deadlock counts as a retry. */
    void gaveWay(DatabaseException error) {
        givenWay.increment();
        if (error.reason() == FailureCause.DEADLOCK) {
            retried(error);
        }
    }
}
