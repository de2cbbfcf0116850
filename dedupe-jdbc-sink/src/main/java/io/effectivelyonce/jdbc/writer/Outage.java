package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.jdbc.config.DatabaseHints;
import io.effectivelyonce.jdbc.config.RetryConfig;
import io.effectivelyonce.postgres.DatabaseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A period during which the database can't be written to. Determines when to retry and what to log. */
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);

    private final Optional<Duration> budget;
    private final Backoff backoff;
    private final InstantSource clock;
    private final RepeatedWarning warning;
    private Instant since = Instant.EPOCH;
    private int tries;

    Outage(RetryConfig config) {
        this(config, InstantSource.system());
    }

    Outage(RetryConfig config, InstantSource clock) {
        this.budget = config.budget();
        this.backoff = new Backoff(config.first(), config.most());
        this.clock = clock;
        this.warning = new RepeatedWarning(clock);
    }

    /**
     * Counts a failed attempt. Returns the pause before the next one; empty if the time for retries is over.
     *
     * @param waiting the first record that waits to be written
     */
    Optional<Duration> nextPause(DatabaseException error, String waiting) {
        message(error, waiting).ifPresent(LOG::warn);
        return budget.filter(limit -> duration().compareTo(limit) >= 0).isPresent()
                ? Optional.empty()
                : Optional.of(backoff.next());
    }

    /** Counts a failed attempt. Returns the warning to log now, if one is due. */
    Optional<String> message(DatabaseException error, String waiting) {
        if (tries++ == 0) {
            since = clock.instant();
        }
        if (!warning.isDue(error.sqlState())) {
            return Optional.empty();
        }
        String lead = error.kind() != DatabaseException.Kind.ENVIRONMENT
                ? "The database refuses writes that it accepted before"
                : "The database can't accept writes";
        return Optional.of(lead + ", since " + since.truncatedTo(ChronoUnit.SECONDS) + " (" + tries
                + (tries == 1 ? " try" : " tries") + "): " + error.getMessage() + ". First to be written: " + waiting
                + ". The task waits and tries again: nothing is lost, and nothing is rejected. What to do: "
                + DatabaseHints.BY_SQLSTATE.of(error));
    }

    /** Called after a successful write. */
    void end() {
        if (tries > 0) {
            LOG.info(
                    "The database is available again after {} ms and {} attempts.",
                    duration().toMillis(),
                    tries);
            reset();
        }
    }

    /** Called when nothing is waiting to be written, so that the next failure begins a new outage. */
    void reset() {
        tries = 0;
        warning.over();
        backoff.reset();
    }

    Duration duration() {
        return Duration.between(since, clock.instant());
    }
}
