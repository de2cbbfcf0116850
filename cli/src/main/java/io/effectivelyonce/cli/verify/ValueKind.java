package io.effectivelyonce.cli.verify;

import io.effectivelyonce.sink.event.UuidParser;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules by which the values of a column are compared between servers. All values arrive as text, and bytes as
 * hexadecimal digits.
 */
enum ValueKind {
    /** Exact numbers. Booleans belong here too, because MySQL stores them as numbers. */
    NUMBER,
    FLOAT,
    DOUBLE,
    TEXT,
    /** Text of a fixed length, whose trailing spaces are ignored. */
    PADDED,
    UUID,
    BYTES,
    /**
     * Timestamps and dates. A date stands for its midnight, and a timestamp without a zone is taken as UTC, as Debezium
     * does.
     */
    TIMESTAMP,
    TIME,
    JSON,
    /** Any other type. Its values can be compared only with the same type on the same kind of server. */
    OTHER;

    /** Its groups are the date, the optional time of day, and the optional offset from UTC. */
    private static final Pattern MOMENT = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[ T]([\\d:.]+)(Z|[+-][\\d:]+)?)?");

    private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d{1,3})?");

    /** Its groups are the time in whole seconds, and the fraction without trailing zeros. */
    private static final Pattern TIME_TEXT =
            Pattern.compile("(-?\\d+:\\d\\d:\\d\\d)(?:(\\.\\d*[1-9])0*|\\.0+)?(?:Z|\\+00(?::00)?)?");

    static ValueKind of(int jdbcType, String typeName) {
        return switch (typeName.toLowerCase(Locale.ROOT)) {
            case "json", "jsonb" -> JSON;
            case "uuid" -> UUID;
            case "citext" -> TEXT;
            case "bool", "boolean", "year" -> NUMBER;
            case "timetz" -> TIME;
            case "bit", "money", "geometry", "point" -> OTHER;
            default -> of(jdbcType);
        };
    }

    private static ValueKind of(int jdbcType) {
        return switch (jdbcType) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DECIMAL -> NUMBER;
            case Types.REAL -> FLOAT;
            case Types.FLOAT, Types.DOUBLE -> DOUBLE;
            case Types.CHAR -> PADDED;
            case Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB -> TEXT;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> BYTES;
            case Types.DATE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> TIMESTAMP;
            case Types.TIME -> TIME;
            default -> OTHER;
        };
    }

    boolean isTemporal() {
        return this == TIMESTAMP || this == TIME;
    }

    boolean mayBeLarge() {
        return this == TEXT || this == BYTES || this == JSON || this == OTHER;
    }

    /** Returns whether a value of this kind has the same text in a record's key as in the database. */
    boolean isSentAsItsText() {
        return this == NUMBER || this == TEXT || this == PADDED || this == UUID;
    }

    String unpadded(String text) {
        return this == PADDED ? text.replaceFirst("(?<! ) +$", "") : text;
    }

    /**
     * Returns the one spelling that all texts of a value share, apart from padding; empty if the text is no value of
     * this kind.
     */
    Optional<String> canonical(String text) {
        return switch (this) {
            case NUMBER, FLOAT, DOUBLE -> number(text);
            case UUID -> UuidParser.parse(text).map(Object::toString).filter(text::equalsIgnoreCase);
            case BYTES ->
                Optional.of(text.toLowerCase(Locale.ROOT))
                        .filter(digits ->
                                digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit));
            case TIMESTAMP -> instant(text).map(Instant::toString).or(() -> Optional.of(text));
            case TIME ->
                Optional.of(TIME_TEXT.matcher(text)).filter(Matcher::matches).map(time -> time.replaceFirst("$1$2"));
            case TEXT, PADDED, JSON, OTHER -> Optional.of(text);
        };
    }

    private static Optional<String> number(String text) {
        return switch (text) {
            case "NaN", "Infinity", "-Infinity" -> Optional.of(text);
            case "true" -> Optional.of("1");
            case "false" -> Optional.of("0");
            default ->
                Optional.of(text)
                        .filter(DECIMAL.asMatchPredicate())
                        .map(digits ->
                                new BigDecimal(digits).stripTrailingZeros().toPlainString());
        };
    }

    /** Parses a date or a timestamp. Returns empty for infinity, and for an invalid date such as MySQL's 0000-00-00. */
    static Optional<Instant> instant(String text) {
        try {
            return Optional.of(MOMENT.matcher(text))
                    .filter(Matcher::matches)
                    .map(parts -> LocalDate.parse(parts.group(1))
                            .atTime(parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)))
                            .toInstant(parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether two texts stand for exactly the same value of this kind. A null argument stands for SQL's NULL.
     */
    boolean same(String source, String copy) {
        if (this == JSON) {
            return Objects.equals(tree(source), tree(copy)) || (copy != null && copy.equals(tree(source)));
        }
        if (source == null || copy == null || source.equals(copy)) {
            return Objects.equals(source, copy);
        }
        if (this == TIMESTAMP && source.endsWith("infinity")) {
            // The sinks write the last or the first day of the calendar to a server that has no infinite times.
            return copy.matches(source.startsWith("-") ? "(0000|0001|1000)-01-01.*" : "9999-12-31.*");
        }
        return exact(source).isPresent() && exact(source).equals(exact(copy));
    }

    private Optional<Object> exact(String text) {
        return canonical(text).map(value -> switch (this) {
            case FLOAT -> Float.valueOf(value);
            case DOUBLE -> Double.valueOf(value);
            default -> unpadded(value);
        });
    }

    /** Parses JSON into maps and lists that can be compared. A string that is not JSON is returned as it is. */
    private static Object tree(String json) {
        try {
            return json == null ? null : withPlainNumbers(JsonObjects.value(json));
        } catch (IOException | NumberFormatException e) {
            return json;
        }
    }

    private static Object withPlainNumbers(Object value) {
        if (value instanceof Map<?, ?> members) {
            Map<Object, Object> plain = new HashMap<>();
            members.forEach((name, member) -> plain.put(name, withPlainNumbers(member)));
            return plain;
        }
        if (value instanceof List<?> elements) {
            // A stream would overflow the stack in a deeply nested value.
            List<Object> plain = new ArrayList<>();
            for (Object element : elements) {
                plain.add(withPlainNumbers(element));
            }
            return plain;
        }
        return value instanceof Number ? new BigDecimal(value.toString()).stripTrailingZeros() : value;
    }
}
