package io.effectivelyonce.benchmarks.smtp;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares the sink with a simple loop on as many connections, on a server that delays its replies. */
@Command(name = "bench smtp", description = "Compares the SMTP sink with a simple loop over Angus Mail, in one run.")
public final class SmtpBench implements Callable<Integer> {
    /** The sink's default number of connections. */
    private static final int CONNECTIONS = 4;

    private static final int WARM_UP_MAILS = 20_000;
    private static final List<Latency> MEASURED = List.of(Latency.AT_DOT, Latency.AT_EACH_REPLY);
    private static final String BARE = "bare loop, ";
    private static final String OURS = "ours, ";

    @Mixin
    private BenchmarkOptions options;

    private SmtpBench() {}

    /** Runs the command line. */
    public static void main(String[] arguments) {
        BenchmarkOptions.main(new SmtpBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        LocalStackBuilder plan = LocalStack.in(options.folder()).postgres().kafka(kafka -> kafka.jvm("-Xmx1g"));
        options.builds()
                .forEach(build -> plan.connect(worker -> build.install(worker.jvm("-Xms1g", "-Xmx1g"), "smtp")));
        try (LocalStack stack = plan.start()) {
            return options.tell(measure(new BareLoop(CONNECTIONS), new SinkConnector(stack)));
        }
    }

    private Report measure(BareLoop loop, SinkConnector sink) throws Exception {
        int warmUp = options.quick() ? WARM_UP_MAILS / 4 : WARM_UP_MAILS;
        print("warm-up", BARE + Latency.NONE.title(), loop.run(Latency.NONE, warmUp));
        for (Build build : options.builds()) {
            print("warm-up", build.name(OURS + Latency.NONE.title()), sink.run(build, Latency.NONE, warmUp));
        }
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        for (int round = 1; round <= options.number(options.quick() ? 1 : 3); round++) {
            for (Latency latency : MEASURED) {
                // Either number takes the loop about four seconds.
                int mails = latency == Latency.AT_DOT ? 3_000 : 800;
                if (options.takesPart(BARE + latency.title())) {
                    note(rates, round, BARE + latency.title(), loop.run(latency, mails));
                }
                if (options.takesPart(OURS + latency.title())) {
                    for (Build build : options.builds(round)) {
                        note(rates, round, build.name(OURS + latency.title()), sink.run(build, latency, mails));
                    }
                }
            }
        }
        Report report = new Report("smtp", options.quick() ? "quick" : "full", rates);
        for (Latency latency : MEASURED) {
            String name = "vs_bare_" + latency.name().toLowerCase(Locale.ROOT);
            report.ratio(name, OURS + latency.title(), BARE + latency.title());
        }
        return report;
    }

    private static void note(Map<String, List<Double>> rates, int round, String name, double rate) {
        print("round " + round, name, rate);
        rates.computeIfAbsent(name, any -> new ArrayList<>()).add(rate);
    }

    private static void print(String round, String name, double rate) {
        System.out.printf("%s %-40s %,10.0f mails/s%n", round, name, rate);
    }
}
