package io.effectivelyonce.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** The results of a benchmark: the median and range of each candidate, and ratios within the run. */
public final class Report {
    private static final String BENCHMARK = "benchmark";
    private static final String RATES = "eventsPerSecond";
    private static final String RATIOS = "ratios";

    /** Numbers from here on are shown without decimals. */
    private static final double LARGE = 100;

    private final ObjectNode report = new ObjectMapper().createObjectNode();
    private final Map<String, List<Double>> rounds;
    private final List<String> tables = new ArrayList<>();
    private final Map<String, Double> figures = new LinkedHashMap<>();

    /** @param rates the events per second of each round, by candidate */
    public Report(String benchmark, String length, Map<String, List<Double>> rates) {
        this(benchmark, length, RATES, rates);
    }

    /** @param measure the name of the measured quantity */
    public Report(String benchmark, String length, String measure, Map<String, List<Double>> measured) {
        report.put(BENCHMARK, benchmark);
        report.put("length", length);
        report.put("at", Instant.now().toString());
        report.put("processors", Runtime.getRuntime().availableProcessors());
        rounds = Map.copyOf(measured);
        table(measure, measured);
        report.putObject(RATIOS);
    }

    /** The benchmark's name. */
    public String benchmark() {
        return report.path(BENCHMARK).asText();
    }

    /** Adds a table with the measurements of each round, by candidate. */
    public void table(String title, Map<String, List<Double>> measured) {
        tables.add(title);
        ObjectNode results = report.putObject(title);
        measured.forEach((name, all) -> {
            double[] sorted = sorted(all);
            results.putObject(name)
                    .put("median", median(sorted))
                    .put("min", sorted[0])
                    .put("max", sorted[sorted.length - 1]);
        });
    }

    /** Adds to a candidate's row which converter it has, and how many events a round. */
    public void describe(String candidate, String converter, int events) {
        report.withObject("/" + RATES + "/" + candidate)
                .put("converter", converter)
                .put("events", events);
    }

    private static double[] sorted(List<Double> all) {
        return all.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    }

    /**
     * The ratio between two candidates, which is the median of the ratios of each round. If a shared machine is slower
     * for a while, this affects both candidates of a round.
     */
    public static double ratio(List<Double> one, List<Double> other) {
        return median(IntStream.range(0, one.size())
                .mapToDouble(round -> one.get(round) / other.get(round))
                .sorted()
                .toArray());
    }

    public static double median(List<Double> all) {
        return median(sorted(all));
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** The median of a candidate; empty if it hasn't run. */
    public OptionalDouble measured(String name) {
        return rounds.containsKey(name) ? OptionalDouble.of(median(sorted(rounds.get(name)))) : OptionalDouble.empty();
    }

    /** The ratios that were added, by name. */
    public JsonNode ratios() {
        return report.path(RATIOS);
    }

    /** Adds a ratio. */
    public void ratio(String name, double value) {
        report.withObject("/" + RATIOS).put(name, value);
    }

    /** Adds the ratio between two candidates, if both have run, and the same ratio of the other build. */
    public void ratio(String name, String one, String other) {
        if (rounds.containsKey(one) && rounds.containsKey(other)) {
            ratio(name, ratio(rounds.get(one), rounds.get(other)));
            if (rounds.containsKey(one + Build.OTHER)) {
                // both builds are compared with the same runs of a peer
                List<Double> divisor = rounds.getOrDefault(other + Build.OTHER, rounds.get(other));
                ratio(name + Build.OTHER, ratio(rounds.get(one + Build.OTHER), divisor));
            }
        }
    }

    /** Adds another figure. */
    public void figure(String name, double value) {
        report.put(name, value);
        figures.put(name, value);
    }

    /** Writes the report as JSON. */
    public void write(Path file) throws IOException {
        new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(file.toFile(), report);
    }

    /** Prints the report as tables. */
    public void print() {
        tables.forEach(this::print);
        System.out.println();
        report.path(RATIOS)
                .properties()
                .forEach(row -> System.out.printf(
                        "%-40s %12.2f%n", row.getKey(), row.getValue().asDouble()));
        figures.forEach((name, value) -> System.out.printf("%-40s %,12.2f%n", name, value));
    }

    private void print(String table) {
        System.out.printf("%n%-40s %12s %12s %12s%n", table, "median", "min", "max");
        report.path(table)
                .properties()
                .forEach(row -> System.out.printf(
                        "%-40s %12s %12s %12s  %s%n",
                        row.getKey(),
                        shown(row.getValue().path("median")),
                        shown(row.getValue().path("min")),
                        shown(row.getValue().path("max")),
                        row.getValue().path("converter").asText()));
    }

    private static String shown(JsonNode number) {
        return String.format(number.asDouble() < LARGE ? "%,.2f" : "%,.0f", number.asDouble());
    }
}
