package io.effectivelyonce.elasticsearch.integration.indices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.elasticsearch.ElasticsearchInspector;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Unions;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records whose schema differs from the fields that their index has. */
@Sampled
class FieldTypesIT {
    private static final Schema NUMERIC = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();
    private static final Schema JSON =
            SchemaBuilder.string().name("io.debezium.data.Json").build();
    private static final Schema DATE =
            SchemaBuilder.int32().name("io.debezium.time.Date").build();
    private static final Schema MICROS =
            SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").build();

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final String index = SinkRecords.newTopic().name();
    private long offset;

    @Test
    void anIndexOfTheFirstReleaseGetsValuesAsItsFieldsTakeThem() {
        create("""
                {"doc":{"type":"text"},"price":{"properties":{"scale":{"type":"integer"},"value":{"type":"binary"}}},
                 "days":{"type":"integer"},"at":{"type":"long"},"bits":{"type":"binary"}}""");
        Schema row = SchemaBuilder.struct()
                .field("doc", JSON)
                .field("price", NUMERIC)
                .field("days", SchemaBuilder.array(DATE).build())
                .field("at", MICROS)
                .field(
                        "bits",
                        SchemaBuilder.bytes().name("io.debezium.data.Bits").build())
                .field("added", DATE)
                .build();

        String log = write(
                Map.of(),
                new Struct(row)
                        .put("doc", "{\"a\": 1}")
                        .put("price", numeric("10.75"))
                        .put("days", List.of(20_000))
                        .put("at", 1_500L)
                        .put("bits", new byte[] {5})
                        .put("added", 20_000));

        assertThat(source(0)).isEqualTo("""
                {"doc":"{\\"a\\": 1}","price":{"scale":2,"value":"BDM="},"days":[20000],"at":1500,"bits":"BQ==","added":"2024-10-04"}""");
        assertThat(log).contains("Field 'at' of index " + index, MICROS.name());
    }

    @Test
    void failsIfEpochFieldWouldMisreadUnit() {
        create("{\"at\":{\"type\":\"date\",\"format\":\"epoch_millis\"}}");
        Schema millis = SchemaBuilder.int64().name("io.debezium.time.Timestamp").build();
        Schema optionalMicros =
                SchemaBuilder.int64().name(MICROS.name()).optional().build();
        write(Map.of(), row("at", millis, 1_700_000_000_000L), row("at", optionalMicros, null));

        for (Struct row : List.of(row("at", MICROS, 1_700_000_000_000_000L), row("at", DATE, 20_000))) {
            try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
                assertThatThrownBy(() -> task.write(record(row))).hasMessageContainingAll("'at'", "epoch_millis");
            }
        }

        assertThat(server.count(index)).isEqualTo(2);
    }

    @Test
    void leavesUnitOfEpochFieldToPipelineOrExplicitFormat() {
        create("{\"at\":{\"type\":\"date\",\"format\":\"epoch_millis\"}}");
        server.ask("PUT", "/_ingest/pipeline/" + index, "{\"processors\":[]}").required("acknowledged");

        write(Map.of("pipeline", index), row("at", DATE, 20_000));
        write(Map.of("date.format", "numeric"), row("at", DATE, 20_000));

        assertThat(List.of(source(0), source(1))).containsOnly("{\"at\":20000}");
    }

    @Test
    void jsonWithoutObjectsStaysJsonInATextField() {
        create("{\"tags\":{\"type\":\"text\"}}");
        write(Map.of(), row("tags", JSON, "[\"{a}\"]"));
        assertThat(source(0)).isEqualTo("{\"tags\":[\"{a}\"]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "keyword"})
    void givesTextFieldWhatOnlyTextCanHold(String type) {
        create("{\"v\":{\"type\":\"" + type + "\"}}");
        String digits = "0." + "3".repeat(1_500);
        Schema point = SchemaBuilder.struct()
                .name("io.debezium.data.geometry.Point")
                .field("x", Schema.FLOAT64_SCHEMA)
                .field("y", Schema.FLOAT64_SCHEMA)
                .field("wkb", Schema.OPTIONAL_BYTES_SCHEMA)
                .build();

        write(
                Map.of(),
                row("v", Schema.FLOAT64_SCHEMA, Double.NaN),
                row("v", SchemaBuilder.array(Schema.FLOAT32_SCHEMA).build(), List.of(0.5f, Float.NEGATIVE_INFINITY)),
                row("v", NUMERIC, numeric(digits)),
                row("v", point, new Struct(point).put("x", 1.5).put("y", 2.5)));

        assertThat(source(0)).isEqualTo("{\"v\":\"NaN\"}");
        assertThat(source(1)).isEqualTo("{\"v\":[0.5,\"-Infinity\"]}");
        assertThat(source(2)).isEqualTo("{\"v\":\"" + digits + "\"}");
        assertThat(source(3)).startsWith("{\"v\":\"{").contains("Point", "[1.5,2.5]");
    }

    @Test
    void rejectsNanOutsideTextField() {
        server.ask("PUT", "/" + index, """
                {"mappings":{"date_detection":false,
                 "properties":{"whole":{"type":"integer"},"real":{"type":"double"},"text":{"type":"text"}}}}""");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(
                    record(row("whole", Schema.FLOAT64_SCHEMA, Double.NaN)),
                    record(row("real", Schema.FLOAT64_SCHEMA, Double.NaN)),
                    record(row("unmapped", Schema.FLOAT64_SCHEMA, Double.NaN)),
                    record(row("text", Schema.FLOAT64_SCHEMA, Double.NaN)),
                    record(row("unmapped", Schema.FLOAT64_SCHEMA, 0.5)));
            assertThat(task.deadLetters()).hasSize(3);
        }
        assertThat(server.count(index)).isEqualTo(2);
        assertThat(server.ask("GET", "/" + index, "")
                        .at("/" + index + "/mappings/properties/unmapped/type")
                        .asText())
                .isNotEqualTo("text");
    }

    @Test
    void tellsCliWhetherNanFits() {
        create("{\"real\":{\"type\":\"double\"},\"text\":{\"type\":\"text\"}}");
        List<Finding> findings = TestConfigs.findings(
                server.url(),
                record(row("real", Schema.FLOAT64_SCHEMA, Double.NaN)),
                record(row("text", Schema.FLOAT64_SCHEMA, Double.NaN)));
        assertThat(findings).map(Finding.INVALID::equals).containsExactly(true, false);
    }

    @Test
    void tellsCliThatDocumentWithVectorIsApplied() {
        SinkRecord record =
                SinkRecords.topic(index).product("p1", 1L, Map.of("embedding", Collections.nCopies(128, 0.123456789)));
        Map<String, String> replacing = Map.of("version.type", "external_gte");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), replacing)) {
            task.write(record);
        }

        try (SinkInspector<?> inspector =
                new ElasticsearchInspector.Provider().inspect(TestConfigs.products(server.url(), replacing))) {
            Evidence evidence = inspector.lookUp(List.of(record)).get(0);
            assertThat(evidence.finding()).isEqualTo(Finding.APPLIED);
            assertThat(evidence.reason()).contains("vectors");
        }
    }

    @Test
    void dropsZerosOfNegativeScale() {
        write(Map.of(), row("v", Decimal.schema(2_046), new BigDecimal("9999900").setScale(2_046)));
        assertThat(source(0)).isEqualTo("{\"v\":9999900}");
    }

    @Test
    void usesTextFieldThatWasJustMapped() {
        server.ask("PUT", "/" + index, "{\"mappings\":{\"date_detection\":false}}");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(record(row("doc", JSON, "\"text\"")), record(row("doc", JSON, "{\"a\":1}")));
            server.ask("PUT", "/" + index + "/_mapping", "{\"properties\":{\"v\":{\"type\":\"keyword\"}}}");
            task.write(record(row("v", Schema.FLOAT64_SCHEMA, Double.NaN)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(source(1)).isEqualTo("{\"doc\":\"{\\\"a\\\":1}\"}");
        assertThat(source(2)).isEqualTo("{\"v\":\"NaN\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"properties\":{\"name\":{\"type\":\"keyword\"}}}"})
    void aNewDecimalColumnKeepsFractionsAlthoughItsFirstValueHasNone(String mapping) {
        write(
                Map.of("index.mapping", mapping),
                row("name", Schema.STRING_SCHEMA, "a"),
                row("price", NUMERIC, numeric("10")),
                row("price", NUMERIC, numeric("10.75")));
        assertThat(server.count(index)).isEqualTo(3);
        assertThat(server.ask("GET", "/" + index + "/_count?q=price:%3E10.5", "")
                        .path("count")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void newFieldsAreAddedInsideObjectsUnlessTheseHaveARuleForThem() {
        create(
                "{\"lines\":{\"type\":\"nested\"},\"closed\":{\"dynamic\":false,\"properties\":{\"a\":{\"type\":\"long\"}}}}");
        Struct inner = row("note", Schema.STRING_SCHEMA, "2026-11-30");
        write(Map.of(), row("lines", inner.schema(), inner), row("closed", inner.schema(), inner));
        JsonNode fields = server.ask("GET", "/" + index, "").at("/" + index + "/mappings/properties");
        assertThat(fields.at("/lines/properties/note/type").asText()).isEqualTo("text");
        assertThat(fields.at("/closed/properties").has("note")).isFalse();
    }

    @Test
    void behindAPipelineNewFieldsAreLeftToTheServer() {
        create("{\"name\":{\"type\":\"text\"}}");
        server.ask("PUT", "/_ingest/pipeline/" + index, "{\"processors\":[]}");
        write(Map.of("pipeline", index), row("byOption", Schema.FLOAT64_SCHEMA, 0.5));
        server.ask("PUT", "/" + index + "/_settings", "{\"default_pipeline\":\"" + index + "\"}");
        write(Map.of(), row("bySetting", Schema.FLOAT64_SCHEMA, 0.5));
        assertThat(server.ask("GET", "/" + index + "/_mapping", "").findValuesAsText("type"))
                .containsExactly("float", "float", "text");
    }

    @Test
    void rejectsNumberChangedByOldType() {
        create("{\"zip\":{\"type\":\"long\"},\"price\":{\"type\":\"long\"},\"weight\":{\"type\":\"float\"}}");
        write(
                Map.of(),
                row("zip", Schema.STRING_SCHEMA, "10115"),
                row("price", NUMERIC, numeric("11.00")),
                row("weight", Schema.FLOAT64_SCHEMA, 0.123456789012));
        SinkRecord fraction = record(row("price", NUMERIC, numeric("10.75")));

        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(fraction, record(row("zip", Schema.STRING_SCHEMA, "01067")));
            assertThat(task.deadLetters()).hasSize(2);
        }
        assertThat(server.count(index)).isEqualTo(3);
        assertThat(TestConfigs.findings(server.url(), fraction)).containsExactly(Finding.INVALID);

        write(Map.of("accept.risks", "rounded-numbers"), row("price", NUMERIC, numeric("10.75")));
        assertThat(source(5)).isEqualTo("{\"price\":10.75}");
    }

    @Test
    void rejectsFractionInMultiFieldOrCopy() {
        create("""
                {"code":{"type":"keyword","fields":{"number":{"type":"long"}}},
                 "price":{"type":"double","copy_to":"amounts"},"amounts":{"type":"long"}}""");

        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(
                    record(row("code", Schema.STRING_SCHEMA, "1.5")), record(row("price", Schema.FLOAT64_SCHEMA, 1.5)));

            assertThat(task.deadLetters()).hasSize(2);
        }
    }

    @Test
    void rejectsFractionInFieldThatServerHasJustMapped() {
        server.ask("PUT", "/_ingest/pipeline/" + index, "{\"processors\":[]}");
        SinkRecords topic = SinkRecords.topic(index);

        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("pipeline", index))) {
            task.write(topic.product("first", 1));
            task.write(topic.product("p1", 1L, Map.of("price", 10)), topic.product("p2", 1L, Map.of("price", 10.75)));

            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("'price'", "fraction"));
        }
    }

    @Test
    void aDateThatBecomesATimestampKeepsItsTime() {
        write(Map.of(), row("at", DATE, 0), row("at", MICROS, 3_600_000_000L));
        assertThat(server.count(index)).isEqualTo(2);
        assertThat(server.ask("GET", "/" + index + "/_count?q=at:%221970-01-01T01:00:00Z%22", "")
                        .path("count")
                        .asInt())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void writesSchemasThatContainEachOther(String ignoresSchema) {
        List<SchemaBuilder> types = Stream.generate(() -> SchemaBuilder.struct().optional())
                .limit(12)
                .toList();
        for (SchemaBuilder type : types) {
            type.field("name", Schema.OPTIONAL_STRING_SCHEMA);
            types.forEach(other -> type.field("to" + types.indexOf(other), other));
        }

        write(
                Map.of("schema.ignore", ignoresSchema),
                new Struct(types.get(0).build()).put("to0", new Struct(types.get(0)).put("name", "inner")));

        assertThat(source(0)).contains("\"to0\":{\"name\":\"inner\"");
    }

    @Test
    void writesValueOfOneOf() {
        write(Map.of(), ref(Unions.textOrNumber(7L)), ref(Unions.textOrNumber("A-7")));

        assertThat(List.of(source(0), source(1))).containsExactly("{\"ref\":7}", "{\"ref\":\"A-7\"}");
    }

    @Test
    void writesOneOfAsWholeDocument() {
        Struct number = row("ref", Schema.INT64_SCHEMA, 7L);
        Struct text = row("ref", Schema.STRING_SCHEMA, "A-7");

        write(
                Map.of(),
                Unions.oneOf(0, number, number.schema(), text.schema()),
                Unions.oneOf(1, text, number.schema(), text.schema()));

        assertThat(List.of(source(0), source(1))).containsExactly("{\"ref\":7}", "{\"ref\":\"A-7\"}");
    }

    @Test
    void keepsStructOfOneOfInOlderIndex() {
        create("""
                {"ref": {"properties": {
                  "io.confluent.connect.json.OneOf.field.0": {"type": "text"},
                  "io.confluent.connect.json.OneOf.field.1": {"properties": {"no": {"type": "long"}}}}}}
                """);
        Struct object = row("no", Schema.INT64_SCHEMA, 7L);

        write(
                Map.of(),
                ref(Unions.oneOf(0, "A-7", Schema.STRING_SCHEMA)),
                ref(Unions.oneOf(1, object, Schema.OPTIONAL_STRING_SCHEMA, object.schema())));

        assertThat(source(0)).contains("OneOf.field.0\":\"A-7\"");
        assertThat(source(1)).contains("OneOf.field.1\":{\"no\":7}");
    }

    @Test
    void keepsPlainObjectAfterScalarOfOneOf() {
        Schema optional = SchemaBuilder.struct()
                .optional()
                .field("no", Schema.INT64_SCHEMA)
                .build();
        Struct object = new Struct(optional).put("no", 7L);
        Struct withObject = ref(Unions.oneOf(1, object, Schema.OPTIONAL_STRING_SCHEMA, optional));
        Struct withText = ref(Unions.oneOf(0, "A-7", Schema.OPTIONAL_STRING_SCHEMA, optional));

        write(Map.of(), withObject, withText);
        // The next task reads the mapping again, which now has a member for the text.
        write(Map.of(), withObject);

        assertThat(source(1)).contains("OneOf.field.0\":\"A-7\"");
        assertThat(List.of(source(0), source(2))).containsOnly("{\"ref\":{\"no\":7}}");
    }

    @Test
    void writesFlagsInFormOfField() {
        write(
                Map.of(),
                row("number", Schema.INT16_SCHEMA, (short) 2),
                row("flag", Schema.BOOLEAN_SCHEMA, false),
                row("number", Schema.BOOLEAN_SCHEMA, true),
                row("flag", Schema.INT16_SCHEMA, (short) 1),
                row("flag", Schema.INT32_SCHEMA, 0));

        assertThat(List.of(source(2), source(3), source(4)))
                .containsExactly("{\"number\":1}", "{\"flag\":true}", "{\"flag\":false}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"index.gc_deletes\":\"7d\"}", "{\"gc_deletes\":\"7d\"}", "{\"index\":{\"gc_deletes\":\"7d\"}}"
            })
    void keepsConfiguredGcDeletes(String settings) {
        write(Map.of("index.settings", settings), row("name", Schema.STRING_SCHEMA, "a"));

        assertThat(server.ask("GET", "/" + index, "").findValuesAsText("gc_deletes"))
                .containsExactly("7d");
    }

    private static Struct ref(Struct union) {
        return row("ref", union.schema(), union);
    }

    private void create(String fields) {
        server.ask("PUT", "/" + index, "{\"mappings\":{\"properties\":" + fields + "}}")
                .required("acknowledged");
    }

    /** Writes each row in a request of its own, with its offset as the id. Returns the log. */
    private String write(Map<String, String> options, Struct... rows) {
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            for (Struct row : rows) {
                task.write(record(row));
            }
            assertThat(task.deadLetters()).isEmpty();
            return log.text();
        }
    }

    private SinkRecord record(Struct row) {
        SinkRecord record = new SinkRecord(index, 0, null, Long.toString(offset), row.schema(), row, offset);
        record.headers().addLong("version", offset++);
        return record;
    }

    private String source(int id) {
        return server.text("/" + index + "/_source/" + id);
    }

    private static Struct row(String name, Schema schema, Object value) {
        return new Struct(SchemaBuilder.struct().field(name, schema).build()).put(name, value);
    }

    private static Struct numeric(String digits) {
        BigDecimal number = new BigDecimal(digits);
        return new Struct(NUMERIC)
                .put("scale", number.scale())
                .put("value", number.unscaledValue().toByteArray());
    }
}
