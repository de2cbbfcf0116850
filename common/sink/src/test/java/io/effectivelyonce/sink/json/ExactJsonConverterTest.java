package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.transforms.Cast;
import org.apache.kafka.connect.transforms.Flatten;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExactJsonConverterTest {
    private final ExactJsonConverter converter = new ExactJsonConverter();

    private Object read(String json) {
        SchemaAndValue read = converter.toConnectData("t", json.getBytes(StandardCharsets.UTF_8));
        assertThat(read.schema()).isNull();
        return read.value();
    }

    @Test
    void numbersKeepEveryDigit() {
        assertThat(read("[7, 18446744073709551617, 12345678901234567.890, 1e400, -0.0]"))
                .isEqualTo(List.of(
                        7L,
                        new BigInteger("18446744073709551617"),
                        new BigDecimal("12345678901234567.890"),
                        new BigDecimal("1e400"),
                        -0.0));
    }

    /** Interning makes a record with more names than Jackson remembers many times slower to read. */
    @Test
    void internsNoNames() {
        Object name = ((Map<?, ?>) read("{\"total\": 1}")).keySet().iterator().next();

        assertThat(name).isEqualTo("total").isNotSameAs("total");
    }

    @Test
    void otherValuesAreReadAsByConnectsOwnConverter() {
        assertThat(read("{\"a\": {\"b\": [true, null, \"ü\"]}, \"c\": null}"))
                .isInstanceOfSatisfying(Map.class, read -> {
                    assertThat(read.get("a")).isEqualTo(Map.of("b", Arrays.asList(true, null, "ü")));
                    assertThat(read.containsKey("c")).isTrue();
                    assertThat(read.get("c")).isNull();
                });
        assertThat(read("null")).isNull();
        assertThat(converter.toConnectData("t", null)).isEqualTo(SchemaAndValue.NULL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "secret", "{} {}", "[1,]", "{\"secret\"}"})
    void invalidJsonIsRejectedAndNotQuoted(String json) {
        assertThatThrownBy(() -> read(json))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith("the record ")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @Test
    void theMessageForSourcesNamesConnectsOwnConverter() {
        assertThatThrownBy(() -> converter.fromConnectData("t", null, "x"))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("value.converter=org.apache.kafka.connect.json.JsonConverter");
    }

    @Test
    void aWorkerFindsTheConverter() {
        assertThat(ServiceLoader.load(Converter.class)).hasAtLeastOneElementOfType(ExactJsonConverter.class);
    }

    @Test
    void aRefusalNamesThePositionOrTheLimit() {
        assertThatThrownBy(() -> read("{\"a\": 1,\n  }")).hasMessageContaining("at line 2, column 3");
        assertThatThrownBy(() -> read("[".repeat(100_000))).hasMessageContainingAll("nesting depth", "allowed (1000)");
        assertThatThrownBy(() -> read("7".repeat(200_000)))
                .hasMessageContainingAll("Number value length", "allowed (1000)")
                .hasMessageNotContaining("777");
        assertThatThrownBy(() -> read("777e99999999999"))
                .isInstanceOf(DataException.class)
                .hasMessageNotContaining("777");
    }

    @Test
    void flattenAndCastTakeDecimalsAsStringsWithEveryDigit() {
        assertThat(flattenedAndCast(
                        "string", "{\"order\": {\"amount\": 42.50, \"rate\": 0.5, \"id\": 18446744073709551617}}"))
                .isEqualTo(Map.of("order.amount", "42.50", "order.rate", 0.5f, "order.id", "18446744073709551617"));
    }

    @Test
    void flattenAndCastTakeDecimalsAsDoublesUnlessDigitsWouldBeLost() {
        assertThat(flattenedAndCast("double", "{\"order\": {\"amount\": 42.50, \"rate\": 0.5}}"))
                .isEqualTo(Map.of("order.amount", 42.5, "order.rate", 0.5f));
        assertThatThrownBy(() -> flattenedAndCast("double", "{\"amount\": 12345678901234567.89}"))
                .isInstanceOf(DataException.class)
                .hasMessageContainingAll("/amount", "decimal.handling.mode");
    }

    private Object flattenedAndCast(String mode, String json) {
        converter.configure(Map.of("decimal.handling.mode", mode), false);
        try (Flatten<SinkRecord> flatten = new Flatten.Value<>();
                Cast<SinkRecord> cast = new Cast.Value<>()) {
            flatten.configure(Map.of());
            cast.configure(Map.of("spec", "order.rate:float32"));
            return cast.apply(flatten.apply(new SinkRecord("t", 0, null, null, null, read(json), 0)))
                    .value();
        }
    }
}
