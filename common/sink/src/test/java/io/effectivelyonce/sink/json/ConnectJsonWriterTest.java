package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectJsonWriterTest {
    private static final UnavailableValue NONE = new UnavailableValue("");

    @Test
    void mapsCanBeWrittenInTheOrderOfTheirKeys() {
        Map<String, Object> words = map("b", 1, "a", map("d", 2, "c", 3));
        Map<Object, Object> numbers = map(20, "x", 10, "y");
        assertThat(json(words, false)).isEqualTo("{\"b\":1,\"a\":{\"d\":2,\"c\":3}}");
        assertThat(json(words, true)).isEqualTo("{\"a\":{\"c\":3,\"d\":2},\"b\":1}");
        assertThat(json(Map.of("n", numbers), true))
                .isEqualTo("{\"n\":[{\"key\":10,\"value\":\"y\"},{\"key\":20,\"value\":\"x\"}]}");
    }

    @Test
    void decimalsCanBeWrittenAsConnectsOwnConverterDoes() {
        assertThat(json(Map.of("n", new BigDecimal("12.50")), true)).isEqualTo("{\"n\":\"BOI=\"}");
    }

    @SuppressWarnings("unchecked") // the callers pass matching types
    private static <K> Map<K, Object> map(Object firstKey, Object first, Object secondKey, Object second) {
        Map<Object, Object> map = new LinkedHashMap<>();
        map.put(firstKey, first);
        map.put(secondKey, second);
        return (Map<K, Object>) map;
    }

    private static String json(Map<?, ?> value, boolean sorted) {
        JsonLineBuffer buffer = new JsonLineBuffer();
        ConnectJsonWriter.write(
                null,
                value,
                new ValueFormat(true, false, NONE, true, sorted),
                buffer.begin().json());
        return new String(buffer.end(), StandardCharsets.UTF_8);
    }
}
