package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Converts record values to statement parameters. A value gets the type of its column if that is known, and otherwise
 * keeps the type that it has in the record.
 */
public final class MySqlValues {
    private static final MySqlType INTEGER = MySqlType.of("bigint");
    private static final MySqlType BITS = MySqlType.of("bit(64)");
    private static final MySqlType DECIMAL = MySqlType.of("decimal");
    private static final MySqlType DOUBLE = MySqlType.of("double");
    private static final MySqlType DATE = MySqlType.of("date");
    private static final MySqlType TIME = MySqlType.of("time(6)");
    private static final MySqlType DATETIME = MySqlType.of("datetime(6)");
    private static final MySqlType GEOMETRY = MySqlType.of("geometry");
    private static final MySqlType BYTES = MySqlType.of("longblob");
    private static final MySqlType TEXT = MySqlType.of("longtext");

    /** Up to this length, the size of a string is estimated as three bytes for each character. */
    private static final int MAX_ESTIMATED_LENGTH = 256;

    /** This many bytes are reserved for the quotes and escapes around a short text, or for an integer. */
    private static final int OVERHEAD = 32;

    private MySqlValues() {}

    /**
     * Converts a value to the object from which its SQL literal is written: null, a Long, a BigDecimal, a Double, a
     * String or bytes.
     *
     * @throws RecordException if the type can't represent the value
     */
    public static Object of(SelectedValue value, MySqlType type, NamedValueEncoder encoder, Supplier<String> name) {
        MySqlType used = type.name().isEmpty() ? typeOf(unwrapped(value)) : type;
        return used.parameter(encoder.of(value, used, name));
    }

    /**
     * Converts the record's timestamp, which Connect provides in milliseconds, to a temporal value, unless the column
     * holds numbers or text.
     */
    public static SelectedValue timestamp(SelectedValue millis, MySqlType type) {
        return type.isNumber() || type.family() == MySqlType.Family.TEXT
                ? millis
                : SelectedValue.of(Timestamp.SCHEMA, millis.value());
    }

    /** Returns an upper bound for the bytes that a value and its separator take in a statement. */
    public static long size(Object value) {
        if (value instanceof String text && text.length() <= MAX_ESTIMATED_LENGTH) {
            return OVERHEAD + 3L * text.length();
        }
        return value instanceof Long ? OVERHEAD : sqlSize(MySqlLiterals.of(value));
    }

    /**
     * Returns an upper bound for the bytes that a piece of SQL and its separator take. Only long pieces are measured
     * exactly.
     */
    public static long sqlSize(String sql) {
        return 1
                + (sql.length() <= MAX_ESTIMATED_LENGTH
                        ? 3L * sql.length()
                        : sql.getBytes(StandardCharsets.UTF_8).length);
    }

    /** Returns the text without trailing spaces, which the type char and most collations ignore. */
    public static String withoutPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    /**
     * Returns the value inside a union struct or inside Debezium's struct for a decimal. Any other value is returned as
     * it is.
     */
    static SelectedValue unwrapped(SelectedValue value) {
        return value.value() instanceof Struct struct
                ? ConnectValues.decimal(struct)
                        .map(number -> SelectedValue.of(null, number))
                        .or(() -> UnionStructs.branch(struct))
                        .orElse(value)
                : value;
    }

    private static MySqlType typeOf(SelectedValue value) {
        return switch (LogicalType.of(value.schema())) {
            case DATE -> DATE;
            case TIME -> TIME;
            case TIMESTAMP, ZONED_TIMESTAMP -> DATETIME;
            case BITS -> BITS;
            case GEOMETRY -> GEOMETRY;
            default -> plainTypeOf(value.value());
        };
    }

    private static MySqlType plainTypeOf(Object value) {
        if (value instanceof Double || value instanceof Float) {
            // A double such as 0.01 is sent as a decimal, because a sum with a double would be inexact.
            double size = Math.abs(((Number) value).doubleValue());
            return size == 0 || (size > 1e-12 && size < 1e30) ? DECIMAL : DOUBLE;
        }
        if (value instanceof BigDecimal || value instanceof BigInteger) {
            return DECIMAL;
        }
        if (value instanceof Number || value instanceof Boolean) {
            return INTEGER;
        }
        if (value instanceof Date) {
            return DATETIME;
        }
        return ConnectValues.isBytes(value) ? BYTES : TEXT;
    }
}
