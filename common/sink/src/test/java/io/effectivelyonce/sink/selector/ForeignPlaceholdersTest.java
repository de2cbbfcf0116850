package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignPlaceholdersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{name}}",
                "{{ name }}",
                "{{{name}}}",
                "{{.name}}",
                "{{value.name}}",
                "{name}",
                "#{name}",
                "%{[name]}",
                "%(name)s",
                "$(name)",
                "<%= name %>",
                "Dear $name.",
                "$.name",
                ":name"
            })
    void showsTheRightForm(String foreign) {
        assertThat(ForeignPlaceholders.TEXT
                        .warning("body", "{\"to\": \"" + foreign + "\"}")
                        .orElseThrow())
                .endsWith("write ${value.name}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            TEXT     | {"a":{"b":"${value.b}"},"c":true,"event":"$pageview"}
            TEXT     | {"$set": {"icon": ":ghost:", "price": "$5"}}
            TEXT     | https://example.com:8443/$batch/messages:send?$filter=a&$top=1
            GRAPHQL  | {"query": "mutation($id: ID) {pay(id: $id) {id}}"}
            MUSTACHE | <style>a{color:red}</style>{{name}} {{{value.raw}}}
            SQL      | values (:key, '{admin}', '{{1},{2}}', a #> '{key}', a ->> '$.name', $tag$x$tag$)
            SQL      | values (:doc::jsonb ->> '$oid', jsonb_path_exists(:doc, '$.a ? (@ > $min)', :limits))
            """)
    void ignoresTheSyntaxOfReceivers(ForeignPlaceholders kind, String text) {
        assertThat(kind.warning("option", text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            values ('$name'::text) | write :value.name
            values (:no, '$key')   | write :key
            """)
    void findsDollarWordsInSql(String sql, String advice) {
        assertThat(ForeignPlaceholders.SQL.warning("option", sql).orElseThrow()).contains(advice);
    }

    @Test
    void hidesAWordThatMayBeASecret() {
        assertThat(ForeignPlaceholders.TEXT
                        .warning("body", "{\"token\": \"$live_7a\"}")
                        .orElseThrow())
                .contains("$name")
                .doesNotContain("live");
    }
}
