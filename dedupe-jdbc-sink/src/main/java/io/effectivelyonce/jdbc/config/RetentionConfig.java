package io.effectivelyonce.jdbc.config;

import java.time.Duration;
import java.util.Optional;

/**
 * The table layout and the retention of claims that contain the day of their event.
 *
 * @param layout how the claims table is laid out
 * @param keep how long claims are kept, counted from the time of the event; empty to keep them forever
 */
public record RetentionConfig(Layout layout, Optional<Duration> keep) {

    /** How the claims table is laid out. */
    enum Layout {
        /** One table; old claims are deleted in batches. */
        PLAIN,
        /** A partition for each UTC day of the events' own time; old claims are dropped with their partition. */
        DAILY
    }

    /** Whether the claims are in a partition for each day. */
    public boolean daily() {
        return layout == Layout.DAILY;
    }
}
