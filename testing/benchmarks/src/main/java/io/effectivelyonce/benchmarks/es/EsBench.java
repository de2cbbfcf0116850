package io.effectivelyonce.benchmarks.es;

import io.effectivelyonce.benchmarks.BareConsumer;
import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.Report;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs all candidates in turn for several rounds, and reports medians and ratios. */
@Command(name = "bench es", description = "Compares the Elasticsearch sink with two simple loaders in one run.")
public final class EsBench implements Callable<Integer> {
    private static final int BATCH = 2_000;
    private static final int IN_FLIGHT = 5;
    private static final String TOPIC = "products";
    private static final String TOPIC_WITH_DELETES = "changes";
    private static final String WITH_DELETES = "ours, a fifth deletes";
    private static final String WITHOUT_ENTRIES = "ours, deletes without entries";

    @Mixin
    private BenchmarkOptions options;

    @Option(
            names = "--documents",
            paramLabel = "N",
            description = "Number of documents in each pass (default: 200,000, or 50,000 with --quick).")
    private Integer documents;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description =
                    "Passes of the sink before the rounds (default: 16, or 2 with --quick). Half as many passes of prepared requests precede them.")
    private Integer warming;

    private Length length;
    private int runs;

    private EsBench() {}

    /**
     * The size of the benchmark. Node and worker need many passes as a warm-up before the first round, which doesn't
     * count either. Otherwise their JIT compilers would be measured. The JVM compiles the code that Connect runs for
     * each poll after about five thousand polls, in the thirteenth pass, and needs a second and a half for it.
     */
    record Length(String name, int documents, int warmingNode, int warmingWorker, int rounds) {
        static final Length FULL = new Length("full", 200_000, 10, 16, 5);
        static final Length QUICK = new Length("quick", 50_000, 5, 2, 2);
    }

    /** Runs the command line. */
    public static void main(String[] arguments) {
        BenchmarkOptions.main(new EsBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Length usual = options.quick() ? Length.QUICK : Length.FULL;
        length = new Length(
                usual.name(),
                documents == null ? usual.documents() : documents,
                warming == null ? usual.warmingNode() : warming / 2,
                warming == null ? usual.warmingWorker() : warming,
                usual.rounds());
        try (BenchmarkEnvironment environment = BenchmarkEnvironment.start(options.builds(), options.folder())) {
            return options.tell(run(environment));
        }
    }

    private Report run(BenchmarkEnvironment environment) throws Exception {
        environment.stack().kafka().createTopic(TOPIC, 1);
        Products.send(environment.stack().kafka().bootstrapServers(), TOPIC, 1, length.documents());
        environment.stack().kafka().createTopic(TOPIC_WITH_DELETES, 1);
        Products.sendWithDeletes(
                environment.stack().kafka().bootstrapServers(), TOPIC_WITH_DELETES, length.documents());
        PreparedBulks prepared = prepared("prepared", Products.VERSION);
        for (int pass = 1; pass <= length.warmingNode(); pass++) {
            run(environment, prepared, "warming", pass);
        }
        for (int pass = 1; pass <= length.warmingWorker(); pass++) {
            // The entries of deletes run other code in the node and in the worker, which has to be compiled too.
            boolean deletes = pass % 2 == 0 && options.takesPart(WITH_DELETES);
            Candidate sink = deletes ? withDeletes(WITH_DELETES, Map.of()) : ours("ours", empty -> {});
            run(environment, sink, "warming", pass);
        }
        Map<String, List<Throughput>> throughputs = new LinkedHashMap<>();
        for (int round = 0; round <= options.number(length.rounds()); round++) {
            for (Candidate each : candidates(prepared)) {
                if (!options.takesPart(each.name())) {
                    continue;
                }
                Map<String, Throughput> measured =
                        run(environment, each, round == 0 ? "warm-up" : "round " + round, round);
                if (round > 0) {
                    measured.forEach((name, throughput) -> throughputs
                            .computeIfAbsent(name, first -> new ArrayList<>())
                            .add(throughput));
                }
            }
        }
        Report report = report(throughputs);
        report.figure("converterMicrosPerDocument", converter(environment).conversionMicros());
        return report;
    }

    /** Runs the sink once with each build, and any other candidate once. */
    private Map<String, Throughput> run(BenchmarkEnvironment environment, Candidate who, String when, int round)
            throws Exception {
        Map<String, Throughput> measured = new LinkedHashMap<>();
        for (Build build : who instanceof SinkConnector
                ? options.builds(round)
                : options.builds().subList(0, 1)) {
            environment.use(build);
            Throughput throughput = who.run(environment, ++runs);
            print(when, build.name(who.name()), throughput);
            measured.put(build.name(who.name()), throughput);
        }
        return measured;
    }

    private static void print(String when, String who, Throughput throughput) {
        System.out.printf(
                "%s %-32s %,10.0f documents/s, %5.1f µs of the worker and %5.1f µs of the node for each%n",
                when, who, throughput.documentsPerSecond(), throughput.workerMicros(), throughput.serverMicros());
    }

    /** Measures the converter after a first pass as a warm-up. */
    private BareConsumer.Cost converter(BenchmarkEnvironment environment) {
        BareConsumer consumer =
                new BareConsumer(environment.stack().kafka().bootstrapServers(), TOPIC, length.documents(), false);
        consumer.measure();
        return consumer.measure();
    }

    private List<Candidate> candidates(PreparedBulks prepared) {
        PreparedBulks newer = new PreparedBulks(
                "newer", length.documents(), BATCH, IN_FLIGHT, Products.VERSION + 1, number -> number % 2 == 0);
        return List.of(
                prepared,
                new OneAtATime("one request at a time", TOPIC, length.documents(), BATCH),
                ours("ours", empty -> {}),
                ours("ours, redelivered", prepared::write),
                ours("ours, half stale", newer::write),
                withDeletes(WITH_DELETES, Map.of()),
                withDeletes(WITHOUT_ENTRIES, Map.of("accept.risks", "restored-documents")));
    }

    private PreparedBulks prepared(String name, long version) {
        return new PreparedBulks(name, length.documents(), BATCH, IN_FLIGHT, version, number -> true);
    }

    private SinkConnector ours(String name, SinkConnector.Before before) {
        Map<String, String> config = new HashMap<>();
        config.put("connector.class", "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector");
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("topics", TOPIC);
        config.put("tasks.max", "1");
        config.put("key.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("header.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("value.converter", "io.effectivelyonce.sink.json.ExactJsonConverter");
        config.put("value.converter.schemas.enable", "false");
        config.put("index.name.format", BenchmarkEnvironment.INDEX);
        config.put("version.from", "header.version");
        return new SinkConnector(name, length.documents(), config, before);
    }

    private SinkConnector withDeletes(String name, Map<String, String> further) {
        SinkConnector sink = ours(name, empty -> {});
        sink.config().putAll(further);
        sink.config().putAll(Map.of("topics", TOPIC_WITH_DELETES, "behavior.on.null.values", "delete"));
        return sink;
    }

    private Report report(Map<String, List<Throughput>> throughputs) {
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        throughputs.forEach((name, all) ->
                rates.put(name, all.stream().map(Throughput::documentsPerSecond).toList()));
        Report report = new Report("es", length.name(), rates);
        report.ratio("vs_prepared", "ours", "prepared");
        report.ratio("vs_one_in_flight", "ours", "one request at a time");
        report.ratio("redelivery_vs_first", "ours, redelivered", "ours");
        report.ratio("half_stale_vs_first", "ours, half stale", "ours");
        report.ratio("deletes_vs_first", WITH_DELETES, "ours");
        report.ratio("deletes_vs_without_entries", WITH_DELETES, WITHOUT_ENTRIES);
        figure(report, "workerMicrosPerDocument", throughputs.get("ours"), Throughput::workerMicros);
        figure(report, "serverMicrosPerDocument", throughputs.get("ours"), Throughput::serverMicros);
        figure(report, "serverMicrosPerPreparedDocument", throughputs.get("prepared"), Throughput::serverMicros);
        return report;
    }

    private static void figure(
            Report report, String name, List<Throughput> throughputs, ToDoubleFunction<Throughput> cost) {
        if (throughputs != null) {
            report.figure(name, throughputs.stream().mapToDouble(cost).average().orElseThrow());
        }
    }
}
