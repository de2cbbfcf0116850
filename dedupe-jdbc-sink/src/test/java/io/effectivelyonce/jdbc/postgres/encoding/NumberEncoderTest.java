package io.effectivelyonce.jdbc.postgres.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.LogCapture;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;

class NumberEncoderTest {
    private static final PostgresType NUMERIC = new PostgresType("numeric");

    @Test
    void aDoubleThatMayHaveLostDigitsIsLoggedOnceWithTheRemedy() {
        try (LogCapture log = new LogCapture()) {
            NumberEncoder.of(null, 19.99, NUMERIC);
            NumberEncoder.of(Schema.FLOAT64_SCHEMA, 0.12345678901234566, NUMERIC);
            assertThat(log.text()).isEmpty();

            NumberEncoder.of(null, Double.parseDouble("12345678901234567.89"), NUMERIC);
            NumberEncoder.of(null, 0.12345678901234566, NUMERIC);
            assertThat(log.text())
                    .containsOnlyOnce("may have lost digits")
                    .contains("value.converter=io.effectivelyonce.sink.json.ExactJsonConverter");
        }
    }
}
