package io.effectivelyonce.source;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides when a task needs a new producer, because the brokers may expire its transactional ID. They do so after a
 * long <em>silence</em>, which is the time since the last transaction with records, and the producer's next batch then
 * fails. Only a restart gives a task a new producer, so the task requests one from {@link TaskRestarter}.
 *
 * <p>The task calls {@link #sending} before each batch and {@link #transactionEnded} after it. After an empty poll it
 * calls {@link #becomesTooLong}, and when it stops with an unconfirmed batch it calls {@link #mayExplainFailure}.
 */
final class ProducerSilence {
    /** After this silence the task is restarted. It is well within the week that brokers wait by default. */
    private static final Duration RESTART_AFTER = Duration.ofDays(1);

    /** No broker forgets an ID this soon, so a shorter silence can't explain a failure. */
    private static final Duration MAY_EXPIRE_AFTER = Duration.ofSeconds(1);

    private final InstantSource clock;
    private Instant silentSince;
    /** Whether a transaction has ever ended. Without exactly-once support none does, and there is no ID to expire. */
    private boolean transactional;
    /** Whether the batch in flight is the first after a silence of more than {@link #MAY_EXPIRE_AFTER}. */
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
        afterSilence = isSilentLongerThan(MAY_EXPIRE_AFTER);
    }

    /**
     * Whether the task should be restarted before its ID expires. It stays true until {@link #restartRequested} is
     * called.
     */
    boolean becomesTooLong() {
        return !requested && isSilentLongerThan(RESTART_AFTER);
    }

    void restartRequested() {
        requested = true;
    }

    /**
     * Whether the batch that Kafka never confirmed was the first after a silence. This is false for a task's first
     * poll, because no transaction has ended by then. So a restarted task that fails again at once requests no further
     * restart.
     */
    boolean mayExplainFailure() {
        return afterSilence;
    }

    private boolean isSilentLongerThan(Duration limit) {
        return transactional && clock.instant().isAfter(silentSince.plus(limit));
    }
}
