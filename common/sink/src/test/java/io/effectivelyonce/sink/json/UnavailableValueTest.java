package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UnavailableValueTest {
    private static final String PLACEHOLDER = "__debezium_unavailable_value";
    private static final byte[] BYTES = PLACEHOLDER.getBytes(StandardCharsets.UTF_8);
    private static final Schema DECIMAL = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();

    private final UnavailableValue unavailable = new UnavailableValue(PLACEHOLDER);

    /**
     * The strings that Debezium's PostgreSQL connector sends for columns of the types text, hstore, uuid[] and bytea.
     */
    static Stream<String> strings() {
        return Stream.of(
                PLACEHOLDER,
                "{\"" + PLACEHOLDER + "\":\"" + PLACEHOLDER + "\"}",
                UUID.nameUUIDFromBytes(BYTES).toString(),
                Base64.getEncoder().encodeToString(BYTES),
                Base64.getUrlEncoder().encodeToString(BYTES),
                HexFormat.of().formatHex(BYTES));
    }

    @ParameterizedTest
    @MethodSource("strings")
    void eachStringIsFoundAsAValueInAListAndInJson(String text) {
        assertThat(unavailable.is(text)).isTrue();
        assertThat(unavailable.is(List.of(text))).isTrue();
        assertThat(unavailable.is(text + "x")).isFalse();
        assertThat(isInJson("{\"a\":1,\"body\":\"" + text.replace("\"", "\\\"") + "\"}"))
                .isTrue();
        assertThat(isInJson("{\"a\":1,\"body\":\"x" + text.replace("\"", "\\\"") + "\"}"))
                .isFalse();
    }

    @Test
    void bytesAndMapsAreFound() {
        assertThat(unavailable.is(BYTES)).isTrue();
        assertThat(unavailable.is(ByteBuffer.wrap(BYTES))).isTrue();
        assertThat(unavailable.is(Map.of(PLACEHOLDER, PLACEHOLDER))).isTrue();
        assertThat(unavailable.is(Map.of("a", "b"))).isFalse();
        assertThat(unavailable.is(null)).isFalse();
    }

    @Test
    void arraysOfNumbersHaveAnElementForEachByte() {
        List<Integer> whole =
                IntStream.range(0, BYTES.length).map(i -> BYTES[i]).boxed().toList();
        List<Struct> decimals =
                whole.stream().map(UnavailableValueTest::decimal).toList();
        assertThat(unavailable.is(whole)).isTrue();
        assertThat(unavailable.is(whole.stream().map(Integer::doubleValue).toList()))
                .isTrue();
        assertThat(unavailable.is(decimals)).isTrue();
        assertThat(unavailable.is(whole.subList(1, whole.size()))).isFalse();
        assertThat(isInJson("{\"scores\":" + Arrays.toString(BYTES).replace(" ", "") + "}"))
                .isTrue();
    }

    @Test
    void withoutAPlaceholderNothingIsFound() {
        UnavailableValue none = new UnavailableValue("");
        assertThat(none.is("")).isFalse();
        assertThat(none.is(List.of())).isFalse();
        assertThat(none.occursInJson("{\"a\":\"\"}".getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }

    private boolean isInJson(String json) {
        return unavailable.occursInJson(json.getBytes(StandardCharsets.UTF_8));
    }

    private static Struct decimal(int number) {
        BigDecimal decimal = BigDecimal.valueOf(number);
        return new Struct(DECIMAL)
                .put("scale", decimal.scale())
                .put("value", decimal.unscaledValue().toByteArray());
    }
}
