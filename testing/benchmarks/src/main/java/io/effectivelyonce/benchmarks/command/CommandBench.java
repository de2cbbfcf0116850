package io.effectivelyonce.benchmarks.command;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the command from the start of its process to the end. */
@Command(
        name = "bench command",
        description = "Measures status with five connectors, and trace and verify in a million records.")
public final class CommandBench implements Callable<Integer> {
    @Mixin
    private BenchmarkOptions options;

    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();

    private CommandBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new CommandBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        try (SamplePipeline pipeline = new SamplePipeline(options.root(), options.folder())) {
            pipeline.start();
            for (int round = 0; round < options.number(7); round++) {
                measure(pipeline, "status", "idle", "status");
            }
            String id = pipeline.addOrders(options.quick() ? 100_000 : 1_000_000);
            for (int round = 0; round < options.number(3); round++) {
                measure(pipeline, "trace-key", id, "trace", "--key", SamplePipeline.TRACED_KEY);
                measure(pipeline, "trace-id", id, "trace", "--id", id);
                measure(pipeline, "trace-id-in-value", id, "trace", pipeline.sinkWithIdsInValues(), "--id", id);
                measure(pipeline, "verify", "Everything is accounted for", "verify", "sink-business");
            }
            if (options.takesPart("verify-rows")) {
                String sink = pipeline.copyOrders(options.quick() ? 100_000 : 1_000_000);
                for (int round = 0; round < options.number(3); round++) {
                    measure(
                            pipeline,
                            "verify-rows",
                            "equals its source",
                            "verify",
                            sink,
                            pipeline.sourceOfTables(),
                            "--rows");
                }
            }
        }
        return options.tell(new Report("command", options.quick() ? "quick" : "full", "seconds", seconds));
    }

    private void measure(SamplePipeline pipeline, String name, String expected, String... arguments) throws Exception {
        if (options.takesPart(name)) {
            long began = System.nanoTime();
            SamplePipeline.Answer answer = pipeline.ask(arguments);
            double took = (System.nanoTime() - began) / 1e9;
            if (answer.exitCode() != 0 || !answer.text().contains(expected)) {
                throw new IllegalStateException(name + " has given a wrong answer: " + answer);
            }
            System.out.printf("%s: %.2f s%n", name, took);
            seconds.computeIfAbsent(name, absent -> new ArrayList<>()).add(took);
        }
    }
}
