package io.effectivelyonce.benchmarks.overload;

import io.effectivelyonce.benchmarks.BenchmarkOptions;
import io.effectivelyonce.benchmarks.Report;
import io.effectivelyonce.localstack.LocalStack;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Gives each sink a backlog and servers that are too slow for its defaults, limit requests, or fail at some. All cases
 * run at once.
 *
 * <p>The aims are 0.8 of the server's capacity, and a recovery within a minute.
 */
@Command(
        name = "bench overload",
        description = "Measures how much of a slow server's capacity each sink uses, and how soon it recovers.")
public final class OverloadBench implements Callable<Integer> {
    static final int PARTITIONS = 4;

    /**
     * A sink and its server.
     *
     * @param backlog enough records for the slow time, and for the successes that raise the limits again, also after
     *     one more time-out. One of several tasks may get nearly all of the server's capacity, so each task's partition
     *     must hold that many
     */
    private record Case(String name, int tasks, int backlog, Callable<SlowServer> server) {}

    @Mixin
    private BenchmarkOptions options;

    private OverloadBench() {}

    /** Runs the command line. */
    public static void main(String[] arguments) {
        // Otherwise the simulated servers would hold back the body of each response for 40 ms.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        BenchmarkOptions.main(new OverloadBench(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (LocalStack stack = LocalStack.in(options.folder())
                .postgres()
                .kafka(kafka -> kafka.jvm("-Xmx512m"))
                .connect(worker -> options.builds().get(0).install(worker.jvm("-Xmx1g"), "overload"))
                .start()) {
            Map<String, Future<Trial.Result>> running = new LinkedHashMap<>();
            for (Case each : cases(stack)) {
                if (options.takesPart(each.name())) {
                    running.put(each.name(), threads.submit(() -> run(stack, each)));
                }
            }
            return options.tell(report(running));
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<Case> cases(LocalStack stack) {
        return List.of(
                new Case("jdbc", 1, 240_000, () -> new SlowDatabase(stack, "jdbc")),
                new Case("jdbc_four_tasks", PARTITIONS, 240_000, () -> new SlowDatabase(stack, "jdbc_four_tasks")),
                new Case("es", 1, 600_000, () -> SlowHttpServer.slowSearch(30)),
                new Case("es_four_tasks", PARTITIONS, 1_200_000, () -> SlowHttpServer.slowSearch(30)),
                new Case("es_100_documents", 1, 800_000, () -> SlowHttpServer.slowSearch(100)),
                new Case("es_request_limit", 1, 80_000, SlowHttpServer::searchWithRequestLimit),
                new Case("es_refusing", 1, 150_000, SlowHttpServer::refusingSearch),
                new Case("http", 1, 10_000, SlowHttpServer::slowService),
                new Case("http_four_tasks", PARTITIONS, 20_000, SlowHttpServer::slowService),
                new Case("http_hanging_30", 1, 10_000, () -> SlowHttpServer.hangingService(30)),
                new Case("http_hanging_100", 1, 10_000, () -> SlowHttpServer.hangingService(100)));
    }

    private Trial.Result run(LocalStack stack, Case each) throws Exception {
        String name = each.name();
        try (SlowServer server = each.server().call()) {
            Trial trial = new Trial(stack.connect(), name, each.tasks());
            stack.kafka().createTopic(name, PARTITIONS);
            long ceiling = trial.start(server);
            stack.connect().rest().pause(name);
            fill(stack, name, each.backlog());
            stack.connect().rest().resume(name);
            return trial.run(server, ceiling, Duration.ofSeconds(options.quick() ? 40 : 180));
        }
    }

    private static void fill(LocalStack stack, String topic, int records)
            throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        stack.kafka().bootstrapServers(),
                        ProducerConfig.BATCH_SIZE_CONFIG,
                        1 << 18),
                new StringSerializer(),
                new StringSerializer())) {
            Future<?> last = null;
            for (int n = 0; n < records; n++) {
                ProducerRecord<String, String> record =
                        new ProducerRecord<>(topic, n % PARTITIONS, "k" + n, "{\"n\":" + n + "}");
                record.headers().add("id", new UUID(1, n).toString().getBytes(StandardCharsets.UTF_8));
                last = producer.send(record);
            }
            last.get();
        }
    }

    private Report report(Map<String, Future<Trial.Result>> running) throws ExecutionException, InterruptedException {
        Map<String, Trial.Result> results = new LinkedHashMap<>();
        for (Map.Entry<String, Future<Trial.Result>> each : running.entrySet()) {
            results.put(each.getKey(), each.getValue().get());
        }
        Report report = new Report(
                "overload",
                options.quick() ? "quick" : "full",
                "goodputFromStart",
                table(results, Trial.Result::goodputFromStart));
        report.table("recoverySeconds", table(results, Trial.Result::recoverySeconds));
        results.forEach((name, result) -> report.ratio("goodput_" + name, result.goodput()));
        return report;
    }

    private static Map<String, List<Double>> table(
            Map<String, Trial.Result> results, ToDoubleFunction<Trial.Result> figure) {
        Map<String, List<Double>> table = new LinkedHashMap<>();
        results.forEach((name, result) -> table.put(name, List.of(figure.applyAsDouble(result))));
        return table;
    }
}
