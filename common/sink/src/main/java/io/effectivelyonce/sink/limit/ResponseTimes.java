package io.effectivelyonce.sink.limit;

import java.util.OptionalLong;

/**
 * Rates the duration of a successful request relative to the timeout, which is inferred from requests that time out.
 * While no timeout is known, every request counts as fast. All times are nanoseconds. This class is not thread-safe.
 */
final class ResponseTimes {
    /** A request is fast if it takes less than the timeout divided by this number. */
    private static final int FAST_DIVISOR = 32;

    /** How long the last request took that timed out. */
    private OptionalLong timeout = OptionalLong.empty();

    /** The least time of a success since {@link #forgetFastest}. */
    private OptionalLong fastest = OptionalLong.empty();

    void succeeded(long took) {
        fastest = OptionalLong.of(Math.min(fastest.orElse(took), took));
        if (timeout.isPresent() && took > timeout.getAsLong()) {
            timeout = OptionalLong.empty(); // The earlier failure was a lost connection, and not the server's timeout.
        }
    }

    void timedOut(long took) {
        timeout = OptionalLong.of(took);
    }

    /** Begins the search for the fastest success again, with the timeout as the longest possible time. */
    void forgetFastest() {
        fastest = timeout;
    }

    boolean isFast(long took) {
        return timeout.isEmpty() || took < timeout.getAsLong() / FAST_DIVISOR;
    }

    /**
     * Returns whether a request has used more than a third of the time between the fastest success and the timeout. If
     * those are 2 s and 32 s, that is a request of more than 12 s.
     */
    boolean isSlowedByLoad(long took) {
        if (timeout.isEmpty() || took > timeout.getAsLong()) {
            return false;
        }
        long least = fastest.orElse(took);
        return took - least > (timeout.getAsLong() - least) / 3;
    }
}
