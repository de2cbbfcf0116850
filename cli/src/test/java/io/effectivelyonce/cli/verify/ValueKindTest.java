package io.effectivelyonce.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueKindTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NUMBER | 10.50 | 10.5 | 10.51",
                "NUMBER | 9007199254740993 | 9007199254740993.0 | 9007199254740992",
                "NUMBER | true | 1 | false",
                "FLOAT | 0.1 | 0.10000000149011612 | 0.1001",
                "DOUBLE | 1e+20 | 100000000000000000000 | 1.0000001e20",
                "FLOAT | 1.234567e+06 | 1234567 | 1234560",
                "NUMBER | NaN | NaN | 0",
                "PADDED | 'a  ' | a | ' a'",
                "TIMESTAMP | infinity | 9999-12-31T23:59:59.999Z | 2020-01-01",
                "TIME | 838:00:00 | 838:00:00.000000 | 22:00:00",
                "TIME | 08:00:00.5 | 08:00:00.500Z | 08:00:00.5+02",
                "TEXT | a | a | A",
                "BYTES | 00FF | 00ff | 00fe",
                "TIMESTAMP | 2026-03-04 12:00:00.5+02 | 2026-03-04T10:00:00.500Z | 2026-03-04 12:00:00.5",
                "TIMESTAMP | 2026-03-04 | 2026-03-04 00:00:00 | yesterday",
                "TIME | 10:00:00 | 10:00:00.000 | 10:00:00.001",
                "JSON | {\"b\": 1.0, \"a\": [2]} | {\"a\":[2],\"b\":1} | {\"a\":[\"2\"],\"b\":1}",
                "JSON | \"text\" | text | other"
            })
    void spellingsOfOneValueAreTheSameAndOtherValuesAndNullAreNot(
            ValueKind kind, String source, String same, String other) {
        assertThat(kind.same(source, same)).isTrue();
        assertThat(kind.same(source, other)).isFalse();
        assertThat(kind.same(source, null)).isFalse();
        assertThat(kind.same(null, same)).isFalse();
    }

    @Test
    void comparesExtremeJson() {
        String deep = "[".repeat(1000) + "%s" + "]".repeat(1000);

        assertThat(ValueKind.JSON.same("[10e2147483647]", "[10e2147483647]")).isTrue();
        assertThat(ValueKind.JSON.same(deep.formatted("1"), deep.formatted("1.0")))
                .isTrue();
        assertThat(ValueKind.JSON.same(deep.formatted("1"), deep.formatted("2")))
                .isFalse();
    }
}
