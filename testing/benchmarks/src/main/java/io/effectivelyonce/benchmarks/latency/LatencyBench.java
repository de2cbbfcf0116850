package io.effectivelyonce.benchmarks.latency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Commits outbox rows at constant rates, and measures the time from the COMMIT until each event reaches a plain
 * consumer, the table of the JDBC sink and the index of the Elasticsearch sink. The latency that a sink adds is the
 * time between the plain consumer and the row or document of the same event.
 *
 * <p>Each sink is measured on servers of its own, because Elasticsearch on the same cores would delay the rows.
 */
public final class LatencyBench {
    private static final int USUAL = 200;
    private static final int HIGHEST = 1_000;
    private static final int DOCUMENTS_PER_SECOND = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Pipeline pipeline;
    private final Target target;
    private int next;

    private LatencyBench(Pipeline pipeline, Target target) {
        this.pipeline = pipeline;
        this.target = target;
    }

    /**
     * The duration of the warm-up, and of each rate. The warm-up has the highest rate, because a JVM optimises a method
     * only after 5,000 to 15,000 calls. After fewer events, the compilers of all servers would take the processors just
     * while the highest rate is measured.
     */
    record Length(String name, int warmUpSeconds, int seconds) {
        static final Length FULL = new Length("full", 32, 10);
        static final Length QUICK = new Length("quick", 10, 10);
    }

    /** Takes the file for the report, and {@code --quick} for a short run, whose numbers are not reliable. */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[0]).toAbsolutePath();
        Length length = List.of(arguments).contains("--quick") ? Length.QUICK : Length.FULL;
        Path root = Path.of(System.getProperty("project.root"));
        Files.createDirectories(file.getParent());
        ObjectNode report = new ObjectMapper().createObjectNode();
        report.put("benchmark", "latency");
        report.put("length", length.name());
        report.put("at", Instant.now().toString());
        report.put("processors", Runtime.getRuntime().availableProcessors());
        ObjectNode rates = report.putObject("eventsPerSecond");
        for (Target target : Target.values()) {
            Path folder = Files.createTempDirectory(file.getParent(), "latency-");
            try (Pipeline pipeline = Pipeline.start(root, folder, target)) {
                new LatencyBench(pipeline, target).measure(length, rates);
            }
        }
        JsonNode usual = rates.path(Integer.toString(USUAL));
        ObjectNode ratios = report.putObject("ratios");
        ratios.set("p50_added_ms", usual.path("row_added").path("p50_ms"));
        ratios.set("p99_added_ms", usual.path("row_added").path("p99_ms"));
        ratios.set("document_p50_added_ms", usual.path("document_added").path("p50_ms"));
        ratios.set("document_p99_added_ms", usual.path("document_added").path("p99_ms"));
        new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(file.toFile(), report);
    }

    private void measure(Length length, ObjectNode rates) throws Exception {
        System.out.println("warm-up");
        flow(HIGHEST, length.warmUpSeconds());
        System.out.printf("%n%-10s %-34s %10s %10s%n", "events/s", "milliseconds", "p50", "p99");
        for (int rate : new int[] {20, USUAL, HIGHEST}) {
            tell(rate, flow(rate, length.seconds()), rates.withObjectProperty(Integer.toString(rate)));
        }
    }

    private ArrivalPoller.Run flow(int rate, int seconds) throws Exception {
        int events = rate * seconds;
        int sampledEvery = target == Target.POSTGRESQL ? 1 : Math.max(1, rate / DOCUMENTS_PER_SECOND);
        ArrivalPoller.Run run = ArrivalPoller.Run.of(next, events, sampledEvery);
        next += events;
        AtomicBoolean stopped = new AtomicBoolean();
        ExecutorService watchers = Executors.newFixedThreadPool(2);
        try {
            List<Future<?>> watching = new ArrayList<>();
            for (ArrivalPoller watch : List.of(
                    new ArrivalPoller.OfTopic(pipeline),
                    target == Target.POSTGRESQL
                            ? new ArrivalPoller.OfRows(pipeline)
                            : new ArrivalPoller.OfDocuments(pipeline))) {
                watching.add(watchers.submit(() -> {
                    watch.look(run, stopped::get);
                    return null;
                }));
            }
            new Orders(pipeline.shop()).write(run, rate);
            awaitAll(run, watching);
            stopped.set(true);
            for (Future<?> each : watching) {
                each.get();
            }
        } finally {
            watchers.shutdownNow();
        }
        return run;
    }

    private static void awaitAll(ArrivalPoller.Run run, List<Future<?>> watching) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!run.complete()) {
            for (Future<?> each : watching) {
                if (each.isDone()) {
                    // it only ends on its own if it fails
                    each.get();
                }
            }
            if (System.nanoTime() > end) {
                throw new IllegalStateException("Of " + run.commits().events() + " events "
                        + run.consumed().count() + " were consumed, and "
                        + run.written().count() + " of " + run.sampled() + " are written after " + PATIENCE);
            }
            Thread.sleep(20);
        }
    }

    private void tell(int rate, ArrivalPoller.Run run, ObjectNode json) {
        String consumer = target.consumerField();
        tell(rate, "commit to a bare consumer", Delay.between(run.commits(), run.consumed()), json.putObject(consumer));
        // If the halves differ much, the servers weren't warm, or couldn't keep up with the rate.
        int events = run.commits().events();
        tell(
                rate,
                "  in the first half",
                Delay.between(run.commits(), run.consumed(), 0, events / 2),
                json.putObject(consumer + "_first_half"));
        tell(
                rate,
                "  in the second half",
                Delay.between(run.commits(), run.consumed(), events / 2, events),
                json.putObject(consumer + "_second_half"));
        String effect = target.effect();
        tell(rate, "commit to " + effect, Delay.between(run.commits(), run.written()), json.putObject(effect));
        tell(
                rate,
                "bare consumer to " + effect,
                Delay.between(run.consumed(), run.written()),
                json.putObject(effect + "_added"));
    }

    private static void tell(int rate, String what, Delay delay, ObjectNode json) {
        delay.writeTo(json);
        System.out.printf("%-10d %-34s %10.1f %10.1f%n", rate, what, delay.median(), delay.ninetyNine());
    }
}
