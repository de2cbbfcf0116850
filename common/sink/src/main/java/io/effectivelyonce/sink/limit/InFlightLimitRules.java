package io.effectivelyonce.sink.limit;

import java.time.Duration;
import java.util.Optional;

/**
 * Computes the in-flight limit from how requests end. The limit counts the records in all requests that are in flight.
 * It begins at its ceiling, and follows three rules:
 *
 * <ol>
 *   <li>The limit falls only after a series of consecutive failures. The series must be longer than half the number of
 *       requests in flight, and more than twice as long as an earlier series that ended by itself, without a lower
 *       limit. Timeouts make all requests smaller: if the server confirmed 400 records while the failed request was in
 *       flight, the limit becomes 200. A server that is too busy gets fewer requests, but no smaller ones than it has
 *       accepted: if 300 other records are in flight, the limit becomes 300.
 *   <li>The limit goes back if requests take as long as before it fell, since the lower limit has then only lowered the
 *       throughput. If requests took 100 ms before and take 50 ms now, the limit goes back to half of the earlier one.
 *   <li>Successes raise the limit, the more slowly the closer they come to the timeout. With a timeout of 32 s, a
 *       request of 128 records adds 128 if it takes less than a second, 1 if the server's load has slowed it down, and
 *       otherwise 32.
 * </ol>
 *
 * <p>For each request that has ended, the caller calls {@link #accepted}, and then {@link #succeeded},
 * {@link #timedOut} or {@link #tooBusy} unless {@link #changes} has risen since the request began. All times are
 * nanoseconds. This class is not thread-safe.
 */
final class InFlightLimitRules {
    /**
     * More consecutive failures than this always lower the limit, however often earlier failures have ended by
     * themselves.
     */
    private static final int MOST_TOLERATED = 16;

    /**
     * After this many consecutive responses that the server is too busy, lowering the limit has evidently not helped,
     * so the earlier limit is restored.
     */
    private static final int TOO_BUSY_TO_GO_BACK = 8;

    /**
     * For this long, an accepted request proves that requests of its size are not too large. The time exceeds the wait
     * for a quota that is renewed each minute.
     */
    private static final long ACCEPTED_FOR = Duration.ofMinutes(2).toNanos();

    /** A request is fast if it takes less than the timeout divided by this number. */
    private static final int FAST_DIVISOR = 32;

    // A success raises the limit by one of these fractions of the request's records.
    private static final double GROWTH_IF_FAST = 1;
    private static final double GROWTH_IF_SLOWED = 1.0 / 128;
    private static final double GROWTH_OTHERWISE = 1.0 / 4;

    /**
     * A request that has ended.
     *
     * @param confirmedMeanwhile the records that were confirmed while it was in flight, including this request's
     * @param otherRequests the requests that are still in flight
     * @param otherRecords the records in the requests that are still in flight
     */
    record Ended(int records, long took, long confirmedMeanwhile, int otherRequests, int otherRecords) {}

    /** How many requests the options allow at once. */
    private final int requests;

    private final int ceiling;

    /** The limit in records. It has a fraction, because a slow success raises it by less than one record. */
    private double limit;

    /**
     * Whether one request may use the whole limit. After a timeout, the limit is divided among the requests instead.
     */
    private boolean keepsRequestsWhole = true;

    private long changes;

    private int consecutiveFailures;

    /**
     * This many consecutive failures leave the limit unchanged, because earlier failures have ended without a lower
     * one.
     */
    private int toleratedFailures;

    /** Whether the limit has fallen since the last success. */
    private boolean hasFallen;

    /** How long the last request took that timed out, or the maximum if no timeout is known. */
    private long timeout = Long.MAX_VALUE;

    /** How long the fastest successful request took since the limit last began to fall. */
    private long fastest = Long.MAX_VALUE;

    private double limitAtLastSuccess;
    private Optional<Ended> lastSuccess = Optional.empty();

    /**
     * This is the last successful request before the limit fell. It is empty once the limit is restored, or if the
     * server's load had slowed that request down.
     */
    private Optional<Ended> beforeFall = Optional.empty();

    /** The records in the largest request that the server has recently accepted. The next field says when it did. */
    private int acceptedSize;

    private long acceptedAt;

    InFlightLimitRules(int requests, int requestSize) {
        this.requests = requests;
        this.ceiling = requests * requestSize;
        this.limit = ceiling;
        this.limitAtLastSuccess = ceiling;
    }

    int limit() {
        return (int) limit;
    }

    /** Returns the most records that one request may have. */
    int requestSize() {
        return Math.max(1, keepsRequestsWhole ? limit() : limit() / requests);
    }

    /**
     * Returns how often failures have changed the limit. A request that began before such a change says nothing about
     * the present limit.
     */
    long changes() {
        return changes;
    }

    /** Stores how many records of an ended request the server has accepted, which is 0 if the request has failed. */
    void accepted(int records, long now) {
        if (records >= acceptedSize || now - acceptedAt > ACCEPTED_FOR) {
            acceptedSize = records;
            acceptedAt = now;
        }
    }

    void succeeded(Ended request) {
        fastest = Math.min(fastest, request.took());
        if (request.took() > timeout) {
            timeout = Long.MAX_VALUE; // The earlier failure was a lost connection, and not the server's timeout.
        }
        limit = Math.min(ceiling, limit + request.records() * growth(request));
        if (isSlowedByLoad(request)) {
            // The server is close to its timeout, so the next failures are taken more seriously.
            toleratedFailures = Math.max(0, toleratedFailures - 1);
        } else {
            if (!hasFallen) {
                // Any failures before this success have ended by themselves, so a longer series is tolerated (rule 1).
                toleratedFailures = Math.min(MOST_TOLERATED, Math.max(toleratedFailures, 2 * consecutiveFailures + 1));
            }
            beforeFall.ifPresent(before -> goBack(before, request));
        }
        consecutiveFailures = 0;
        hasFallen = false;
        lastSuccess = Optional.of(request);
        limitAtLastSuccess = limit;
    }

    /**
     * Returns whether a request has used more than a third of the time between the fastest response and the time-out.
     */
    private boolean isSlowedByLoad(Ended request) {
        return request.took() <= timeout && request.took() - fastest > (timeout - fastest) / 3;
    }

    /** Returns how much a successful request raises the limit, as a fraction of the records in that request. */
    private double growth(Ended request) {
        if (request.took() < timeout / FAST_DIVISOR) {
            return GROWTH_IF_FAST;
        }
        return isSlowedByLoad(request) ? GROWTH_IF_SLOWED : GROWTH_OTHERWISE;
    }

    /**
     * Restores the earlier limit completely if requests are as slow as before the limit fell. Otherwise raises the
     * limit only as far as is needed to reach the earlier throughput.
     */
    private void goBack(Ended before, Ended now) {
        // The earlier limit is estimated as twice the confirmed records, because requests that hang also count
        // against it.
        double earlier = Math.min(ceiling, 2.0 * before.confirmedMeanwhile());
        // The added nanosecond avoids a division by zero.
        double shareOfEarlierTime = Math.min(1, (now.took() + 1.0) / (before.took() + 1.0));
        limit = Math.max(limit, earlier * shareOfEarlierTime);
        if (limit >= earlier) {
            beforeFall = Optional.empty();
        }
    }

    void timedOut(Ended request) {
        timeout = request.took();
        consecutiveFailures++;
        if (consecutiveFailures > failuresToTolerate(request)) {
            keepsRequestsWhole = false;
            fallTo(Math.min(limit, (double) request.confirmedMeanwhile()) / 2);
        }
    }

    void tooBusy(Ended request) {
        boolean mayBeTooLarge = acceptedSize > 0 && request.records() > acceptedSize;
        consecutiveFailures++;
        // A request that may be too large is not tolerated, because it could fail every time.
        if (consecutiveFailures <= failuresToTolerate(request) && !mayBeTooLarge) {
            return;
        }
        boolean canFall = limit() > Math.max(1, acceptedSize);
        if (canFall) {
            keepsRequestsWhole = true;
            // The limit leaves room for the other requests, or for half of this one if that is more.
            int withoutThisRequest = Math.max(request.otherRecords(), request.records() / 2);
            fallTo(Math.max(acceptedSize, withoutThisRequest));
        } else if (consecutiveFailures > TOO_BUSY_TO_GO_BACK) {
            limit = limitAtLastSuccess;
            changes++;
        }
    }

    /**
     * Returns how many consecutive failures leave the limit unchanged. A single failure after a success never lowers
     * the limit, even if no other request is in flight.
     */
    private int failuresToTolerate(Ended request) {
        int minority = Math.max(lastSuccess.isPresent() ? 1 : 0, (request.otherRequests() + 1) / 2);
        return Math.max(toleratedFailures, minority);
    }

    private void fallTo(double records) {
        if (!hasFallen) {
            hasFallen = true;
            beforeFall = lastSuccess.filter(request -> !isSlowedByLoad(request));
            fastest = timeout; // The search for the fastest request begins again, from the longest possible time.
        }
        limit = Math.max(1, Math.min(limit, records));
        changes++;
    }
}
