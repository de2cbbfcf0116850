package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.http.IdempotentHttpSinkConnector;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.ExtremeValues;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.Unions;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplatesTest {
    private static final Map<String, Object> ORDER = Map.of(
            "name",
            "<a href=\"x\">Tom & Co</a>",
            "price",
            4250,
            "gift",
            true,
            "note",
            "",
            "sizes",
            "1,2",
            "code",
            "{{price}} ${price}",
            "tags",
            List.of("a", "b"),
            "lines",
            List.of(
                    Map.of("sku", "12\" [lamp], red", "quantity", 2, "price", 5),
                    Map.of("sku", "desk", "quantity", 1)));

    @ParameterizedTest
    @ValueSource(strings = {"{{payload.id}}", "{{#payload}}{{id}}{{/payload}}"})
    void namesOptionForJsonInText(String template) {
        Map<String, String> options = Map.of("request.body", "[\"${template.text}\"]", "template.text", template);

        assertThatThrownBy(() -> body(Map.of("payload", "{\"id\": 1}"), options))
                .hasMessageContaining("'payload' in value.converter.expand.json.fields");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{#lines}}{{extra.note?}}{{/lines}}", "{{#lines}}{{extra.note ?? none}}{{/lines}}"})
    void rejectsOptionalPathIntoTextOfItem(String template) {
        Map<String, Object> order = Map.of("lines", List.of(Map.of("extra", "{\"note\": \"fragile\"}")));

        assertThatThrownBy(() -> body(order, text(template))).hasMessageContaining("item.extra.note can't be read");
    }

    @Test
    void aCustomersTextStaysTextInHtmlWithinJson() {
        assertThat(body(
                        ORDER,
                        Map.of(
                                "request.body",
                                "{\"html\": \"${template.html}\"}",
                                "template.html",
                                "<p class=\"a\">{{name}}</p>")))
                .isEqualTo(
                        "{\"html\":\"<p class=\\\"a\\\">&lt;a href&#x3D;&quot;x&quot;&gt;Tom &amp; Co&lt;/a&gt;</p>\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{{#lines}}{{-index}}: {{quantity}}{{^-last}}, {{/-last}}{{/lines}} | 1: 2, 2: 1",
                "{{#lines}}{{price ?? free}} of {{value.price}};{{/lines}} | 5 of 4250;free of 4250;",
                "{{#tags}}{{.}}{{/tags}} | ab",
                "{{#lines}}{{#-index}}{{.}}{{/-index}}{{#-last}}{{sku}}{{/-last}}{{/lines}} | 12desk",
                "{{#gift}}{{price}}{{/gift}}{{#note}}never{{/note}} | 4250",
                "{{#coupon?}}{{coupon}}{{/coupon?}}{{^coupon?}}none{{/coupon?}}{{coupon?}} | none",
                "${{#format.cents}}{{price}}{{/format.cents}} | $42.50",
                "{{header.tenant}} {{key}} {{topic.table}} | shop key-1 orders",
                "{{code}} | {{price}} ${price}",
                "{{event.id}} | " + Records.ID
            })
    void aTextHasLoopsConditionsAndDefaults(String template, String text) {
        assertThat(body(ORDER, text(template))).isEqualTo(text);
    }

    @Test
    void valuesWithASchemaAreWrittenAsInTheBody() {
        Schema line = SchemaBuilder.struct()
                .field("at", Timestamp.SCHEMA)
                .field("price", Decimal.schema(-3))
                .build();
        Struct order = new Struct(SchemaBuilder.struct()
                        .field("lines", SchemaBuilder.array(line).build())
                        .build())
                .put(
                        "lines",
                        List.of(new Struct(line)
                                .put("at", java.util.Date.from(Instant.EPOCH))
                                .put("price", new BigDecimal("1E+3"))));

        assertThat(body(order, text("{{#lines}}{{price}} {{at}}{{/lines}}")))
                .isEqualTo("1000 1970-01-01T00:00:00.000Z");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{{#lines}}{{price}}{{/lines}} | outside of this section write value.price",
                "{{#items}}x{{/items}} | line 1: {{items}} is missing",
                "{{name.toUpperCase}} | is missing",
                "{{#lines}}{{#-index}}{{sku}}{{/-index}}{{/lines}} | move the tag out of that section",
                "{{template.text}} | is missing",
                "{{lines}} | {{lines}} is an object or a list",
                "{{#format.cents}}{{name}}{{/format.cents}} | not a whole number"
            })
    void aRecordThatDoesNotFitIsRejectedWithoutItsValues(String template, String reason) {
        assertThatThrownBy(() -> body(ORDER, text(template)))
                .isInstanceOf(RecordException.class)
                .hasMessageContainingAll("template.text", reason)
                .hasMessageNotContaining("Tom");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{#a}}",
                "{{#a}}{{/b}}",
                "{{}}",
                "{{a",
                "{{a} {{b}}",
                "{{> footer}}",
                "{{header}}",
                "${value.a}",
                "{{format.cents}}",
                "{{format.date}}",
                "{{^format.date}}none{{/format.date}}"
            })
    void anInvalidTemplateIsRefusedWithItsOption(String template) {
        assertThatThrownBy(() -> body(ORDER, text(template)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("template.text");
    }

    @Test
    void limitsDepthOfSections() {
        String deepest = "{{#gift}}".repeat(500) + "x" + "{{/gift}}".repeat(500);

        assertThat(body(ORDER, text(deepest + deepest))).isEqualTo("xx");
        assertThatThrownBy(() -> body(ORDER, text("{{#gift}}".repeat(5_000) + "{{/gift}}".repeat(5_000))))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("template.text", "more than 500");
    }

    @Test
    void aTemplateThatTheBodyDoesNotUseIsRefused() {
        assertThatThrownBy(() -> body(ORDER, Map.of("template.html", "x")))
                .hasMessageContaining("write ${template.html} in request.body");
    }

    @Test
    void lineItemsGetOtherNamesInJsonAndInAForm() {
        String items = "[{{#lines}}{\"id\": \"{{sku}}\", \"n\": {{quantity}}}{{^-last}},{{/-last}}{{/lines}}]";

        assertThat(body(ORDER, Map.of("request.body", "{\"items\": \"${template.json}\"}", "template.json", items)))
                .isEqualTo("{\"items\":[{\"id\":\"12\\\" [lamp], red\",\"n\":2},{\"id\":\"desk\",\"n\":1}]}");
        String form = body(
                ORDER,
                Map.of(
                        "request.body.format",
                        "form",
                        "request.body",
                        "i=${template.json}&t=${tags}",
                        "template.json",
                        items));
        assertThat(URLDecoder.decode(form, StandardCharsets.UTF_8))
                .isEqualTo("i[0][id]=12\" [lamp], red&i[0][n]=2&i[1][id]=desk&i[1][n]=1&t[0]=a&t[1]=b");
    }

    @Test
    void aValueCanNotAddElementsToJson() {
        assertThatThrownBy(() ->
                        body(ORDER, Map.of("request.body", "\"${template.json}\"", "template.json", "[{{sizes}}]")))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("doesn't produce valid JSON");
    }

    @Test
    void theBodyHasDefaultsAndTheEventId() {
        assertThat(body(ORDER, Map.of("request.body", "[\"${link ?? https://shop.example}\", \"${event.id}\"]")))
                .isEqualTo("[\"https://shop.example\",\"" + Records.ID + "\"]");
    }

    @Test
    void fieldsNamedEventAndTemplateKeepTheirMeaning() {
        Map<String, Object> value = Map.of("event", Map.of("id", 7), "template", Map.of("html", "x"));

        assertThat(body(value, Map.of("request.body", "[\"${event.id}\", \"${template.html}\"]")))
                .isEqualTo("[7,\"x\"]");
        assertThat(body(ORDER, Map.of("request.body", "[\"${event.id?}\"]"))).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"content\": \"<p>Hello ${value.name}</p>\"} | true",
                "{\"HtmlBody\": \"Hello ${value.name}\"} | true",
                "{\"from\": \"Shop <shop@example.com>\", \"text\": \"${timestamp.HH:mm} ${link ?? https://shop.example}\"} | false"
            })
    void valuesWithinMarkupInTheBodyCauseAWarning(String body, boolean warns) {
        String log = LogCapture.during(() -> assertThat(new IdempotentHttpSinkConnector()
                        .validate(ReadCommitted.addedTo(config(Map.of("request.body", body))))
                        .configValues())
                .flatExtracting(ConfigValue::errorMessages)
                .isEmpty());

        assertThat(log.contains("Move the markup to template.html")).isEqualTo(warns);
    }

    private static Map<String, String> text(String template) {
        return Map.of("request.body.format", "string", "request.body", "${template.text}", "template.text", template);
    }

    private static Map<String, String> config(Map<String, String> options) {
        Map<String, String> config = RequiredOptions.addedTo(options);
        config.put("http.api.url", "https://api.example.com/mails");
        config.put("connection.validate", "false");
        return config;
    }

    static String body(Object value, Map<String, String> options) {
        RequestConverter converter = new RequestConverter(new HttpSinkConfig(config(options)));
        return new String(
                ((Converted<DeliveryRequest>) converter.convert(Records.of(value)))
                        .event()
                        .body(),
                StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "{{#format.url}}%s{{/format.url}}"})
    @Tag("system")
    void rejectsResultThatNoHeapHolds(String around) {
        Map<String, Object> order = Map.of("lines", Collections.nCopies(5_000, "€".repeat(10_000)));
        String template = around.replace("%s", "{{#lines}}{{#value.lines}}{{.}}{{/value.lines}}{{/lines}}");

        assertThatThrownBy(() -> body(order, text(template)))
                .isInstanceOf(RecordException.class)
                .hasMessageContainingAll("template.text", "MB of the worker's heap", "-Xmx");
    }

    @Test
    @Tag("system")
    void rejectsNestedLoopsThatWriteNothing() {
        Map<String, Object> order = Map.of("lines", Collections.nCopies(150_000, 1));

        assertThatThrownBy(() -> body(order, text("{{#lines}}{{#value.lines}}{{/value.lines}}{{/lines}}")))
                .isInstanceOf(RecordException.class)
                .hasMessageContainingAll("template.text", "loops would repeat");
    }

    @Test
    void keepsAllOfLongResult() {
        String line = "x".repeat(999) + "€";

        assertThat(body(Map.of("lines", Collections.nCopies(3_000, line)), text("{{#lines}}{{.}}{{/lines}}.")))
                .isEqualTo(line.repeat(3_000) + ".");
    }

    @Test
    void readsSectionsFromUnions() {
        Struct tags = Unions.oneOf(
                0, List.of("a", "b"), SchemaBuilder.array(Schema.STRING_SCHEMA).build());
        Struct note = Unions.textOrNumber("");
        Schema order = SchemaBuilder.struct()
                .field("tags", tags.schema())
                .field("note", note.schema())
                .build();
        assertThat(body(
                        new Struct(order).put("tags", tags).put("note", note),
                        text("{{#tags}}{{.}}{{/tags}}{{#note}}never{{/note}}")))
                .isEqualTo("ab");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        null   | a{{note?}}                                  | ${template.text}  | ["a"]
        ' null'| {{note ?? none}}                            | ${template.text}  | ["none"]
        null   | {{#note}}a{{/note}}{{^note}}b{{/note}}      | ${template.text}  | ["b"]
        null   | ''                                          | a${note?}         | ["a"]
        null   | ''                                          | a ${note ?? none} | ["a none"]
        null   | ''                                          | ${note?}          | [null]
        '"null"' | {{note?}}                                 | ${template.text}  | ["null"]
        ' 1e2 '| {{note}}                                    | ${template.text}  | ["100"]
        """)
    void readsScalarsOfJsonColumn(String json, String mustache, String text, String expected) {
        Object value = ExtremeValues.struct(SchemaBuilder.struct(), Map.of("note", ExtremeValues.json(json)))
                .value();

        assertThat(body(value, Map.of("request.body", "[\"" + text + "\"]", "template.text", mustache)))
                .isEqualTo(expected);
    }
}
