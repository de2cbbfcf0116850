package io.effectivelyonce.sink.limit;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the number of log lines about rejected records per minute, and logs how many were left out. */
public final class LogRateLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(LogRateLimiter.class);

    static final int A_MINUTE = 20;

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final LongSupplier nanoTime;
    private long since;
    private long lines;

    public LogRateLimiter() {
        this(System::nanoTime);
    }

    LogRateLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.since = nanoTime.getAsLong();
    }

    /** Counts a rejected record, and returns whether that record may be logged. */
    public boolean tryAcquire() {
        long now = nanoTime.getAsLong();
        if (now - since >= MINUTE) {
            if (lines > A_MINUTE) {
                LOG.warn("{} more rejected records were not logged individually.", lines - A_MINUTE);
            }
            since = now;
            lines = 0;
        }
        return ++lines <= A_MINUTE;
    }
}
