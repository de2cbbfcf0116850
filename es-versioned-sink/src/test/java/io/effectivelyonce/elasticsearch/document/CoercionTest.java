package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.index.MappedField;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.connect.data.Decimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoercionTest {
    @ParameterizedTest
    @CsvSource({"long, 1.2, true", "long, 12.0, false", "float, 1.2, false", "float, 16777217.0, true"})
    void findsRoundingOfEitherSign(String type, BigDecimal number, boolean rounded) {
        Predicate<Object> changes = Coercion.of(Decimal.schema(1), new MappedField(Map.of("type", type)))
                .orElseThrow();

        assertThat(changes.test(number)).isEqualTo(rounded);
        assertThat(changes.test(number.negate())).isEqualTo(rounded);
    }
}
