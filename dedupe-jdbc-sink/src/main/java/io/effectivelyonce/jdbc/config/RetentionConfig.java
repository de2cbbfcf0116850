package io.effectivelyonce.jdbc.config;

import java.time.Duration;
import java.util.Optional;

/**
 * The table layout and the retention of claims that contain the day of their event.
 *
 * @param daily whether the claims table has a partition for each UTC day of the event time, so that old claims are
 *     dropped with their partition; otherwise old claims are deleted in batches
 * @param keep how long claims are kept, counted from the time of the event; empty to keep them forever
 */
public record RetentionConfig(boolean daily, Optional<Duration> keep) {}
