package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.RecordException;
import java.time.Instant;

/**
 * Detects timestamps that are compared as versions in different units, such as milliseconds and microseconds. A version
 * counts as a timestamp if it lies between 2010 and 2100 in seconds, milliseconds, microseconds or nanoseconds.
 */
public final class VersionUnits {
    private static final long MIN_SECOND = Instant.parse("2010-01-01T00:00:00Z").getEpochSecond();
    private static final long MAX_SECOND = Instant.parse("2100-01-01T00:00:00Z").getEpochSecond();

    private VersionUnits() {}

    /** Returns whether a version is lower than another one only because of its unit, and is the later timestamp. */
    public static boolean isLowerButLater(long version, long other) {
        if (version < MIN_SECOND || version >= other) {
            return false;
        }
        long unit = unitsPerSecond(version);
        long otherUnit = unitsPerSecond(other);
        return other / otherUnit >= MIN_SECOND && version > other / (otherUnit / unit);
    }

    /** Returns the error for a record whose version {@link #isLowerButLater} than the stored one. */
    public static RecordException mixedUnits() {
        return new RecordException(
                "the record's version is a later timestamp than the stored version, but has a coarser"
                        + " unit, so the change would be dropped as stale. Publish it again with the stored version's unit, and"
                        + " use that unit in all producers. An ISO 8601 string counts as microseconds");
    }

    private static long unitsPerSecond(long time) {
        long units = 1;
        for (long rest = time; rest > MAX_SECOND; rest /= 1_000) {
            units *= 1_000;
        }
        return units;
    }
}
