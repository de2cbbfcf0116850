package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Limits how many requests the receiver gets at once: max.in.flight.requests while it is healthy, and none during a pause. There is a pause if the
 * receiver requests one, or after several records in a row have failed. After it, one request may be sent, and twice as many after each success. Used
 * only by the delivery thread; all times are on the clock of {@link System#nanoTime()}.
 */
final class ReceiverHealth {
    /** How many different records in a row have to fail before all others wait too. */
    private static final int OUTAGE = 5;

    /** A receiver that refuses single requests is still healthy. */
    private static final Set<AttemptOutcome> REFUSALS =
            Set.of(AttemptOutcome.REFUSED, AttemptOutcome.NOT_FOUND, AttemptOutcome.GONE);

    private final int most;
    private final Backoff pauses;
    private final Duration longestRequested;
    private final Set<Delivery> failedInRow = new HashSet<>();
    private OptionalLong failingSince = OptionalLong.empty();
    private int allowed;
    private long pauseBegan;
    private long pausedUntil;
    private long successes;

    /** When the latest request was sent whose response showed that the receiver is healthy. */
    private long lastHealthy;

    /**
     * @param most the maximum number of requests at once
     * @param longestRequested the longest pause that the receiver can request
     */
    ReceiverHealth(int most, Backoff pauses, Duration longestRequested, long now) {
        this.most = most;
        this.allowed = most;
        this.pauses = pauses;
        this.longestRequested = longestRequested;
        this.pauseBegan = now;
        this.pausedUntil = now;
        this.lastHealthy = now;
    }

    /** How many requests may be in flight after the pause. */
    int allowed() {
        return allowed;
    }

    /** How many nanoseconds are left of a pause; 0 or less if there is none. */
    long pauseLeft(long now) {
        return pausedUntil - now;
    }

    /** How many requests the receiver has accepted. */
    long successes() {
        return successes;
    }

    /** How long attempts have been failing without a success. */
    Duration failingFor(long now) {
        return failingSince.isPresent() ? Duration.ofNanos(now - failingSince.getAsLong()) : Duration.ZERO;
    }

    /** Whether a request that was sent after this time has shown that the receiver is healthy. */
    boolean wasHealthyAfter(long time) {
        return lastHealthy - time > 0;
    }

    /**
     * A response has shown that the receiver is healthy. It isn't necessarily the success of a record's request.
     *
     * @param sent when the request was sent
     */
    void markHealthy(long sent) {
        lastHealthy = sent - lastHealthy > 0 ? sent : lastHealthy;
    }

    /** @param sent when the request was sent */
    void succeeded(long sent) {
        successes++;
        markHealthy(sent);
        failedInRow.clear();
        failingSince = OptionalLong.empty();
        if (allowed < most) {
            allowed = Math.min(most, 2 * allowed);
            pauses.reset();
        }
    }

    /**
     * An attempt has failed.
     *
     * @param sent when it was sent
     */
    void failed(Delivery delivery, AttemptResult result, long sent, long now) {
        if (failingSince.isEmpty()) {
            failingSince = OptionalLong.of(now);
        }
        if (result.outcome() == AttemptOutcome.CONFLICT) {
            return; // which concerns only one record
        }
        if (result.outcome() == AttemptOutcome.OVERLOADED || result.pause().isPresent()) {
            pause(result.pause(), sent, now);
        } else if (!REFUSALS.contains(result.outcome())) {
            failedInRow.add(delivery);
            if (failedInRow.size() >= OUTAGE) {
                pause(Optional.empty(), sent, now);
            }
        }
    }

    /**
     * Makes all requests wait.
     *
     * @param requested the pause that the receiver has requested, if any
     * @param sent when the request that caused this was sent. If that was before the last pause, the request says nothing new
     */
    void pause(Optional<Duration> requested, long sent, long now) {
        if (requested.isPresent()) {
            Duration kept = requested.get().compareTo(longestRequested) < 0 ? requested.get() : longestRequested;
            begin(kept.toNanos() + ThreadLocalRandom.current().nextLong(kept.toNanos() / 10 + 1), now);
        } else if (sent - pauseBegan >= 0) {
            begin(pauses.next().toNanos(), now);
        }
    }

    private void begin(long nanos, long now) {
        allowed = 1;
        pauseBegan = now;
        pausedUntil = Math.max(pausedUntil - now, nanos) + now;
    }
}
