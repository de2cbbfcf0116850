package io.effectivelyonce.jdbc.mode;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.row.RowChangeConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionedRowsTest {
    private final Map<String, String> props = new HashMap<>(Map.of(
            "name", "copy",
            "topics", "orders",
            "connection.url", "jdbc:postgresql://127.0.0.1:1/copy",
            "dedupe.mode", "none"));

    @Test
    void leavesMetadataOutOfRow() {
        props.putAll(Map.of(
                "insert.mode",
                "upsert",
                "pk.mode",
                "record_value",
                "behavior.on.unmatched",
                "reject",
                "pk.fields",
                "id",
                "version.from",
                "value.version",
                "version.column",
                "version"));

        assertComparesOnlyData();
    }

    @ParameterizedTest
    @CsvSource({
        "header.version, 5, true",
        "header.version, 4, false",
        "offset, 5, false",
        "header.version, , true",
        "value.version, 2026-11-30T10:00:00Z, true"
    })
    void stopsAtFieldThatVersionWouldReplace(String from, String field, boolean passes) {
        props.putAll(Map.of("insert.mode", "upsert", "pk.mode", "record_key", "pk.fields", "id"));
        props.putAll(Map.of("version.from", from, "version.column", "version"));
        SinkRecord record = SinkRecords.row(0, 1, fields("version", field, "total", 7));
        record.headers().remove("version").addString("version", "5");
        RowChangeConverter converter =
                new RowChangeConverter(JdbcSinkConfig.of(props).table().orElseThrow());

        if (passes) {
            assertThat(converter.read(record)).isPresent();
        } else {
            assertThatThrownBy(() -> converter.read(record)).isInstanceOfSatisfying(RecordException.class, error -> {
                assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL);
                assertThat(error).hasMessageContainingAll(from, "ReplaceField");
            });
        }
    }

    @Test
    void leavesMetadataOutOfStatement() {
        props.put("statements", "copy");
        props.put("statements.copy.rows", "any");
        props.put(
                "statements.copy.sql",
                "update t set total = :total, op = :__op, raw = :value, version = :version where id = :id and version < :version");

        assertComparesOnlyData();
    }

    private void assertComparesOnlyData() {
        assertThat(contents("c", 7)).isEqualTo(contents("r", 7)).isNotEqualTo(contents("r", 8));
    }

    private long contents(String operation, int total) {
        Map<String, Object> value = fields("id", 1, "version", 2, "total", total, "__op", operation);
        try (SinkInspector<?> inspector = new JdbcInspector.Provider().inspect(props)) {
            return inspector
                    .versionedWrite(SinkRecords.row(0, 1, value))
                    .orElseThrow()
                    .contents()
                    .getAsLong();
        }
    }
}
