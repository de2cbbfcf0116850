package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to pause all requests: if the endpoint is overloaded, if it requests a pause, or after several
 * consecutive records have failed. In the last two cases, requests are then sent one at a time until one succeeds. Used
 * only by the delivery thread; all times are on the clock of {@link System#nanoTime()}.
 */
final class EndpointHealth {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointHealth.class);

    /** How many different records in a row have to fail before all others wait too, and none is rejected. */
    private static final int FAILED_RECORDS_FOR_OUTAGE = 5;

    private final Backoff pauses;
    private final Statuses statuses;
    private final RandomGenerator random;
    private final Duration maxRequested;
    private final boolean waitsOutOutages;
    private final RepeatedWarning refusalWarning = new RepeatedWarning(InstantSource.system());
    private final RepeatedWarning limitWarning = new RepeatedWarning(InstantSource.system());

    /** How many records have failed for their first time since the last success. */
    private int failedInRow;

    /** Whether a request has succeeded since a pause was last requested, except for records that wait alone. */
    private boolean hasJustSucceeded;

    private boolean probing;

    /** When the latest pause began, which lasts until {@link #pausedUntil}. */
    private long pauseBegan;

    private long pausedUntil;

    /** When the latest successful request was sent. */
    private long lastSuccess;

    /**
     * @param maxRequested the longest pause that the endpoint can request
     * @param waitsOutOutages false if records are rejected after some attempts in any case, so that all of them wait
     *     only at the endpoint's request
     */
    EndpointHealth(
            Backoff pauses,
            Duration maxRequested,
            boolean waitsOutOutages,
            Statuses statuses,
            RandomGenerator random,
            long now) {
        this.waitsOutOutages = waitsOutOutages;
        this.statuses = statuses;
        this.random = random;

        this.pauses = pauses;
        this.maxRequested = maxRequested;
        this.pauseBegan = now;
        this.pausedUntil = now;
        this.lastSuccess = now;
    }

    /** Whether only single requests are sent, until one succeeds. */
    boolean isProbing() {
        return probing;
    }

    /** How many nanoseconds are left of a pause; 0 or less if there is none. */
    long pauseLeft(long now) {
        return pausedUntil - now;
    }

    /**
     * Whether the last different records have all failed, so that the endpoint or the configuration is suspected
     * instead of them.
     */
    boolean allFail() {
        return failedInRow >= FAILED_RECORDS_FOR_OUTAGE;
    }

    /** Whether a record has failed for its first time since the last success. */
    boolean hasNewFailures() {
        return failedInRow > 0;
    }

    /** Whether a request that was sent after this time has succeeded. */
    boolean succeededAfter(long time) {
        return lastSuccess - time > 0;
    }

    /**
     * An attempt has succeeded.
     *
     * @param requested the time until the endpoint's rate limit allows more
     */
    void succeeded(Optional<Duration> requested, long sent, long now) {
        lastSuccess = sent - lastSuccess > 0 ? sent : lastSuccess;
        failedInRow = 0;
        hasJustSucceeded = true;
        pauses.reset();
        probing = false;
        if (requested.isPresent()) {
            pause(requested, sent, now);
            if (limitWarning.isDue("")) {
                LOG.info("The endpoint's rate limit is used up; all records wait {} ms.", pauseLeft(now) / 1_000_000);
            }
        }
    }

    /**
     * An attempt has failed.
     *
     * @param sent when it was sent
     */
    void failed(Delivery<?> delivery, AttemptResult result, long sent, long now) {
        AttemptOutcome outcome = result.outcome();
        if (outcome == AttemptOutcome.INVALID
                || outcome == AttemptOutcome.UNRESOLVED
                || outcome == AttemptOutcome.DELAYED) {
            return; // they concern only one record
        }
        // Retries don't count, or a few invalid records that are left on a quiet topic would look like an outage.
        if (delivery.rememberIfFirst(Delivery.Once.FAILURE) && sent - lastSuccess >= 0) {
            failedInRow++;
        }
        boolean isRequested =
                outcome == AttemptOutcome.THROTTLED || result.pause().isPresent();
        if (isRequested || outcome == AttemptOutcome.PAUSED) {
            decideWhoWaits(delivery);
            if (delivery.waitsAlone()) {
                return;
            }
        }
        boolean isOutage = outcome == AttemptOutcome.PAUSED || allFail();
        if (isRequested || (isOutage && waitsOutOutages)) {
            pause(result.pause(), sent, now);
        }
        if (waitsOutOutages && allFail() && outcome == AttemptOutcome.REFUSED && refusalWarning.isDue("")) {
            LOG.warn(
                    "The last {} different records have all failed ({}: {}), so the configuration may be"
                            + " wrong. None of these records is rejected until a request succeeds. Check {}; if the"
                            + " records are really invalid, add reject:{}:TEXT to {}, with a string that only those"
                            + " responses contain.",
                    failedInRow,
                    delivery,
                    result.message(),
                    statuses.contentOption(),
                    result.cause(),
                    DeliveryOptions.RULES);
        }
    }

    /**
     * A record that is throttled again just after another has succeeded pauses only its key from then on, because the
     * limit may be its recipient's. A success counts for only one record. Otherwise a quota of the whole server would
     * let every record that it has ever throttled repeat its request without waiting for the others.
     */
    private void decideWhoWaits(Delivery<?> delivery) {
        if (delivery.waitsAlone()) {
            return;
        }
        boolean isFirst = delivery.rememberIfFirst(Delivery.Once.THROTTLING);
        if (!isFirst && hasJustSucceeded) {
            LOG.debug("Throttling of {} pauses only its key from now on: other requests succeed", delivery);
            delivery.letWaitAlone();
        }
        hasJustSucceeded = false;
    }

    /**
     * Makes all requests wait.
     *
     * @param requested the pause that the endpoint has requested, if any
     * @param sent when the request that caused this was sent. If that was before the last pause, the request says
     *     nothing new
     */
    void pause(Optional<Duration> requested, long sent, long now) {
        if (requested.isPresent()) {
            Duration kept = requested.get().compareTo(maxRequested) < 0 ? requested.get() : maxRequested;
            probing = true;
            begin(kept.toNanos() + random.nextLong(kept.toNanos() / 10 + 1), now, "the endpoint has asked for a pause");
        } else if (sent - pauseBegan >= 0) {
            probing |= allFail(); // one busy response among successes is no reason to send only single requests
            begin(
                    pauses.next().toNanos(),
                    now,
                    allFail() ? "several records in a row have failed" : "the endpoint is busy or unavailable");
        }
    }

    private void begin(long nanos, long now, String reason) {
        pauseBegan = now;
        pausedUntil = Math.max(pausedUntil - now, nanos) + now;
        if (LOG.isDebugEnabled()) {
            LOG.debug("Pausing all requests for {} ms: {}", pauseLeft(now) / 1_000_000, reason);
        }
    }
}
