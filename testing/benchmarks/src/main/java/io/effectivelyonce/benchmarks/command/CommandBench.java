package io.effectivelyonce.benchmarks.command;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Measures the command from the start of its process to the end, in a heap of 256 MB, and fails if it misses a limit.
 */
@Command(
        name = "bench command",
        description = "Measures four short commands with five connectors, and trace and verify in a million records.")
public final class CommandBench implements Callable<Integer> {
    private static final Map<String, Integer> MAX_SECONDS = Map.of(
            "status", 3, "trace-key", 15, "trace-id", 15, "trace-id-in-value", 15, "verify", 60, "verify-rows", 120);
    /** The heap is seen only at full collections, and so differs by this much between equal runs. */
    private static final int NOISE_MB = 12;

    private static final int SILENT_SECONDS = 20;
    private static final String TENTH = "-tenth";
    private static final String WITHOUT_ARCHIVE = "-without-archive";

    /** A command whose time is mostly Java's start. */
    private record ShortCommand(String name, String line, String expected) {}

    private static final List<ShortCommand> SHORT_COMMANDS = List.of(
            new ShortCommand("status", "status", "idle"),
            new ShortCommand("trace", "trace --key first", "applied"),
            new ShortCommand("preview", "preview sink-business", "accepted"),
            new ShortCommand("dead-letters", "dead-letters list", "open: 0"));
    private static final List<String> LONG_COMMANDS =
            List.of("verify", "verify-rows", "trace-key", "trace-id", "trace-id-in-value");

    @Mixin
    private BenchmarkOptions options;

    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
    private final Map<String, List<Double>> liveHeap = new LinkedHashMap<>();
    private final List<String> misses = new ArrayList<>();

    private CommandBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new CommandBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        try (SamplePipeline pipeline = new SamplePipeline(options.root(), options.folder())) {
            pipeline.start();
            measureShortCommands(pipeline);
            if (LONG_COMMANDS.stream().anyMatch(options::takesPart)) {
                measureLongCommands(pipeline);
            }
        }
        Report report = new Report("command", options.quick() ? "quick" : "full", "seconds", seconds);
        report.table("liveHeapMegabytes", liveHeap);
        for (ShortCommand command : SHORT_COMMANDS) {
            report.ratio(command.name() + "_vs_without_archive", command.name(), command.name() + WITHOUT_ARCHIVE);
        }
        findMisses(report);
        int exitCode = options.tell(report);
        misses.forEach(miss -> System.err.println("Missed: " + miss));
        return misses.isEmpty() ? exitCode : 1;
    }

    private void measureShortCommands(SamplePipeline pipeline) throws Exception {
        pipeline.ask("--version"); // makes the archive, if the pipeline's start has not
        for (int round = 0; round < options.number(5); round++) {
            for (ShortCommand command : SHORT_COMMANDS) {
                String[] words = command.line().split(" ", -1);
                measure(command.name(), command.expected(), () -> pipeline.ask(words));
                measure(command.name() + WITHOUT_ARCHIVE, command.expected(), () -> pipeline.askWithoutArchive(words));
            }
        }
    }

    private void measureLongCommands(SamplePipeline pipeline) throws Exception {
        int size = options.quick() ? 100_000 : 1_000_000;
        verify(pipeline, size / 10, TENTH);
        verify(pipeline, size, "");
        String id = SamplePipeline.TRACED_ID;
        for (int round = 0; round < options.number(1); round++) {
            measure("trace-key", id, () -> pipeline.ask("trace", "--key", SamplePipeline.TRACED_KEY));
            measure("trace-id", id, () -> pipeline.ask("trace", "--id", id));
            measure("trace-id-in-value", id, () -> pipeline.ask("trace", pipeline.sinkWithIdsInValues(), "--id", id));
        }
    }

    private void verify(SamplePipeline pipeline, int size, String suffix) throws Exception {
        pipeline.applyOrdersUpTo(size);
        pipeline.copyOrdersUpTo(size);
        // the topic also has the order with which the pipeline started
        String applied = "sink-business +%1$d +%1$d ".formatted(size + 1);
        String equal = "orders +%1$d +%1$d ".formatted(size);
        for (int round = 0; round < options.number(1); round++) {
            measure("verify" + suffix, applied, () -> pipeline.askAndWatchHeap("verify", "sink-business"));
            measure(
                    "verify-rows" + suffix,
                    equal,
                    () -> pipeline.askAndWatchHeap(
                            "verify",
                            pipeline.sample("sink-tables.json").toString(),
                            pipeline.sample("source-tables.json").toString(),
                            "--rows"));
        }
    }

    private void measure(String name, String expected, Callable<SamplePipeline.Answer> command) throws Exception {
        if (!options.takesPart(name.replace(TENTH, ""))) {
            return;
        }
        long began = System.nanoTime();
        SamplePipeline.Answer answer = command.call();
        double took = (System.nanoTime() - began) / 1e9;
        if (answer.exitCode() != 0
                || !Pattern.compile(expected).matcher(answer.text()).find()) {
            throw new IllegalStateException(name + " has given a wrong answer: " + answer);
        }
        if (took > SILENT_SECONDS
                && !options.quick()
                && !Pattern.compile(": \\d+ of \\d+").matcher(answer.text()).find()) {
            misses.add(name + " has shown no progress");
        }
        System.out.printf("%s: %.2f s%n", name, took);
        seconds.computeIfAbsent(name, absent -> new ArrayList<>()).add(took);
        answer.liveMegabytes()
                .ifPresent(live -> liveHeap.computeIfAbsent(name, absent -> new ArrayList<>())
                        .add(live));
    }

    private void findMisses(Report report) {
        MAX_SECONDS.forEach((name, most) -> {
            if (report.measured(name).orElse(0) > most) {
                misses.add(name + " has taken more than " + most + " s");
            }
        });
        for (String name : List.of("verify", "verify-rows")) {
            // a quick run's tenth doesn't fill the buffers
            if (options.takesPart(name)
                    && !options.quick()
                    && Collections.max(liveHeap.get(name)) > Collections.max(liveHeap.get(name + TENTH)) + NOISE_MB) {
                misses.add(name + " needs more memory for ten times as many");
            }
        }
    }
}
