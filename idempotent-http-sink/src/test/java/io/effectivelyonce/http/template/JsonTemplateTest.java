package io.effectivelyonce.http.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTemplateTest {
    @Test
    void aStringThatIsOnlyASelectorKeepsTheTypeOfTheValue() {
        Map<String, Object> value = new HashMap<>();
        value.put("text", "Zoë");
        value.put("number", 12);
        value.put("truth", true);
        value.put("nothing", null);
        value.put("list", Arrays.asList("a", null));
        value.put("object", Map.of("b", 2, "a", 1));
        assertThat(render(
                        "{\"a\": \"${value.text}\", \"b\": \"${number}\", \"c\": [\"${truth}\", \"${nothing}\"], \"d\": \"${list}\", \"e\":"
                                + " {\"f\": \"${object}\"}}",
                        value))
                .isEqualTo(
                        "{\"a\":\"Zoë\",\"b\":12,\"c\":[true,null],\"d\":[\"a\",null],\"e\":{\"f\":{\"a\":1,\"b\":2}}}");
    }

    @Test
    void withinTextAValueIsEscaped() {
        assertThat(render(
                        "{\"t\": \"To ${name}: ${n} of ${topic}\", \"plain\": 1.50, \"no\": null}",
                        Map.of("name", "O\"Brien\\\n\u0001", "n", 1_000_000_000_000L)))
                .isEqualTo(
                        "{\"t\":\"To O\\\"Brien\\\\\\n\\u0001: 1000000000000 of orders\",\"plain\":1.50,\"no\":null}");
    }

    @Test
    void valuesWithASchemaAreWrittenInTextAsInJson() {
        Schema schema = SchemaBuilder.struct()
                .field("at", Timestamp.SCHEMA)
                .field("price", Decimal.schema(2))
                .build();
        Struct value = new Struct(schema).put("at", Date.from(Instant.EPOCH)).put("price", new BigDecimal("12.50"));
        String json =
                JsonTemplate.parse("[\"${price}\", \"${price} at ${at}\"]").render(Records.of(value), Records.VALUES);
        assertThat(json).isEqualTo("[12.50,\"12.50 at 1970-01-01T00:00:00.000Z\"]");
    }

    @Test
    void omitsOptionalAndRejectsMissingValues() {
        String template = "{\"to\": \"${to}\", \"cc\": \"${cc?}\", \"tags\": [\"${tag?}\"], \"s\": \"x${tag?}\"}";
        assertThat(render(template, Map.of("to", "a"))).isEqualTo("{\"to\":\"a\",\"tags\":[],\"s\":\"x\"}");
        assertThat(render(template, Map.of("to", "a", "cc", "b", "tag", "c")))
                .isEqualTo("{\"to\":\"a\",\"cc\":\"b\",\"tags\":[\"c\"],\"s\":\"xc\"}");
        assertThatThrownBy(() -> render(template, Map.of()))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("${value.to} is missing")
                .hasMessageContaining("${value.to?}");
        assertThatThrownBy(() -> render("\"x${a}\"", Map.of("a", List.of("secret"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("can't be part of text")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aConvertedHeaderMakesTheRecordInvalid() {
        var headers = new org.apache.kafka.connect.header.ConnectHeaders();
        headers.addInt("tenant", 7);
        assertThatThrownBy(() -> JsonTemplate.parse("\"${header.tenant}\"")
                        .render(SinkRecords.record(Records.OFFSET, headers, Map.of()), Records.VALUES))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("header.converter");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"a\": ${value.a}} | write selectors as strings",
                "{\"a\": 1 | line 1, column 8",
                "{\"a\": 1, \"a\": 2} | line 1",
                "{\"${a}\": 1} | name of a field",
                "{\"a\": 1} {} | more text after",
                "{\"a\": \"${a\"} | not closed",
                "{\"a\": \"${header}\"} | name of a header",
            })
    void anInvalidTemplateIsRefused(String template, String reason) {
        assertThatThrownBy(() -> JsonTemplate.parse(template))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    private static String render(String template, Map<String, ?> value) {
        return JsonTemplate.parse(template).render(Records.of(value), Records.VALUES);
    }
}
