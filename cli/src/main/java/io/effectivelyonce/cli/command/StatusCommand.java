package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.Notice;
import io.effectivelyonce.cli.status.PrometheusText;
import io.effectivelyonce.cli.status.SinkStatus;
import io.effectivelyonce.cli.status.SourceHealth;
import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = "Says whether each connector moves, and if not, why and what to do.",
        footer = {
            "  effectively-once status",
            "  effectively-once status --watch",
            "  effectively-once status sink-business --json"
        })
final class StatusCommand extends AbstractCommand {
    private static final int AT_ONCE = 8;
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    @Option(names = "--watch", description = "Ask again every five seconds, until Ctrl-C.")
    boolean watch;

    @Option(names = "--prometheus", description = "Print metrics in Prometheus' text format.")
    boolean prometheus;

    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

    @Override
    int run(Cluster cluster, Report report) {
        if (prometheus && (json || watch)) {
            throw CommandException.usage("--prometheus prints once, in its own format; leave out --json and --watch");
        }
        return watch ? watch(cluster) : once(cluster, report, () -> {});
    }

    /** Goes on while Connect or Kafka is away, because that is when people watch. */
    private int watch(Cluster cluster) {
        PrintWriter out = spec.commandLine().getOut();
        Runnable heading = () -> {
            if (!json) {
                out.print(isTerminal() ? CLEAR_SCREEN : "");
                out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS));
            }
        };
        int exitCode = ExitCodes.FAILED;
        try {
            while (!out.checkError()) {
                try (Report round = new Report(out, spec.commandLine().getErr(), json)) {
                    exitCode = onceMore(cluster, round, heading);
                }
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return exitCode;
    }

    /** Some versions of Java have a console without a terminal, and those have a method that tells. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal() {
        Console console = System.console();
        try {
            return console != null
                    && (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    private int onceMore(Cluster cluster, Report report, Runnable heading) {
        try {
            return once(cluster, report, heading);
        } catch (CommandException e) {
            if (e.exitCode() == ExitCodes.USAGE) {
                throw e;
            }
            report.error(e.getMessage());
        } catch (KafkaException e) {
            report.error(Texts.messageOf(e));
        } finally {
            failures.clear();
            cluster.closeSinks();
        }
        return ExitCodes.FAILED;
    }

    private int once(Cluster cluster, Report report, Runnable heading) {
        List<Connector> chosen = cluster.connectors(connectors);
        List<Health> answers = ask(cluster, chosen);
        heading.run();
        if (prometheus) {
            PrometheusText metrics = new PrometheusText(Instant.now());
            IntStream.range(0, chosen.size())
                    .forEach(i -> metrics.add(chosen.get(i).name(), answers.get(i)));
            spec.commandLine().getOut().append(metrics.toString()).flush();
        } else {
            report.table(
                    "connectors",
                    IntStream.range(0, chosen.size())
                            .mapToObj(i -> row(chosen.get(i), answers.get(i)))
                            .toList());
            if (chosen.isEmpty()) {
                report.note("Connect has no connectors.");
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return ExitCodes.okIf(answers.stream().allMatch(Health::isFine));
    }

    private Row row(Connector connector, Health health) {
        List<String> tasks = connector.taskStates();
        Row row = new Row()
                .cell("connector", connector)
                .cell("state", health.state())
                .cell(
                        "tasks",
                        connector.status().map(known -> Collections.frequency(tasks, "RUNNING") + "/" + tasks.size()))
                .cell("lag", health.lag())
                .cell("since", health.since());
        if (health.isFine() && !json && !verbose && health.notices().stream().noneMatch(Notice::isAlwaysShown)) {
            return row;
        }
        row.below("why", health.why()).below("do", health.remedy());
        health.notices().stream()
                .filter(notice -> json || verbose || notice.isAlwaysShown() || notice.kind() == Notice.Kind.RATE)
                .collect(Collectors.groupingBy(
                        Notice::kind, LinkedHashMap::new, Collectors.mapping(Notice::text, Collectors.joining(". "))))
                .forEach((kind, text) -> row.below(Texts.word(kind), text));
        if (json) {
            health.figures().forEach((figure, value) -> row.below(Texts.word(figure), value));
        }
        return row;
    }

    /** Asks about several connectors at once, so that the waits for their servers don't add up. */
    private List<Health> ask(Cluster cluster, List<Connector> chosen) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<Health>> answers = chosen.stream()
                    .map(connector -> CompletableFuture.supplyAsync(() -> health(cluster, connector), threads))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            threads.shutdownNow();
        }
    }

    /** What Kafka refuses for one connector must not hide the answers about the others. */
    private Health health(Cluster cluster, Connector connector) {
        try {
            return cluster.asSink(connector)
                    .map(SinkStatus::of)
                    .orElseGet(() -> SourceHealth.of(connector, cluster.worker()));
        } catch (CommandException | KafkaException e) {
            failures.add(e);
            return Health.unanswered(connector, Texts.messageOf(e));
        }
    }
}
