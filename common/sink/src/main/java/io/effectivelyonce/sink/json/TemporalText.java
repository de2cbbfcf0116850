package io.effectivelyonce.sink.json;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Set;

/**
 * Formats dates and times in ISO 8601, which servers accept in fields of the type {@code date}. Years have four digits there, so
 * PostgreSQL's infinity becomes the last day of the year 9999, and minus infinity the first day of the year 1.
 */
final class TemporalText {
    private static final String LAST_DAY = "9999-12-31";
    private static final String FIRST_DAY = "0001-01-01";
    private static final String LAST_TIME = LAST_DAY + "T23:59:59.999Z";
    private static final String FIRST_TIME = FIRST_DAY + "T00:00:00.000Z";

    /** Debezium sends infinity as a time in the year 294247 or 292278994, far after the last one that PostgreSQL has. */
    private static final long SECONDS_TO_INFINITY = 9_000_000_000_000L;

    /** Far before the first date that databases have. */
    private static final long DAYS_TO_FIRST_DATE = -3_000_000L;

    /**
     * For infinite dates Debezium's number of days overflows. Changes and snapshots have different numbers, and in a snapshot the worker's
     * time zone decides between two.
     */
    private static final Set<Long> DAYS_TO_INFINITY = Set.of(-2_147_472_692L, -622_191_234L, -622_191_233L);

    private static final int MILLIS = 3;
    private static final int NANOS = 9;
    private static final long NANOS_OF_A_DAY = Duration.ofDays(1).toNanos();

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, MILLIS, NANOS, true)
            .toFormatter();
    private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral('T')
            .append(TIME)
            .appendLiteral('Z')
            .toFormatter()
            .withZone(ZoneOffset.UTC);

    private TemporalText() {}

    static String date(long daysSince1970) {
        if (daysSince1970 < DAYS_TO_FIRST_DATE) {
            return DAYS_TO_INFINITY.contains(daysSince1970) ? LAST_DAY : FIRST_DAY;
        }
        return LocalDate.ofEpochDay(daysSince1970).toString();
    }

    /** With milliseconds, and with more digits only if they aren't zero. */
    static String timestamp(Instant at) {
        if (Math.abs(at.getEpochSecond()) > SECONDS_TO_INFINITY) {
            return at.getEpochSecond() > 0 ? LAST_TIME : FIRST_TIME;
        }
        return TIMESTAMP.format(at);
    }

    /** For a time that is already text. */
    static String timestamp(String text) {
        if (text.startsWith("+29") || text.startsWith("-29")) {
            return timestamp(OffsetDateTime.parse(text).toInstant());
        }
        return switch (text) {
            case "infinity" -> LAST_TIME;
            case "-infinity" -> FIRST_TIME;
            default -> text;
        };
    }

    /**
     * A time since 1970.
     *
     * @param unitsPerSecond 1000 for milliseconds, and so on
     */
    static String timestamp(long since1970, long unitsPerSecond) {
        return timestamp(Instant.ofEpochSecond(
                Math.floorDiv(since1970, unitsPerSecond),
                Math.floorMod(since1970, unitsPerSecond) * (1_000_000_000L / unitsPerSecond)));
    }

    /** A time of day. PostgreSQL also has 24:00, which Java can't represent. */
    static String time(long nanosSinceMidnight) {
        return nanosSinceMidnight == NANOS_OF_A_DAY
                ? "24:00:00.000"
                : TIME.format(LocalTime.ofNanoOfDay(nanosSinceMidnight));
    }
}
