package io.effectivelyonce.jdbc.postgres.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ValueEncoderTest {

    private static String encode(Object value, String type) {
        return ValueEncoder.of(null, value, new PostgresType(type));
    }

    @Test
    void listsBecomeArraysWithEscapedElements() {
        assertThat(encode(Arrays.asList("a,b", null, "\"}\\"), "_text")).isEqualTo("{\"a,b\",NULL,\"\\\"}\\\\\"}");
        assertThat(encode(List.of(List.of(1, 2), List.of(3, 4)), "_int4")).isEqualTo("{{\"1\",\"2\"},{\"3\",\"4\"}}");
    }

    @Test
    void mapsAndListsBecomeJsonIfTheColumnIsNotAnArray() {
        assertThat(encode(Map.of("a", List.of(1, true)), "jsonb")).isEqualTo("{\"a\":[1,true]}");
        assertThat(encode(List.of("x"), "text")).isEqualTo("[\"x\"]");
        assertThat(encode(7, "jsonb")).isEqualTo("7");
    }

    @Test
    void nullStaysNull() {
        assertThat(encode(null, "text")).isNull();
    }

    @Test
    void bytesAreWrittenToByteaAndRefusedElsewhereWithoutBeingQuoted() {
        assertThat(encode(new byte[] {0, (byte) 0xab}, "bytea")).isEqualTo("\\x00ab");
        assertThatThrownBy(() -> encode(new byte[] {0, (byte) 0xab}, "text"))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("the database expects text, but the value is bytes")
                .hasMessageNotContaining("00ab");
    }

    @Test
    void aStringThatPostgresCannotStoreIsRefusedWithoutBeingQuoted() {
        assertThatThrownBy(() -> encode("secret\0", "text"))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("U+0000")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aRowForCopyIsOneLine() {
        StringBuilder line = new StringBuilder();
        ValueEncoder.line(Arrays.asList("a\tb", null, "c\nd\\N", ""), line);
        assertThat(line).hasToString("a\\tb\t\\N\tc\\nd\\\\N\t\n");
    }
}
