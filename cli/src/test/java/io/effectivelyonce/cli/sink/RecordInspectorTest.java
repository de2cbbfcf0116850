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
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class RecordInspectorTest {
    @Test
    void writesBinaryKeysAsIds() {
        assertThat(RecordInspector.keyText(new byte[] {0, -128})).isEqualTo("0080");
        assertThat(RecordInspector.keyText(Map.of("id", ByteBuffer.allocate(16))))
                .isEqualTo("00000000-0000-0000-0000-000000000000");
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
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        Map<String, String> config = Map.of(
                "key.converter",
                "StringConverter",
                "header.converter",
                "StringConverter",
                "value.converter",
                valueConverter);
        return new RecordInspector(
                new RecordDecoder(
                        config, worker, new WorkersPlugins(worker.plugins(), Optional.empty(), Run.silentReport())),
                null);
    }

    private static ConsumerRecord<byte[], byte[]> record(byte[] value) {
        return new ConsumerRecord<>("orders", 0, 0, null, value);
    }
}
