package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonWithSchemasTest {
    private final ExactJsonConverter converter = new ExactJsonConverter();

    @BeforeEach
    void configure() {
        converter.configure(Map.of("schemas.enable", "true"), false);
    }

    private SchemaAndValue read(String json) {
        return converter.toConnectData("t", json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static String record(String field, String value) {
        return "{'schema':{'type':'struct','fields':[{'field':'v'," + field + "}]},'payload':{'v':" + value + "}}";
    }

    private Object value(String field, String value) {
        return ((Struct) read(record(field, value)).value()).getWithoutDefault("v");
    }

    @Test
    void aSchemaIsParsedOnceAndAChangedOneIsNotMistakenForIt() {
        SchemaAndValue first = read(record("'type':'int32'", "1"));

        assertThat(value("'type':'int64'", "2")).isEqualTo(2L);
        assertThat(value("'type':'int32'", "3")).isEqualTo(3);
        assertThat(read(record("'type':'int32'", "4")).schema()).isSameAs(first.schema());
    }

    @Test
    void nullsDigitsAndNumbersThatAreNotFiniteAreKept() {
        assertThat(value("'type':'int32','optional':true,'default':7", "null")).isNull();
        assertThat(value("'type':'int32','default':7", "null")).isEqualTo(7);
        assertThat(value("'type':'double'", "'NaN'")).isEqualTo(Double.NaN);
        assertThat(value("'type':'float'", "'-Infinity'")).isEqualTo(Float.NEGATIVE_INFINITY);
        assertThat(value("'type':'double'", "-0.0")).isEqualTo(-0.0);
        assertThat(value(
                        "'type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'3'}",
                        "12345678901234567.890"))
                .isEqualTo(new BigDecimal("12345678901234567.890"));
    }

    @Test
    void theEnvelopeMayHaveSpacesAnotherOrderOrNoSchema() {
        for (int time = 0; time < 2; time++) {
            assertThat(read("{ 'schema': {'type': 'int8'} , 'payload': 1 }").value())
                    .isEqualTo((byte) 1);
            assertThat(read("{'payload':1,'schema':{'type':'int16'}}").value()).isEqualTo((short) 1);
            assertThat(read("{'schema':null,'payload':1}")).isEqualTo(new SchemaAndValue(null, 1L));
        }
        assertThat(converter.toConnectData("t", null)).isEqualTo(SchemaAndValue.NULL);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "int8, 777",
                "int32, 777.5",
                "int64, 77777777777777777777",
                "int64, 777e999999999",
                "int32, '777'",
                "float, 777e99",
                "double, '777'",
                "boolean, 777",
                "string, 777",
                "bytes, '777!'",
                "string, null"
            })
    void aValueThatDoesNotFitIsRefusedAndNotQuoted(String type, String value) {
        assertThatThrownBy(() -> value("'type':'" + type + "'", value))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith("'v' ")
                .hasMessageNotContaining("777")
                .hasNoCause();
    }

    @Test
    void aValueThatConnectRejectsIsReportedWithItsField() {
        assertThatThrownBy(() -> value("'type':'string','name':'org.apache.kafka.connect.data.Date'", "'today'"))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("field: \"v\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'id':1}",
                "{'schema':{'type':'int8'},'payload':1,'more':2}",
                "{'schema':{'type':'int8'},}",
                "{'schema':{'type':'int8'},'payload':1}}",
                "{'schema':{'type':'int'},'payload':1}",
                "{'schema':{'type':'array'},'payload':[]}",
                "{'schema':{'type':'struct','fields':[1]},'payload':{}}"
            })
    void anInvalidEnvelopeIsRefusedAlsoIfItsSchemaIsKnown(String json) {
        read("{'schema':{'type':'int8'},'payload':1}");

        assertThatThrownBy(() -> read(json)).isInstanceOf(DataException.class).hasMessageStartingWith("the record");
    }
}
