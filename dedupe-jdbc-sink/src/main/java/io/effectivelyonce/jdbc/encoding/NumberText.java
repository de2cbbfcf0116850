package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.data.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes numbers as text without losing digits. */
public final class NumberText {
    private static final Logger LOG = LoggerFactory.getLogger(NumberText.class);

    /**
     * A double keeps 15 decimal digits. If its text is longer than that and a decimal point, digits may have been lost.
     */
    private static final int SURE_LENGTH = 16;

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private NumberText() {}

    /** Returns the digits of a number, and warns once if the converter may have lost digits. */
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
