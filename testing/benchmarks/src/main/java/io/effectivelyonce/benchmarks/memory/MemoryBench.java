package io.effectivelyonce.benchmarks.memory;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs an {@link OutageRun} on a worker with the JVM options of Kafka's start script. */
@Command(
        name = "bench memory",
        showDefaultValues = true,
        description = "Measures the heap of a worker with many tasks during an outage of their targets.")
public final class MemoryBench implements Callable<Integer> {
    private static final double MEGABYTE = 1 << 20;

    @Mixin
    private BenchmarkOptions options;

    @Option(names = "--tasks", defaultValue = "50", description = "The number of tasks, a multiple of 5.")
    private int tasks;

    @Option(
            names = "--partitions",
            defaultValue = "40",
            description = "The partitions of the topic that all sinks read.")
    private int partitions;

    @Option(names = "--orders", defaultValue = "10000", description = "The size of the backlog; --quick takes a fifth.")
    private int orders;

    @Option(names = "--heap", defaultValue = "2g", description = "The worker's maximum heap.")
    private String heap;

    private MemoryBench() {}

    /** Runs the command line. */
    public static void main(String[] arguments) {
        BenchmarkOptions.main(new MemoryBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        try (LocalStack stack = LocalStack.in(options.folder())
                .postgres(postgres -> postgres.set("max_connections", 20 + 3 * tasks))
                .kafka()
                .elasticsearch(node -> node.andJvm("-Xmx2g"))
                .connect(worker -> worker.plugin(BundleArchive.in(options.root()))
                        .jvm(
                                "-Xms256m",
                                "-Xmx" + heap,
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:+UseG1GC",
                                "-XX:MaxGCPauseMillis=20",
                                "-XX:InitiatingHeapOccupancyPercent=35"))
                .start()) {
            OutageRun run = new OutageRun(stack, tasks, partitions, options.quick() ? orders / 5 : orders);
            return options.tell(report(run.run()));
        }
    }

    private Report report(OutageRun.Result result) {
        Map<String, List<Double>> megabytes = new LinkedHashMap<>();
        megabytes.put("live heap, no tasks", List.of(result.emptyHeap() / MEGABYTE));
        megabytes.put("live heap, idle tasks", List.of(result.idleHeap() / MEGABYTE));
        megabytes.put("live heap, outage", List.of(result.outageHeap() / MEGABYTE));
        megabytes.put("live heap, afterwards", List.of(result.finalHeap() / MEGABYTE));
        result.counted().forEach((sink, bytes) -> megabytes.put("counted by " + sink, List.of(bytes / MEGABYTE)));
        Report report = new Report("memory", options.quick() ? "quick" : "full", "megabytes", megabytes);
        report.figure("tasks", tasks);
        report.figure("slowestRestSeconds", result.slowestRest().toMillis() / 1000.0);
        report.figure("recoverySeconds", result.recovery().toMillis() / 1000.0);
        report.figure("collectionSeconds", result.collections().toMillis() / 1000.0);
        report.figure("threads", result.threads());
        report.figure("databaseConnections", result.connections());
        return report;
    }
}
