package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/**
 * Encodes dates and times as text in UTC, because drivers shift Java's time types by the worker's time zone. Fractional
 * digits that the column lacks are cut off, because MySQL would round 23:59:59.7 to the next day.
 */
final class MySqlTimeEncoder {
    private static final String ZONE = " ?(?<zone>Z|[+-]\\d\\d(?::?\\d\\d)?)?";
    private static final Pattern MOMENT =
            Pattern.compile("(?<date>\\d{4}-\\d\\d-\\d\\d)(?:[T ](?<time>[\\d:.]{5,18}))?" + ZONE);
    private static final Pattern LOCAL_MIDNIGHT =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ]00:00[0:.]*)? ?[+-](?![0:]+$)\\d\\d(?::?\\d\\d)?");
    private static final Pattern TIME = Pattern.compile(
            "(?<sign>-?)(?<hours>\\d{1,3}):(?<minutes>[0-5]\\d)(?::(?<seconds>[0-5]\\d(?:\\.\\d{1,9})?))?" + ZONE);
    private static final Pattern SHORT_FIRST_PART = Pattern.compile(" *\\d\\d?[./-]\\d\\d?[./-]");

    /** The type time holds up to 838:59:59. */
    private static final Duration MAX_TIME = Duration.ofHours(839).minusSeconds(1);

    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private MySqlTimeEncoder() {}

    static String of(SelectedValue selected, MySqlType type, Consumer<ValueLoss> losses) {
        if (selected.value() instanceof Number
                && !LogicalType.of(selected.schema()).isTemporal()) {
            throw type.invalidValue(
                    "the value is a number whose unit is unknown",
                    "use a converter that keeps schemas, or convert it with Kafka's transform TimestampConverter"
                            + " (field=NAME, target.type=Timestamp, and unix.precision unless it is in milliseconds). A"
                            + " statement can also state the unit, as in from_unixtime(:name) for seconds"
                            + " with or without a fraction, or from_unixtime(:name / 1000) for milliseconds");
        }
        try {
            return type.family() == MySqlType.Family.TIME
                    ? time(duration(selected.schema(), selected.value()), type, losses)
                    : dateTime(moment(selected.schema(), selected.value(), type), type, losses);
        } catch (DateTimeException | ArithmeticException | ClassCastException e) {
            String example = switch (type.family()) {
                case DATE -> "2026-03-04";
                case TIME -> "14:30:00";
                default -> "2026-03-04T14:30:00Z";
            };
            throw type.invalidValue("the value is out of range, or is not written as in " + example + " (ISO 8601)");
        }
    }

    /** Returns whether the text is a date with a time. */
    static boolean isTimestamp(String text) {
        return text.length() > "2026-03-04".length() && MOMENT.matcher(text).matches();
    }

    /** Returns whether the value is a date, or a string with a timestamp that has no offset. */
    static boolean isLocal(SelectedValue selected) {
        if (selected.value() instanceof String text) {
            Matcher parts = MOMENT.matcher(text);
            return parts.matches() && parts.group("zone") == null;
        }
        return LogicalType.of(selected.schema()) == LogicalType.DATE;
    }

    /** Returns the day of a string that is a midnight or a bare date, and has an offset other than that of UTC. */
    static Optional<String> dayOfLocalMidnight(Object value) {
        if (!(value instanceof String text) || text.length() <= "2026-03-04".length()) {
            return Optional.empty();
        }
        Matcher parts = LOCAL_MIDNIGHT.matcher(text);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /** Returns whether the text begins like 04/03/26, whose first number the server would take for the year. */
    static boolean isAmbiguousDate(String text) {
        return SHORT_FIRST_PART.matcher(text).lookingAt();
    }

    static boolean isTimeOfDay(String text) {
        return TIME.matcher(text).matches();
    }

    private static LocalDateTime moment(Schema schema, Object value, MySqlType type) {
        if (value instanceof String text) {
            return parsed(text, type);
        }
        LogicalType logical = LogicalType.of(schema);
        if (logical == LogicalType.DATE) {
            return TimeValues.date(schema, value).atStartOfDay();
        }
        require(logical.isTimestamp() || (logical == LogicalType.NONE && value instanceof Date));
        return inUtc(TimeValues.instant(schema, value));
    }

    private static LocalDateTime parsed(String text, MySqlType type) {
        Matcher parts = MOMENT.matcher(text);
        require(parts.matches());
        LocalDateTime local = LocalDate.parse(parts.group("date"))
                .atTime(parts.group("time") == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group("time")));
        return parts.group("zone") == null || type.family() == MySqlType.Family.DATE
                ? local
                : inUtc(local.toInstant(ZoneOffset.of(parts.group("zone"))));
    }

    private static LocalDateTime inUtc(Instant instant) {
        return LocalDateTime.ofEpochSecond(instant.getEpochSecond(), instant.getNano(), ZoneOffset.UTC);
    }

    private static Duration duration(Schema schema, Object value) {
        LogicalType logical = LogicalType.of(schema);
        require(value instanceof String
                || logical == LogicalType.TIME
                || logical == LogicalType.ZONED_TIME
                || logical == LogicalType.INTERVAL);
        if (value instanceof Number || value instanceof Date) {
            return TimeValues.duration(schema, value);
        }
        Matcher parts = TIME.matcher(value instanceof String text ? text : TimeEncoder.of(schema, value));
        require(parts.matches());
        Duration time = Duration.parse(parts.group("sign") + "PT" + parts.group("hours") + "H" + parts.group("minutes")
                + "M" + Objects.requireNonNullElse(parts.group("seconds"), "0") + "S");
        int offset = parts.group("zone") == null
                ? 0
                : ZoneOffset.of(parts.group("zone")).getTotalSeconds();
        return offset == 0
                ? time
                : Duration.ofNanos(LocalTime.ofNanoOfDay(time.toNanos())
                        .minusSeconds(offset)
                        .toNanoOfDay());
    }

    private static String dateTime(LocalDateTime at, MySqlType type, Consumer<ValueLoss> losses) {
        require(at.getYear() >= 1 && at.getYear() <= 9999);
        if (type.family() == MySqlType.Family.DATE) {
            if (!at.toLocalTime().equals(LocalTime.MIDNIGHT)) {
                throw type.invalidValue(
                        "the value has a time of day, so its day depends on a time zone",
                        "send only the date, or make the column datetime(6). A statement can also write date(:name)"
                                + " for its day in UTC");
            }
            return at.toLocalDate().toString();
        }
        if (type.name().equals("timestamp")) {
            long second = at.toEpochSecond(ZoneOffset.UTC);
            require(second > 0 && second <= Integer.MAX_VALUE);
        }
        return at.toLocalDate() + " " + time(Duration.ofNanos(at.toLocalTime().toNanoOfDay()), type, losses);
    }

    private static String time(Duration signed, MySqlType type, Consumer<ValueLoss> losses) {
        Duration time = signed.abs();
        require(time.compareTo(MAX_TIME) <= 0);
        StringBuilder text = new StringBuilder(signed.isNegative() ? "-" : "");
        twoDigits(time.toHours(), text).append(':');
        twoDigits(time.toMinutesPart(), text).append(':');
        twoDigits(time.toSecondsPart(), text);
        // The type's length is its number of fractional digits.
        int lostNanos = time.toNanosPart() % (NANOS_PER_SECOND / (int) Math.pow(10, Math.max(0, type.length())));
        if (lostNanos > 0) {
            losses.accept(ValueLoss.DECLARED_PRECISION);
        }
        if (time.toNanosPart() > lostNanos) {
            // Adding a second keeps the leading zeros of the fraction, of which six digits are written.
            text.append('.').append(Integer.toString(NANOS_PER_SECOND + time.toNanosPart() - lostNanos), 1, 7);
        }
        return text.toString();
    }

    private static StringBuilder twoDigits(long number, StringBuilder to) {
        return to.append(number < 10 ? "0" : "").append(number);
    }

    /** Throws an exception that {@link #of} turns into the record's error. */
    private static void require(boolean valid) {
        if (!valid) {
            throw new DateTimeException("invalid");
        }
    }
}
