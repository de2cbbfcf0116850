package io.effectivelyonce.core.data;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Performs arithmetic on decimals from records, which can have any exponent and any number of digits. */
public final class Decimals {
    private Decimals() {}

    /**
     * Converts a finite number. A decimal's text is not parsed, because its exponent can exceed what the parser takes.
     */
    public static BigDecimal of(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof BigInteger whole ? new BigDecimal(whole) : new BigDecimal(number.toString());
    }

    /** Returns the number of digits before the point, which is zero or negative if the magnitude is less than 1. */
    public static long wholeDigits(BigDecimal number) {
        return number.signum() == 0 ? 0 : (long) number.precision() - number.scale();
    }

    /**
     * Removes as many trailing zeros as the range of the scale allows. {@link BigDecimal#stripTrailingZeros} throws at
     * the end of that range, and divides once for each zero, which takes minutes for a long number.
     */
    public static BigDecimal withoutTrailingZeros(BigDecimal number) {
        if (number.signum() == 0) {
            return BigDecimal.ZERO;
        }
        BigInteger digits = number.unscaledValue();
        int scale = number.scale();
        // Each trailing zero is also a factor of two.
        for (int zeros = Integer.highestOneBit(digits.getLowestSetBit()); zeros > 0; zeros /= 2) {
            if (zeros <= digits.getLowestSetBit() && scale >= Integer.MIN_VALUE + zeros) {
                BigInteger[] divided = digits.divideAndRemainder(BigInteger.TEN.pow(zeros));
                if (divided[1].signum() == 0) {
                    digits = divided[0];
                    scale -= zeros;
                }
            }
        }
        return scale == number.scale() ? number : new BigDecimal(digits, scale);
    }
}
