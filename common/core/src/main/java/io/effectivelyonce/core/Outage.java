package io.effectivelyonce.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the period from a failed attempt to the next success, and decides how long to pause, when to warn and when to
 * give up. The caller decides what counts as a success. Only one thread at a time may use an instance, but any thread
 * may call {@link #since}.
 */
public final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);

    private final String activity;
    private final RetryConfig retry;
    private final Backoff backoff;
    private final RepeatedWarning warning;
    private final InstantSource clock;

    /** When the first attempt failed, in milliseconds since 1970; 0 if there is no outage. */
    private volatile long since;

    /** From when the retry timeout counts. That is later than {@code since} after {@link #restartTimeout}. */
    private long timeoutStart;

    private int attempts;

    /** Whether this instance has logged the current outage. */
    private boolean logged;

    private boolean hasUnsharedWarning;

    /** The activity is the subject of the messages, such as "Writing to the database". */
    public Outage(String activity, RetryConfig retry) {
        this(activity, retry, Scheduler.system());
    }

    public Outage(String activity, RetryConfig retry, Scheduler scheduler) {
        this(
                activity,
                retry,
                new Backoff(retry.first(), retry.longest(), scheduler.random()),
                new RepeatedWarning(scheduler),
                scheduler);
        this.hasUnsharedWarning = true;
    }

    /**
     * Creates an outage for one of several threads that use the same server. The threads share the warning, so that
     * only one of them logs the failure.
     */
    public Outage(String activity, RetryConfig retry, RepeatedWarning warning, InstantSource clock) {
        this(activity, retry, retry.newBackoff(), warning, clock);
    }

    private Outage(String activity, RetryConfig retry, Backoff backoff, RepeatedWarning warning, InstantSource clock) {
        this.activity = activity;
        this.retry = retry;
        this.backoff = backoff;
        this.warning = warning;
        this.clock = clock;
    }

    /**
     * Counts a failed attempt, and returns the pause before the next one.
     *
     * @param cause a code for the kind of failure; a failure with a new code is logged sooner
     * @param reason what was found and what to do
     * @throws ConnectException if the time for retries is over
     */
    public Duration failed(String cause, String reason) {
        String printed = PrintableText.of(reason);
        if (attempts++ == 0) {
            since = clock.millis();
            timeoutStart = since;
        }
        retry.checkTimeout(activity, Duration.ofMillis(clock.millis() - timeoutStart), reason);
        if (warning.isDue(cause)) {
            logged = true;
            LOG.warn(
                    "{} has failed since {} (attempt {}). The task keeps retrying and skips no records. Cause: {}",
                    activity,
                    Instant.ofEpochSecond(since / 1000),
                    attempts,
                    printed);
        }
        Duration pause = backoff.next();
        if (LOG.isDebugEnabled()) {
            LOG.debug("{} pauses for {} ms after attempt {}: {}", activity, pause.toMillis(), attempts, printed);
        }
        return pause;
    }

    /** Ends the outage after a success, and logs the recovery if the failure was logged. */
    public void endAndLogRecovery() {
        if (logged) {
            LOG.info(
                    "{} works again after {} ms and {} attempts.",
                    activity,
                    duration().toMillis(),
                    attempts);
        }
        reset();
    }

    /**
     * Ends the outage without a log line, for example because no record waits any longer. The next failure begins a new
     * outage.
     */
    public void reset() {
        since = 0;
        attempts = 0;
        logged = false;
        backoff.reset();
        if (hasUnsharedWarning) { // A shared warning stays active, because another thread may still be failing.
            warning.over();
        }
    }

    /**
     * Restarts the retry timeout at the time, this long ago, at which the server last showed that it works. The outage
     * of the caller continues.
     */
    public void restartTimeout(Duration ago) {
        timeoutStart = Math.max(timeoutStart, clock.millis() - ago.toMillis());
    }

    /** Returns when the outage began, in milliseconds since 1970; 0 if there is none. */
    public long since() {
        return since;
    }

    /** Returns how long the outage has lasted; zero if there is none. */
    public Duration duration() {
        return Duration.ofMillis(attempts == 0 ? 0 : clock.millis() - since);
    }
}
