package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.sink.RecordException;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Converts the values of parameters whose type no column determines, so that the server neither rounds a value nor
 * matches the wrong row with it.
 */
final class UntypedValues {
    /** The server compares a number and a string as doubles, which keep this many digits. */
    private static final int DIGITS_OF_DOUBLE = 15;

    /** From this magnitude on, neighbouring whole numbers become the same double. */
    private static final double INEXACT_INTEGERS = 0x1p53;

    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,64})(\\.\\d{1,30})?");
    private static final Pattern ANY_NUMBER =
            Pattern.compile("[+-]?(\\d{1,99}\\.?\\d{0,99}|\\.\\d{1,99})([eE][+-]?\\d{1,3})?");

    private UntypedValues() {}

    /**
     * Converts a value for an equality test. A whole number is sent as a string of digits unless the other side is a
     * number, because the number 7 would equal the text 007. A short fraction stays a number, because 1.5 and 1.50 are
     * the same amount.
     *
     * @param other the type of the other side; unknown if the server could not report it
     */
    static Object comparedWith(MySqlType other, Object value) {
        if (!(value instanceof Number
                || (value instanceof String text && PLAIN_NUMBER.matcher(text).matches()))) {
            return value;
        }
        BigDecimal number = new BigDecimal(value.toString());
        BigDecimal significant = number.stripTrailingZeros();
        boolean isLong = significant.scale() > 0
                ? significant.precision() > DIGITS_OF_DOUBLE
                : Math.abs(number.doubleValue()) >= INEXACT_INTEGERS;
        if (other.isNumber()) {
            return isLong && value instanceof String ? number : value;
        }
        if (isLong && other.equals(MySqlType.UNKNOWN)) {
            throw new RecordException(
                    "the sink can't tell whether this long number is compared with a string or a number, and the"
                            + " wrong choice would match other rows; write cast(:name as char) or cast(:name as"
                            + " decimal(65, 0))");
        }
        return value instanceof Number && (isLong || number.scale() <= 0) ? number.toPlainString() : value;
    }

    /** Rejects a number that would be rounded if the server turned both sides of a comparison into doubles. */
    static Object exactAsDouble(Object value) {
        if (value instanceof Number number && Math.abs(number.doubleValue()) >= INEXACT_INTEGERS) {
            throw new RecordException(
                    "the server would round this long number if the other side of its comparison is a string, and so"
                            + " match other rows; write cast(... as decimal(65, 0)) around the other side");
        }
        return value;
    }

    /** Rejects a number with a fraction, for a parameter whose value may be stored in an integer column. */
    static Object whole(Object value) {
        boolean isNumber = value instanceof Number
                || (value instanceof String text
                        && ANY_NUMBER.matcher(text.strip()).matches());
        if (isNumber
                && new BigDecimal(value.toString().strip()).stripTrailingZeros().scale() > 0) {
            throw new RecordException(
                    "the sink can't tell where this number with a fraction goes, and the server might round it without"
                            + " a warning; write cast(:name as decimal(30, 10)) if its column keeps fractions, or round(:name)");
        }
        return value;
    }
}
