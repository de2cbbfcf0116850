package io.effectivelyonce.core.data;

import java.math.BigDecimal;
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
import java.util.regex.Pattern;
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

    /** The schemas whose numbers have a finer unit than milliseconds. */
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

    /** As seconds, these are the years 2001 and 5138. As milliseconds, both would be before 1974. */
    private static final BigDecimal MIN_SECONDS = BigDecimal.TEN.pow(9);

    private static final BigDecimal MAX_SECONDS = BigDecimal.TEN.pow(11);
    private static final Pattern SECONDS_TEXT = Pattern.compile("\\d{10,12}\\.\\d{1,30}");

    private TimeValues() {}

    /**
     * Reads seconds since 1970 as Jackson writes them: a number from 10^9 to 10^11 with decimal places, even if they
     * are all zero, or its text. The result is empty for any other value, and for a float, which can be a minute off.
     */
    public static Optional<Instant> epochSeconds(Object value) {
        return withDecimalPlaces(value)
                .filter(seconds -> seconds.compareTo(MIN_SECONDS) >= 0 && seconds.compareTo(MAX_SECONDS) <= 0)
                .map(seconds -> {
                    long whole = seconds.longValue();
                    return Instant.ofEpochSecond(
                            whole,
                            seconds.subtract(BigDecimal.valueOf(whole))
                                    .movePointRight(9)
                                    .longValue());
                });
    }

    private static Optional<BigDecimal> withDecimalPlaces(Object value) {
        if (value instanceof Double real && Double.isFinite(real)) {
            return Optional.of(BigDecimal.valueOf(real));
        }
        if (value instanceof String text && SECONDS_TEXT.matcher(text).matches()) {
            return Optional.of(new BigDecimal(text));
        }
        return value instanceof BigDecimal decimal && decimal.scale() > 0 ? Optional.of(decimal) : Optional.empty();
    }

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
