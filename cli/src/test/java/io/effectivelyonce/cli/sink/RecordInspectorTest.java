package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordInspectorTest {
    @Test
    void writesBinaryKeysAsIds() {
        assertThat(RecordInspector.keyText(new byte[] {0, -128})).isEqualTo("0080");
        assertThat(RecordInspector.keyText(Map.of("id", ByteBuffer.allocate(16))))
                .isEqualTo("00000000-0000-0000-0000-000000000000");
    }
}
