package io.effectivelyonce.jdbc.postgres.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberEncoderTest {
    /** A fraction must reach the server as it is, which then refuses it for an integer. */
    @ParameterizedTest
    @CsvSource({
        "int4, 1.2, 1.2",
        "int4, 12.0, 12",
        "int8, 1.2E+7, 12000000",
        "int2, 0.4, 0.4",
        "numeric, 1.2, 1.2",
        "text, 1.2E-7, 0.00000012"
    })
    void keepsValueOfEitherSign(String type, String number, String sent) {
        for (String sign : List.of("", "-")) {
            for (Number value : List.<Number>of(new BigDecimal(sign + number), Double.valueOf(sign + number))) {
                assertThat(NumberEncoder.of(null, value, new PostgresType(type)))
                        .isEqualTo(sign + sent);
            }
        }
    }

    @Test
    void writesMoneyWithCommaOfServer() {
        PostgresType money = new PostgresType("_money", ',');
        assertThat(ValueEncoder.of(null, List.of(new BigDecimal("12.34"), "1.000,50"), money))
                .isEqualTo("{\"12,34\",\"1.000,50\"}");
    }
}
