package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when the database takes very long for a transaction. The writer's thread is blocked during that time,
 * so it only reports when a transaction begins and ends, and the task's thread checks the duration.
 */
final class SlowTransactionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SlowTransactionMonitor.class);

    static final Duration SLOW = WaitingMetrics.SLOW_TRANSACTION;

    private record InProgress(long since, Optional<PendingRecord<JdbcEvent>> first) {}

    private final InstantSource clock;
    private final RepeatedWarning warning;
    private volatile InProgress inProgress;

    SlowTransactionMonitor(InstantSource clock) {
        this.clock = clock;
        this.warning = new RepeatedWarning(clock);
    }

    void begun(List<PendingRecord<JdbcEvent>> records) {
        inProgress = new InProgress(clock.millis(), records.stream().findFirst());
    }

    void ended() {
        inProgress = null;
    }

    /**
     * Returns when the current transaction began, in milliseconds since 1970, or 0 if no transaction is taking too
     * long.
     */
    long slowSince() {
        InProgress now = inProgress;
        return now == null || clock.millis() - now.since() < SLOW.toMillis() ? 0 : now.since();
    }

    /** Logs a warning if one is due. The task's thread calls this method. */
    void logIfSlow() {
        dueWarning().ifPresent(LOG::warn);
    }

    /** Returns the warning to log now, if one is due. */
    Optional<String> dueWarning() {
        InProgress now = inProgress;
        if (now == null || slowSince() == 0) {
            warning.over();
            return Optional.empty();
        }
        return warning.isDue("slow")
                ? Optional.of("The database has been working on one transaction for " + (clock.millis() - now.since())
                        + " ms. It begins with "
                        + now.first()
                                .map(record -> Coordinates.of(record.record()))
                                .orElse("offsets alone")
                        + ". pg_stat_activity or SHOW PROCESSLIST shows what it waits for; the task continues on its own when the statement"
                        + " ends or times out")
                : Optional.empty();
    }
}
