package io.effectivelyonce.delivery;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The failed attempts of one record, and which of them count against the record instead of the receiver.
 *
 * <ul>
 *   <li>A failure is any attempt without success. It counts towards {@code record.max.attempts}, unless it was
 *       throttled.
 *   <li>An error is a failure for which the record is suspected, and after which the receiver requests no pause. The
 *       time between consecutive errors counts towards {@code record.retry.timeout.ms}.
 *   <li>A refusal is a response that says that this request is wrong, as status 400 does, while the record is
 *       suspected. {@link RetryPolicy} rejects the record after a fixed number of refusals.
 * </ul>
 *
 * <p>All times are on the clock of {@link System#nanoTime()}.
 */
final class Failures {

    /** When the previous failure ended. */
    private OptionalLong lastEnded = OptionalLong.empty();

    /** When the first attempt was sent to which the receiver responded with an error. */
    private OptionalLong firstErrorSent = OptionalLong.empty();

    private boolean lastWasRefusal;
    private boolean lastWasError;
    private boolean othersSucceeded;
    private int refusals;
    private long errorNanos;

    private int attempts;
    private AttemptResult lastAttempt;

    /** Adds an attempt that was sent at {@code sent} and has failed now. */
    void add(AttemptResult result, ReceiverHealth health, long sent, long now) {
        AttemptOutcome outcome = result.outcome();
        if (outcome.isError() && firstErrorSent.isEmpty()) {
            firstErrorSent = OptionalLong.of(sent);
        }
        // The record fails alone if another request has succeeded since its previous failure. Then there is no outage.
        boolean failsAlone = lastEnded.stream().anyMatch(health::succeededAfter);
        othersSucceeded = firstErrorSent.stream().anyMatch(health::succeededAfter);
        boolean suspectsRecord = suspectsRecord(outcome, health);
        boolean isRefusal = switch (outcome) {
            case REFUSED -> true;
            case MISCONFIGURED, FORBIDDEN -> failsAlone && !result.isThrottling();
            default -> false;
        };
        boolean isError = suspectsRecord
                && (isRefusal || outcome.isError() || (failsAlone && outcome == AttemptOutcome.UNAVAILABLE))
                && result.pause().isEmpty();

        if (isError && lastWasError) {
            errorNanos += now - lastEnded.getAsLong();
        }
        lastWasError = isError;
        lastWasRefusal = suspectsRecord && isRefusal;
        refusals += lastWasRefusal ? 1 : 0;
        lastEnded = OptionalLong.of(now);
    }

    /** Whether the record may be the cause of this failure, rather than an outage of the receiver. */
    private boolean suspectsRecord(AttemptOutcome outcome, ReceiverHealth health) {
        if (outcome == AttemptOutcome.DEFERRED) {
            // A full server can accept a few mails and be full again, so a success counts only until a new record
            // fails.
            return othersSucceeded && !health.hasNewFailures();
        }
        // Whatever fails now, a record that failed while others succeeded is suspected. Waiting would hold the offset
        // below those others.
        return othersSucceeded || !health.allFail();
    }

    /** Whether another request has succeeded between the record's first error and its last attempt. */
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
