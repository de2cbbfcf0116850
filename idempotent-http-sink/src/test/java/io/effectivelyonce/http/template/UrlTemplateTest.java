package io.effectivelyonce.http.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.sink.RecordException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlTemplateTest {
    @Test
    void valuesArePercentEncoded() {
        assertThat(render("https://api.example.com/o/${value.id}/m?q=${id}&x=1", "a b/c?d=e&f#g%2F+ü~*"))
                .isEqualTo("https://api.example.com/o/a%20b%2Fc%3Fd%3De%26f%23g%252F%2B%C3%BC~%2A/m"
                        + "?q=a%20b%2Fc%3Fd%3De%26f%23g%252F%2B%C3%BC~%2A&x=1");
    }

    @Test
    void aSelectorWithoutARootIsAFieldOfTheValue() {
        assertThat(render("http://localhost:8080/${topic}/${key}/${id}", 17))
                .isEqualTo("http://localhost:8080/orders/key-1/17");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", ".."})
    void aValueThatLeadsToADifferentPathMakesTheRecordInvalid(String value) {
        assertThatThrownBy(() -> render("https://api.example.com/orders/${value.id}", value))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("a different path");
    }

    @Test
    void dotsAreAllowedWithinALongerPart() {
        assertThat(render("https://api.example.com/v${value.id}", "..")).endsWith("/v..");
        assertThatThrownBy(() -> render("https://api.example.com/.${value.id}", "."))
                .isInstanceOf(RecordException.class);
    }

    @Test
    void aQueryMayContainAnyValueAndOptionalOnesMayBeMissing() {
        assertThat(render("https://api.example.com/?a=${value.id}&b=${value.none?}", ".."))
                .endsWith("/?a=..&b=");
        assertThatThrownBy(() -> render("https://api.example.com/?a=${value.none}", ".."))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("${value.none} is missing");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https://${value.host}/x | selector in its host",
                "https://api.example.com:${value.port}/x | selector in its host or port",
                "${value.url} | must start with http:// or https://",
                "ftp://api.example.com/x | must start with http:// or https://",
                "https:///x | must start with http:// or https://",
                "https://user:secret@api.example.com/x | credentials",
                "https://my_service/x | '_'",
                "https://api.example.com:0/x | port",
                "https://api.example.com:65536/x | port",
                "https://api.example.com/a b | percent-encoded",
                "https://api.example.com/x#secret | fragment",
                "https://api.example.com/../x | '..'",
                "https://api.example.com/${value.id?} | path would be a different one",
                "https://api.example.com/${value.id | not closed",
            })
    void anInvalidAddressIsRefusedAndNotShown(String url, String reason) {
        assertThatThrownBy(() -> UrlTemplate.parse(url))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret")
                .hasMessageNotContaining("api.example.com/x");
    }

    @Test
    void itKnowsWhetherItDependsOnTheRecord() {
        assertThat(UrlTemplate.parse("https://api.example.com/a").hasSelectors())
                .isFalse();
        assertThat(UrlTemplate.parse("https://api.example.com/a?b=${key}").hasSelectors())
                .isTrue();
        assertThat(UrlTemplate.parse("HTTPS://api.example.com/a").origin()).hasToString("https://api.example.com");
    }

    private static String render(String url, Object id) {
        return UrlTemplate.parse(url)
                .render(Records.of(Map.of("id", id)), Records.VALUES)
                .toString();
    }
}
