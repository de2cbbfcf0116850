package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.data.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes numbers for a PostgreSQL type without losing digits. */
public final class NumberEncoder {
    private static final Logger LOG = LoggerFactory.getLogger(NumberEncoder.class);

    /** A double keeps 15 decimal digits. If its text is longer than that and a decimal point, digits may have been lost. */
    private static final int SURE_LENGTH = 16;

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private NumberEncoder() {}

    /**
     * The text of a number.
     *
     * @throws RecordException if the number would mean something else in this type
     */
    static String of(Schema schema, Number number, PostgresType type) {
        return switch (type.name()) {
            case "date" -> {
                if (isCalendarDate(number)) {
                    yield number.toString();
                }
                throw withoutUnit(type);
            }
            case "time", "timetz", "timestamp", "timestamptz", "interval" -> throw withoutUnit(type);
            case "numeric" -> number instanceof BigDecimal ? number.toString() : plain(exact(schema, number), number);
            case "float4", "float8" -> exact(schema, number);
            case "int2", "int4", "int8", "oid" -> whole(exact(schema, number));
            default -> asText(schema, number);
        };
    }

    /** The digits of a number. Warns if a converter may have lost some. */
    public static String exact(Schema schema, Number number) {
        String text = number.toString();
        if (schema == null && number instanceof Double real) {
            if (real.isInfinite()) {
                throw new RecordException("a number is too large for the double that the converter made of it; set"
                        + " value.converter=io.effectivelyonce.sink.json.ExactJsonConverter, which keeps every digit");
            }
            if (text.length() > SURE_LENGTH && !WARNED.getAndSet(true)) {
                LOG.warn("A number without a schema arrived as a double, and may have lost digits in the converter. Set"
                        + " value.converter=io.effectivelyonce.sink.json.ExactJsonConverter to keep every digit.");
            }
        }
        return text;
    }

    /** The number for a column of text. */
    public static String asText(Schema schema, Number number) {
        return plain(exact(schema, number), number);
    }

    /** Whether it is a date written as eight digits, such as 20261130. As days since 1970 it would be in the year 57000. */
    private static boolean isCalendarDate(Number number) {
        return (number instanceof Long || number instanceof Integer)
                && number.longValue() >= 1000_01_01
                && number.longValue() <= 9999_12_31;
    }

    private static RecordException withoutUnit(PostgresType type) {
        return new RecordException("a bare number can't be bound where the database expects " + type.name()
                + ", because its unit is unknown; use a converter that keeps schemas, or state the unit in the statement, as"
                + " in to_timestamp(:name / 1000.0) or :name * interval '1 microsecond'");
    }

    /** The server's integer types accept neither a decimal point nor an exponent. */
    private static String whole(String text) {
        if (text.indexOf('.') < 0 && text.indexOf('E') < 0) {
            return text;
        }
        BigDecimal decimal = new BigDecimal(text).stripTrailingZeros();
        return decimal.scale() > 0 ? text : ConnectValues.plain(decimal);
    }

    private static String plain(String text, Number number) {
        return text.indexOf('E') < 0 ? text : ConnectValues.plain((BigDecimal) withoutExponent(number));
    }

    /** A decimal for a floating-point number that Java writes with an exponent. The last zero in 5.0E-4 is Java's, not the producer's. */
    static Number withoutExponent(Number number) {
        if (!(number instanceof Double || number instanceof Float)) {
            return number;
        }
        double size = Math.abs(number.doubleValue());
        boolean exponent = size > 0 && Double.isFinite(size) && (size < 1e-3 || size >= 1e7);
        return exponent ? new BigDecimal(number.toString()).stripTrailingZeros() : number;
    }
}
