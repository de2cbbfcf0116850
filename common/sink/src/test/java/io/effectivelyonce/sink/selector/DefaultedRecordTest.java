package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.TimestampConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultedRecordTest {
    private static final Schema LINE = SchemaBuilder.struct()
            .field("discount", SchemaBuilder.int32().optional().defaultValue(10).build())
            .field("qty", SchemaBuilder.int32().defaultValue(1).build())
            .build();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value.converter=JsonConverter                                      | value.converter.replace.null.with.default=false
            value.converter=io.confluent.connect.avro.AvroConverter            | ignore.default.for.nullables=true
            value.converter=io.apicurio.registry.utils.converter.AvroConverter | no option to prevent that
            value.converter=Exact transforms.t.type=ExtractNewRecordState transforms.t.add.fields=op | transforms.t.replace.null.with.default=false
            value.converter=Exact transforms.t.type=org.apache.kafka.connect.transforms.Cast$Value   | transforms.t replaces nulls
            """)
    void stopsBehindPluginThatMayReplaceNulls(String options, String fix) {
        assertThat(stop(options, "value.discount", line(10))).contains(fix, "add replaced-nulls to accept.risks");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            accept.risks=replaced-nulls
            value.converter=ExactJsonConverter
            value.converter=JsonConverter value.converter.replace.null.with.default=false
            value.converter=JsonConverter value.converter.replace.null.with.default=true
            value.converter=Exact transforms.t.type=io.debezium.transforms.ExtractNewRecordState
            value.converter=Exact transforms.t.type=org.apache.kafka.connect.transforms.Cast$Key
            """)
    void passesBehindOtherPlugins(String options) {
        assertThat(stop(options, "value.discount", line(10))).isEmpty();
    }

    @Test
    void passesOtherValuesAndUnusedFields() {
        assertThat(stop(null, "value", line(11))).isEmpty();
        assertThat(stop(null, "value", line(null))).isEmpty();
        assertThat(stop(null, "value.qty", line(10))).isEmpty();
    }

    @Test
    void findsDefaultsInListsKeysAndDeadLetters() {
        Object line = line(10).value();
        Schema lines = SchemaBuilder.array(LINE).build();

        assertThat(stop(null, "value", new SinkRecord("orders", 0, null, null, lines, List.of(line), 0)))
                .startsWith("'discount' equals");
        assertThat(stop(null, "key.discount", new SinkRecord("orders", 0, LINE, line, null, null, 0)))
                .contains("key.converter.replace.null.with.default=false");
        assertThat(stop(null, "value.discount", new RestampedRecord(line(10)))).isNotEmpty();
    }

    @Test
    void stopsAtTimeWhoseDefaultTimestampConverterHasRemoved() {
        String options = "value.converter=Exact transforms.t.field=paid_at transforms.t.type="
                + TimestampConverter.Value.class.getName();
        try (TimestampConverter<SinkRecord> transform = new TimestampConverter.Value<>()) {
            transform.configure(Map.of("field", "paid_at", "target.type", "Timestamp"));
            Schema order = SchemaBuilder.struct()
                    .field(
                            "paid_at",
                            SchemaBuilder.int64().optional().defaultValue(0L).build())
                    .build();
            SinkRecord wasNull = transform.apply(new SinkRecord("orders", 0, null, null, order, new Struct(order), 0));

            assertThat(((Struct) wasNull.value()).get("paid_at")).isNotNull();
            assertThat(stop(options, "value.paid_at", wasNull))
                    .contains("transforms.t.replace.null.with.default=false");
            assertThat(stop(options + " transforms.t.replace.null.with.default=false", "value.paid_at", wasNull))
                    .isEmpty();
            assertThat(stop(options.replace("paid_at", "discount"), "value.discount", line(null)))
                    .isEmpty();
            assertThat(stop(options.replace("paid_at", "qty"), "value.qty", line(11)))
                    .isEmpty();
        }
    }

    private static SinkRecord line(Integer discount) {
        Struct line = new Struct(LINE).put("discount", discount).put("qty", 1);
        return new SinkRecord("orders", 0, null, null, LINE, line, 0);
    }

    /** Returns the reason for which a sink that uses this selector stops, or an empty text. */
    private static String stop(String options, String selector, SinkRecord record) {
        Map<String, String> props = new HashMap<>(
                Map.of("transforms", "t", "key.converter", "JsonConverter", "value.converter", "JsonConverter"));
        for (String option : options == null ? List.<String>of() : List.of(options.split(" "))) {
            props.put(option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        RecordConverter<SelectedValue> sink =
                each -> new RecordConverter.Converted<>(Selector.parse(selector).select(each), 0);
        try {
            DefaultedRecord.markingFor(props, sink).convert(record);
            return "";
        } catch (RecordException error) {
            assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL);
            return error.getMessage();
        }
    }
}
