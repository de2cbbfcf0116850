package io.effectivelyonce.delivery.config;

import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits that determine whether a record is outside the deduplication window.
 *
 * @param keyWindow how long the endpoint remembers a key; empty if any request may be repeated at any time
 * @param keyWindowName how messages refer to that period
 * @param maxAge the limit in {@code max.record.age.ms}
 * @param retention how long the delivery table keeps results; empty if it keeps them forever
 */
public record AgeLimits(
        Optional<Duration> keyWindow,
        String keyWindowName,
        Optional<Duration> maxAge,
        Optional<Duration> retention,
        TooOldBehavior behavior) {}
