package io.effectivelyonce.elasticsearch.config;

import java.time.Duration;

/**
 * The limits that determine when a bulk request is sent.
 *
 * @param operations the maximum number of operations in a request
 * @param bytes the maximum size; only a single larger operation exceeds it
 * @param linger how long a request that isn't full waits for more operations while no other is in flight
 */
public record BatchConfig(int operations, long bytes, Duration linger) {
    /**
     * While other requests are in flight, a small one waits longer: a few large requests are less work for the server.
     */
    private static final Duration EXTRA_LINGER = Duration.ofMillis(25);

    /** How long a request that isn't full waits. */
    public Duration linger(boolean othersInFlight) {
        return othersInFlight ? linger.plus(EXTRA_LINGER) : linger;
    }
}
