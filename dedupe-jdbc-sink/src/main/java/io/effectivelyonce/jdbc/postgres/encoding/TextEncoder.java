package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.jdbc.encoding.TimeEncoder;
import io.effectivelyonce.sink.RecordException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;

/**
 * Encodes strings for the PostgreSQL types that would misread them. For all other types, a string is sent unchanged.
 */
final class TextEncoder {
    private static final String FIRST_DAY = "1970-01-01T";

    private static final int LONGEST_NAME = 63;
    private static final int LENGTH_OF_DATE = "2026-03-04".length();
    private static final int DIGITS_OF_DATE = "20260304".length();

    private TextEncoder() {}

    /**
     * Returns the text to bind.
     *
     * @throws RecordException if the string is ambiguous
     */
    static String of(String text, PostgresType type) {
        return switch (type.name()) {
            case "bytea" -> requireBytes(text);
            case "date", "timestamptz" -> YearLastDates.withoutDots(requireUnit(text, type));
            case "timestamp" -> withoutOffset(YearLastDates.withoutDots(requireUnit(text, type)), type);
            case "time" -> withoutOffset(text, type);
            case "hstore" -> text.startsWith("{") ? HstoreEncoder.ofJson(text) : text;
            case "name" -> requireLength(text, LONGEST_NAME, type);
            // The type "char" also reads one byte as an octal escape, such as \351.
            case "char" -> text.matches("\\\\[0-7]{3}") ? text : requireLength(text, 1, type);
            default -> text;
        };
    }

    /**
     * Refuses digits that are too many for a date, such as seconds since 1970. The server would read the last four as
     * month and day, and the others as the year.
     */
    private static String requireUnit(String text, PostgresType type) {
        String bare = text.strip();
        int digits = 0;
        while (digits < bare.length() && Character.isDigit(bare.charAt(digits))) {
            digits++;
        }
        if (digits > DIGITS_OF_DATE && digits == bare.length()) {
            throw NumberEncoder.withoutUnit(type);
        }
        return text;
    }

    /**
     * Refuses a string that is too long for the types {@code name} and {@code "char"}, which would truncate it without
     * an error.
     */
    private static String requireLength(String text, int bytes, PostgresType type) {
        if (text.getBytes(StandardCharsets.UTF_8).length > bytes) {
            throw new RecordException("a string is too long for the type \"" + type.name() + "\", which keeps " + bytes
                    + (bytes == 1 ? " byte" : " bytes") + "; correct the record, or make the column text");
        }
        return text;
    }

    /**
     * Refuses a string for a bytea column unless it is in PostgreSQL's escape syntax. The server would store base64
     * characters as they are, and not the bytes that they encode.
     */
    private static String requireBytes(String text) {
        if (text.isEmpty() || text.charAt(0) == '\\') {
            return text;
        }
        throw new RecordException(
                "the database expects bytea, but the value is a string whose encoding is unknown; use a"
                        + " converter that keeps schemas, or make the column text. A statement can also decode it, as"
                        + " in decode(:name, 'base64') or decode(:name, 'hex')");
    }

    /**
     * Converts a time with an offset to UTC for a column without time zone, because the server would ignore the offset.
     * Logical types are stored in UTC there too.
     */
    private static String withoutOffset(String text, PostgresType type) {
        // The usual forms begin like 2026-03-04T10:00 or like 10:00.
        boolean hasDate = text.length() > LENGTH_OF_DATE && ZonedText.beginsWithIsoDate(text);
        boolean beginsWithTime = text.length() > "10:00".length() && text.charAt(2) == ':';
        if (!hasDate && !beginsWithTime) {
            // Existing rows have the local time in such a key, and their changes and replays must still find them.
            return type.partOfKey() ? text : ZonedText.inUtc(text, type).orElse(text);
        }
        int timeStart = hasDate ? LENGTH_OF_DATE + 1 : 0;
        int zoneStart = timeStart;
        while (zoneStart < text.length() && isTimeCharacter(text.charAt(zoneStart))) {
            zoneStart++;
        }
        if (zoneStart == text.length() || isUtc(text, zoneStart)) {
            return text;
        }
        if (!hasDate && type.name().equals("timestamp")) {
            throw new RecordException("the database expects timestamp, but the string doesn't begin with a date; send"
                    + " ISO text, as in 2026-03-04T10:00:00+01:00, or make the column a time");
        }
        try {
            String clock = text.substring(timeStart, zoneStart).strip();
            LocalDateTime local = hasDate
                    ? LocalDateTime.parse(text.substring(0, LENGTH_OF_DATE) + 'T' + clock)
                    : LocalDateTime.parse(FIRST_DAY + clock);
            ZoneOffset offset = ZoneOffset.of(text.substring(zoneStart));
            return type.name().equals("time")
                    ? local.minusSeconds(offset.getTotalSeconds()).toLocalTime().toString()
                    : TimeEncoder.moment(local.toInstant(offset));
        } catch (DateTimeException e) {
            throw new RecordException(
                    "the database expects "
                            + type.name()
                            + ", but the string has a time zone that the sink can't convert; send an offset such as +02:00, or Z, or make the column one with time zone");
        }
    }

    static boolean isTimeCharacter(char character) {
        return (character >= '0' && character <= '9') || character == ':' || character == '.' || character == ' ';
    }

    /**
     * Returns whether the rest of the text needs no conversion, because it means UTC or is not a time zone at all, such
     * as BC or PM.
     */
    static boolean isUtc(String text, int from) {
        return switch (text.substring(from).toUpperCase(Locale.ROOT)) {
            case "Z", "UTC", "GMT", "+00", "+00:00", "+0000", "BC", "AD", "AM", "PM", "+00 BC", "Z BC" -> true;
            default -> false;
        };
    }
}
