package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Formats dates and times in ISO 8601. Years before 1 or after 9999 are in the format that PostgreSQL reads: without a
 * sign, and with BC before year 1.
 */
public final class TimeEncoder {
    private static final long NANOS_PER_DAY = 86_400_000_000_000L;

    private static final Instant YEAR_1 = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");

    private TimeEncoder() {}

    /**
     * Returns the text of a date, time or interval of any logical type. A {@code java.util.Date} without a schema
     * counts as a timestamp.
     */
    public static String of(Schema schema, Object value) {
        return switch (LogicalType.of(schema)) {
            case DATE -> date(TimeValues.date(schema, value));
            case TIME ->
                value instanceof Struct parts
                        ? TimeValues.time(parts).toLocalTime().toString()
                        : timeOfDay(TimeValues.duration(schema, value).toNanos());
            case ZONED_TIME -> TimeValues.time((Struct) value).toString();
            case INTERVAL -> value instanceof Struct parts ? interval(parts) : duration(schema, value);
            default -> moment(TimeValues.instant(schema, value));
        };
    }

    public static String date(LocalDate date) {
        if (hasFourDigitYear(date)) {
            return date.toString();
        }
        if (date.equals(LocalDate.MAX)) {
            return "infinity";
        }
        return date.equals(LocalDate.MIN) ? "-infinity" : day(date) + era(date);
    }

    /**
     * Formats an instant with the offset of UTC. A column without time zone ignores the offset, and a column with time
     * zone would otherwise apply the session's zone.
     */
    public static String moment(Instant instant) {
        if (!instant.isBefore(YEAR_1) && instant.isBefore(YEAR_10000)) {
            return instant.toString();
        }
        if (instant.equals(Instant.MAX) || instant.equals(Instant.MIN)) {
            return instant.equals(Instant.MAX) ? "infinity" : "-infinity";
        }
        LocalDateTime utc = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        LocalDate date = utc.toLocalDate();
        return day(date) + ' ' + utc.toLocalTime() + "+00" + era(date);
    }

    /** Formats a time of day. The end of the day is 24:00:00, not 00:00:00. */
    static String timeOfDay(long nanos) {
        return nanos == NANOS_PER_DAY
                ? "24:00:00"
                : LocalTime.ofNanoOfDay(nanos).toString();
    }

    /** Formats a duration, which may be negative or longer than a day. */
    public static String duration(Schema schema, Object value) {
        long count = TimeValues.count(schema, value);
        // The count's unit is a second divided by ten to this power.
        int digits = (int) Math.log10((double) TimeValues.unit(schema).convert(Duration.ofSeconds(1)));
        BigDecimal[] wholeAndFraction = BigDecimal.valueOf(count, digits).abs().divideAndRemainder(BigDecimal.ONE);
        long whole = wholeAndFraction[0].longValueExact();
        return (count < 0 ? "-" : "")
                + whole / 3600
                + ':'
                + whole / 60 % 60
                + ':'
                + wholeAndFraction[1].add(BigDecimal.valueOf(whole % 60)).toPlainString();
    }

    private static String interval(Struct parts) {
        StringBuilder text = new StringBuilder();
        for (String unit : List.of("years", "months", "days", "hours", "minutes")) {
            text.append(part(parts, unit)).append(' ').append(unit).append(' ');
        }
        return text
                + part(parts, "seconds")
                        .add(part(parts, "nanos").movePointLeft(9))
                        .toPlainString() + " seconds";
    }

    private static BigDecimal part(Struct parts, String name) {
        return BigDecimal.valueOf(ConnectValues.part(parts, name) instanceof Number number ? number.longValue() : 0);
    }

    private static boolean hasFourDigitYear(LocalDate date) {
        return date.getYear() > 0 && date.getYear() < 10_000;
    }

    private static String day(LocalDate date) {
        // Java's year 0 is 1 BC.
        int year = date.getYear() > 0 ? date.getYear() : 1 - date.getYear();
        return String.format(Locale.ROOT, "%04d-%02d-%02d", year, date.getMonthValue(), date.getDayOfMonth());
    }

    private static String era(LocalDate date) {
        return date.getYear() > 0 ? "" : " BC";
    }
}
