package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonLineBuffer;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that Debezium sends for PostgreSQL columns, and how documents contain them. */
class DebeziumValuesTest {
    private static final String PLACEHOLDER = "__debezium_unavailable_value";
    private static final Schema DECIMAL = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();
    private static final Schema GEOMETRY = SchemaBuilder.struct()
            .name("io.debezium.data.geometry.Geometry")
            .field("wkb", Schema.BYTES_SCHEMA)
            .field("srid", Schema.OPTIONAL_INT32_SCHEMA)
            .build();

    @ParameterizedTest
    @CsvSource({
        "time.Date, 7441, 1990-05-17",
        "time.Date, -1, 1969-12-31",
        "time.Timestamp, 1709208000500, 2024-02-29T12:00:00.500Z",
        "time.MicroTimestamp, 1709208000500000, 2024-02-29T12:00:00.500Z",
        "time.MicroTimestamp, -1, 1969-12-31T23:59:59.999999Z",
        "time.NanoTimestamp, 1709208000500000001, 2024-02-29T12:00:00.500000001Z",
        "time.Time, 36000000, 10:00:00.000",
        "time.MicroTime, 36000000001, 10:00:00.000001",
        "time.MicroTime, 86400000000, 24:00:00.000",
        "time.MicroTime, 3020399000000, 838:59:59.000",
        "time.MicroTime, -1, -00:00:00.000001",
        "time.NanoTime, 36000000000001, 10:00:00.000000001",
        "time.Date, -2147472692, 9999-12-31",
        "time.Date, -2147472691, 0001-01-01",
        "time.Date, -622191234, 9999-12-31",
        "time.Date, -625821272, 0001-01-01",
        "time.MicroTimestamp, 9223372036825200000, 9999-12-31T23:59:59.999Z",
        "time.MicroTimestamp, -9223372036832400000, 0001-01-01T00:00:00.000Z",
        "time.MicroDuration, 5400500000, PT1H30M0.5S",
        "time.MicroDuration, -1000000, PT-1S",
    })
    void numbersBecomeDatesAndTimes(String type, long number, String text) {
        Schema schema = SchemaBuilder.int64().name("io.debezium." + type).build();
        assertThat(document(schema, number)).isEqualTo("{\"f\":\"" + text + "\"}");
        assertThat(document(schema, number, new ValueFormat(true, true, new UnavailableValue(PLACEHOLDER))))
                .isEqualTo("{\"f\":" + number + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data.Json           | {"a": [1, null]}      | {"a": [1, null]}
            data.Json           | 7                     | 7
            data.EnumSet        | red,blue              | ["red","blue"]
            data.EnumSet        | ''                    | []
            data.Enum           | red                   | "red"
            data.Uuid           | 0e37df36-f698-11e6    | "0e37df36-f698-11e6"
            time.IsoDate        | 2024-02-29Z           | "2024-02-29"
            time.ZonedTimestamp | 2024-02-29T12:00:00Z  | "2024-02-29T12:00:00Z"
            time.ZonedTimestamp | infinity              | "9999-12-31T23:59:59.999Z"
            time.ZonedTimestamp | -infinity             | "0001-01-01T00:00:00.000Z"
            time.ZonedTimestamp | +292278994-08-16T23:00:00Z | "9999-12-31T23:59:59.999Z"
            time.ZonedTimestamp | -292275055-05-16T23:00:00Z | "0001-01-01T00:00:00.000Z"
            time.Interval       | P1Y2M3DT4H5M6.78S     | "P1Y2M3DT4H5M6.78S"
            """)
    void textIsWrittenAccordingToItsType(String type, String text, String json) {
        Schema schema = SchemaBuilder.string().name("io.debezium." + type).build();
        assertThat(document(schema, text)).isEqualTo("{\"f\":" + json + "}");
    }

    @Test
    void jsonOfSeveralLinesIsWrittenOnOneAndInvalidJsonIsRejected() {
        Schema schema = SchemaBuilder.string().name("io.debezium.data.Json").build();
        assertThat(document(schema, "{\n\"a\":\r\n\"\u00e4\"}")).isEqualTo("{\"f\":{ \"a\":  \"\u00e4\"}}");
        for (String text : List.of("", "{", "{} {}", "x")) {
            assertThatThrownBy(() -> document(schema, text))
                    .isInstanceOf(RecordException.class)
                    .hasMessageContaining("/f");
        }
    }

    @Test
    void aNumericWithoutAScaleIsANumber() {
        Struct number = new Struct(DECIMAL).put("scale", 1).put("value", new byte[] {0x7d});
        assertThat(document(DECIMAL, number)).isEqualTo("{\"f\":12.5}");
        Schema list = SchemaBuilder.array(DECIMAL).build();
        assertThat(document(list, List.of(number))).isEqualTo("{\"f\":[12.5]}");
        assertThat(document(
                        DECIMAL,
                        new Struct(DECIMAL).put("scale", Integer.MIN_VALUE).put("value", new byte[] {1})))
                .isEqualTo("{\"f\":"
                        + BigDecimal.ONE.scaleByPowerOfTen(Integer.MAX_VALUE).scaleByPowerOfTen(1) + "}");
    }

    @Test
    void bitsAreWrittenAsTheDatabasePrintsThemForAnyLengthInTheSchema() {
        Schema five = SchemaBuilder.bytes()
                .name("io.debezium.data.Bits")
                .parameter("length", "5")
                .build();
        assertThat(document(five, new byte[] {0b10110})).isEqualTo("{\"f\":\"10110\"}");
        Schema any = SchemaBuilder.bytes()
                .name("io.debezium.data.Bits")
                .parameter("length", "2147483647")
                .build();
        assertThat(document(any, ByteBuffer.wrap(new byte[] {1, 2}))).isEqualTo("{\"f\":\"0000001000000001\"}");
    }

    @Test
    void shapesBecomeGeoJson() {
        byte[] point = ByteBuffer.allocate(25)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) 1)
                .putInt(0x20000001)
                .putInt(4326)
                .putDouble(13.4)
                .putDouble(52.5)
                .array();
        assertThat(document(GEOMETRY, new Struct(GEOMETRY).put("wkb", point)))
                .isEqualTo("{\"f\":{\"type\":\"Point\",\"coordinates\":[13.4,52.5]}}");
        // ST_AsBinary of 'POLYGON((0 0,1 0,1 1,0 0))' and of 'MULTIPOINT(1 2)', big-endian
        assertThat(shape(
                        "00 00000003 00000001 00000004 0000000000000000 0000000000000000 3ff0000000000000 0000000000000000"
                                + "3ff0000000000000 3ff0000000000000 0000000000000000 0000000000000000"))
                .isEqualTo(
                        "{\"f\":{\"type\":\"Polygon\",\"coordinates\":[[[0.0,0.0],[1.0,0.0],[1.0,1.0],[0.0,0.0]]]}}");
        assertThat(shape("00 00000004 00000001 00 00000001 3ff0000000000000 4000000000000000"))
                .isEqualTo("{\"f\":{\"type\":\"MultiPoint\",\"coordinates\":[[1.0,2.0]]}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"00 00000002 7fffffff", "00 00000008 00000000", ""})
    void anUnknownOrIncompleteShapeStaysUnchanged(String hex) {
        assertThat(shape(hex)).startsWith("{\"f\":{\"wkb\":");
    }

    @Test
    void aPlaceholderIsNeverWrittenInAnyForm() {
        byte[] bytes = PLACEHOLDER.getBytes(StandardCharsets.UTF_8);
        List<Integer> numbers = PLACEHOLDER.chars().boxed().toList();
        String base64 = Base64.getEncoder().encodeToString(bytes);
        String uuid = UUID.nameUUIDFromBytes(bytes).toString();
        String hstore = "{\"" + PLACEHOLDER + "\":\"" + PLACEHOLDER + "\"}";
        for (Object value : List.of(
                PLACEHOLDER,
                bytes,
                ByteBuffer.wrap(bytes),
                base64,
                hstore,
                numbers,
                List.of(PLACEHOLDER),
                List.of(bytes),
                List.of(uuid),
                Map.of(PLACEHOLDER, PLACEHOLDER))) {
            assertThatThrownBy(() -> document(null, value))
                    .isInstanceOf(RecordException.class)
                    .hasMessageContaining("/body")
                    .hasMessageContaining("REPLICA IDENTITY FULL");
        }
        for (String json : List.of(
                "\"" + PLACEHOLDER + "\"",
                "[\"" + PLACEHOLDER + "\"]",
                numbers.toString().replace(" ", ""))) {
            assertUnavailable("{\"title\":\"x\",\"body\":" + json + "}", PLACEHOLDER);
        }
        assertThat(document(null, PLACEHOLDER + "s")).contains(PLACEHOLDER);
    }

    @Test
    void aConfiguredPlaceholderIsAlsoFoundAsOctets() {
        assertUnavailable(Map.of("body", "n/a"), "n/a");
        assertUnavailable(Map.of("body", new byte[] {(byte) 0xff, 0}), "hex:ff00");
        assertThat(document(null, "n/a")).isEqualTo("{\"body\":\"n/a\"}");
        ValueFormat none = new ValueFormat(true, false, new UnavailableValue(""));
        assertThat(written(null, Map.of("a", "", "b", List.of()), none)).contains("\"a\":\"\"", "\"b\":[]");
        assertThat(written(null, "{\"a\":[\"\"]}", none)).isEqualTo("{\"a\":[\"\"]}");
    }

    private static void assertUnavailable(Object document, String placeholder) {
        assertThatThrownBy(
                        () -> written(null, document, new ValueFormat(true, false, new UnavailableValue(placeholder))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("unavailable.value.placeholder");
    }

    private static String shape(String hex) {
        return document(GEOMETRY, new Struct(GEOMETRY).put("wkb", HexFormat.of().parseHex(hex.replace(" ", ""))));
    }

    private static String document(Schema schema, Object value) {
        return document(schema, value, TestOperations.format(true));
    }

    private static String document(Schema schema, Object value, ValueFormat format) {
        if (schema == null) {
            return written(null, Map.of("body", value), format);
        }
        Schema row = SchemaBuilder.struct()
                .name("shop.public.t.Value")
                .field("f", schema)
                .build();
        return written(row, new Struct(row).put("f", value), format);
    }

    private static String written(Schema schema, Object value, ValueFormat format) {
        JsonLineBuffer line = new JsonLineBuffer().begin();
        DocumentSerializer.write(schema, value, format, line);
        return new String(line.end(), StandardCharsets.UTF_8);
    }
}
