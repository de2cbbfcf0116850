package io.effectivelyonce.benchmarks.latency;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the samples of outbox-source and of Debezium on one worker with exactly-once support. */
@Command(
        name = "bench source",
        description =
                "Measures outbox-source beside Debezium: a backlog, also with a status column, the delay, and a table of marked rows.")
public final class SourceBench implements Callable<Integer> {
    /** The table is unlogged and gets its indexes last, because loading would otherwise take minutes. */
    private static final String HISTORY = """
            create unlogged table outbox with (autovacuum_enabled = off) as
            select generate_series(1, %d::bigint) as id, 'order' as aggregatetype, '' as aggregateid, '' as type, 1 as version,
              '{}'::jsonb as payload, 0::bigint as seq, now() as published_at;
            create sequence numbers start 100000000;
            alter table outbox add primary key (id), alter id set default nextval('numbers'), alter seq set default nextval('numbers');
            create index on outbox (seq) where published_at is null;
            analyze outbox""";

    /** The sample's table with a status and a time beside it, as half of all outboxes have. */
    private static final String STATUS = """
            create type progress as enum ('pending', 'sent', 'failed');
            alter table outbox add status progress not null default 'pending';
            drop index outbox_seq_idx;
            create index on outbox (seq) where published_at is null and status = 'pending'""";

    private static final Map<String, String> STATUS_OPTIONS =
            Map.of("pending.condition", "status = 'pending'", "published.assignments", "status = 'sent'");

    /** Debezium's rate rises for this many rounds, so counting them would favour outbox-source. */
    private static final int WARM_UP_ROUNDS = 4;

    @Mixin
    private BenchmarkOptions options;

    private SourceBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new SourceBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        LocalStackBuilder plan = LocalStack.in(options.folder()).postgres().kafka(kafka -> kafka.jvm("-Xmx1g"));
        for (Build build : options.builds()) {
            plan.connect(worker -> build.install(
                    worker.jvm("-Xms1g", "-Xmx1g")
                            .properties(sample("worker.properties"))
                            .properties(sample("worker-transactions.properties"))
                            .debeziumPostgres(),
                    "source"));
        }
        try (LocalStack stack = plan.start()) {
            return options.tell(measure(stack));
        }
    }

    private Report measure(LocalStack stack) throws Exception {
        String shop = Files.readString(sample("sql/shop.sql"));
        String polled = shop + Files.readString(sample("polling/outbox.sql"));
        Build own = options.builds().get(0);
        List<MeasuredSource> sources = new ArrayList<>(List.of(source(stack, own, "debezium", shop)));
        for (Build build : options.builds()) {
            sources.add(source(stack, build, "polling", polled));
            sources.add(source(stack, build, "polling_status", polled + STATUS));
        }
        Report report = new Report("source", options.quick() ? "quick" : "full", drainRates(sources));
        report.ratio("drain_vs_debezium", "polling", "debezium");
        report.ratio("drain_status_vs_debezium", "polling_status", "debezium");
        if (!options.takesPart("delay")) {
            return report;
        }

        Map<String, List<Double>> delays = delays(sources.subList(0, 2));
        int marked = options.quick() ? 200_000 : 10_000_000;
        MeasuredSource empty = source(stack, own, "marked_0", HISTORY.formatted(0));
        MeasuredSource full = source(stack, own, "marked_" + marked, HISTORY.formatted(marked));
        delays.putAll(delays(List.of(empty, full)));
        full.dropOutbox();
        report.table("medianDelayMs", delays);
        report.ratio("delay_vs_debezium", Report.ratio(delays.get("polling"), delays.get("debezium")));
        report.ratio("delay_marked_vs_empty", Report.ratio(delays.get("marked_" + marked), delays.get("marked_0")));
        return report;
    }

    /** The sources take turns, so that a slow phase of the machine meets both. */
    private Map<String, List<Double>> delays(List<MeasuredSource> sources) throws Exception {
        Map<String, List<Double>> delays = new LinkedHashMap<>();
        for (int round = 1; round <= rounds(); round++) {
            for (MeasuredSource source : sources) {
                double delay = source.delay(options.quick() ? 2 : 4);
                System.out.printf("round %d, %s: %.1f ms%n", round, source.candidate(), delay);
                delays.computeIfAbsent(source.candidate(), name -> new ArrayList<>())
                        .add(delay);
            }
        }
        return delays;
    }

    private int rounds() {
        return options.number(options.quick() ? 1 : 3);
    }

    private Map<String, List<Double>> drainRates(List<MeasuredSource> sources) throws Exception {
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        int warmUp = options.quick() ? 1 : WARM_UP_ROUNDS;
        for (int round = 1 - warmUp; round <= rounds(); round++) {
            for (MeasuredSource source : sources) {
                double rate = source.drainRate(options.quick() ? 30_000 : 60_000);
                System.out.printf(
                        "%s, %s: %,.0f events/s%n", round > 0 ? "round " + round : "warm-up", source.candidate(), rate);
                if (round > 0) {
                    rates.computeIfAbsent(source.candidate(), name -> new ArrayList<>())
                            .add(rate);
                }
            }
        }
        return rates;
    }

    private MeasuredSource source(LocalStack stack, Build build, String name, String tables) throws Exception {
        System.out.println("preparing " + build.name(name));
        return new MeasuredSource(
                stack,
                build,
                name,
                tables,
                sample(name.equals("debezium") ? "source-outbox.json" : "polling/source-outbox.json"),
                optionsOf(name));
    }

    /** The source accepts the serial IDs of {@link #HISTORY} only if their column is configured explicitly. */
    private static Map<String, String> optionsOf(String name) {
        if (name.startsWith("marked_")) {
            return Map.of("transforms.outbox.table.field.event.id", "id");
        }
        return name.endsWith("_status") ? STATUS_OPTIONS : Map.of();
    }

    private Path sample(String file) {
        return options.root().resolve("connect-configs").resolve(file);
    }
}
