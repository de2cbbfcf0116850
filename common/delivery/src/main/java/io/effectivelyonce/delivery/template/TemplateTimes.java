package io.effectivelyonce.delivery.template;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventTimes;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the dates and times that templates format. It accepts more forms than {@link EventTimes}, because a date or
 * time can be displayed even if it doesn't identify an instant.
 */
final class TemplateTimes {
    /** Debezium's ISO dates end in a Z, although they have no zone. */
    private static final Pattern PLAIN_DATE = Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)Z?");

    private static final Pattern DATE_AND_TIME = Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)[T ](?<time>[\\d:.]+)"
            + " ?(?<offset>Z|UTC|[-+][\\d:]+)?(?:\\[(?<zone>[^\\]]+)])?");

    private static final Pattern WHOLE_SECONDS = Pattern.compile("\\d{10}");

    /** Such a number can count days or seconds, or be a date such as 20261130. */
    private static final Pattern SHORT_INTEGER = Pattern.compile("-?\\d{1,9}");

    /** A string that {@link #read} rejects. */
    private static final String NOT_A_TIME = "[]";

    private static final int LAST_YEAR = 9999;

    private TemplateTimes() {}

    /**
     * Returns the text for a list in which Jackson has written a LocalDate or a LocalDateTime. Seconds are left out,
     * because no format shows them. Any other list yields a string that {@link #read} rejects.
     */
    static String textOf(List<?> parts) {
        if (!parts.stream().allMatch(part -> part instanceof Long || part instanceof Integer)) {
            return NOT_A_TIME;
        }
        return switch (parts.size()) {
            case 3 -> String.format(Locale.ROOT, "%04d-%02d-%02d", parts.toArray());
            case 5, 6, 7 -> String.format(Locale.ROOT, "%04d-%02d-%02dT%02d:%02d", parts.toArray());
            default -> NOT_A_TIME;
        };
    }

    /**
     * Returns a {@link LocalDate} for a plain date, and otherwise the time as the reader is to see it.
     *
     * @param value the text's value with its type, which decides the unit of a number
     * @param readersZone is only called for a time that has to be converted
     * @throws RecordException if the value is neither a date nor a time
     */
    static Temporal read(String text, SelectedValue value, Supplier<ZoneId> readersZone) {
        try {
            Matcher date = PLAIN_DATE.matcher(text);
            if (date.matches()) {
                return LocalDate.parse(date.group("date"));
            }
            // The text of a logical type would hide an infinite timestamp, so its value is read instead.
            Matcher parts = DATE_AND_TIME.matcher(text);
            ZonedDateTime time =
                    parts.matches() && !LogicalType.of(value.schema()).isTemporal()
                            ? dateAndTime(parts, readersZone)
                            : instant(text, value).atZone(readersZone.get());
            if (time.getYear() < 1 || time.getYear() > LAST_YEAR) {
                throw noTime();
            }
            return time;
        } catch (DateTimeException | ArithmeticException e) {
            throw noTime();
        }
    }

    private static ZonedDateTime dateAndTime(Matcher parts, Supplier<ZoneId> readersZone) {
        LocalDateTime local = LocalDate.parse(parts.group("date")).atTime(LocalTime.parse(parts.group("time")));
        // The offset decides, because the producer may have other rules for the zone than this JVM.
        String zone = parts.group("offset") != null ? parts.group("offset") : parts.group("zone");
        // UTC leaves a local time as it stands, whereas the reader's zone may skip an hour in spring.
        return zone == null
                ? local.atZone(ZoneOffset.UTC)
                : local.atZone(ZoneId.of(zone)).withZoneSameInstant(readersZone.get());
    }

    private static Instant instant(String text, SelectedValue value) {
        LogicalType type = LogicalType.of(value.schema());
        // A time of day and a duration have no date, and a float can be a minute off.
        if (type == LogicalType.TIME || type == LogicalType.INTERVAL || value.value() instanceof Float) {
            throw noTime();
        }
        if (SHORT_INTEGER.matcher(text).matches()) {
            throw noTime();
        }
        return WHOLE_SECONDS.matcher(text).matches()
                ? Instant.ofEpochSecond(Long.parseLong(text))
                : EventTimes.read(value).orElseThrow(TemplateTimes::noTime);
    }

    private static RecordException noTime() {
        return new RecordException(
                "the value is not a date such as 2026-11-30, a timestamp such as 2026-11-30T10:00:00Z,"
                        + " or seconds or milliseconds since 1970 with at least ten digits; change the producer to"
                        + " write one of these. For Debezium's days and microseconds, use a converter with schemas"
                        + " in the source and the sink");
    }
}
