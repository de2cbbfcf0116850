package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if two successive versions of a topic are nearly the same time in different units. A sequence number or a
 * log position doesn't jump by a factor of a thousand from one record to the next. Only the task thread uses this
 * class.
 */
final class MixedTimeUnitsWarning {
    private static final Logger LOG = LoggerFactory.getLogger(MixedTimeUnitsWarning.class);
    private static final long EARLIEST_SECOND =
            Instant.parse("2010-01-01T00:00:00Z").getEpochSecond();
    private static final long LATEST_SECOND =
            Instant.parse("2100-01-01T00:00:00Z").getEpochSecond();
    private static final long MOST_SECONDS_APART = Duration.ofDays(90).toSeconds();

    private final Selector from;

    /** Topics are kept apart, because each of their tables may have another unit. */
    private final Map<String, Long> previousByTopic = new HashMap<>();

    private boolean warned;

    MixedTimeUnitsWarning(Selector from) {
        this.from = from;
    }

    void check(long version, SinkRecord record) {
        if (warned || version < EARLIEST_SECOND || from.root() == SelectorRoot.OFFSET) {
            return;
        }
        Long previous = previousByTopic.put(record.originalTopic(), version);
        if (previous != null && areMixed(previous, version)) {
            warned = true;
            LOG.warn(
                    "The versions at {} are times in two units, as in {} and the record before it; a time as text counts in"
                            + " microseconds. Once a key has had the finer unit, its changes in the other unit are dropped as"
                            + " stale. Let all producers send the finer unit, and publish the state of those keys again",
                    from,
                    Coordinates.of(record));
        }
    }

    private static boolean areMixed(long one, long other) {
        long oneUnit = unitsPerSecond(one);
        long otherUnit = unitsPerSecond(other);
        return oneUnit != otherUnit
                && one / oneUnit >= EARLIEST_SECOND
                && Math.abs(one / oneUnit - other / otherUnit) <= MOST_SECONDS_APART;
    }

    private static long unitsPerSecond(long time) {
        long units = 1;
        for (long rest = time; rest > LATEST_SECOND; rest /= 1_000) {
            units *= 1_000;
        }
        return units;
    }
}
