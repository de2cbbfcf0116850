package io.effectivelyonce.sink.limit;

/**
 * Counts consecutive failures, and learns how many of them to tolerate before the in-flight limit is lowered. For
 * example, if a series of 3 failures has ended without a lower limit, the next series may have 7. This class is not
 * thread-safe.
 */
final class FailureSeries {
    /** Earlier series never make a longer series than this tolerable. */
    private static final int MAX_TOLERATED = 16;

    private int length;
    private int tolerated;
    private boolean followsSuccess;

    void addFailure() {
        length++;
    }

    int length() {
        return length;
    }

    /**
     * Returns whether the series leaves the limit unchanged. Failures of up to half of the requests in flight always
     * do, and so does a single failure after a success.
     *
     * @param otherRequests the requests that are in flight besides the one that has just failed
     */
    boolean isTolerated(int otherRequests) {
        int minority = Math.max(followsSuccess ? 1 : 0, (otherRequests + 1) / 2);
        return length <= Math.max(tolerated, minority);
    }

    void tolerateTwiceThisLength() {
        tolerated = Math.min(MAX_TOLERATED, Math.max(tolerated, 2 * length + 1));
    }

    void tolerateOneLess() {
        tolerated = Math.max(0, tolerated - 1);
    }

    void endWithSuccess() {
        length = 0;
        followsSuccess = true;
    }
}
