package io.effectivelyonce.sink.event;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

class MetadataFieldsTest {
    private final MetadataFields byDefault = new MetadataFields(Map.of());

    @Test
    void removesFieldsThatDebeziumAdds() {
        Schema schema = SchemaBuilder.struct()
                .field("total", Schema.INT32_SCHEMA)
                .field("__op", Schema.STRING_SCHEMA)
                .field("__total_order", Schema.OPTIONAL_INT64_SCHEMA)
                .field("__source_txId", Schema.OPTIONAL_INT64_SCHEMA)
                .build();

        assertThat(byDefault.removedFrom(new Struct(schema).put("total", 7).put("__op", "r")))
                .isEqualTo(Map.of("total", 7));
    }

    @Test
    void tellsNullFromDefault() {
        Schema schema = SchemaBuilder.struct()
                .field("total", SchemaBuilder.int32().optional().defaultValue(7).build())
                .field("__op", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        Struct withNull = new Struct(schema).put("__op", "u");
        Struct withDefault = new Struct(schema).put("__op", "u").put("total", 7);

        assertThat(byDefault.removedFrom(withNull)).isEqualTo(fields("total", null));
        assertThat(Fingerprint.of(withNull)).isNotEqualTo(Fingerprint.of(withDefault));
    }

    @Test
    void keepsFieldsThatTellEventsApart() {
        assertThat(byDefault.namesIn(fields("__op", "d", "__deleted", "true", "__table", "a", "__type", "Paid")))
                .isEmpty();
        assertThat(byDefault.namesIn(fields("op", "debit", "source", Map.of(), "after", 50)))
                .isEmpty();
        assertThat(byDefault.namesIn(fields("op", "d", "source", "account-1", "after", 50)))
                .isEmpty();
        assertThat(byDefault.namesIn(fields("op", "add", "source", "web", "ts_ms", 1)))
                .isEmpty();
    }

    @Test
    void keepsOnlyRowOfChangeEvent() {
        Map<String, Object> row = Map.of("id", 1);

        assertThat(byDefault.removedFrom(fields("op", "u", "source", Map.of(), "before", row, "after", row)))
                .isEqualTo(Map.of("after", row));
        assertThat(byDefault.removedFrom(fields("op", "d", "source", Map.of(), "before", row, "after", null)))
                .isEqualTo(fields("before", row, "after", null));
    }

    @Test
    void keepsTableOfChangeEvent() {
        Map<String, Object> row = Map.of("id", 1);
        Map<String, Object> source = fields("schema", "public", "table", "orders", "lsn", 7, "snapshot", "last");

        assertThat(byDefault.removedFrom(fields("op", "r", "source", source, "after", row)))
                .isEqualTo(Map.of("after", row, "source", Map.of("schema", "public", "table", "orders")));
    }

    @Test
    void followsTransformsOfSink() {
        MetadataFields metadata = new MetadataFields(Map.of(
                "transforms", "unwrap,position,rename",
                "transforms.unwrap.add.fields", "op, table, source.ts_ms, lsn:position",
                "transforms.unwrap.add.fields.prefix", "cdc_",
                "transforms.position.offset.field", "kafka_offset!",
                "transforms.rename.renames", "cdc_op:operation,sum:total"));
        Map<String, Object> value = fields(
                "operation",
                "r",
                "cdc_table",
                "a",
                "cdc_source_ts_ms",
                1,
                "cdc_position",
                2,
                "kafka_offset",
                3,
                "total",
                4);

        assertThat(metadata.removedFrom(value)).isEqualTo(Map.of("cdc_table", "a", "total", 4));
    }
}
