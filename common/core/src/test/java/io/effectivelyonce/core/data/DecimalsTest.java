package io.effectivelyonce.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecimalsTest {
    @Test
    void removesSameZerosAsJdk() {
        for (String digits : List.of(
                "0",
                "7",
                "-5",
                "12",
                "-12",
                "1024",
                "-1024",
                "101",
                "-101",
                "18446744073709551616",
                "-18446744073709551616")) {
            for (int zeros = 0; zeros < 130; zeros++) {
                BigDecimal number = new BigDecimal(digits + "0".repeat(zeros) + "e-9");

                assertThat(Decimals.withoutTrailingZeros(number)).isEqualTo(number.stripTrailingZeros());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0.05, -1", "0.5, 0", "1.2, 1", "120, 3", "1.2e3, 4"})
    void countsWholeDigitsOfEitherSign(BigDecimal number, long digits) {
        assertThat(Decimals.wholeDigits(number)).isEqualTo(digits);
        assertThat(Decimals.wholeDigits(number.negate())).isEqualTo(digits);
    }

    @Test
    void convertsNegativeNumbers() {
        assertThat(Stream.<Number>of(-12, -12L, -12.0f, -12.0, BigInteger.valueOf(-12), new BigDecimal("-12.00")))
                .allSatisfy(number -> assertThat(Decimals.of(number)).isEqualByComparingTo("-12"));
    }

    @Test
    void keepsZerosBeyondLowestScale() {
        assertThat(Decimals.withoutTrailingZeros(new BigDecimal("1000e2147483647")))
                .isEqualTo(BigDecimal.valueOf(100, Integer.MIN_VALUE));
    }
}
