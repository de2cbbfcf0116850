package io.effectivelyonce.benchmarks.values;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.outbox.OutboxEventRouter;
import io.effectivelyonce.sink.task.DetachedTask;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Gives the {@link Examples} to each sink's task and to the outbox router, and measures the time until each has its
 * outcome. The plugins run in this JVM, whose heap {@code bin/bench} limits. A task that stops fails the benchmark, and
 * so does a lack of memory. It also tries {@link LargeBodies}, {@link EndlessResponses} and a {@link SmallWorker}.
 */
@Command(name = "bin/bench values")
public final class ValuesBench implements Callable<Integer> {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Mixin
    private BenchmarkOptions options;

    private final Map<String, List<Double>> milliseconds = new LinkedHashMap<>();
    private long offset;

    private ValuesBench() {}

    public static void main(String[] arguments) {
        BenchmarkOptions.main(new ValuesBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        measureRouter("outbox", "-1");
        measureRouter("outbox up to 1 MB", "1000000");
        measureHttpSink();
        measureSinksWithServers();
        if (SmallWorker.all(() -> null).keySet().stream().anyMatch(options::takesPart)) {
            measureWorker();
        }
        new LongQueues(options, milliseconds).measure();
        Report report = new Report("values", options.quick() ? "quick" : "full", "milliseconds", milliseconds);
        report.figure("heap_megabytes", Runtime.getRuntime().maxMemory() / (1024.0 * 1024));
        return options.tell(report);
    }

    private void measureSinksWithServers() throws Exception {
        Stream<String> examples = Stream.of("smtp", "postgres", "mariadb", "es")
                .flatMap(sink -> Examples.forSinks().keySet().stream().map(example -> sink + ": " + example));
        if (Stream.concat(examples, withServers(() -> null).keySet().stream()).noneMatch(options::takesPart)) {
            return;
        }
        try (LocalStack stack = LocalStack.in(options.folder())
                        .postgres()
                        .mysql(MySqlVersion.MARIADB)
                        .elasticsearch()
                        .start();
                Mailpit mailpit = Mailpit.start(stack.folder().resolve("mailpit"))) {
            measureSink("smtp", Sinks.smtp(mailpit.host(), mailpit.port(), stack.postgres()));
            measureSink("postgres", Sinks.jdbc(stack.postgres()));
            measureSink("mariadb", Sinks.jdbc(stack.mysql()));
            measureSink("es", Sinks.search(stack.elasticsearch().url()));
            measureOnce(withServers(() -> stack));
        }
    }

    private Map<String, Callable<String>> withServers(Supplier<LocalStack> stack) {
        Map<String, Callable<String>> cases =
                EndlessResponses.all(() -> stack.get().postgres());
        cases.put(
                "postgres: 100 kB for each of 3,000 lines",
                () -> writeLines(stack.get().postgres(), "text"));
        cases.put(
                "mariadb: 100 kB for each of 3,000 lines",
                () -> writeLines(stack.get().mysql(), "char"));
        return cases;
    }

    private String writeLines(DatabaseServer server, String textType) throws SQLException {
        try (DetachedTask task = Sinks.jdbcForEachLine(server, textType)) {
            return write(task, Examples.parsed(++offset, LargeBodies.members(3_000, "x".repeat(100_000))));
        }
    }

    private void measureWorker() throws Exception {
        try (LocalStack stack = LocalStack.in(options.folder())
                .postgres()
                .mysql(MySqlVersion.MYSQL_8_4, server -> server.set("max_allowed_packet", "1G"))
                .kafka()
                .connect(worker -> SmallWorker.configure(worker.plugin(BundleArchive.in(options.root()))))
                .start()) {
            measureOnce(SmallWorker.all(() -> stack));
        }
    }

    private void measureRouter(String name, String maxBytes) {
        try (OutboxEventRouter<SourceRecord> router = new OutboxEventRouter<>()) {
            router.configure(Map.of("table.expand.json.payload", "true", "event.max.bytes", maxBytes));
            Examples.forOutbox().forEach((example, row) -> measure(name + ": " + example, () -> route(router, row)));
        }
    }

    private static String route(OutboxEventRouter<SourceRecord> router, SourceRecord row) {
        try {
            return router.apply(row).value() instanceof String ? "left as text" : "expanded";
        } catch (DataException e) {
            return "invalid row";
        }
    }

    private void measureHttpSink() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            measureSink("http", Sinks.http(url, Map.of()));
            measureSink(
                    "http with the value as body", Sinks.http(url, Map.of("request.body", "", "template.text", "")));
            Map<String, Callable<String>> bodies = new LinkedHashMap<>();
            LargeBodies.all()
                    .forEach((name, example) -> bodies.put("http: " + name, () -> {
                        try (DetachedTask task = Sinks.http(url, example.options())) {
                            return write(task, Examples.parsed(++offset, example.members()));
                        }
                    }));
            measureOnce(bodies);
        } finally {
            server.stop(0);
        }
    }

    private void measureSink(String name, DetachedTask task) {
        try (task) {
            Examples.forSinks()
                    .forEach((example, record) ->
                            measure(name + ": " + example, () -> write(task, record.apply(++offset))));
        }
    }

    private static String write(DetachedTask task, SinkRecord record) {
        return task.write(record, LIMIT).outcome().name().toLowerCase(Locale.ROOT);
    }

    /** Runs cases whose outcome matters more than their time. */
    private void measureOnce(Map<String, Callable<String>> cases) throws Exception {
        for (Map.Entry<String, Callable<String>> each : cases.entrySet()) {
            if (options.takesPart(each.getKey())) {
                long begin = System.nanoTime();
                String outcome = each.getValue().call();
                report(each.getKey(), List.of((System.nanoTime() - begin) / 1e6), outcome);
            }
        }
    }

    private void measure(String name, Supplier<String> outcome) {
        if (!options.takesPart(name)) {
            return;
        }
        Set<String> outcomes = new LinkedHashSet<>();
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < options.number(options.quick() ? 1 : 5); round++) {
            long begin = System.nanoTime();
            outcomes.add(outcome.get());
            times.add((System.nanoTime() - begin) / 1e6);
        }
        report(name, times, String.join(", ", outcomes));
    }

    private void report(String name, List<Double> times, String outcome) {
        milliseconds.put(name, times);
        System.out.printf("%-52s %,8.0f ms  %s%n", name, Report.median(times), outcome);
    }
}
