package io.effectivelyonce.sink.limit;

import java.time.Duration;
import java.util.Optional;

/**
 * Computes the in-flight limit from the results of requests. The limit counts the records in all requests that are in
 * flight. It begins at its ceiling, and follows these rules:
 *
 * <ol>
 *   <li>Successes raise the limit, the more slowly the closer they come to the timeout. With a timeout of 32 s, a
 *       request of 128 records adds 128 if it takes less than a second, 1 if the server's load has slowed it down, and
 *       otherwise 32.
 *   <li>The limit is raised again if requests take as long as they did before it was lowered, because the lower limit
 *       has then only reduced throughput. If requests took 100 ms before and take 50 ms now, the limit returns to half
 *       of its earlier value.
 *   <li>More timeouts than {@link FailureSeries} tolerates make all requests smaller. If the server confirmed 400
 *       records while the failed request was in flight, the limit becomes 200.
 *   <li>A server that is too busy more often than that gets fewer requests, but no smaller ones than it has accepted.
 *       If 300 other records are in flight, the limit becomes 300. After a request that is larger than any accepted
 *       one, the limit falls at once, because that request could fail every time.
 *   <li>If the server stays too busy although the limit can fall no further, the limit of the last success is restored.
 * </ol>
 *
 * <p>For each request that has ended, the caller calls {@link #accepted}, and then {@link #succeeded},
 * {@link #timedOut} or {@link #tooBusy} unless {@link #changes} has increased since the request began. All times are
 * nanoseconds. This class is not thread-safe.
 */
final class InFlightLimitRules {
    /** After more consecutive failures than this, lowering the limit has evidently not helped (rule 5). */
    private static final int FAILURES_BEFORE_RESTORING = 8;

    /**
     * For this long, an accepted request proves that requests of its size are not too large. The time exceeds the wait
     * for a quota that is renewed each minute.
     */
    private static final long ACCEPTED_FOR = Duration.ofMinutes(2).toNanos();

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

    private final FailureSeries failures = new FailureSeries();
    private final ResponseTimes times = new ResponseTimes();

    private boolean hasFallenSinceLastSuccess;

    private double limitAtLastSuccess;
    private Optional<Ended> lastSuccess = Optional.empty();

    /**
     * This is the last successful request before the limit fell. It is empty once the limit is restored, or if the
     * server's load had slowed that request down.
     */
    private Optional<Ended> successBeforeFall = Optional.empty();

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

    /** Applies rules 1 and 2. */
    void succeeded(Ended request) {
        times.succeeded(request.took());
        limit = Math.min(ceiling, limit + request.records() * growth(request));
        if (times.isSlowedByLoad(request.took())) {
            failures.tolerateOneLess(); // The server is close to its timeout.
        } else {
            if (!hasFallenSinceLastSuccess) {
                failures.tolerateTwiceThisLength(); // The series has ended by itself.
            }
            successBeforeFall.ifPresent(before -> goBack(before, request));
        }
        failures.endWithSuccess();
        hasFallenSinceLastSuccess = false;
        lastSuccess = Optional.of(request);
        limitAtLastSuccess = limit;
    }

    /** Returns how much a successful request raises the limit, as a fraction of the records in that request. */
    private double growth(Ended request) {
        if (times.isFast(request.took())) {
            return GROWTH_IF_FAST;
        }
        return times.isSlowedByLoad(request.took()) ? GROWTH_IF_SLOWED : GROWTH_OTHERWISE;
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
            successBeforeFall = Optional.empty();
        }
    }

    /** Applies rule 3. */
    void timedOut(Ended request) {
        times.timedOut(request.took());
        failures.addFailure();
        if (!failures.isTolerated(request.otherRequests())) {
            keepsRequestsWhole = false;
            fallTo(Math.min(limit, (double) request.confirmedMeanwhile()) / 2);
        }
    }

    /** Applies rules 4 and 5. */
    void tooBusy(Ended request) {
        boolean mayBeTooLarge = acceptedSize > 0 && request.records() > acceptedSize;
        failures.addFailure();
        if (failures.isTolerated(request.otherRequests()) && !mayBeTooLarge) {
            return;
        }
        boolean canFall = limit() > Math.max(1, acceptedSize);
        if (canFall) {
            keepsRequestsWhole = true;
            // The limit leaves room for the other requests, or for half of this one if that is more.
            int withoutThisRequest = Math.max(request.otherRecords(), request.records() / 2);
            fallTo(Math.max(acceptedSize, withoutThisRequest));
        } else if (failures.length() > FAILURES_BEFORE_RESTORING) {
            limit = limitAtLastSuccess;
            changes++;
        }
    }

    private void fallTo(double records) {
        if (!hasFallenSinceLastSuccess) {
            hasFallenSinceLastSuccess = true;
            successBeforeFall = lastSuccess.filter(request -> !times.isSlowedByLoad(request.took()));
            times.forgetFastest();
        }
        limit = Math.max(1, Math.min(limit, records));
        changes++;
    }
}
