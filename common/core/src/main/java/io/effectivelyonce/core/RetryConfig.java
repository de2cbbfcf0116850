package io.effectivelyonce.core;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The settings that say how long a task retries, and at which intervals. Every connector has these options.
 *
 * @param first the pause before the first retry
 * @param longest the longest pause between two attempts
 * @param timeout how long to retry without progress before the task fails; empty to retry forever
 */
public record RetryConfig(Duration first, Duration longest, Optional<Duration> timeout) {
    public static final String BACKOFF = "retry.backoff.ms";
    public static final String BACKOFF_MAX = "retry.backoff.max.ms";
    public static final String TIMEOUT = "retry.timeout.ms";

    private static final ConfigDef.Range UP_TO_AN_HOUR = ConfigDef.Range.between(1, 3_600_000);

    public static void define(OptionGroup group) {
        group.add(
                BACKOFF,
                ConfigDef.Type.LONG,
                100L,
                UP_TO_AN_HOUR,
                Importance.LOW,
                "The initial retry backoff, in milliseconds. It doubles with each retry, with jitter.");
        group.add(
                BACKOFF_MAX,
                ConfigDef.Type.LONG,
                30_000L,
                UP_TO_AN_HOUR,
                Importance.LOW,
                "The maximum retry backoff, in milliseconds.");
        group.add(
                TIMEOUT,
                ConfigDef.Type.LONG,
                -1L,
                ConfigDef.Range.atLeast(-1),
                Importance.MEDIUM,
                "How long a task retries without success before it fails, in milliseconds; -1 retries forever.");
    }

    public static RetryConfig of(OptionValues values) {
        return new RetryConfig(
                values.getDuration(BACKOFF), values.getDuration(BACKOFF_MAX), values.getTimeLimit(TIMEOUT));
    }

    public Optional<String> warning() {
        return first.compareTo(longest) > 0
                ? Optional.of(BACKOFF + " is above " + BACKOFF_MAX + ", which caps the backoff; raise that too")
                : Optional.empty();
    }

    public Backoff newBackoff() {
        return new Backoff(first, longest);
    }

    /** Returns whether the time for retries is over after this long without progress. */
    public boolean isOver(Duration failing) {
        return timeout.isPresent() && failing.compareTo(timeout.get()) >= 0;
    }

    /**
     * Checks how long an activity, such as "Writing to the database", has made no progress.
     *
     * @throws ConnectException if the time for retries is over
     */
    public void checkTimeout(String activity, Duration failing, String reason) {
        if (isOver(failing)) {
            throw new ConnectException(
                    activity + " has failed for " + failing.toMillis() + " ms, and " + TIMEOUT
                            + " has expired; last error: " + PrintableText.of(reason)
                            + ". No record was skipped: restart the task when the server is available, or set -1 to retry forever");
        }
    }
}
