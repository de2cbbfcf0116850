package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.jdbc.encoding.NumberText;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Encodes values for numeric columns. Ranges are checked here, because the server doesn't check the range of a key that
 * it only searches for.
 */
final class MySqlNumberEncoder {
    private static final int MAX_DIGITS = 65;
    private static final int MAX_PLACES = 30;

    /** Calculating with more digits or a larger exponent could take minutes, and no column holds such a number. */
    private static final int MAX_DIGITS_AND_EXPONENT = 1_000;

    private MySqlNumberEncoder() {}

    static String of(SelectedValue selected, MySqlType type, Consumer<ValueLoss> losses) {
        BigDecimal number = number(selected, type);
        if (number.precision() > MAX_DIGITS_AND_EXPONENT || Math.abs((long) number.scale()) > MAX_DIGITS_AND_EXPONENT) {
            throw outOfRange(type);
        }
        if (number.signum() < 0 && type.isUnsigned()) {
            throw type.invalidValue(
                    "the number is negative",
                    "correct the record; if Debezium has read it from a bigint unsigned, set bigint.unsigned.handling.mode=precise there");
        }
        ValueLoss.ofPadding(selected.value()).ifPresent(losses);
        return switch (type.family()) {
            case INTEGER -> whole(number, type);
            case DECIMAL -> decimal(number, type, losses).toPlainString();
            default -> floating(type.scale() < 0 ? number : decimal(number, type, losses), type, losses);
        };
    }

    private static BigDecimal number(SelectedValue selected, MySqlType type) {
        Object value = selected.value();
        if (value instanceof Long || value instanceof Integer) {
            return BigDecimal.valueOf(((Number) value).longValue());
        }
        if (value instanceof BigDecimal number) {
            return number;
        }
        if (value instanceof Number number) {
            return parsed(NumberText.exact(selected.schema(), number))
                    .orElseThrow(() -> type.invalidValue("the number is NaN or infinite", "correct the record"));
        }
        if (value instanceof Boolean flag) {
            return flag ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        if (value instanceof String text) {
            return ofText(text.strip(), type);
        }
        if (ConnectValues.isBytes(value) && LogicalType.of(selected.schema()) == LogicalType.BITS) {
            long[] words = BitSet.valueOf(ConnectValues.bytes(value)).toLongArray();
            if (words.length > 1) {
                throw outOfRange(type);
            }
            return new BigDecimal(Long.toUnsignedString(words.length == 0 ? 0 : words[0]));
        }
        throw type.invalidValue("the value is not a number");
    }

    private static BigDecimal ofText(String text, MySqlType type) {
        // A boolean is a tinyint(1) or a bit(1).
        if (type.length() == 1 && (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))) {
            return text.equalsIgnoreCase("true") ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        if (type.name().equals("bit") && text.length() > 1) {
            throw type.invalidValue("the value is a string, whose digits could be binary or decimal", "send a number");
        }
        if (text.length() > MAX_DIGITS_AND_EXPONENT) {
            throw outOfRange(type);
        }
        String example = type.family() == MySqlType.Family.INTEGER ? "1234" : "1234.50";
        return parsed(text)
                .orElseThrow(() -> type.invalidValue(
                        "the value is a string that is not a number",
                        "correct the record, and write the number as in " + example + ", without commas or units"));
    }

    private static Optional<BigDecimal> parsed(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static String whole(BigDecimal number, MySqlType type) {
        if (number.scale() > 0 && number.stripTrailingZeros().scale() > 0) {
            throw type.invalidValue("the number has a fraction");
        }
        BigDecimal whole = number.setScale(0, RoundingMode.UNNECESSARY);
        int bits = switch (type.name()) {
            case "bit" -> type.length();
            case "tinyint" -> 8;
            case "smallint", "year" -> 16;
            case "mediumint" -> 24;
            case "int" -> 32;
            default -> 64;
        };
        if (whole.unscaledValue().bitLength() > (type.isUnsigned() ? bits : bits - 1)
                || (type.name().equals("year") && !isYear(whole.intValue()))) {
            throw outOfRange(type);
        }
        return whole.toPlainString();
    }

    /** A two-digit year is rejected, because the server would add a century to it. */
    private static boolean isYear(int year) {
        return year == 0 || (year >= 1901 && year <= 2155);
    }

    /** Rounds the number to the type's scale. A type without a declared length gets the server's widest decimal. */
    private static BigDecimal decimal(BigDecimal number, MySqlType type, Consumer<ValueLoss> losses) {
        int places = type.length() < 0 ? MAX_PLACES : Math.max(0, type.scale());
        BigDecimal kept =
                (number.scale() > places ? number.setScale(places, RoundingMode.HALF_UP) : number).stripTrailingZeros();
        int wholeDigits = type.length() < 0 ? MAX_DIGITS - Math.max(0, kept.scale()) : type.length() - places;
        if (kept.signum() != 0 && kept.precision() - kept.scale() > wholeDigits) {
            throw outOfRange(type);
        }
        if (kept.compareTo(number) != 0) {
            losses.accept(ValueLoss.DECLARED_PRECISION);
        }
        // If no column limits the scale, trailing zeros as in 1.50 are kept, because the number may become part of a
        // string.
        return type.length() < 0 && number.scale() <= places && number.precision() <= MAX_DIGITS ? number : kept;
    }

    /**
     * A value for a float column is sent as the double that the stored float equals, because the server compares floats
     * as doubles.
     */
    private static String floating(BigDecimal number, MySqlType type, Consumer<ValueLoss> losses) {
        boolean single = type.name().equals("float");
        double kept = single ? number.floatValue() : number.doubleValue();
        if (Double.isInfinite(kept) || (kept == 0 && number.signum() != 0)) {
            throw outOfRange(type);
        }
        String text = Double.toString(kept);
        if (new BigDecimal(text).compareTo(number) != 0
                && !(single && new BigDecimal(Float.toString((float) kept)).compareTo(number) == 0)) {
            losses.accept(ValueLoss.DECLARED_PRECISION);
        }
        return text;
    }

    private static RecordException outOfRange(MySqlType type) {
        return type.invalidValue("the number is out of range");
    }
}
