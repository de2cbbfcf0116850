package io.effectivelyonce.benchmarks.copy;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures a first copy with the samples, beside the same samples with the default settings of Kafka's producer. */
@Command(name = "bench copy", description = "Measures the first copy of a table with Debezium and the samples.")
public final class CopyBench implements Callable<Integer> {

    private static final String UNTUNED = "-default-producer";
    private static final int WARM_UP_ROWS = 30_000;

    @Mixin
    private BenchmarkOptions options;

    private final Map<String, List<Double>> rates = new LinkedHashMap<>();

    private CopyBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new CopyBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        for (SampleCopies.Server server : SampleCopies.Server.values()) {
            if (options.takesPart(server.title())) {
                try (SampleCopies copies = new SampleCopies(server, options.root(), options.folder())) {
                    measure(server.title(), copies);
                }
            }
        }
        Report report = new Report("copy", options.quick() ? "quick" : "full", "rowsPerSecond", rates);
        for (SampleCopies.Server server : SampleCopies.Server.values()) {
            report.ratio(server.title() + " to the default producer", server.title(), server.title() + UNTUNED);
        }
        return options.tell(report);
    }

    private void measure(String name, SampleCopies copies) throws Exception {
        int rows = options.quick() ? WARM_UP_ROWS : 200_000;
        copies.fill(WARM_UP_ROWS);
        copies.secondsToCopy(copies.source());
        copies.fill(rows);
        List<String> candidates = new ArrayList<>(List.of(name, name + UNTUNED));
        for (int round = 0; round < options.number(options.quick() ? 1 : 3); round++) {
            for (String candidate : candidates) {
                Map<String, String> source = copies.source();
                if (candidate.endsWith(UNTUNED)) {
                    source.keySet().removeIf(option -> option.startsWith("producer.override."));
                }
                double seconds = copies.secondsToCopy(source);
                System.out.printf(Locale.ROOT, "%s: %.1f s%n", candidate, seconds);
                rates.computeIfAbsent(candidate, first -> new ArrayList<>()).add(rows / seconds);
            }
            Collections.reverse(candidates);
        }
    }
}
