package io.effectivelyonce.delivery.config;

import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Duration;
import java.util.Optional;

/**
 * The options that make a record too old.
 *
 * @param keyWindow how long the endpoint remembers a key; empty if any request may be repeated at any time
 * @param keyWindowName the words for that time in messages
 * @param maxAge the limit in {@code max.record.age.ms}
 * @param retention how long the delivery table keeps results; empty if it keeps them forever
 */
public record AgeLimits(
        Optional<Duration> keyWindow,
        String keyWindowName,
        Optional<Duration> maxAge,
        Optional<Duration> retention,
        TooOldBehavior behavior) {}
