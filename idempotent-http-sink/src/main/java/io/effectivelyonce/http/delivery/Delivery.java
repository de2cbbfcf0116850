package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.OptionalLong;

/** A record whose request is being sent, with the results of its attempts so far. Used only by the delivery thread. */
final class Delivery {
    private final PendingRecord<DeliveryRequest> pending;

    /** Every attempt sends the body of the first one. If an earlier task created it, it comes from the delivery table. */
    private DeliveryRequest request;

    private Backoff backoff;
    private long due;
    private OptionalLong firstFailure = OptionalLong.empty();
    private OptionalLong unknownSince = OptionalLong.empty();
    private OptionalLong goneSince = OptionalLong.empty();
    private boolean unknownReported;
    private int failures;
    private long successesSeen;
    private boolean renewedCredentials;
    private boolean lostConnection;

    Delivery(PendingRecord<DeliveryRequest> pending) {
        this.pending = pending;
        this.request = pending.event();
    }

    PendingRecord<DeliveryRequest> pending() {
        return pending;
    }

    DeliveryRequest request() {
        return request;
    }

    boolean isActive() {
        return pending.assignment().isActive();
    }

    void useBody(byte[] stored) {
        request = request.withBody(stored);
    }

    /** When the next attempt is due, on the clock of {@link System#nanoTime()}. */
    long due() {
        return due;
    }

    void retryAt(long nanos) {
        due = nanos;
    }

    /** The pause before the next attempt, longer each time. */
    Duration nextPause(Duration first, Duration most) {
        if (backoff == null) {
            backoff = new Backoff(first, most);
        }
        return backoff.next();
    }

    /** When the first attempt with an unknown outcome was sent; empty if there is none. */
    OptionalLong unknownSince() {
        return unknownSince;
    }

    void markUnknown(long since) {
        if (unknownSince.isEmpty()) {
            unknownSince = OptionalLong.of(since);
        }
    }

    /** Forgets the attempts with an unknown outcome, after the receiver or the configuration has decided about them. */
    void clearUnknown() {
        unknownSince = OptionalLong.empty();
        unknownReported = false;
    }

    /** Returns true only once for each unknown outcome, although the receiver may have to be asked for it several times. */
    boolean reportUnknown() {
        boolean first = !unknownReported;
        unknownReported = true;
        return first;
    }

    /** When the receiver first responded that the resource to delete doesn't exist; empty if it hasn't. */
    OptionalLong goneSince() {
        return goneSince;
    }

    void markGone(long now) {
        if (goneSince.isEmpty()) {
            goneSince = OptionalLong.of(now);
        }
    }

    /**
     * Counts a failure.
     *
     * @param successes how many requests the receiver has accepted so far
     * @return whether another record has succeeded since the previous failure
     */
    boolean failed(long successes) {
        boolean othersSucceeded = failures > 0 && successes > successesSeen;
        failures += failures == 0 || othersSucceeded ? 1 : 0;
        successesSeen = successes;
        return othersSucceeded;
    }

    /** The number of failures. Consecutive failures count once if no other record succeeded between them. */
    int failures() {
        return failures;
    }

    /** The time since the first failure. */
    Duration failingFor(long now) {
        if (firstFailure.isEmpty()) {
            firstFailure = OptionalLong.of(now);
        }
        return Duration.ofNanos(now - firstFailure.getAsLong());
    }

    /** Returns true only the first time: if the request also fails with renewed credentials, expired ones weren't the cause. */
    boolean mayRenewCredentials() {
        boolean may = !renewedCredentials;
        renewedCredentials = true;
        return may;
    }

    /** Returns true only the first time: if the server had closed an idle connection, the next attempt succeeds. */
    boolean mayRetryLostConnection() {
        boolean may = !lostConnection;
        lostConnection = true;
        return may;
    }
}
