package io.effectivelyonce.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The recorded ratios of an earlier run, for comparison. */
record Baseline(JsonNode ratios) {
    /** Ratios vary on shared machines, but a fall below half of the recorded value has another reason. */
    private static final double COLLAPSED = 0.5;

    /** Reads the recorded ratios of the report's benchmark. */
    static Baseline of(Path root, Report report) throws IOException {
        Path file = root.resolve("testing/benchmarks/recorded").resolve(report.benchmark() + ".json");
        return new Baseline(new ObjectMapper().readTree(file.toFile()).path("ratios"));
    }

    /**
     * Describes the ratios that have fallen below half of their recorded values. Ratios that weren't measured now are
     * ignored.
     */
    List<String> collapsed(JsonNode now) {
        return ratios.properties().stream()
                .filter(was -> now.has(was.getKey()))
                .filter(was -> now.path(was.getKey()).asDouble()
                        < COLLAPSED * was.getValue().asDouble())
                .map(was -> "%s was %.2f and is %.2f"
                        .formatted(
                                was.getKey(),
                                was.getValue().asDouble(),
                                now.path(was.getKey()).asDouble()))
                .toList();
    }
}
