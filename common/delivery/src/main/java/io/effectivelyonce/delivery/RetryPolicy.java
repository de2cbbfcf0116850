package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.sink.RecordException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * Decides whether and when a record is retried, or creates its rejection, which is the exception attached to its dead
 * letter.
 *
 * <p>A record is rejected at once for the outcome INVALID, and otherwise when one of three counts in its
 * {@link Failures} reaches a limit:
 *
 * <ul>
 *   <li>Its failed attempts, which {@code record.max.attempts} limits.
 *   <li>Its <em>refusals</em>, which the constants here limit. A refusal has the outcome REFUSED (status 400, a "not
 *       found", or a server error that the endpoint declares permanent), or else MISCONFIGURED or FORBIDDEN while other
 *       requests succeed.
 *   <li>The duration of its <em>errors</em>, which {@code record.retry.timeout.ms} limits. An error is any failure that
 *       the record may have caused, unless the endpoint requests a pause.
 * </ul>
 *
 * <p>Refusals and errors don't count while an outage explains them. The methods have no side effects. All times are on
 * the clock of {@link System#nanoTime()}.
 */
final class RetryPolicy {

    /** How many refusals reject a record, unless a constant below applies. */
    private static final int REFUSALS = 3;

    /**
     * For a "not found" while other requests succeed, because a server may not know the record's address yet while a
     * new release is rolled out.
     */
    private static final int REFUSALS_OF_ADDRESS = 8;

    /**
     * For a record that alone is refused as if the credentials or the configuration were wrong, which can also happen
     * while a new release is rolled out.
     */
    private static final int REFUSALS_OF_CONFIGURATION = 8;

    /**
     * For a "not found" while no request succeeds, because a gateway may have lost its route to the endpoint. With the
     * default pauses, these refusals take four to five minutes.
     */
    private static final int REFUSALS_OF_ROUTE = 20;

    private final RetryConfig retry;
    private final Statuses statuses;
    private final RandomGenerator random;
    private final Optional<Duration> recordTimeout;
    private final Duration maxRequested;
    private final Duration keyWindow;

    /** Whether the endpoint recognises a repeated request by its idempotency key, for as long as {@link #keyWindow}. */
    private final boolean keyed;

    private final OptionalInt maxAttempts;
    private final boolean resendsUnknown;
    private final boolean keepsResponses;

    /**
     * {@link #REFUSALS_OF_ROUTE} only if the records come from their topics. A redrive and the CLI's other writes don't
     * wait for a route, because a person waits and can try again.
     */
    private final int refusalsOfRoute;

    /**
     * Whether there is a delivery table. With one, an idempotent method doesn't count as harmless, because the table is
     * also used for endpoints where a second PUT or DELETE has a duplicate side effect.
     */
    private final boolean hasTable;

    RetryPolicy(DeliveryConfig config, Statuses statuses, RandomGenerator random) {
        this.statuses = statuses;
        this.random = random;
        this.retry = config.retry();
        this.recordTimeout = config.recordTimeout();
        this.maxRequested = config.maxRequestedPause();
        this.keyWindow = config.keyWindow();
        this.keyed = config.reliesOnKeys();
        this.maxAttempts = config.maxAttempts();
        this.resendsUnknown = config.onUnknown() == OnUnknown.RESEND;
        this.keepsResponses = config.maxErrorLength() > 0;
        this.hasTable = config.deliveryTable().isPresent();
        boolean recordsComeFromTheirTopics = config.expectsOrder();
        this.refusalsOfRoute = recordsComeFromTheirTopics ? REFUSALS_OF_ROUTE : REFUSALS_OF_ADDRESS;
    }

    Backoff newBackoff() {
        return new Backoff(retry.first(), retry.longest(), random);
    }

    /** The nanoseconds for which the endpoint asks the record to wait, as far as the options allow. */
    long requestedPause(AttemptResult result) {
        return Math.min(result.pause().orElse(Duration.ZERO).toNanos(), maxRequested.toNanos());
    }

    /**
     * Whether another attempt causes no duplicate side effect: none is in doubt, the method is idempotent (RFC 9110,
     * 9.2.2), or the endpoint still remembers the key. The last hundredth of the window is left for the request to
     * arrive.
     */
    boolean isHarmlessToSend(Delivery<?> delivery, long now) {
        return delivery.doubt().isEmpty()
                || (!hasTable && delivery.request().isIdempotent())
                || (keyed
                        && !delivery.wasSentWithoutKey()
                        && now - delivery.doubt().get().first() < keyWindow.toNanos() / 100 * 99);
    }

    /** Advice for the log about a record that waits: the task can't commit past it. */
    String advice(AttemptResult result) {
        boolean retriesForever = !limitsAttempts() && recordTimeout.isEmpty();
        boolean mayLast = result.outcome() == AttemptOutcome.FAILED || result.outcome() == AttemptOutcome.MISCONFIGURED;
        return !hasTable && retriesForever && mayLast
                ? ". If this persists, set " + DeliveryOptions.RECORD_TIMEOUT
                        + ", because a restart sends the records after this one again"
                : "";
    }

    /**
     * The error with which the record is rejected after this result, which its {@link Failures} include already; empty
     * if it is sent again.
     *
     * @param aboutToFailTask empty until the task's time for retries is over; then the failures of the record that has
     *     failed longest, which may be another one
     */
    Optional<RecordException> rejectionAfter(
            Delivery<?> delivery, AttemptResult result, Optional<Failures> aboutToFailTask) {
        return reasonToReject(delivery.failures(), result, aboutToFailTask)
                .map(why -> rejection(why, delivery, result));
    }

    /** Whether attempts are limited, so that each record pauses separately, as in a listener with retry topics. */
    boolean limitsAttempts() {
        return maxAttempts.isPresent();
    }

    /**
     * The error with which the record is rejected because it has had all its attempts. It is empty while
     * {@code behavior.on.unknown} has to decide about one of them.
     */
    Optional<RecordException> noAttemptLeft(Delivery<?> delivery, long now) {
        Failures failures = delivery.failures();
        boolean hasAttemptLeft = !limitsAttempts() || failures.attempts() < maxAttempts.getAsInt();
        if (hasAttemptLeft || needsDecisionOnUnknown(delivery, now)) {
            return Optional.empty();
        }
        String why = "all attempts that " + DeliveryOptions.MAX_ATTEMPTS + " allows have failed ("
                + failures.lastAttempt().message() + "); after you fix the cause, send the record again as described in"
                + " docs/runbook/dead-letters.md";
        return Optional.of(rejection(why, delivery, failures.lastAttempt()));
    }

    private boolean needsDecisionOnUnknown(Delivery<?> delivery, long now) {
        return !resendsUnknown && !isHarmlessToSend(delivery, now);
    }

    private RecordException rejection(String why, Delivery<?> delivery, AttemptResult result) {
        boolean hasStatus = Character.isDigit(result.cause().charAt(0));
        String hint = hasStatus && !keepsResponses
                ? ". To include the server's reason in future dead letters, set " + DeliveryOptions.ERROR_LENGTH
                        + "=1000"
                : "";
        return new RecordException(withDoubt(why, delivery, result) + hint)
                .withReason(result.cause())
                .withDetail(result.excerpt()
                        .map(text -> RecordException.BEFORE_DETAIL + text)
                        .orElse(""));
    }

    /** Adds a warning to the reason if the endpoint has, or may have, processed the request after all. */
    private String withDoubt(String why, Delivery<?> delivery, AttemptResult result) {
        if (keyed && result.keyConflict()) {
            return RecordException.PROBABLY_DELIVERED
                    + "the endpoint seems to know the idempotency key from a request with another body. Look"
                    + " for this request at the endpoint first, and use a new event ID only if it isn't there."
                    + " The other body can come from an earlier template, from this record before you"
                    + " corrected it, or from another connector that sends the same event, in which case each"
                    + " needs its own idempotency.key.prefix; see"
                    + " docs/reference/http-rules.md#a-dead-letter-says-probably-delivered. The failure: " + why;
        }
        if (delivery.doubt().isEmpty()) {
            return why;
        }
        return "the request has failed, but " + RecordException.MAY_BE_PROCESSED
                + "; check with the endpoint before you send it again, also under a new event ID. The failure: " + why;
    }

    /** Returns the reason to reject the record, or empty if it is sent again. */
    private Optional<String> reasonToReject(
            Failures failures, AttemptResult result, Optional<Failures> aboutToFailTask) {
        if (result.outcome() == AttemptOutcome.INVALID) {
            return Optional.of(result.message());
        }
        if (failures.lastWasRefusal() && failures.refusals() >= maxRefusals(failures, result, aboutToFailTask)) {
            // After a permanent server error the request may have been processed, so the reason blames no record.
            return Optional.of(result.mayBeDone() ? result.message() : statuses.repeatedRefusal(result.message()));
        }
        if (!failures.lastWasError()) {
            return Optional.empty();
        }
        return reasonIfErrorsLastTooLong(failures, result);
    }

    private Optional<String> reasonIfErrorsLastTooLong(Failures failures, AttemptResult result) {
        Duration failing = failures.errorTime();
        if (recordTimeout.isPresent() && failing.compareTo(recordTimeout.get()) > 0) {
            return Optional.of("the request has failed for " + failing.toMillis() + " ms, which is more than "
                    + DeliveryOptions.RECORD_TIMEOUT + " (" + result.message() + ")");
        }
        if (statuses.isConflict(result.cause()) && failing.compareTo(keyWindow) > 0) {
            return Optional.of("the request conflicts with existing data of the endpoint (" + result.message()
                    + "), and no earlier attempt can still be in progress; compare the record with that data");
        }
        return Optional.empty();
    }

    /** Returns how many refusals reject the record, which depends on the kind of its last refusal. */
    private int maxRefusals(Failures failures, AttemptResult refusal, Optional<Failures> aboutToFailTask) {
        if (refusal.outcome() != AttemptOutcome.REFUSED) {
            return REFUSALS_OF_CONFIGURATION; // the only other refusals are MISCONFIGURED and FORBIDDEN
        }
        if (!statuses.mayBeNewAddress(refusal.cause())) {
            return REFUSALS;
        }
        return maxRefusalsOfNotFound(failures, aboutToFailTask);
    }

    private int maxRefusalsOfNotFound(Failures failures, Optional<Failures> aboutToFailTask) {
        if (aboutToFailTask.filter(RetryPolicy::areRefusalsRatherThanOutage).isPresent()) {
            return 1; // a longer wait for the route would fail the task instead of rejecting the record
        }
        return failures.othersSucceeded() ? REFUSALS_OF_ADDRESS : refusalsOfRoute;
    }

    /**
     * Whether refusals have used up the time for retries, rather than an outage, which rejects no record. That needs as
     * many refusals as would reject an address, or a refusal in every attempt.
     */
    private static boolean areRefusalsRatherThanOutage(Failures failures) {
        return failures.refusals() >= Math.min(REFUSALS_OF_ADDRESS, Math.max(1, failures.attempts()));
    }
}
