package io.effectivelyonce.delivery;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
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
 * @param waitCause why records wait, if the cause would say something else
 */
public record AttemptResult(
        AttemptOutcome outcome,
        boolean mayBeDone,
        String cause,
        String message,
        Optional<Duration> pause,
        Optional<String> excerpt,
        boolean keyConflict,
        boolean atOnce,
        Optional<WaitCause> waitCause) {
    /** Creates a result whose cause says why records wait. */
    public AttemptResult(
            AttemptOutcome outcome,
            boolean mayBeDone,
            String cause,
            String message,
            Optional<Duration> pause,
            Optional<String> excerpt,
            boolean keyConflict,
            boolean atOnce) {
        this(outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, atOnce, Optional.empty());
    }

    public AttemptResult waitingFor(WaitCause why) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, atOnce, Optional.of(why));
    }

    public static AttemptResult of(AttemptOutcome outcome, String cause, String message) {
        return new AttemptResult(outcome, false, cause, message, Optional.empty(), Optional.empty(), false, false);
    }

    public AttemptResult atOnceIf(boolean condition) {
        return new AttemptResult(outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, condition, waitCause);
    }

    public AttemptResult withPause(Optional<Duration> requested) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, requested, excerpt, keyConflict, atOnce, waitCause);
    }

    /** The result of an attempt that could not begin without a token or a secret. */
    public static AttemptResult of(NoCredentialsException why) {
        return of(AttemptOutcome.PAUSED, "credentials", why.getMessage()).waitingFor(why.waitCause());
    }
}
