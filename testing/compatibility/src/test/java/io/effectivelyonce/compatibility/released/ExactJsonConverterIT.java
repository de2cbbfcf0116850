package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.LoadedPlugin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that every sink has the converter, and that transforms get the same Java values from it as in its release. */
class ExactJsonConverterIT {
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"OUTBOX", "SOURCE"})
    void jsonBecomesTheReleasedValues(Plugin sink, @TempDir Path folder) throws Exception {
        try (LoadedPlugin loaded = LoadedPlugin.callable(sink.archive(), folder)) {
            Converter converter = (Converter) loaded.instance("io.effectivelyonce.sink.json.ExactJsonConverter");
            converter.configure(Map.of(), false);

            assertThat(ReleasedFile.of("20a29de4/exact-json.tsv").column("value"))
                    .isNotEmpty()
                    .allSatisfy(
                            (json, value) -> assertThat(read(converter, json)).isEqualTo(value));
        }
    }

    /** Kafka's converter reads a number that isn't finite as 0. */
    @Test
    void withSchemasItReadsDebeziumsRecordsAsKafkasConverterDoes(@TempDir Path folder) throws Exception {
        Map<String, String> records = ReleasedFile.of("types/columns.tsv").column("record");
        records.values().removeIf(json -> json.matches(".*\"(double|float)\".*(NaN|Infinity).*"));
        try (LoadedPlugin loaded = LoadedPlugin.callable(Plugin.JDBC.archive(), folder);
                JsonConverter kafkas = new JsonConverter()) {
            Converter exact = (Converter) loaded.instance("io.effectivelyonce.sink.json.ExactJsonConverter");
            exact.configure(Map.of("schemas.enable", "true"), false);
            kafkas.configure(Map.of("schemas.enable", "true"), false);

            assertThat(records).isNotEmpty().allSatisfy((column, json) -> {
                byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
                assertThat(exact.toConnectData(column, bytes))
                        .as(column)
                        .usingRecursiveComparison()
                        .withEqualsForType(Schema::equals, Schema.class)
                        .isEqualTo(kafkas.toConnectData(column, bytes));
            });
        }
    }

    static String read(Converter converter, String json) {
        try {
            SchemaAndValue read = converter.toConnectData("released", json.getBytes(StandardCharsets.UTF_8));
            assertThat(read.schema()).isNull();
            return read.value() == null ? "null" : read.value().getClass().getSimpleName() + " " + read.value();
        } catch (DataException e) {
            return RecordedColumns.REJECTED;
        }
    }
}
