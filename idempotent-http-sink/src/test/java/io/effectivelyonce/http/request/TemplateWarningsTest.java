package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.testing.LogCapture;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request.body  | ["{name}"]                       | write ${value.name}
            http.api.url  | https://example.com/:secret      | write ${value.name}
            headers       | X-Page:{secret}                  | write ${value.name}
            template.text | Dear {name}                      | write {{value.name}}
            """)
    void warnsOnceWithTheRightForm(String option, String text, String advice) {
        assertThat(log(option, text)).containsOnlyOnce(advice).doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({"Windows-1252", "x-UTF-16LE-BOM", "UTF-16BE"})
    void refusesGarbledTemplate(Charset encoding) {
        String template = new String("Grüße, secret".getBytes(encoding), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> log("template.html", template))
                .hasMessageContainingAll("template.html", "save its file as UTF-8")
                .hasMessageNotContaining("secret");
    }

    @Test
    void acceptsUtf8() {
        assertThat(log("template.html", "\uFEFFGrüße")).doesNotContain("template.html");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request.body  | ["${offset}"]                 | write ${value.offset}
            http.api.url  | https://example.com/${offset} | write ${value.offset}
            headers       | X-Page:${offset}              | write ${value.offset}
            template.text | {{offset}}                    | write {{value.offset}}
            """)
    void stopsAtShadowedField(String option, String text, String advice) {
        assertThatThrownBy(() -> log(option, text))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL))
                .hasMessageContaining(advice)
                .hasMessageNotContaining("secret");
        assertThat(log(option, text.replace("offset", "kafkaRecord.offset"))).doesNotContain("offset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name?", "name ?? guest"})
    void refusesValueWithoutFields(String placeholder) {
        assertThatThrownBy(() -> Records.VALUES.select(Placeholder.parse(placeholder), Records.of(5)))
                .hasMessageContaining("value is not an object");
    }

    @ParameterizedTest
    @CsvSource({
        "http.api.url, https://example.com, true",
        "template.text, {{stock}}, true",
        "template.text, {{sku}}, false"
    })
    void stopsOnlyIfReplacedNullIsSent(String option, String text, boolean stops) {
        Schema schema = SchemaBuilder.struct()
                .field("sku", Schema.STRING_SCHEMA)
                .field("stock", SchemaBuilder.int32().optional().defaultValue(7).build());
        SinkRecord record = Records.of(new Struct(schema).put("sku", "a").put("stock", 7));
        Map<String, String> props = props(option, text);
        props.put("value.converter", "JsonConverter");
        RequestConverter converter = new RequestConverter(new HttpSinkConfig(props));

        Throwable error = catchThrowable(
                () -> DefaultedRecord.markingFor(props, converter).convert(record));

        if (stops) {
            assertThat(error).hasMessageContaining("stock' equals its schema's default");
        } else {
            assertThat(error).isNull();
        }
    }

    @Test
    void ignoresTheFieldsOfASection() {
        assertThat(log("template.text", "{{#lines}}{{offset}}{{/lines}}")).doesNotContain("stands for");
    }

    private static Map<String, String> props(String option, String text) {
        Map<String, String> props =
                RequiredOptions.addedTo(Map.of("http.api.url", "https://example.com", "name", "mails"));
        props.put(option, text);
        if (option.startsWith("template.")) {
            props.put("request.body", "[\"${" + option + "}\"]");
        }
        return props;
    }

    private static String log(String option, String text) {
        Map<String, String> props = props(option, text);
        RequestConverter converter = new RequestConverter(new HttpSinkConfig(props));
        SinkRecord record = Records.of(Map.of("offset", "secret", "lines", List.of(Map.of("offset", 1))));
        return LogCapture.during(() -> {
            HttpSinkOptions.INSTANCE.logWarnings(HttpSinkOptions.INSTANCE.parse(props));
            converter.convert(record);
            converter.convert(record);
        });
    }
}
