package io.effectivelyonce.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineTest {
    @Test
    void onlyARatioBelowHalfOfItsRecordedValueHasCollapsed() {
        Baseline recorded = new Baseline(ratios(Map.of("vs_a", 2.0, "vs_b", 2.0, "vs_c", 2.0)));

        assertThat(recorded.collapsed(ratios(Map.of("vs_a", 0.99, "vs_b", 1.01, "vs_new", 0.1))))
                .containsExactly("vs_a was 2.00 and is 0.99");
    }

    @Test
    void aBenchmarkIsComparedWithTheRatiosUnderItsName(@TempDir Path root) throws IOException {
        Path recorded = Files.createDirectories(root.resolve("testing/benchmarks/recorded"));
        Files.writeString(recorded.resolve("es.json"), "{\"ratios\": {\"vs_a\": 2.0}}");
        Report report = new Report("es", "quick", Map.of());
        report.ratio("vs_a", 0.5);

        assertThat(Baseline.of(root, report).collapsed(report.ratios())).containsExactly("vs_a was 2.00 and is 0.50");
    }

    private static ObjectNode ratios(Map<String, Double> all) {
        ObjectNode ratios = new ObjectMapper().createObjectNode();
        all.forEach(ratios::put);
        return ratios;
    }
}
