package io.effectivelyonce.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IndexStateTest {

    private static Map<String, Object> createdAt(String millis) {
        return Map.of("data_stream", "logs", "settings", Map.of("index", Map.of("creation_date", millis)));
    }

    @Test
    void findsWriteIndexBesideShrunkOne() {
        IndexState state = IndexState.of(
                "logs",
                Map.of(
                        "shrink-x1y2-.ds-logs-2026.01.01-000009", createdAt("3000"),
                        "migrated-000500", createdAt("4000"),
                        ".ds-logs-2026.02.01-000010", createdAt("2000")));

        assertThat(state.writeIndex().orElseThrow().name()).isEqualTo(".ds-logs-2026.02.01-000010");
    }
}
