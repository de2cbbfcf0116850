package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the zones in times that aren't in the usual form of ISO 8601, such as {@code 20260324T100000+0100} and
 * {@code Tue, 24 Mar 2026 10:00:00 +0100}. The server reads such a text for a type without time zone, but silently
 * ignores its zone.
 */
final class ZonedText {
    private static final Set<String> WITHOUT_ZONE =
            Set.of("timestamp", "time", "tsrange", "tsmultirange", "_timestamp", "_time", "_tsrange");

    private static final Set<String> WITH_ZONE =
            Set.of("timestamptz", "timetz", "tstzrange", "tstzmultirange", "_timestamptz", "_timetz", "_tstzrange");

    /** No time is longer, and the limit keeps the search for its parts quick. */
    private static final int LONGEST_TIME = 100;

    /**
     * Splits a text into its date, time of day and offset. The year may follow the offset. An offset after GMT must
     * have minutes, as in Java and JavaScript, because GMT+1 lies west of Greenwich for POSIX.
     */
    private static final Pattern WITH_OFFSET = Pattern.compile("""
        (?ix) (?<date>.*?) (?:^|[T\\s])
        (?<hour>\\d\\d|\\d(?=:)) :? (?<minute>\\d\\d) (?: :? (?<second>\\d\\d) (?<fraction>\\.\\d{1,9})? )?
        \\s* (?<half>[AP]M)? \\s* (?:(?:GMT|UTC)(?=.\\d\\d:?\\d\\d))?
        (?<offset>[+-](?:\\d|\\d\\d(?::?\\d\\d){0,2}))
        (?<year>\\s+\\d{4})? (?:\\s*\\([A-Z]+\\))?""");

    /** These dates have one reading, whatever the server's DateStyle is. */
    private static final List<DateTimeFormatter> DATES = Stream.of(
                    "uuuuMMdd",
                    "uuuu M d",
                    "uuuu DDD",
                    "uuuu MMM d",
                    "d MMM uuuu",
                    "d MMMM uuuu",
                    "MMM d uuuu",
                    "MMMM d uuuu")
            .map(pattern -> new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern(pattern)
                    .toFormatter(Locale.US)
                    .withResolverStyle(ResolverStyle.STRICT))
            .toList();

    private static final String WEEKDAYS = "(?:mon|tue|wed|thu|fri|sat|sun)(?:[a-z]{0,3}day|r?s?)";
    private static final Pattern DATE_SEPARATORS = Pattern.compile("(?i)(?:[-/.,\\s]|" + WEEKDAYS + ")++");

    /** Matches an offset other than zero. A minus is a part of the date unless it follows a space or a time of day. */
    private static final Pattern OFFSET =
            Pattern.compile("(?i)(?:\\+|(?:\\s|:\\d\\d?|T\\d{4}|\\d{6}|[AP]M|GMT|UTC)(?:\\.\\d*+)?-)[ 0:]{0,8}[1-9]");

    /**
     * Matches the first letter of a word that may name a zone: any word but a weekday, a month, a name of UTC or a
     * keyword of times.
     */
    private static final Pattern ZONE_NAME = Pattern.compile(
            "(?i)(?<![a-z])(?!(?:" + WEEKDAYS + "|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*+"
                    + "|t|j|z|zulu|ut|etc|utc|gmt|am|pm|ad|bc|at|infinity|epoch|allballs"
                    + "|now|today|tomorrow|yesterday|null|empty)(?![a-z]))[a-z]");

    /** A name such as Etc/GMT-1 isn't matched, because the server reads it as its producer does. */
    private static final Pattern OFFSET_AFTER_GMT = Pattern.compile("(?<!/)(?:GMT|UTC)[+-][0:]{0,8}[1-9]");

    private ZonedText() {}

    /** Returns the same time in UTC, or empty if the text has no offset that can be read with certainty. */
    static Optional<String> inUtc(String text, PostgresType type) {
        if (text.length() > LONGEST_TIME || !OFFSET.matcher(text).find()) {
            return Optional.empty();
        }
        Matcher parts = WITH_OFFSET.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            OffsetTime time = timeOfDay(parts).atOffset(ZoneOffset.of(parts.group("offset")));
            String date = parts.group("date") + Objects.requireNonNullElse(parts.group("year"), "");
            if (type.name().equals("timestamp")) {
                return date(date).map(day -> TimeEncoder.moment(time.atDate(day).toInstant()));
            }
            return date.isEmpty() || date(date).isPresent()
                    ? Optional.of(time.withOffsetSameInstant(ZoneOffset.UTC)
                            .toLocalTime()
                            .toString())
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static LocalTime timeOfDay(Matcher parts) {
        int hour = Integer.parseInt(parts.group("hour"));
        if (parts.group("half") != null) {
            hour = ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
                    + (parts.group("half").equalsIgnoreCase("PM") ? 12 : 0);
        }
        return LocalTime.parse(
                        "00:" + parts.group("minute") + ":" + Objects.requireNonNullElse(parts.group("second"), "00")
                                + Objects.requireNonNullElse(parts.group("fraction"), ""))
                .withHour(hour);
    }

    /** Parses a date in one of the {@link #DATES}, ignoring its weekday and separators. */
    private static Optional<LocalDate> date(String text) {
        String words = DATE_SEPARATORS.matcher(text).replaceAll(" ").strip();
        for (DateTimeFormatter format : DATES) {
            ParsePosition end = new ParsePosition(0);
            if (format.parseUnresolved(words, end) != null && end.getIndex() == words.length()) {
                return Optional.of(LocalDate.parse(words, format)).filter(date -> date.getYear() > 0);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the text to bind may still have a zone other than UTC, which the type would ignore. */
    static boolean losesZone(String encoded, PostgresType type) {
        return WITHOUT_ZONE.contains(type.name())
                && !isUsual(encoded)
                && (OFFSET.matcher(encoded).find() || ZONE_NAME.matcher(encoded).find());
    }

    /**
     * Returns whether a type with time zone would read the text's offset by the rules of POSIX. Such a text is not
     * corrected, because existing rows may be found by the time that the server has made of it.
     */
    static boolean misreadsOffset(String encoded, PostgresType type) {
        return WITH_ZONE.contains(type.name())
                && (encoded.contains("GMT") || encoded.contains("UTC"))
                && OFFSET_AFTER_GMT.matcher(encoded).find();
    }

    /**
     * Recognises ISO 8601 in UTC or without a zone, because running the regular expressions on every time would be
     * slow.
     */
    private static boolean isUsual(String text) {
        for (int i = beginsWithIsoDate(text) ? "2026-03-04T".length() : 0; i < text.length(); i++) {
            if (!TextEncoder.isTimeCharacter(text.charAt(i))) {
                return TextEncoder.isUtc(text, i);
            }
        }
        return true;
    }

    static boolean beginsWithIsoDate(String text) {
        return text.startsWith("-", 4) && text.startsWith("-", 7);
    }
}
