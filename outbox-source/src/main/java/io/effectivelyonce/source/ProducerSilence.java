package io.effectivelyonce.source;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides when a task needs a new producer, because the brokers may forget its transactional id. See
 * {@link TaskRestarter}.
 *
 * <p>The task calls {@link #sending} before each batch and {@link #transactionEnded} after it. After an empty poll it
 * asks {@link #becomesTooLong}, and when it stops with an unconfirmed batch it asks {@link #mayExplainFailure}.
 */
final class ProducerSilence {
    /** Well within the week that brokers wait by default. */
    private static final Duration LONGEST = Duration.ofDays(1);

    /** Shorter than any broker would wait. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final InstantSource clock;
    private Instant silentSince;
    /** Whether a transaction has ever ended. Without exactly-once support none does, and there is no id to expire. */
    private boolean transactional;
    /** Whether the batch in flight is the first after a silence. */
    private boolean afterSilence;
    /** Whether the task has requested a restart during the present silence. */
    private boolean requested;

    ProducerSilence(InstantSource clock) {
        this.clock = clock;
        this.silentSince = clock.instant();
    }

    /** Connect has ended a transaction, possibly an empty one, and has polled again. */
    void transactionEnded(boolean withRecords) {
        transactional = true;
        afterSilence = false;
        if (withRecords) {
            silentSince = clock.instant();
            requested = false;
        }
    }

    /** A batch is handed to Connect. */
    void sending() {
        afterSilence = exceeds(SHORTEST);
    }

    /**
     * Whether the task should be restarted before its id expires. It stays true until {@link #restartRequested} is
     * called.
     */
    boolean becomesTooLong() {
        return !requested && exceeds(LONGEST);
    }

    void restartRequested() {
        requested = true;
    }

    /**
     * Whether the batch that Kafka never confirmed was the first after a silence. Never so for a task's first poll,
     * which ends the restarts.
     */
    boolean mayExplainFailure() {
        return afterSilence;
    }

    private boolean exceeds(Duration limit) {
        return transactional && clock.instant().isAfter(silentSince.plus(limit));
    }
}
