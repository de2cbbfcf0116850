package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import io.effectivelyonce.sink.testing.LogCapture;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates format values, and choose their language. One test changes the JVM's own locale and zone. */
@Isolated
class FormatsTest {
    private static final JdkFormats US = JdkFormats.of("en-US");
    private static final JdkFormats GERMAN = JdkFormats.of("de");

    private final Map<String, String> options = new HashMap<>(Map.of(
            "request.body.format",
            "string",
            "request.body",
            "${template.text}",
            "template.currency",
            "USD",
            "template.timezone",
            "UTC"));

    private static Object json(String text) {
        ExactJsonConverter converter = new ExactJsonConverter();
        converter.configure(Map.of(), false);
        return converter
                .toConnectData("orders", text.getBytes(StandardCharsets.UTF_8))
                .value();
    }

    private String body(Object value) {
        return TemplatesTest.body(value, options);
    }

    /** Renders a value within sections, of which the innermost is named first. */
    private String format(String sections, String value) {
        options.put("template.text", within(sections, "{{x}}"));
        return body(json("{\"x\": " + value + "}"));
    }

    private static String within(String sections, String content) {
        return Stream.of(sections.split(" ", -1)).reduce(content, "{{#format.%2$s}}%1$s{{/format.%2$s}}"::formatted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            money       | en-US | USD | 19.9                    | 19.90
            money       | de    | eur | "1234567.89"            | 1234567.89
            money       | de-CH | CHF | 1234.5                  | 1234.50
            money       | en-US | USD | 12345678901234567890.12 | 12345678901234567890.12
            money       | en-US | USD | 1.005                   | 1.01
            money       | en-US | USD | -0.001                  | 0.00
            money       | ja-JP | USD | 19.9                    | 19.90
            money       | en-US | JPY | 1E+3                    | 1000
            cents money | de    | EUR | -4250                   | -42.50
            cents money | en-US | JPY | 4250                    | 4250
            cents money | de    | KWD | 4250                    | 4.250
            """)
    void formatsAmount(String sections, String locale, String currency, String value, String expected) {
        options.putAll(Map.of("template.locale", locale, "template.currency", currency));
        assertThat(format(sections, value)).isEqualTo(JdkFormats.of(locale).money(expected, currency));
    }

    @Test
    void formatsNumber() {
        options.putAll(Map.of("template.locale", "de", "template.currency", "JPY"));
        assertThat(format("cents", "4250")).isEqualTo("42.50");
        assertThat(format("number", "1234.567890")).isEqualTo(GERMAN.number("1234.56789"));
        assertThat(format("number url", "1.5"))
                .isEqualTo(URLEncoder.encode(GERMAN.number("1.5"), StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISK", "UGX"})
    void readsHundredthsWithExponent(String currency) {
        options.putAll(Map.of("template.currency", currency, "template.text", within("money", "{{amount}}e-2")));
        assertThat(body(Map.of("amount", 500))).isEqualTo(US.money("5", currency));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            datetime | "2026-03-04T08:00:45.545606Z"           | 2026-03-03T22:00
            date     | "2026-03-04T09:00:00+01:00"             | 2026-03-03
            datetime | "2026-03-04T08:00:00.000+0000"          | 2026-03-03T22:00
            datetime | "2026-03-04 09:00:00+01"                | 2026-03-03T22:00
            datetime | "2026-03-04 09:00:00 +0100"             | 2026-03-03T22:00
            datetime | "2026-03-04 08:00:00 UTC"               | 2026-03-03T22:00
            datetime | "2026-03-04T09:00+01:00[Europe/Berlin]" | 2026-03-03T22:00
            datetime | "2026-03-04T09:00[Europe/Berlin]"       | 2026-03-03T22:00
            datetime | 1772611200000                           | 2026-03-03T22:00
            datetime | 1772611200.000000000                    | 2026-03-03T22:00
            datetime | 1772611200                              | 2026-03-03T22:00
            datetime | "1772611200"                            | 2026-03-03T22:00
            date     | 10000000000                             | 1970-04-26
            date     | -8640000000                             | 1969-09-22
            datetime | "2026-03-04T00:30:00.123456"            | 2026-03-04T00:30
            datetime | "2026-03-04 00:30"                      | 2026-03-04T00:30
            datetime | [2026, 3, 4, 0, 30]                     | 2026-03-04T00:30
            date     | [2026, 3, 4, 0, 30, 1, 123456000]       | 2026-03-04
            date     | "2026-03-04"                            | 2026-03-04
            datetime | "2026-03-04"                            | 2026-03-04
            date     | [2026, 3, 4]                            | 2026-03-04
            """)
    void formatsTime(String section, String value, String expected) {
        options.putAll(Map.of("template.locale", "de", "template.timezone", "${zone ?? Pacific/Honolulu}"));
        assertThat(format(section, value)).isEqualTo(GERMAN.time(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tl", "pt-FR", "es-JP", "de-US", "de-Latn-CH", "zh-Hant-US", "no-SE"})
    void formatsLocaleThatJdkDoesNotList(String locale) {
        options.put("template.locale", locale);
        assertThat(format("date", "[2026, 4, 1]"))
                .isEqualTo(JdkFormats.of(locale).time("2026-04-01"));
        assertThat(format("money", "1234.5")).isEqualTo(JdkFormats.of(locale).money("1234.50", "USD"));
    }

    @Test
    void keepsLocalTimeThatZoneSkips() {
        options.put("template.timezone", "Europe/Berlin");
        assertThat(format("datetime", "[2026, 3, 29, 2, 30]")).isEqualTo(US.time("2026-03-29T02:30"));
    }

    @Test
    void replacesUnknownZoneWithDefault() {
        options.put("template.timezone", "${zone ?? Europe/Berlin}");
        options.put("template.text", within("datetime", "{{at}}").repeat(2));

        String log = LogCapture.during(() -> assertThat(body(Map.of("at", 1772580600, "zone", "Etc/Unknown")))
                .isEqualTo(US.time("2026-03-04T00:30").repeat(2)));

        assertThat(log).doesNotContain("template.timezone", "Etc/Unknown");
    }

    @ParameterizedTest
    @CsvSource({"${zone ?? UTC}", "${zone?}"})
    void usesUtcForEmptyZoneIfUserAllowsIt(String option) {
        options.put("template.timezone", option);
        options.put("template.text", within("datetime", "{{at}}"));

        assertThat(body(Map.of("at", 1772580600, "zone", ""))).isEqualTo(US.time("2026-03-03T23:30"));
    }

    @Test
    void rejectsTimeWithoutZone() {
        options.put("template.timezone", "${zone}");
        options.put("template.text", within("date", "{{at}}"));

        assertThatThrownBy(() -> body(Map.of("at", 1772580600, "zone", "")))
                .hasMessageContaining("template.timezone")
                .isInstanceOfSatisfying(
                        RecordException.class,
                        fault -> assertThat(fault.reaction()).isEqualTo(RecordException.Reaction.REJECT));
    }

    @Test
    void appliesNoZoneToDateOrLocalTime() {
        options.put("template.timezone", "Pacific/Honolulu");

        assertThat(format("date", "\"2026-03-04\"")).isEqualTo(US.time("2026-03-04"));
        assertThat(format("datetime", "\"2026-03-04T00:30\"")).isEqualTo(US.time("2026-03-04T00:30"));
    }

    @Test
    void keepsDirectionMarksOnlyForArabicText() {
        String section = within("date", "2026-04-01");
        String date = JdkFormats.of("ar-MA").time("2026-04-01");
        Map<String, String> order = Map.of("locale", "ar-MA");
        options.putAll(Map.of("template.locale", "${locale}", "template.text", "Paid on " + section));
        assertThat(body(order)).isEqualTo("Paid on " + date.replaceAll("\\p{Cf}", ""));

        String arabic = "تاريخ";
        options.put("template.text", arabic + section);
        assertThat(body(order)).isEqualTo(arabic + date);

        options.putAll(Map.of("template.text", "Paid", "template.text.ar", section));
        assertThat(body(order)).isEqualTo(date);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            json | ["${template.json}"] | [7]
            form | a=${template.json}   | a=7
            """)
    void ignoresByteOrderMark(String format, String template, String expected) {
        options.putAll(Map.of("request.body.format", format, "request.body", "\uFEFF" + template));
        options.put("template.json", "\uFEFF{{x}}");
        assertThat(body(Map.of("x", 7))).isEqualTo(expected);
    }

    @Test
    void readsLogicalTypesWhateverTheBodyWrites() {
        Struct order = new Struct(SchemaBuilder.struct()
                        .field(
                                "day",
                                SchemaBuilder.int32()
                                        .name("io.debezium.time.Date")
                                        .build())
                        .field(
                                "at",
                                SchemaBuilder.int64()
                                        .name("io.debezium.time.MicroTimestamp")
                                        .build())
                        .field("seconds", SchemaBuilder.float64().build())
                        .field("total", Decimal.schema(1))
                        .build())
                .put("day", 1)
                .put("at", 1772611200000000L)
                .put("seconds", 1772611200.0)
                .put("total", new BigDecimal("19.9"));
        options.putAll(
                Map.of("date.format", "numeric", "json.decimal.format", "base64", "template.timezone", "-10:00"));
        options.put(
                "template.text",
                String.join(
                        "|",
                        within("date", "{{day}}"),
                        within("date", "{{at}}"),
                        within("date", "{{seconds}}"),
                        within("money", "{{total}}")));

        assertThat(body(order).split("\\|", -1))
                .containsExactly(
                        US.time("1970-01-02"), US.time("2026-03-03"), US.time("2026-03-03"), US.money("19.90", "USD"));
    }

    @Test
    void ignoresLocaleAndZoneOfWorker() {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("tr-TR"));
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            options.putAll(Map.of("template.locale", "${locale}", "template.currency", "inr"));
            assertThat(format("datetime", "1772611200000")).isEqualTo(US.time("2026-03-04T08:00"));
            assertThat(format("money", "1234.5")).isEqualTo(US.money("1234.50", "INR"));
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            money       | "secret"
            money       | ""
            money       | 1E+999999999
            number      | "1E-999999999"
            number      | true
            cents money | 1.5
            date        | "secret"
            date        | "2026-02-30"
            date        | 1E+999999999
            datetime    | "2026-02-30T08:00:00"
            datetime    | "2026-03-04T08:00[secret]"
            datetime    | 1772611200000000
            date        | 20516
            date        | "20260304"
            date        | 0
            date        | -3000
            datetime    | 999999999
            datetime    | [2026, 3, 4, 8]
            datetime    | [2026, 3, 4, 24, 0]
            datetime    | 9223372036854775807
            """)
    void namesTagOfInvalidValue(String sections, String value) {
        assertThatThrownBy(() -> format(sections, value))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("template.text: {{#format." + sections.split(" ", -1)[0] + "}}{{x}}: ")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "template.currency, ${x ?? EUR}, money",
        "template.timezone, ${x}, date",
        "template.timezone, UTC${x?}, date"
    })
    void rejectsUnknownCurrencyOrZone(String option, String template, String section) {
        options.put(option, template);
        assertThatThrownBy(() -> format(section, "1772611200"))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining(option);
    }

    @Test
    void listsFormatsForMisspeltOne() {
        assertThatThrownBy(() -> format("currency", "1"))
                .hasMessageContaining("format.money, format.number")
                .hasMessageNotContaining("question mark");
    }

    @Test
    void advisesDefaultCurrency() {
        options.put("template.currency", "${code}");
        assertThatThrownBy(() -> format("money", "1")).hasMessageContaining("${code ?? EUR}");

        options.put("template.currency", "${code ?? EUR}");
        assertThat(format("money", "1")).isEqualTo(US.money("1.00", "EUR"));
    }

    @Test
    void leavesOutOptionalValue() {
        options.put("template.text", "[" + within("cents money", "{{a?}}") + within("date", "{{b?}}") + "]");
        assertThat(body(json("{\"a\": null}"))).isEqualTo("[]");
    }

    @Test
    void escapesOnce() {
        options.put("request.body", "${template.html}");
        options.put("template.html", "{{#all}}" + within("url", "{{.}}") + " {{.}}{{/all}}");
        assertThat(body(Map.of("all", List.of("r+1@x&'ü")))).isEqualTo("r%2B1%40x%26%27%C3%BC r+1@x&amp;&#39;ü");
    }

    @Test
    void addsNoElementToJson() {
        options.putAll(Map.of("request.body.format", "json", "request.body", "{\"a\": \"${template.json}\"}"));
        options.put("template.json", "[\"" + within("number", "{{x}}") + "\"]");
        assertThat(body(Map.of("x", 1234))).isEqualTo("{\"a\":[\"" + US.number("1234") + "\"]}");

        options.put("template.json", "[" + within("number", "{{x}}") + "]");
        assertThatThrownBy(() -> body(Map.of("x", 1234))).hasMessageContaining("valid JSON");
    }

    @Test
    void refusesRecordWithFieldNamedLikeSection() {
        Map<String, Object> value = Map.of("format", Map.of("url", "a/b"), "x", "c/d");
        options.put("template.text", within("url", "{{x}}"));
        assertThatThrownBy(() -> body(value)).hasMessageContaining("{{#value.format.url}}");

        options.put("template.text", "{{#value.format.url}}<{{value.format.url}}>{{/value.format.url}}");
        assertThat(body(value)).isEqualTo("<a/b>");

        options.put("template.text", "{{format}} " + within("money", "{{x}}"));
        assertThat(body(Map.of("format", "A4", "x", 1))).isEqualTo("A4 " + US.money("1.00", "USD"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "de-CH"          | de-CH   | de-CH
            "de_ch"          | de-CH   | de-CH
            "de_CH.UTF-8"    | de-CH   | de-CH
            "de-CH,en;q=0.9" | de-CH   | de-CH
            " DE "           | de      | de
            "de_AT"          | de      | de
            "zh_TW_#Hant"    | zh_Hant | zh_Hant
            "zh-TW"          | zh_Hant | zh_Hant
            "fr"             | other   | other
            "xx"             | other   | de
            "Deutsch"        | other   | de
            ""               | other   | de
            null             | other   | de
            {}               | other   | de
            """)
    void choosesVariant(String locale, String expected, String expectedWithDefault) {
        List.of("de", "de-CH", "zh_Hant", "en").forEach(suffix -> options.put("template.text." + suffix, suffix));
        options.putAll(Map.of("template.text", "other", "template.locale", "${locale}"));
        Object value = json("{\"locale\": " + locale + "}");
        assertThat(body(value)).isEqualTo(expected);

        options.put("template.locale", "${locale ?? de}");
        assertThat(body(value)).isEqualTo(expectedWithDefault);
    }
}
