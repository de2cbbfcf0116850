package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers the transforms and forms of records that the test with a real Debezium leaves out. */
class DeleteTargetCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type=ReplaceField$Value;renames=__deleted:gone           | gone      | value.part  | true
            type=ReplaceField$Value;renames=id:part                  | __deleted | value.part  | false
            type=InsertField$Value;static.field=tenant!              | __deleted | value.tenant| false
            add.fields=source.lsn:position;add.fields.prefix=_       | __deleted | value._position | false
            type=ExtractField$Key;field=part                         | __deleted | value.part  | false
            type=HeaderFrom$Value;fields=part                        | __deleted | header.part | true
            type=HeaderFrom$Value;fields=id                          | __deleted | header.id   | false
            type=Filter                                              | __deleted | value       | true
            type=Filter                                              | deleted   | value.part  | false
            """)
    void followsTransforms(String transform, String marker, String selector, boolean fails) {
        Map<String, String> props = new HashMap<>(Map.of("transforms", "t"));
        Stream.of(transform.split(";"))
                .map(option -> option.split("="))
                .forEach(option -> props.put("transforms.t." + option[0], option[1]));

        assertThat(fails(props, record().value(Map.of("id", 1, "part", 0, marker, "true")), selector))
                .isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, d, value.before.part, true",
        "postgresql, d, value.before, true",
        "postgresql, d, value.before.id, false",
        "postgresql, d, value.source.lsn, false",
        "postgresql, u, value.before.part, false",
        "mysql, d, value.before.part, false"
    })
    void readsEnvelope(String connector, String operation, String selector, boolean fails) {
        Object value =
                Map.of("op", operation, "before", Map.of("id", 1, "part", 0), "source", Map.of("connector", connector));

        assertThat(fails(Map.of(), record().value(value), selector)).isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":1}                                               | id   | false
            {"id":1}                                               | name | true
            {"id":{"name":1},"shop":2}                             | shop | false
            {"id":{"name":1},"shop":2}                             | name | true
            {"schema":{"name":"parts.Key"},"payload":{"id":1}}     | id   | false
            {"schema":{"name":"parts.Key"},"payload":{"id":1}}     | name | true
            id                                                     | id   | true
            """)
    void readsColumnsOfUnparsedJsonKey(String key, String column, boolean fails) {
        SinkRecord delete = SinkRecords.topic("parts").key(key).value(Map.of(column, 0, "__deleted", "true"));

        assertThat(fails(Map.of(), delete, "value." + column)).isEqualTo(fails);
    }

    @Test
    void allowsHeaderThatIsCopiedFromTheEnvelope() {
        Map<String, String> props =
                Map.of("transforms", "t", "transforms.t.type", "HeaderFrom$Value", "transforms.t.fields", "op");

        assertThat(fails(props, record().value(Map.of("op", "d", "before", Map.of("id", 1))), "header.op"))
                .isFalse();
    }

    @Test
    void detectsDeleteByHeader() {
        assertThat(fails(Map.of(), record().header("__op", "d").value(Map.of("part", 0)), "value.part"))
                .isTrue();
    }

    private static SinkRecords record() {
        return SinkRecords.topic("parts").key(Map.of("id", 1));
    }

    private static boolean fails(Map<String, String> props, SinkRecord record, String selector) {
        DeleteTargetCheck check = new DeleteTargetCheck(props);
        return check.mayHaveMadeUpValues(record)
                && catchThrowable(() -> check.requireRealValues(record, "option", List.of(Selector.parse(selector))))
                        instanceof RecordException;
    }
}
