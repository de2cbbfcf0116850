package io.effectivelyonce.elasticsearch.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sample configurations for change capture, and how rows change between the source and a sink. */
class ChangeCaptureConfigsTest {
    private static final Path CONFIGS = Path.of("..", "connect-configs");

    @ParameterizedTest
    @ValueSource(strings = {"sink-tables.json", "sink-indices.json"})
    void aNullStaysNullWhereTheColumnHasADefault(String sink) throws IOException {
        Schema row = SchemaBuilder.struct()
                .field("state", SchemaBuilder.string().optional().defaultValue("new"))
                .build();
        byte[] sent = converter("source-tables.json").fromConnectData("orders", row, new Struct(row));

        Struct received = (Struct) converter(sink).toConnectData("orders", sent).value();

        assertThat(received.getWithoutDefault("state")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sink-tables.json", "sink-indices.json"})
    void aDeleteStaysInTheTopicAlthoughDebeziumWouldDropItByDefault(String sink) throws IOException {
        assertThat(config(sink)).containsEntry("transforms.unwrap.delete.tombstone.handling.mode", "tombstone");
    }

    @Test
    void changesOfAPartitionComeUnderTheNameOfItsTable() throws IOException {
        assertThat(config("source-tables.json")).containsEntry("publish.via.partition.root", "true");
    }

    private static Converter converter(String file) throws IOException {
        String prefix = "value.converter.";
        Map<String, String> options = new HashMap<>();
        config(file).forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                options.put(key.substring(prefix.length()), value);
            }
        });
        Converter converter = config(file).get("value.converter").equals(ExactJsonConverter.class.getName())
                ? new ExactJsonConverter()
                : new JsonConverter();
        converter.configure(options, false);
        return converter;
    }

    private static Map<String, String> config(String file) throws IOException {
        JsonNode document = new ObjectMapper().readTree(CONFIGS.resolve(file).toFile());
        Map<String, String> config = new HashMap<>();
        document.path("config")
                .properties()
                .forEach(option -> config.put(option.getKey(), option.getValue().asText()));
        return config;
    }
}
