package io.effectivelyonce.cli.sink;

/**
 * The reason why a sink treated a producer's retry as a new event.
 *
 * @param withSameKey whether the sink only sent a request again under the same idempotency key, so that the service
 *     ignores it
 */
public record UnrecognisedRetry(String cause, boolean withSameKey) {}
