package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.LoadedPlugin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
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
