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
 *
 * <p>The record is <em>suspected</em> unless an outage explains its failure ({@link #suspectsRecord}). The caller
 * passes the result of a request to {@link #add}, which classifies it. {@link #countAttempt} is independent of that,
 * because an attempt can also fail before there is a request.
 */
final class Failures {

    /** When the previous failure ended. */
    private OptionalLong lastEnded = OptionalLong.empty();

    /** When the first attempt was sent that got a negative response from the receiver itself. */
    private OptionalLong firstNegativeSent = OptionalLong.empty();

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
        // A negative response comes from the receiver itself. Unlike an error, it need not count against the record.
        boolean isNegativeResponse = outcome.isError();
        if (isNegativeResponse && firstNegativeSent.isEmpty()) {
            firstNegativeSent = OptionalLong.of(sent);
        }
        // The record fails alone if another request has succeeded since its previous failure. Then there is no outage.
        boolean failsAlone = lastEnded.stream().anyMatch(health::succeededAfter);
        othersSucceeded = firstNegativeSent.stream().anyMatch(health::succeededAfter);
        boolean suspectsRecord = suspectsRecord(outcome, health);
        boolean isRefusal = switch (outcome) {
            case REFUSED -> true;
            // A refused account, address or credential concerns all records, unless this one fails alone.
            case MISCONFIGURED, FORBIDDEN -> failsAlone && !result.isThrottling();
            default -> false;
        };
        boolean isUnavailableForItAlone = failsAlone && outcome == AttemptOutcome.UNAVAILABLE;
        boolean mayBeCausedByRecord = isRefusal || isNegativeResponse || isUnavailableForItAlone;
        boolean isError =
                suspectsRecord && mayBeCausedByRecord && result.pause().isEmpty();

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
            // DEFERRED usually concerns all records, as when a mail server is full. Such a server can accept a few
            // mails
            // and be full again, so a success counts only until another record fails for its first time.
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
