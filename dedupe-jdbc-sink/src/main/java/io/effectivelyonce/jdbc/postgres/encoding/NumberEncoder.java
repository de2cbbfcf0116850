package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.jdbc.encoding.NumberText;
import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/** Encodes numbers for a PostgreSQL type without losing digits. */
final class NumberEncoder {
    private static final Pattern NON_FINITE = Pattern.compile("(?i)\\b(nan|inf|infinity)\\b");

    private NumberEncoder() {}

    /** Returns whether the server would read NaN or infinity in this number or array. Each spelling contains an n. */
    static boolean containsNonFinite(String text) {
        return (text.indexOf('n') >= 0 || text.indexOf('N') >= 0)
                && NON_FINITE.matcher(text).find();
    }

    /**
     * Returns the text of a number for this type.
     *
     * @throws RecordException if the type is a date, time or interval, for which the number's unit is unknown, or if
     *     the number is too long for any numeric type
     */
    static String of(Schema schema, Number number, PostgresType type) {
        if (number instanceof BigDecimal decimal
                && decimal.precision() > PostgresType.MAX_WHOLE_DIGITS
                && Decimals.wholeDigits(decimal) > PostgresType.MAX_WHOLE_DIGITS
                && type.isNumber()) {
            // The server would reject the number too, but printing its digits can take seconds.
            throw new RecordException("a number has more than " + PostgresType.MAX_WHOLE_DIGITS
                    + " digits, which is out of range for " + type.name() + "; correct the record");
        }
        return switch (type.name()) {
            case "date" -> {
                if (isCalendarDate(number)) {
                    yield number.toString();
                }
                throw withoutUnit(type);
            }
            case "time", "timetz", "timestamp", "timestamptz", "interval" -> throw withoutUnit(type);
            case "numeric" -> number instanceof BigDecimal ? number.toString() : NumberText.asText(schema, number);
            case "float4", "float8" -> NumberText.exact(schema, number);
            case "int2", "int4", "int8", "oid" -> whole(schema, number);
            case "money" -> NumberText.asText(schema, number).replace('.', type.decimalSeparator());
            default -> NumberText.asText(schema, number);
        };
    }

    /**
     * Returns whether the number is a date written as eight digits, such as 20261130. Read as days since 1970, that
     * number would be in the year 57000.
     */
    private static boolean isCalendarDate(Number number) {
        return (number instanceof Long || number instanceof Integer)
                && number.longValue() >= 1000_01_01
                && number.longValue() <= 9999_12_31;
    }

    static RecordException withoutUnit(PostgresType type) {
        String fix = type.name().equals("interval")
                ? "send it as a string, as in PT90S. A statement can also state the unit, as in :name::float8 *"
                        + " interval '1 microsecond'"
                : "convert it with Kafka's transform TimestampConverter (field=NAME, target.type=Timestamp, and"
                        + " unix.precision unless it is in milliseconds). A statement can also state the unit, as in"
                        + " to_timestamp(:name) for seconds with or without a fraction, or to_timestamp(:name / 1000.0)"
                        + " for milliseconds";
        return new RecordException("the database expects " + type.name()
                + ", but the value is a number whose unit is unknown; use a converter that keeps schemas, or "
                + fix);
    }

    /**
     * Removes a zero fraction or an exponent from a whole number, because the server's integer types accept neither.
     */
    private static String whole(Schema schema, Number number) {
        String text = NumberText.exact(schema, number);
        if (text.indexOf('.') < 0 && text.indexOf('E') < 0) {
            return text;
        }
        BigDecimal decimal = Decimals.withoutTrailingZeros(Decimals.of(number));
        return decimal.scale() > 0 ? text : ConnectValues.plain(decimal);
    }
}
