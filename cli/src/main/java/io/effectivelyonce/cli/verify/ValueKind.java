package io.effectivelyonce.cli.verify;

import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the values of a column are compared, whichever server has them. All come as text, bytes as hexadecimal digits. */
enum ValueKind {
    /** Booleans too, which MySQL keeps as numbers. */
    NUMBER,
    FLOAT,
    DOUBLE,
    TEXT,
    UUID,
    BYTES,
    /** A date is its midnight. A timestamp without a zone is in UTC, as Debezium takes it. */
    TIMESTAMP,
    TIME,
    JSON,
    /** Comparable only with the same type of the same kind of server. */
    OTHER;

    private static final Pattern MOMENT = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[ T]([\\d:.]+)(Z|[+-][\\d:]+)?)?");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d{1,3})?");

    /** MySQL prints six digits of a float. */
    private static final double FLOAT_PRECISION = 1e-5;

    static ValueKind of(int jdbcType, String typeName) {
        return switch (typeName.toLowerCase(Locale.ROOT)) {
            case "json", "jsonb" -> JSON;
            case "uuid" -> UUID;
            case "citext" -> TEXT;
            case "bool", "boolean", "year" -> NUMBER;
            case "bit", "money", "timetz", "geometry", "point" -> OTHER;
            default -> of(jdbcType);
        };
    }

    private static ValueKind of(int jdbcType) {
        return switch (jdbcType) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DECIMAL -> NUMBER;
            case Types.REAL -> FLOAT;
            case Types.FLOAT, Types.DOUBLE -> DOUBLE;
            case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB -> TEXT;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> BYTES;
            case Types.DATE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> TIMESTAMP;
            case Types.TIME -> TIME;
            default -> OTHER;
        };
    }

    boolean isTemporal() {
        return this == TIMESTAMP || this == TIME;
    }

    /** One spelling for each value. Empty for a text that is none, such as {@code infinity} or {@code NaN}. */
    Optional<String> canonical(String text) {
        try {
            return switch (this) {
                case NUMBER, FLOAT, DOUBLE -> number(text);
                case UUID -> Optional.of(text.toLowerCase(Locale.ROOT)).filter(UUID_TEXT.asMatchPredicate());
                case BYTES -> Optional.of(text.toLowerCase(Locale.ROOT));
                case TIMESTAMP -> instant(text).map(Instant::toString);
                case TIME -> Optional.of(LocalTime.parse(text).toString());
                case TEXT, JSON, OTHER -> Optional.of(text);
            };
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> number(String text) {
        return switch (text) {
            case "true" -> Optional.of("1");
            case "false" -> Optional.of("0");
            default ->
                Optional.of(text)
                        .filter(DECIMAL.asMatchPredicate())
                        .map(digits ->
                                new BigDecimal(digits).stripTrailingZeros().toPlainString());
        };
    }

    static Optional<Instant> instant(String text) {
        return Optional.of(MOMENT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> LocalDate.parse(parts.group(1))
                        .atTime(parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)))
                        .toInstant(parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3))));
    }

    /** Null is SQL's null. A source's value without a canonical form has no agreed form in a copy, and equals anything. */
    boolean same(String source, String copy) {
        if (Objects.equals(source, copy) || (source != null && canonical(source).isEmpty())) {
            return true;
        }
        if (this == JSON) {
            return Objects.equals(tree(source), tree(copy)) || (copy != null && copy.equals(tree(source)));
        }
        if (source == null || copy == null || canonical(copy).isEmpty()) {
            return false;
        }
        if (this == FLOAT || this == DOUBLE) {
            double one = Double.parseDouble(canonical(source).orElseThrow());
            double other = Double.parseDouble(canonical(copy).orElseThrow());
            return Math.abs(one - other) <= (this == FLOAT ? Math.abs(one) * FLOAT_PRECISION : 0);
        }
        return canonical(source).equals(canonical(copy));
    }

    private static Object tree(String json) {
        try {
            return json == null ? null : withPlainNumbers(JsonObjects.value(json));
        } catch (IOException e) {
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
            return elements.stream().map(ValueKind::withPlainNumbers).toList();
        }
        return value instanceof Number ? new BigDecimal(value.toString()).stripTrailingZeros() : value;
    }
}
