package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Reads a whole number from a column and checks its range. The source connector may deliver it as an integer, a
 * decimal, a double or a string of digits. A number that can't be read exactly makes the row invalid.
 *
 * @param min the lowest number allowed
 * @param max the greatest number allowed
 */
public record WholeNumberReader(long min, long max) {
    private static final int MAX_DIGITS = 19;

    /** From here on a double can't represent every integer, so two versions could become equal. */
    private static final double EXACT_DOUBLES = 1L << 53;

    /** The number, or null if the column is null. */
    public Long orNull(OutboxRow row, String column) {
        Object stored = row.stored(column);
        if (stored == null) {
            return null;
        }
        BigDecimal number = decimal(stored)
                .orElseThrow(() -> row.invalid(
                        column, expected(), "another value of type " + TypeDescription.type(row.schema(column))));
        if (number.scale() > 0 && Decimals.withoutTrailingZeros(number).scale() > 0) {
            throw row.invalid(column, expected(), "a fraction");
        }
        if (number.compareTo(BigDecimal.valueOf(min)) < 0) {
            throw row.invalid(column, expected(), "a lower number");
        }
        if (number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw row.invalid(column, expected(), "a greater number");
        }
        return number.longValueExact();
    }

    public long required(OutboxRow row, String column) {
        Long number = orNull(row, column);
        if (number == null) {
            throw row.invalid(column, expected(), TypeDescription.NULL);
        }
        return number;
    }

    private String expected() {
        return "a whole number from " + min + " to " + max;
    }

    private static Optional<BigDecimal> decimal(Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return Optional.of(BigDecimal.valueOf(((Number) value).longValue()));
        }
        if (value instanceof BigDecimal decimal) {
            return Optional.of(decimal);
        }
        if (value instanceof String text && isWhole(text)) {
            return Optional.of(new BigDecimal(text));
        }
        if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue();
            return Math.abs(number) < EXACT_DOUBLES ? Optional.of(new BigDecimal(number)) : Optional.empty();
        }
        return ConnectValues.decimal(value);
    }

    /** Whether the text is a number without leading zeros, so that different strings are different numbers. */
    private static boolean isWhole(String text) {
        int start = text.startsWith("-") ? 1 : 0;
        int digits = text.length() - start;
        if (digits < 1 || digits > MAX_DIGITS || (digits > 1 && text.charAt(start) == '0')) {
            return false;
        }
        for (int i = start; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }
}
