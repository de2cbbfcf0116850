package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.jdbc.config.BatchOptions;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if a task keeps backing off, because only the operator knows whether its batches may wait instead. The
 * writers of a task share one instance.
 */
final class BackOffWarning {
    private static final Logger LOG = LoggerFactory.getLogger(BackOffWarning.class);
    private static final Duration LONG_SERIES = Duration.ofMinutes(1);

    /**
     * Between two batches of a series, a writer commits single events, of which the last may wait for the usual lock
     * timeout.
     */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    private OptionalLong latest = OptionalLong.empty();
    private long seriesBegin;
    private boolean warned;

    /**
     * Records a batch that has backed off. A deadlock doesn't count, because waiting would not have prevented it.
     *
     * @param now the time in nanoseconds of a monotonic clock
     */
    synchronized void gaveWay(FailureCause cause, long now) {
        if (warned || cause != FailureCause.LOCK_TIMEOUT) {
            return;
        }
        if (latest.isEmpty() || now - latest.getAsLong() > MAX_GAP.toNanos()) {
            seriesBegin = now;
        }
        latest = OptionalLong.of(now);
        if (now - seriesBegin >= LONG_SERIES.toNanos()) {
            warned = true;
            LOG.warn(
                    "Batches have kept backing off from other sessions' locks for a minute, which slows the sink. If"
                            + " its lag grows, shorten your application's transactions, or set {}=wait. A batch"
                            + " that waits can deadlock with a transaction that locks several rows, which your"
                            + " application must then retry.",
                    BatchOptions.ON_LOCK);
        }
    }
}
