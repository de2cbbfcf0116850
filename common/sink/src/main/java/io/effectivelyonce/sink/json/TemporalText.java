package io.effectivelyonce.sink.json;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.Schema;

/**
 * Formats dates and times in ISO 8601, which servers accept in fields of the type {@code date}. Years have four digits
 * there, so PostgreSQL's infinity becomes the last day of the year 9999, and minus infinity the first day of the year
 * 1.
 */
final class TemporalText {
    private static final Map<Temporal, String> INFINITE = Map.of(
            LocalDate.MAX,
            "9999-12-31",
            LocalDate.MIN,
            "0001-01-01",
            Instant.MAX,
            "9999-12-31T23:59:59.999Z",
            Instant.MIN,
            "0001-01-01T00:00:00.000Z");

    private static final String MIDNIGHT = "00:00:00.000";
    private static final long NANOS_OF_AN_HOUR = Duration.ofHours(1).toNanos();

    private TemporalText() {}

    /** Returns the text of a number, a string or one of Connect's dates. */
    static String of(Schema schema, Object value) {
        LogicalType type = LogicalType.of(schema);
        if (value instanceof String text) {
            return ofText(type, schema, text);
        }
        return switch (type) {
            case DATE -> date(TimeValues.date(schema, value));
            case TIME -> time(TimeValues.duration(schema, value).toNanos());
            case INTERVAL -> TimeValues.duration(schema, value).toString();
            // Nanosecond timestamps end in the year 2262, as fields of the type date_nanos do, so their infinity
            // is written as that last instant.
            default ->
                timestamp(
                        TimeValues.unit(schema) == TimeUnit.NANOSECONDS
                                ? Instant.EPOCH.plus(TimeValues.duration(schema, value))
                                : TimeValues.instant(schema, value));
        };
    }

    private static String ofText(LogicalType type, Schema schema, String text) {
        if (type == LogicalType.DATE) {
            return TimeValues.isUnusual(text) ? date(TimeValues.date(schema, text)) : text.replace("Z", "");
        }
        return type.isTimestamp() && TimeValues.isUnusual(text)
                ? INFINITE.getOrDefault(TimeValues.instant(schema, text), text)
                : text;
    }

    private static String date(LocalDate date) {
        return INFINITE.containsKey(date) ? INFINITE.get(date) : date.toString();
    }

    private static String timestamp(Instant at) {
        if (INFINITE.containsKey(at)) {
            return INFINITE.get(at);
        }
        LocalDateTime utc = LocalDateTime.ofEpochSecond(at.getEpochSecond(), at.getNano(), ZoneOffset.UTC);
        return utc.toLocalDate() + "T" + clock(utc.toLocalTime()) + "Z";
    }

    /**
     * Formats a time with milliseconds, and with more digits only if they aren't zero. A DateTimeFormatter would take
     * much longer.
     */
    private static String clock(LocalTime time) {
        String text = time.toString();
        int end = text.length();
        while (end > MIDNIGHT.length() && text.charAt(end - 1) == '0') {
            end--;
        }
        return end < MIDNIGHT.length() ? text + MIDNIGHT.substring(end) : text.substring(0, end);
    }

    /**
     * Formats a time of day. PostgreSQL also has 24:00, and a time of MySQL can be negative or have hundreds of hours.
     */
    private static String time(long nanosSinceMidnight) {
        long hours = Math.abs(nanosSinceMidnight / NANOS_OF_AN_HOUR);
        String withinHour = clock(LocalTime.ofNanoOfDay(Math.abs(nanosSinceMidnight % NANOS_OF_AN_HOUR)));
        return (nanosSinceMidnight < 0 ? "-" : "")
                + (hours < 10 ? "0" : "")
                + hours
                + withinHour.substring("00".length());
    }
}
