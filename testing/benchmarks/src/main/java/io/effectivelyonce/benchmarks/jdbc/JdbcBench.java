package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.FlameGraph;
import io.effectivelyonce.benchmarks.Report;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Runs all candidates in turn for several rounds, and reports medians and ratios.
 *
 * <p>The candidates {@code -any-order} aim at 0.6 of the commits of {@code -apart}, and at no deadlock with the sink.
 */
@Command(
        name = "bench jdbc",
        description =
                "Compares the JDBC sink with Debezium's, a hand-written consumer and the upper limits, in one run.")
public final class JdbcBench implements Callable<Integer> {
    /**
     * The methods of a task's threads: Connect's thread, which converts the records, and the threads that write them.
     */
    private static final Pattern THREADS = Pattern.compile(".*[.](WorkerSinkTask[.]iteration|BatchWriter[.]run)");

    @Mixin
    private BenchmarkOptions options;

    @Option(
            names = "--database",
            paramLabel = "NAME",
            description = "postgres (default), or mysql with fewer candidates.")
    private String database = "postgres";

    @Spec
    private CommandSpec command;

    @Option(
            names = "--claims",
            paramLabel = "N",
            description =
                    "Number of old claims for the candidates with a filled claims table (default: a million, or 200,000 with --quick).")
    private Long oldClaims;

    @Option(
            names = "--events",
            paramLabel = "N",
            description =
                    "Number of events (default: 200,000, or 50,000 with --quick). A larger number shows the speed over a longer time.")
    private Integer events;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Passes of each worker before the measured rounds (default: 12, or 1 with --quick).")
    private Integer warming;

    @Option(
            names = "--profile",
            description =
                    "Records the worker of ours-insert, and writes a flame graph of the sink's threads next to the report. The worker is slower then.")
    private boolean profile;

    @Option(
            names = "--against-only",
            paramLabel = "PATTERN",
            description =
                    "With --against, the other version runs only the candidates whose names match this regular expression.")
    private Pattern compared = Pattern.compile(".*");

    private Instant warm = Instant.MAX;
    private int runs;

    /** The figures of each round besides the rates, by the title of their table and then by candidate. */
    private final Map<String, Map<String, List<Double>>> tables = new TreeMap<>();

    private JdbcBench() {}

    /**
     * The size of the benchmark.
     *
     * @param warming passes of each worker before the first measured one; after four passes it still needs a quarter
     *     more processor time than later
     */
    record Length(String name, int events, int perEvent, int warming, int rounds, long claims) {
        static final Length FULL = new Length("full", 200_000, 5_000, 12, 5, 1_000_000);
        static final Length QUICK = new Length("quick", 50_000, 1_000, 1, 2, 200_000);

        Length with(int otherEvents) {
            return new Length(name, otherEvents, perEvent, warming, rounds, claims);
        }
    }

    /** Runs the command line. */
    public static void main(String[] arguments) {
        BenchmarkOptions.main(new JdbcBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Length usual = options.quick() ? Length.QUICK : Length.FULL;
        Length length = events == null ? usual : usual.with(events);
        long claims = oldClaims == null ? length.claims() : oldClaims;
        Path recording = options.beside(".jfr");
        List<Candidate> candidates = target().candidates(new Candidates(length, options.root())).stream()
                .filter(each -> takesPart(each.name()))
                .toList();
        int exitCode;
        try (BenchmarkEnvironment environment = BenchmarkEnvironment.start(
                target(),
                options.builds(),
                options.folder(),
                options.quick(),
                candidates.stream().flatMap(each -> each.source().stream()).anyMatch(topic -> topic.partitions() > 1),
                Optional.of(recording).filter(file -> profile))) {
            exitCode = options.tell(report(length, claims, candidates, run(environment, candidates, length, claims)));
        }
        if (profile) {
            FlameGraph.write(recording, warm, THREADS, options.beside(".html"));
        }
        return exitCode;
    }

    private TargetDatabase target() {
        return switch (database) {
            case "postgres" -> new PostgresTarget();
            case "mysql" -> new MySqlTarget();
            default ->
                throw new ParameterException(command.commandLine(), "--database is postgres or mysql, not " + database);
        };
    }

    /** Adds the figure of a round to those of the candidate. */
    private static void add(Map<String, List<Double>> figures, String candidate, double figure) {
        figures.computeIfAbsent(candidate, name -> new ArrayList<>()).add(figure);
    }

    private Map<String, List<Double>> run(
            BenchmarkEnvironment environment, List<Candidate> chosen, Length length, long claims) throws Exception {
        List<Candidate> candidates = new ArrayList<>(chosen);
        FullClaims.fill(
                environment, claims, candidates.stream().map(Candidate::name).toList()::contains);
        candidates.stream()
                .flatMap(each -> each.source().stream())
                .distinct()
                .forEach(topic -> topic.fill(environment));
        warmUp(environment, candidates, warming == null ? length.warming() : warming);
        warm = Instant.now();
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        for (int round = 1; round <= options.number(length.rounds()); round++) {
            // each round starts with another candidate, because the worker's code is faster for later ones
            Collections.rotate(candidates, -1);
            for (Candidate each : candidates) {
                for (Build build : builds(each, round)) {
                    Measurement measured = run(environment, each, build, "round " + round);
                    String name = build.name(each.name());
                    add(rates, name, measured.eventsPerSecond());
                    measured.others()
                            .forEach((title, figure) ->
                                    add(tables.computeIfAbsent(title, first -> new LinkedHashMap<>()), name, figure));
                }
            }
        }
        return rates;
    }

    private List<Build> builds(Candidate candidate, int round) {
        return candidate.usesBuild() && compared.matcher(candidate.name()).matches()
                ? options.builds(round)
                : options.builds().subList(0, 1);
    }

    private boolean takesPart(String candidate) {
        return options.takesPart(candidate, !options.quick() || Candidates.QUICK.contains(candidate));
    }

    /**
     * Runs the same number of passes on each worker, however many candidates share it, because code that has run more
     * often is faster. Only the candidates with the most events take part, because a short pass does little for the JIT
     * compiler.
     */
    private void warmUp(BenchmarkEnvironment environment, List<Candidate> candidates, int passes) throws Exception {
        Map<Optional<String>, List<Candidate>> workers =
                candidates.stream().collect(Collectors.groupingBy(Candidate::worker));
        for (Map.Entry<Optional<String>, List<Candidate>> worker : workers.entrySet()) {
            List<Candidate> longest = withMostEvents(worker.getValue());
            int enough = worker.getKey().isPresent() ? Math.max(passes, longest.size()) : longest.size();
            for (Build build : options.builds()) {
                List<Candidate> turn = withMostEvents(worker.getValue().stream()
                        .filter(each -> builds(each, 0).contains(build))
                        .toList());
                for (int pass = 0; pass < enough && !turn.isEmpty(); pass++) {
                    run(environment, turn.get(pass % turn.size()), build, "warm-up");
                }
            }
        }
    }

    private static List<Candidate> withMostEvents(List<Candidate> candidates) {
        int most = candidates.stream().mapToInt(JdbcBench::events).max().orElse(0);
        return candidates.stream().filter(each -> events(each) == most).toList();
    }

    private static int events(Candidate candidate) {
        return candidate.connector().map(SinkConnector::events).orElse(0);
    }

    private Measurement run(BenchmarkEnvironment environment, Candidate who, Build build, String when)
            throws Exception {
        environment.use(build);
        who.prepare(environment);
        double server = environment.serversTime();
        double worker = environment.workers().seconds();
        Measurement measured = who.measure(environment, ++runs);
        Map<String, Double> others = new TreeMap<>(measured.others());
        others.put("serverSeconds", environment.serversTime() - server);
        others.put("workerSeconds", environment.workers().seconds() - worker);
        System.out.printf("%s %-36s %,10.0f events/s", when, build.name(who.name()), measured.eventsPerSecond());
        others.forEach((title, figure) -> System.out.printf(", %s %.2f", title, figure));
        System.out.println();
        return new Measurement(measured.eventsPerSecond(), others);
    }

    private Report report(Length length, long claims, List<Candidate> candidates, Map<String, List<Double>> rates) {
        Report report = new Report(target().benchmark(), length.name(), rates);
        tables.forEach(report::table);
        for (Candidate each : candidates) {
            each.connector().ifPresent(sink -> report.describe(each.name(), sink.converter(), sink.events()));
        }
        report.figure("events", length.events());
        report.figure("claims", (double) claims);
        Ratios.addTo(report);
        return report;
    }
}
