package io.effectivelyonce.sink.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MalformedValuesTest {
    private final Runnable unsubscribe = MalformedValues.subscribe();

    @AfterEach
    void endSubscription() {
        unsubscribe.run();
    }

    private static SchemaAndValue read(String json, Map<String, String> options, boolean isKey) {
        ExactJsonConverter converter = new ExactJsonConverter();
        converter.configure(options, isKey);
        return converter.toConnectData("t", json.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":                     | schemas.enable        | false
            ''                        | schemas.enable        | false
            1 2                       | schemas.enable        | false
            {"a":1}                   | schemas.enable        | true
            {"a":"x"}                 | expand.json.fields    | a
            0.12345678901234567890123 | decimal.handling.mode | double
            """)
    void rejectsUnreadableValueInTask(String json, String option, String value) {
        SchemaAndValue read = read(json, Map.of(option, value), /* isKey= */ false);
        SinkRecord record = new SinkRecord("t", 0, null, "key", read.schema(), read.value(), 0);
        RecordConverter<String> filtersAll = any -> new RecordConverter.Filtered<>();

        assertThat(read.value()).isEqualTo(json.getBytes(UTF_8));
        assertThatThrownBy(() -> MalformedValues.rejectedBefore(filtersAll).convert(record))
                .isInstanceOf(RecordException.class)
                .hasMessageStartingWith("value.converter cannot read the value: the ");
    }

    @Test
    void returnsNoBytesForKeysOrToOtherTasks() {
        assertThatThrownBy(() -> read("{", Map.of(), /* isKey= */ true)).isInstanceOf(DataException.class);
        assertThatThrownBy(CompletableFuture.runAsync(() -> read("{", Map.of(), /* isKey= */ false))::join)
                .hasCauseInstanceOf(DataException.class);

        unsubscribe.run();
        assertThatThrownBy(() -> read("{", Map.of(), /* isKey= */ false)).isInstanceOf(DataException.class);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            transforms.a.type,  org.apache.kafka.connect.transforms.RegexRouter,      true
            transforms.a.type,  org.apache.kafka.connect.transforms.ExtractField$Key, true
            transforms.a.type,  org.apache.kafka.connect.transforms.HoistField$Value, false
            transforms.a.type,  org.apache.kafka.connect.transforms.ValueToKey,       false
            transforms.a.type,  RegexRouter,                                          true
            predicates.b.type,  RecordIsTombstone,                                    true
            predicates.b.type,  com.example.HasField,                                 false
            errors.tolerance,   none,                                                 false
            preserve.key.order, false,                                                false
            """)
    void passesOnlyTransformsThatIgnoreValue(String option, String value, boolean reachesTask) {
        Map<String, String> props = new HashMap<>(Map.of(
                "preserve.key.order", "true",
                "errors.tolerance", "all",
                "transforms", "a",
                "transforms.a.type", "org.apache.kafka.connect.transforms.Filter",
                "predicates", "b",
                "predicates.b.type", "org.apache.kafka.connect.transforms.predicates.RecordIsTombstone"));
        props.put(option, value);

        assertThat(MalformedValues.reachTask(props)).isEqualTo(reachesTask);
    }
}
