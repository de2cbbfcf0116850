package io.effectivelyonce.benchmarks.workers;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the longest time from an order's payment to its invoice, while one of two sample workers leaves. */
@Command(
        name = "bench workers",
        description = "Measures how long events wait when one of two sample workers is restarted or killed.")
public final class WorkersBench implements Callable<Integer> {
    /** After each of these faults the worker is started again at once, as Kubernetes or systemd would do. */
    private enum Fault {
        /** Each worker in turn, so that the leader and both sources are among those that leave. */
        RESTART,
        KILL,
        KILL_IN_TRANSACTION;

        String title() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Mixin
    private BenchmarkOptions options;

    private WorkersBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new WorkersBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Map<String, List<Double>> delays = new LinkedHashMap<>();
        Map<String, List<Double>> loads = new LinkedHashMap<>();
        System.out.println("starting two workers");
        try (TwoWorkers pipeline = new TwoWorkers(options.root(), options.folder())) {
            pipeline.start();
            for (int round = 1; round <= options.number(1); round++) {
                for (Fault fault : Fault.values()) {
                    if (options.takesPart(fault.title())) {
                        double seconds = maxDelay(pipeline, fault);
                        double load =
                                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
                        System.out.printf(
                                "round %d, %s: %.0f s, at a load of %.1f%n", round, fault.title(), seconds, load);
                        delays.computeIfAbsent(fault.title(), title -> new ArrayList<>())
                                .add(seconds);
                        loads.computeIfAbsent(fault.title(), title -> new ArrayList<>())
                                .add(load);
                    }
                }
            }
        }
        Report report = new Report("workers", "full", "maxDelaySeconds", delays);
        report.table("loadAverage", loads);
        return options.tell(report);
    }

    private static double maxDelay(TwoWorkers pipeline, Fault fault) throws Exception {
        Instant began = Instant.now();
        switch (fault) {
            case RESTART -> {
                for (ConnectWorker worker : pipeline.workers()) {
                    worker.stop();
                    pipeline.bringBack(worker);
                }
            }
            case KILL -> {
                ConnectWorker worker = pipeline.workerOf(TwoWorkers.POLLING);
                worker.kill();
                pipeline.bringBack(worker);
            }
            case KILL_IN_TRANSACTION -> pipeline.bringBack(pipeline.killInTransaction(TwoWorkers.DEBEZIUM));
        }
        return pipeline.maxDelaySince(began);
    }
}
