package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import org.apache.kafka.connect.data.Schema;

/** Writes numbers as text without losing digits. */
public final class NumberText {
    private NumberText() {}

    /** Returns the digits of a number. */
    public static String exact(Schema schema, Number number) {
        if (schema == null && number instanceof Double real && real.isInfinite()) {
            throw new RecordException("a number was too large for the converter to read as a double; set"
                    + " value.converter=io.effectivelyonce.sink.json.ExactJsonConverter, which keeps every digit");
        }
        return number.toString();
    }

    /** Returns the number without an exponent, for a text column. */
    public static String asText(Schema schema, Number number) {
        return plain(exact(schema, number), number);
    }

    private static String plain(String text, Number number) {
        return text.indexOf('E') < 0 ? text : ConnectValues.plain((BigDecimal) withoutExponent(number));
    }

    /**
     * Converts a floating-point number that Java would print with an exponent to a decimal. Trailing zeros are
     * stripped, because the zero in 5.0E-4 comes from Java and not from the producer.
     */
    static Number withoutExponent(Number number) {
        if (!(number instanceof Double || number instanceof Float)) {
            return number;
        }
        double size = Math.abs(number.doubleValue());
        boolean exponent = size > 0 && Double.isFinite(size) && (size < 1e-3 || size >= 1e7);
        return exponent ? new BigDecimal(number.toString()).stripTrailingZeros() : number;
    }
}
