package io.effectivelyonce.sink.limit;

import java.time.Duration;
import java.util.Optional;

/**
 * Computes the in-flight limit from how requests end. The limit begins at its ceiling, and follows three rules:
 *
 * <ol>
 *   <li>It falls only after failures in a row: more than half as many as requests are in flight, and more than twice as
 *       many as have ended by themselves before. Time-outs make all requests smaller. Refusals make them fewer, but no
 *       smaller than the server has accepted.
 *   <li>It goes back if requests take as long as before it fell, since the rate of successes has then fallen with it.
 *   <li>Successes raise it, the more slowly the closer they come to the time-out.
 * </ol>
 *
 * <p>All times are nanoseconds. Not thread-safe.
 */
final class InFlightLimitRules {
    /**
     * More consecutive failures than this always lower the limit, however often earlier failures have ended by
     * themselves.
     */
    private static final int MOST_TOLERATED = 16;

    /**
     * After this many consecutive refusals, lowering the limit has evidently not helped, so the earlier limit is
     * restored.
     */
    private static final int REFUSALS_TO_GO_BACK = 8;

    /**
     * For this long, an accepted request proves that requests of its size are not too large. The time exceeds the wait
     * for a quota that is renewed each minute.
     */
    private static final long ACCEPTED_FOR = Duration.ofMinutes(2).toNanos();

    /**
     * A request that has ended.
     *
     * @param confirmedMeanwhile the records that were confirmed while it was in flight, including its own
     * @param otherRequests the requests that are still in flight
     * @param otherRecords the records in the requests that are still in flight
     */
    record Ended(int records, long took, long confirmedMeanwhile, int otherRequests, int otherRecords) {}

    private final int requests;
    private final int ceiling;
    private double limit;
    private boolean keepsRequestsWhole = true;
    private long changes;

    private int failuresInRow;
    private int toleratedFailures;
    private boolean hasFallen;

    private long timeout = Long.MAX_VALUE;
    private long fastest = Long.MAX_VALUE;
    private double limitAtLastSuccess;
    private Optional<Ended> lastSuccess = Optional.empty();

    /**
     * This is the last successful request before the limit fell. It is empty once the limit is restored, or if the
     * server's load had slowed that request down.
     */
    private Optional<Ended> beforeFall = Optional.empty();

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

    /** Notes how many records of an ended request the server has accepted, which is 0 if the request has failed. */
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
            toleratedFailures = Math.max(0, toleratedFailures - 1);
        } else {
            if (!hasFallen) {
                toleratedFailures = Math.min(MOST_TOLERATED, Math.max(toleratedFailures, 2 * failuresInRow + 1));
            }
            beforeFall.ifPresent(before -> goBack(before, request));
        }
        failuresInRow = 0;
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
        if (request.took() < timeout / 32) {
            return 1;
        }
        return isSlowedByLoad(request) ? 1.0 / 128 : 1.0 / 4;
    }

    /**
     * Restores the earlier limit completely if requests are as slow as before the limit fell. Otherwise raises the
     * limit only as far as is needed to reach the earlier throughput.
     */
    private void goBack(Ended before, Ended now) {
        // The earlier limit is estimated as twice the confirmed records, because requests that hang also count
        // against it.
        double earlier = Math.min(ceiling, 2.0 * before.confirmedMeanwhile());
        limit = Math.max(limit, earlier * Math.min(1, (now.took() + 1.0) / (before.took() + 1.0)));
        if (limit >= earlier) {
            beforeFall = Optional.empty();
        }
    }

    void timedOut(Ended request) {
        timeout = request.took();
        if (++failuresInRow > failuresToTolerate(request)) {
            keepsRequestsWhole = false;
            fallTo(Math.min(limit, (double) request.confirmedMeanwhile()) / 2);
        }
    }

    void refused(Ended request) {
        boolean mayBeTooLarge = acceptedSize > 0 && request.records() > acceptedSize;
        if (++failuresInRow <= failuresToTolerate(request) && !mayBeTooLarge) {
            return;
        }
        if (limit() > Math.max(1, acceptedSize)) {
            keepsRequestsWhole = true;
            fallTo(Math.max(acceptedSize, Math.max(request.otherRecords(), request.records() / 2)));
        } else if (failuresInRow > REFUSALS_TO_GO_BACK) {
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
            fastest = timeout;
        }
        limit = Math.max(1, Math.min(limit, records));
        changes++;
    }
}
