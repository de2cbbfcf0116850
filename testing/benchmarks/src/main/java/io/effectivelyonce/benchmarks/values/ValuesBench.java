package io.effectivelyonce.benchmarks.values;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.outbox.OutboxEventRouter;
import io.effectivelyonce.sink.task.DetachedTask;
import java.io.IOException;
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
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.source.SourceRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Gives the {@link Examples} to each sink's task and to the outbox router, and measures the time until each has its
 * outcome. The plugins run in this JVM, whose heap {@code bin/bench} limits. A task that stops fails the benchmark.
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
    public Integer call() throws IOException, SQLException {
        measureRouter("outbox", "-1");
        measureRouter("outbox up to 1 MB", "1000000");
        measureHttpSink();
        try (LocalStack stack = LocalStack.in(options.folder())
                        .postgres()
                        .mysql(MySqlVersion.MARIADB)
                        .elasticsearch()
                        .start();
                Mailpit mailpit = Mailpit.start(stack.folder().resolve("mailpit"))) {
            measureSink("smtp", Sinks.smtp(mailpit, stack.postgres()));
            measureSink("postgres", Sinks.jdbc(stack.postgres()));
            measureSink("mariadb", Sinks.jdbc(stack.mysql()));
            measureSink("es", Sinks.search(stack.elasticsearch().url()));
        }
        Report report = new Report("values", options.quick() ? "quick" : "full", "milliseconds", milliseconds);
        report.figure("heap_megabytes", Runtime.getRuntime().maxMemory() / (1024.0 * 1024));
        return options.tell(report);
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

    private void measureHttpSink() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        try {
            measureSink(
                    "http", Sinks.http("http://127.0.0.1:" + server.getAddress().getPort()));
        } finally {
            server.stop(0);
        }
    }

    private void measureSink(String name, DetachedTask task) {
        try (task) {
            Examples.forSinks()
                    .forEach((example, record) -> measure(
                            name + ": " + example,
                            () -> task.write(record.apply(++offset), LIMIT)
                                    .outcome()
                                    .name()
                                    .toLowerCase(Locale.ROOT)));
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
        milliseconds.put(name, times);
        System.out.printf("%-40s %,8.0f ms  %s%n", name, Report.median(times), String.join(", ", outcomes));
    }
}
