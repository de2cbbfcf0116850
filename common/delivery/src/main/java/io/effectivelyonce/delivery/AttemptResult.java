package io.effectivelyonce.delivery;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of one attempt.
 *
 * @param mayBeDone whether the request may have been processed although it has failed
 * @param cause the status of the response, or a word if there was none; the label of the metric
 * @param message what happened, for logs; contains no data from the record, the headers or the response body
 * @param pause the pause that the endpoint requests
 * @param excerpt the part of the response that the user has chosen to keep; never logged
 * @param keyConflict whether the response may mean that the idempotency key was used with another body
 * @param atOnce whether the next attempt needs no pause, and this one doesn't count as a failure
 * @param waitCause why records are waiting, if that differs from what the cause implies
 * @param origin the server that has caused a failure, and its response code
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
        Optional<WaitCause> waitCause,
        WaitOrigin origin) {

    /** The cause of an attempt that was not made, because the sink has no credentials. */
    public static final String NO_CREDENTIALS = "credentials";

    /** The result of an attempt of which it is known whether the endpoint has processed it. */
    public static AttemptResult of(AttemptOutcome outcome, String cause, String message) {
        return create(outcome, false, cause, message);
    }

    /** The result of a failed attempt that the endpoint may have processed all the same. */
    public static AttemptResult inDoubt(AttemptOutcome outcome, String cause, String message) {
        return create(outcome, true, cause, message);
    }

    /** The result of an attempt that the endpoint has accepted. */
    public static AttemptResult delivered(String cause) {
        return of(AttemptOutcome.DELIVERED, cause, "");
    }

    /** The result of an attempt that could not begin without a token or a secret. */
    public static AttemptResult withoutCredentials(NoCredentialsException why) {
        AttemptOutcome outcome = why.isThrottled() ? AttemptOutcome.THROTTLED : AttemptOutcome.PAUSED;
        return of(outcome, NO_CREDENTIALS, why.getMessage())
                .waitingFor(why.waitCause())
                .from(WaitOrigin.Server.CREDENTIAL_SOURCE, why.status());
    }

    private static AttemptResult create(AttemptOutcome outcome, boolean mayBeDone, String cause, String message) {
        WaitOrigin origin = new WaitOrigin(WaitOrigin.Server.SERVICE, cause);
        return new AttemptResult(
                outcome,
                mayBeDone,
                cause,
                message,
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                origin);
    }

    /** Whether the endpoint has only asked the sink to wait, for all records or for those with this key. */
    boolean isThrottling() {
        return !mayBeDone
                && (outcome == AttemptOutcome.THROTTLED
                        || outcome == AttemptOutcome.DELAYED
                        || (outcome.isOutage() && pause.isPresent()));
    }

    public AttemptResult waitingFor(WaitCause why) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, atOnce, Optional.of(why), origin);
    }

    /** Identifies the server and its response code, if the cause is not the service's status. */
    public AttemptResult from(WaitOrigin.Server server, int code) {
        WaitOrigin named = new WaitOrigin(server, Integer.toString(code));
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, atOnce, waitCause, named);
    }

    public AttemptResult withExcerpt(Optional<String> kept) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, kept, keyConflict, atOnce, waitCause, origin);
    }

    public AttemptResult keyConflictIf(boolean condition) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, excerpt, condition, atOnce, waitCause, origin);
    }

    public AttemptResult atOnceIf(boolean condition) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, pause, excerpt, keyConflict, condition, waitCause, origin);
    }

    public AttemptResult withPause(Optional<Duration> requested) {
        return new AttemptResult(
                outcome, mayBeDone, cause, message, requested, excerpt, keyConflict, atOnce, waitCause, origin);
    }
}
