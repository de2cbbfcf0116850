package io.effectivelyonce.benchmarks.smt;

import io.debezium.transforms.outbox.EventRouter;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.benchmarks.smt.RoutingBenchmark.Router;
import io.effectivelyonce.benchmarks.smt.RoutingBenchmark.Work;
import io.effectivelyonce.outbox.OutboxEventRouter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs {@link RoutingBenchmark} with both transforms in turn for several rounds, each time in a new JVM. Then it
 * measures the transform's share of a source task's processor time.
 */
public final class SmtBench {
    private static final String ALLOCATED = "gc.alloc.rate.norm";

    private final Map<String, List<Double>> nanoseconds = new LinkedHashMap<>();
    private final Map<String, List<Double>> bytes = new LinkedHashMap<>();

    SmtBench() {}

    /** The size of the benchmark. */
    record Length(String name, int rounds, int forks, int warmUps, int measurements, TimeValue time, int rows) {
        static final Length FULL = new Length("full", 3, 1, 4, 2, TimeValue.milliseconds(600), 300_000);
        static final Length QUICK = new Length("quick", 2, 1, 3, 2, TimeValue.milliseconds(500), 100_000);
        /** Runs in the same JVM, only to test that everything works. */
        static final Length SMOKE = new Length("smoke", 1, 0, 0, 1, TimeValue.milliseconds(20), 0);
    }

    /** Takes the file for the report, and {@code --quick} for a short run, whose numbers are not reliable. */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[0]).toAbsolutePath();
        Length length = List.of(arguments).contains("--quick") ? Length.QUICK : Length.FULL;
        Files.createDirectories(file.getParent());
        Report report = new SmtBench().run(length);
        Path root = Path.of(System.getProperty("project.root"));
        Path folder = Files.createTempDirectory(file.getParent(), "smt-");
        report.ratio(
                "share_of_source_task",
                SourceTask.share(root, folder.resolve("ours"), OutboxEventRouter.class, length.rows()));
        report.ratio(
                "share_of_source_task_eventrouter",
                SourceTask.share(root, folder.resolve("eventrouter"), EventRouter.class, length.rows()));
        report.write(file);
        report.print();
    }

    /**
     * Runs the benchmark. The ratios compare the cost of a record with EventRouter's, and end with the name of the work
     * if it isn't plain.
     */
    Report run(Length length) throws RunnerException {
        for (int round = 1; round <= length.rounds(); round++) {
            for (Work work : Work.values()) {
                for (Router router : Router.values()) {
                    measure(round, work, router, length);
                }
            }
        }
        Report report = new Report("smt", length.name(), "nanosecondsPerRecord", nanoseconds);
        report.table("bytesPerRecord", bytes);
        for (Work work : Work.values()) {
            String suffix = work == Work.PLAIN ? "" : "_" + work.name().toLowerCase(Locale.ROOT);
            report.ratio("time_vs_eventrouter" + suffix, share(nanoseconds, work));
            report.ratio("alloc_vs_eventrouter" + suffix, share(bytes, work));
        }
        return report;
    }

    private void measure(int round, Work work, Router router, Length length) throws RunnerException {
        RunResult result = new Runner(new OptionsBuilder()
                        .include(RoutingBenchmark.class.getName())
                        .param("work", work.name())
                        .param("router", router.name())
                        .forks(length.forks())
                        .warmupIterations(length.warmUps())
                        .warmupTime(length.time())
                        .measurementIterations(length.measurements())
                        .measurementTime(length.time())
                        .shouldFailOnError(true)
                        .addProfiler(GCProfiler.class)
                        .verbosity(VerboseMode.SILENT)
                        .build())
                .runSingle();
        double time = result.getPrimaryResult().getScore();
        double allocated = result.getSecondaryResults().get(ALLOCATED).getScore();
        String name = name(work, router);
        System.out.printf("round %d %-26s %,8.0f ns %,8.0f bytes%n", round, name, time, allocated);
        nanoseconds.computeIfAbsent(name, any -> new ArrayList<>()).add(time);
        bytes.computeIfAbsent(name, any -> new ArrayList<>()).add(allocated);
    }

    private static String name(Work work, Router router) {
        return (work + " " + router).toLowerCase(Locale.ROOT);
    }

    private static double share(Map<String, List<Double>> measured, Work work) {
        return Report.ratio(measured.get(name(work, Router.OURS)), measured.get(name(work, Router.EVENT_ROUTER)));
    }
}
