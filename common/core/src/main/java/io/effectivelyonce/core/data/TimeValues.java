package io.effectivelyonce.core.data;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Decodes dates and times in each of Debezium's {@code time.precision.mode}s. PostgreSQL's infinity becomes the
 * {@code MAX} or {@code MIN} of the Java type. An invalid value causes a {@link DateTimeException}.
 */
public final class TimeValues {
    /** Debezium sends an infinite timestamp as nearly the largest number of microseconds or milliseconds. */
    private static final long INFINITE_SECONDS = 9_223_372_036_000L;

    /** Debezium sends an infinite date as a day outside of the range that PostgreSQL supports. */
    private static final long LAST_DAY = LocalDate.of(5_874_897, 12, 31).toEpochDay();

    private static final long FIRST_DAY = -3_000_000L;

    /**
     * Up to Debezium 3.6, the date for positive infinity overflows to one of these negative numbers. The first occurs
     * in changes; the other two occur in snapshots, depending on the time zone.
     */
    private static final Set<Long> OVERFLOWN_DAYS = Set.of(-2_147_472_692L, -622_191_234L, -622_191_233L);

    private static final Map<String, TimeUnit> FINE_UNITS = Map.of(
            "io.debezium.time.MicroTime",
            TimeUnit.MICROSECONDS,
            "io.debezium.time.MicroTimestamp",
            TimeUnit.MICROSECONDS,
            "io.debezium.time.MicroDuration",
            TimeUnit.MICROSECONDS,
            "io.debezium.time.NanoTime",
            TimeUnit.NANOSECONDS,
            "io.debezium.time.NanoTimestamp",
            TimeUnit.NANOSECONDS,
            "io.debezium.time.NanoDuration",
            TimeUnit.NANOSECONDS);

    private TimeValues() {}

    /** Returns the unit of a number with this schema, which is milliseconds unless the schema names another unit. */
    public static TimeUnit unit(Schema schema) {
        TimeUnit fine = schema == null || schema.name() == null ? null : FINE_UNITS.get(schema.name());
        if (fine != null) {
            return fine;
        }
        return LogicalType.of(schema) == LogicalType.DATE ? TimeUnit.DAYS : TimeUnit.MILLISECONDS;
    }

    /** Converts a number or one of Connect's dates to a count in the {@link #unit} of its schema. */
    public static long count(Schema schema, Object value) {
        return value instanceof Date date
                ? Math.floorDiv(date.toInstant().toEpochMilli(), unit(schema).toMillis(1))
                : ((Number) value).longValue();
    }

    /**
     * Converts a number or one of Connect's dates to a duration: an interval, or the time since midnight or since 1970.
     */
    public static Duration duration(Schema schema, Object value) {
        return Duration.of(count(schema, value), unit(schema).toChronoUnit());
    }

    public static LocalDate date(Schema schema, Object value) {
        if (value instanceof Struct parts) {
            return infinity(parts, LocalDate.MAX, LocalDate.MIN)
                    .orElseGet(() -> LocalDate.of(part(parts, "year"), part(parts, "month"), part(parts, "day")));
        }
        long day = value instanceof String text
                ? LocalDate.parse(text, DateTimeFormatter.ISO_DATE).toEpochDay()
                : count(schema, value);
        if (day < FIRST_DAY) {
            return OVERFLOWN_DAYS.contains(day) ? LocalDate.MAX : LocalDate.MIN;
        }
        return day > LAST_DAY ? LocalDate.MAX : LocalDate.ofEpochDay(day);
    }

    public static Instant instant(Schema schema, Object value) {
        if (value instanceof Struct parts) {
            return infinity(parts, Instant.MAX, Instant.MIN)
                    .orElseGet(() -> date(schema, parts).atTime(time(parts)).toInstant());
        }
        if (value instanceof Long count && (count == Long.MAX_VALUE || count == Long.MIN_VALUE)) {
            return count > 0 ? Instant.MAX : Instant.MIN;
        }
        if (value.equals("infinity") || value.equals("-infinity")) {
            return value.equals("infinity") ? Instant.MAX : Instant.MIN;
        }
        Instant at = value instanceof String text
                ? OffsetDateTime.parse(text).toInstant()
                : Instant.EPOCH.plus(count(schema, value), unit(schema).toChronoUnit());
        if (Math.abs(at.getEpochSecond()) > INFINITE_SECONDS) {
            return at.getEpochSecond() > 0 ? Instant.MAX : Instant.MIN;
        }
        return at;
    }

    /** Returns the time of day in a struct; in UTC if it has no offset. */
    public static OffsetTime time(Struct parts) {
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(part(parts, "offsetSeconds"));
        return OffsetTime.of(
                part(parts, "hour"), part(parts, "minute"), part(parts, "second"), part(parts, "nanos"), offset);
    }

    /** Returns whether an ISO 8601 text has a sign, which it needs outside of the years 0 to 9999, or is infinite. */
    public static boolean isUnusual(String text) {
        char first = text.isEmpty() ? '0' : text.charAt(0);
        return first == '+' || first == '-' || text.equals("infinity");
    }

    private static <T> Optional<T> infinity(Struct parts, T positive, T negative) {
        return Optional.ofNullable(ConnectValues.part(parts, "specialValue"))
                .map(special -> switch (special.toString()) {
                    case "POSITIVE_INFINITY" -> positive;
                    case "NEGATIVE_INFINITY" -> negative;
                    default -> throw new DateTimeException("unknown special value");
                });
    }

    private static int part(Struct parts, String name) {
        return ConnectValues.part(parts, name) instanceof Number number ? number.intValue() : 0;
    }
}
