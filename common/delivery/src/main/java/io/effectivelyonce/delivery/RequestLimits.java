package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;

/**
 * Limits how many requests are recorded and sent concurrently. A request passes through three stages: being claimed
 * (the delivery table is recording it), claimed (waiting to be sent) and in flight. Used only by the delivery thread;
 * all times are on the clock of {@link System#nanoTime()}.
 */
final class RequestLimits {
    /**
     * The driver copies all bodies of a transaction. Above this size, further requests wait for the next transaction.
     */
    private static final long MAX_BYTES_BEING_CLAIMED = 4 << 20;

    /**
     * Only an endpoint that responds faster than this loses much time while the database commits, so only then are
     * requests recorded ahead.
     */
    private static final Duration FAST = Duration.ofMillis(50);

    /**
     * How many requests are recorded ahead, as a multiple of those in flight. A crash leaves them in doubt, which is
     * harmless with keys.
     */
    private static final int AHEAD_WITH_KEYS = 8;

    private static final int AHEAD_WITHOUT_KEYS = 2;

    private final EndpointHealth health;
    private final InFlightLimit limit;
    private final long requestTimeout;
    private final RequestRate rate;
    private final int aheadFactor;

    /** Whether the latest request has succeeded within {@link #FAST}. */
    private boolean fast;

    private int inFlight;
    private int beingClaimed;
    private long bytesBeingClaimed;

    RequestLimits(DeliveryConfig config, EndpointHealth health, InFlightLimit limit, long now) {
        int withTable = config.reliesOnKeys() ? AHEAD_WITH_KEYS : AHEAD_WITHOUT_KEYS;
        this.health = health;
        this.limit = limit;
        this.requestTimeout = config.requestTimeout().toNanos();
        this.rate = new RequestRate(config.maxRequestsPerSecond(), now);
        this.aheadFactor = config.deliveryTable().isPresent() ? withTable : 0;
    }

    /** How many nanoseconds the next request has to wait; 0 or less if it doesn't. */
    long pauseLeft(long now) {
        return Math.max(health.pauseLeft(now), rate.pauseLeft(now));
    }

    private int allowed() {
        return health.isProbing() ? 1 : limit.current();
    }

    private int ahead() {
        return fast ? aheadFactor * allowed() : 0;
    }

    /**
     * Whether half of the requests that were recorded ahead are sent. Waiting for that makes transactions fewer and
     * larger.
     *
     * @param claimed how many recorded requests wait until fewer are in flight
     */
    boolean needsClaims(int claimed) {
        return inFlight + claimed + beingClaimed < allowed() + ahead() / 2;
    }

    /** Whether another request may be recorded. */
    boolean canClaim(int claimed, long now) {
        return pauseLeft(now) <= 0
                && inFlight + claimed + beingClaimed < allowed() + ahead()
                && claimed + beingClaimed < rate.together() // otherwise too many would be sent at once after a pause
                && bytesBeingClaimed < MAX_BYTES_BEING_CLAIMED;
    }

    /** How many attempts have no answer yet. */
    int beingClaimed() {
        return beingClaimed;
    }

    void claimBegan(int bytes) {
        beingClaimed++;
        bytesBeingClaimed += bytes;
    }

    void claimEnded(int bytes) {
        beingClaimed--;
        bytesBeingClaimed -= bytes;
    }

    /** Whether another request may be in flight. */
    boolean canSend() {
        return inFlight < allowed();
    }

    InFlightLimit.Work requestBegan(long now) {
        inFlight++;
        rate.began(now);
        return limit.begin(1);
    }

    /**
     * Tells the limit how the request has ended, so that it can raise or lower the number of requests in flight.
     *
     * @param nanos how long the request has taken
     */
    void requestEnded(InFlightLimit.Work work, AttemptResult result, long nanos) {
        inFlight--;
        fast = result.outcome().isSuccess() && nanos < FAST.toNanos();
        if (result.outcome().isSuccess()) {
            work.succeeded();
        } else if (result.outcome() == AttemptOutcome.PAUSED || result.outcome() == AttemptOutcome.THROTTLED) {
            work.tooBusy();
        } else if (result.outcome() != AttemptOutcome.UNAVAILABLE) {
            work.close();
        } else if (nanos >= requestTimeout) {
            work.timedOut();
        } else {
            work.cut();
        }
    }
}
