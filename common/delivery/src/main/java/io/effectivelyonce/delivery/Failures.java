package io.effectivelyonce.delivery;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tracks the failed attempts of one record, and decides which of them are attributed to the record instead of the
 * endpoint.
 *
 * <ul>
 *   <li>A <em>failure</em> is any attempt without success. {@link #countAttempt} counts it towards
 *       {@code record.max.attempts}. That is separate from {@link #add}, because an attempt can also fail before there
 *       is a request.
 *   <li>A <em>refusal</em> is a failure that blames this request ({@link #isRefusal}). {@link RetryPolicy} rejects the
 *       record after a fixed number of refusals.
 *   <li>An <em>error</em> is a failure that the record may have caused ({@link #mayBeCausedByRecord}), and after which
 *       the endpoint requests no pause. The time between consecutive errors counts towards
 *       {@code record.retry.timeout.ms}.
 * </ul>
 *
 * <p>Refusals and errors count only while no outage explains them ({@link #suspectsRecord}). For example, a record that
 * gets the outcome FAILED at 0 s, 2 s and 6 s, while other requests succeed, has no refusal and an error time of 6 s.
 *
 * <p>All times are on the clock of {@link System#nanoTime()}.
 */
final class Failures {

    /** When the previous failure ended. */
    private OptionalLong lastEnded = OptionalLong.empty();

    /** When the first attempt was sent that got a negative response ({@link #isNegativeResponse}). */
    private OptionalLong firstNegativeSent = OptionalLong.empty();

    private boolean lastWasRefusal;
    private boolean lastWasError;
    private boolean othersSucceeded;
    private int refusals;
    private long errorNanos;

    private int attempts;
    private AttemptResult lastAttempt;

    /** Adds an attempt that was sent at {@code sent} and has failed now. */
    void add(AttemptResult result, EndpointHealth health, long sent, long now) {
        checkWhetherOthersSucceeded(result.outcome(), health, sent);
        boolean suspectsRecord = suspectsRecord(result.outcome(), health);
        boolean isError = suspectsRecord
                && mayBeCausedByRecord(result, health)
                && result.pause().isEmpty();
        if (isError && lastWasError) {
            errorNanos += now - lastEnded.getAsLong();
        }
        lastWasError = isError;
        lastWasRefusal = suspectsRecord && isRefusal(result, health);
        refusals += lastWasRefusal ? 1 : 0;
        lastEnded = OptionalLong.of(now);
    }

    /** Updates {@link #othersSucceeded()}, which looks back to the record's first negative response. */
    private void checkWhetherOthersSucceeded(AttemptOutcome outcome, EndpointHealth health, long sent) {
        if (isNegativeResponse(outcome) && firstNegativeSent.isEmpty()) {
            firstNegativeSent = OptionalLong.of(sent);
        }
        othersSucceeded = firstNegativeSent.stream().anyMatch(health::succeededAfter);
    }

    /** Whether the endpoint itself has responded with REFUSED, FAILED, UNRESOLVED, DEFERRED or MISCONFIGURED. */
    private static boolean isNegativeResponse(AttemptOutcome outcome) {
        return outcome.isError();
    }

    private boolean isRefusal(AttemptResult result, EndpointHealth health) {
        return switch (result.outcome()) {
            case REFUSED -> true;
            // A refused account, address or credential concerns all records, unless others succeed meanwhile.
            case MISCONFIGURED, FORBIDDEN -> hasSuccessSincePreviousFailure(health) && !result.isThrottling();
            default -> false;
        };
    }

    private boolean mayBeCausedByRecord(AttemptResult result, EndpointHealth health) {
        boolean isUnavailableForItAlone =
                hasSuccessSincePreviousFailure(health) && result.outcome() == AttemptOutcome.UNAVAILABLE;
        return isRefusal(result, health) || isNegativeResponse(result.outcome()) || isUnavailableForItAlone;
    }

    /** Whether the endpoint has worked for another request between this record's previous failure and this one. */
    private boolean hasSuccessSincePreviousFailure(EndpointHealth health) {
        return lastEnded.stream().anyMatch(health::succeededAfter);
    }

    /** Whether no outage of the endpoint explains this failure. */
    private boolean suspectsRecord(AttemptOutcome outcome, EndpointHealth health) {
        if (outcome == AttemptOutcome.DEFERRED) {
            // DEFERRED usually concerns all records, as when an SMTP server is full. Such a server can accept a few
            // emails and be full again, so a success counts only until another record fails for its first time.
            return othersSucceeded && !health.hasNewFailures();
        }
        // It is an outage if several different records have all failed in a row. Even then, a record that has failed
        // while others succeeded stays suspected, because waiting for it would keep their offsets from being committed.
        return othersSucceeded || !health.allFail();
    }

    /** Whether another request has succeeded between the record's first negative response and its last attempt. */
    boolean othersSucceeded() {
        return othersSucceeded;
    }

    /** Whether the last attempt was a refusal that counts against the record. */
    boolean lastWasRefusal() {
        return lastWasRefusal;
    }

    /** The refusals that count against the record. */
    int refusals() {
        return refusals;
    }

    /** Whether the last attempt was an error that counts against the record. */
    boolean lastWasError() {
        return lastWasError;
    }

    /**
     * The sum of the times between consecutive errors that count against the record. It stands still during an outage.
     */
    Duration errorTime() {
        return Duration.ofNanos(errorNanos);
    }

    /** Counts a failed attempt towards {@code record.max.attempts}, whoever is at fault, unless it was throttled. */
    void countAttempt(AttemptResult result) {
        if (!result.isThrottling()) {
            attempts++;
            lastAttempt = result;
        }
    }

    int attempts() {
        return attempts;
    }

    /** The result of the last attempt that was counted. */
    AttemptResult lastAttempt() {
        return lastAttempt;
    }
}
