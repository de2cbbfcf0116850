package io.effectivelyonce.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecimalsTest {
    @Test
    void removesSameZerosAsJdk() {
        for (String digits : List.of("0", "7", "-5", "1024", "101", "18446744073709551616")) {
            for (int zeros = 0; zeros < 130; zeros++) {
                BigDecimal number = new BigDecimal(digits + "0".repeat(zeros) + "e-9");

                assertThat(Decimals.withoutTrailingZeros(number)).isEqualTo(number.stripTrailingZeros());
            }
        }
    }

    @Test
    void keepsZerosBeyondLowestScale() {
        assertThat(Decimals.withoutTrailingZeros(new BigDecimal("1000e2147483647")))
                .isEqualTo(BigDecimal.valueOf(100, Integer.MIN_VALUE));
    }
}
