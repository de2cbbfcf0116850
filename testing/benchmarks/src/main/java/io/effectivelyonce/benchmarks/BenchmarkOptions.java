package io.effectivelyonce.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command-line options that all benchmarks with several candidates share, and the output of their reports. */
public final class BenchmarkOptions {
    @Parameters(paramLabel = "FILE", description = "The file for the report in JSON.")
    private Path file;

    @Option(names = "--quick", description = "A short run for a first impression. Its numbers are not reliable.")
    private boolean quick;

    @Option(names = "--rounds", paramLabel = "N", description = "The number of measured rounds.")
    private Integer rounds;

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            description = "Runs only the candidates whose names match this regular expression.")
    private Pattern only;

    @Option(
            names = "--against",
            paramLabel = "ZIP",
            description =
                    "In jdbc, es, http, smtp and source, also measures this archive of another version, in turns with the checkout's.")
    private Path against;

    @Option(
            names = "--check",
            description = "Fails if a ratio is less than half of the value in testing/benchmarks/recorded.")
    private boolean check;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads the annotation, not the field
    private boolean help;

    /** Runs a benchmark that has these options as a mixin, and ends the JVM with its exit code. */
    public static void main(Object benchmark, String[] arguments) {
        // The user's options follow those of bin/bench all, and replace them.
        System.exit(
                new CommandLine(benchmark).setOverwrittenOptionsAllowed(true).execute(arguments));
    }

    /** Whether the short form of the benchmark was chosen. */
    public boolean quick() {
        return quick;
    }

    /** The number of measured rounds. */
    public int number(int usual) {
        return rounds == null ? usual : rounds;
    }

    /** Whether a candidate is to run. */
    public boolean takesPart(String candidate) {
        return takesPart(candidate, true);
    }

    /**
     * Whether a candidate is to run.
     *
     * @param usually whether it runs without --only
     */
    public boolean takesPart(String candidate, boolean usually) {
        return only == null ? usually : only.matcher(candidate).matches();
    }

    /** The checkout. */
    public Path root() {
        return Path.of(System.getProperty("project.root"));
    }

    /** The builds to measure, the checkout's first. */
    public List<Build> builds() {
        Build own = new Build(0, BundleArchive.in(root()));
        return against == null ? List.of(own) : List.of(own, new Build(1, against.toAbsolutePath()));
    }

    /** The builds in the order of a round. The order alternates, so that no build always follows the same candidate. */
    public List<Build> builds(int round) {
        List<Build> builds = new ArrayList<>(builds());
        Collections.rotate(builds, round);
        return builds;
    }

    /** A file in the folder of the report, with the same name but another extension. */
    public Path beside(String ending) {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("[.][^.]*$", "") + ending);
    }

    /** A new folder for the servers. */
    public Path folder() throws IOException {
        Path parent = Files.createDirectories(file.toAbsolutePath().getParent());
        return Files.createTempDirectory(parent, "servers-");
    }

    /**
     * Writes and prints the report, and returns the exit code. It is 1 if --check was given and a ratio has collapsed.
     */
    public int tell(Report report) throws IOException {
        report.write(file);
        report.print();
        if (!check) {
            return CommandLine.ExitCode.OK;
        }
        List<String> collapsed = Baseline.of(root(), report).collapsed(report.ratios());
        collapsed.forEach(each -> System.err.println("Collapsed: " + each));
        return collapsed.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
}
