package io.effectivelyonce.benchmarks.http;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.Mails;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Compares the sink, with and without its delivery table, with a simple loop. The receiver answers immediately or with
 * a delay.
 */
@Command(
        name = "bench http",
        description = "Compares the HTTP sink with a simple loop over the JDK's HTTP client, in one run.")
public final class HttpBench implements Callable<Integer> {
    /** The default of max.in.flight.requests. */
    private static final int IN_FLIGHT = 16;

    private static final String TOPIC = "mails";
    private static final String BARE = "bare loop, ";
    private static final String OURS = "ours, ";
    private static final String TABLE = "ours with table, ";
    private static final String KEYS_AND_TABLE = "ours with keys and table, ";

    @Mixin
    private BenchmarkOptions rounds;

    private HttpBench() {}

    /**
     * The delay of the receiver's responses.
     *
     * @param requests the number of requests to measure
     */
    private record Receiving(int millis, int requests) {
        String name() {
            return millis + " ms";
        }

        Duration delay() {
            return Duration.ofMillis(millis);
        }
    }

    /** Runs the command line. */
    public static void main(String[] arguments) {
        BenchmarkOptions.main(new HttpBench(), arguments);
    }

    private List<Receiving> kinds() {
        return rounds.quick()
                ? List.of(new Receiving(0, 20_000), new Receiving(5, 8_000), new Receiving(50, 800))
                : List.of(new Receiving(0, 60_000), new Receiving(5, 20_000), new Receiving(50, 3_200));
    }

    @Override
    public Integer call() throws Exception {
        LocalStackBuilder plan = LocalStack.in(rounds.folder()).postgres().kafka(kafka -> kafka.jvm("-Xmx1g"));
        rounds.builds().forEach(build -> plan.connect(worker -> build.install(worker.jvm("-Xms1g", "-Xmx1g"), "http")));
        try (LocalStack stack = plan.start();
                Receiver receiver = new Receiver()) {
            return rounds.tell(run(stack, receiver));
        }
    }

    private Report run(LocalStack stack, Receiver receiver) throws Exception {
        int most = kinds().stream().mapToInt(Receiving::requests).max().orElseThrow();
        stack.kafka().createTopic(TOPIC, 1);
        Mails.send(stack.kafka().bootstrapServers(), TOPIC, most);
        BareLoop loop = new BareLoop(receiver, IN_FLIGHT);
        SinkConnector sink = new SinkConnector(stack, receiver, TOPIC);
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        for (int round = 0; round <= rounds.number(rounds.quick() ? 2 : 5); round++) {
            for (Receiving kind : kinds()) {
                if (rounds.takesPart(BARE + kind.name())) {
                    note(rates, round, BARE + kind.name(), loop.run(kind.delay(), kind.requests()));
                }
                for (String form : List.of(OURS, TABLE, KEYS_AND_TABLE)) {
                    if (!rounds.takesPart(form + kind.name())) {
                        continue;
                    }
                    for (Build build : rounds.builds(round)) {
                        double rate = sink.run(
                                build, kind.delay(), kind.requests(), form.equals(KEYS_AND_TABLE), !form.equals(OURS));
                        note(rates, round, build.name(form + kind.name()), rate);
                    }
                }
            }
        }
        Report report = new Report("http", rounds.quick() ? "quick" : "full", rates);
        for (Receiving kind : kinds()) {
            report.ratio("vs_bare_" + kind.millis() + "ms", OURS + kind.name(), BARE + kind.name());
            report.ratio("table_vs_none_" + kind.millis() + "ms", TABLE + kind.name(), OURS + kind.name());
            report.ratio(
                    "keys_and_table_vs_none_" + kind.millis() + "ms", KEYS_AND_TABLE + kind.name(), OURS + kind.name());
            report.ratio(
                    "keys_and_table_vs_bare_" + kind.millis() + "ms", KEYS_AND_TABLE + kind.name(), BARE + kind.name());
        }
        return report;
    }

    /** Adds a candidate's rate. The first round is only a warm-up and doesn't count. */
    private static void note(Map<String, List<Double>> rates, int round, String name, double rate) {
        System.out.printf("%s %-40s %,10.0f requests/s%n", round == 0 ? "warm-up" : "round " + round, name, rate);
        if (round > 0) {
            rates.computeIfAbsent(name, one -> new ArrayList<>()).add(rate);
        }
    }
}
