package io.effectivelyonce.delivery;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of one attempt.
 *
 * @param mayBeDone whether the request may have been processed although it has failed
 * @param cause the status of the response, or a word if there was none; the label of the metric
 * @param message what happened, for logs; contains nothing of the record, the headers or the response body
 * @param pause the pause that the receiver requests
 * @param excerpt what the user wants kept of the response; never logged
 * @param keyConflict whether the response may mean that the idempotency key was used with another body
 * @param atOnce whether the next attempt needs no pause, and this one doesn't count as a failure
 */
public record AttemptResult(
        AttemptOutcome outcome,
        boolean mayBeDone,
        String cause,
        String message,
        Optional<Duration> pause,
        Optional<String> excerpt,
        boolean keyConflict,
        boolean atOnce) {

    public static AttemptResult of(AttemptOutcome outcome, String cause, String message) {
        return new AttemptResult(outcome, false, cause, message, Optional.empty(), Optional.empty(), false, false);
    }

    public AttemptResult atOnceIf(boolean condition) {
        return new AttemptResult(outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, condition);
    }

    public AttemptResult withPause(Optional<Duration> requested) {
        return new AttemptResult(outcome, mayBeDone, cause, message, requested, excerpt, keyConflict, atOnce);
    }
}
