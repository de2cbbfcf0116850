package io.effectivelyonce.benchmarks.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.benchmarks.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RatiosTest {
    @Test
    void onlyRatiosBetweenMeasuredCandidatesAreAdded() {
        Report report = new Report(
                "jdbc",
                "quick",
                Map.of(
                        "ours-insert", List.of(30.0),
                        "debezium-unnest", List.of(10.0),
                        "debezium-rewrite", List.of(15.0)));
        Ratios.addTo(report);

        assertThat(report.ratios().toString()).isEqualTo("{\"vs_peer_tuned\":2.0}");
    }

    @Test
    void anotherBuildIsComparedWithTheSamePeerAndWithItself() {
        Report report = new Report(
                "jdbc",
                "quick",
                Map.of(
                        "ours-insert", List.of(30.0),
                        "ours-insert (other)", List.of(20.0),
                        "ours-schemaless", List.of(60.0),
                        "ours-schemaless (other)", List.of(60.0),
                        "debezium-unnest", List.of(10.0)));
        Ratios.addTo(report);

        assertThat(report.ratios().toString())
                .isEqualTo("{\"vs_peer_tuned\":3.0,\"vs_peer_tuned (other)\":2.0,"
                        + "\"schemaless_vs_schemad\":2.0,\"schemaless_vs_schemad (other)\":3.0}");
    }
}
