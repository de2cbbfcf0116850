package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.connect.WorkerConfig;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordInspectorTest {
    @Test
    void writesBinaryKeysAsIds() {
        assertThat(KeyFields.text(new byte[] {0, -128})).isEqualTo("0080");
        assertThat(KeyFields.text(Map.of("id", ByteBuffer.allocate(16))))
                .isEqualTo("00000000-0000-0000-0000-000000000000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.apache.kafka.connect.json.JsonConverter", "ExactJsonConverter"})
    void keepsOrderOfKeyFields(String converter) {
        RecordInspector records = inspector(converter, "StringConverter");

        assertThat(records.key(withKey("{\"order_id\":1,\"line\":2}"))).contains("1,2");
        assertThat(records.key(withKey("{\"line\":2,\"order_id\":1}"))).contains("2,1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,2   | {"order_id":1,"line":2} | {"line":1,"order_id":2}
            a,b,c | {"x":"a,b","y":"c"}     | {"x":"a","y":"b,c"}
            """)
    void refusesTextOfTwoKeys(String text, String key, String otherKey) {
        RecordInspector records = inspector("ExactJsonConverter", "StringConverter");

        assertThat(records.hasKey(withKey(key), Set.of(text))).isTrue();
        assertThat(records.hasKey(withKey(" " + key), Set.of(text))).isTrue();
        assertThat(records.hasKey(withKey(otherKey), Set.of("9,9"))).isFalse();
        assertThatThrownBy(() -> records.hasKey(withKey(otherKey), Set.of(text)))
                .hasMessageContaining("--record");
    }

    @Test
    void printsBinaryFormatsDecoded() {
        RecordInspector records = inspector("org.apache.kafka.connect.converters.IntegerConverter");

        assertThat(records.printedValue(record(new byte[] {0, 0, 1, 0}))).isEqualTo("256");
        assertThat(records.printedValue(record("invalid".getBytes(UTF_8)))).isEqualTo("invalid");
    }

    @Test
    void printsJsonAsItWasWritten() {
        String json = "{ \"total\": 1.50 }";

        assertThat(inspector("ExactJsonConverter").printedValue(record(json.getBytes(UTF_8))))
                .isEqualTo(json);
    }

    @Test
    void namesRootCauseOfConverter() {
        RecordInspector records = inspector("org.apache.kafka.connect.converters.IntegerConverter");

        assertThatThrownBy(() -> records.decode(record(new byte[1])))
                .hasMessage("value.converter fails with DataException, caused by SerializationException");
    }

    private static RecordInspector inspector(String valueConverter) {
        return inspector("StringConverter", valueConverter);
    }

    private static RecordInspector inspector(String keyConverter, String valueConverter) {
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        Map<String, String> config = Map.of(
                "key.converter",
                keyConverter,
                "key.converter.schemas.enable",
                "false",
                "header.converter",
                "StringConverter",
                "value.converter",
                valueConverter);
        return new RecordInspector(
                new RecordDecoder(
                        config, worker, new WorkersPlugins(worker.plugins(), Optional.empty(), Run.silentReport())),
                null);
    }

    private static ConsumerRecord<byte[], byte[]> withKey(String key) {
        return new ConsumerRecord<>("orders", 0, 0, key.getBytes(UTF_8), null);
    }

    private static ConsumerRecord<byte[], byte[]> record(byte[] value) {
        return new ConsumerRecord<>("orders", 0, 0, null, value);
    }
}
