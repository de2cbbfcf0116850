package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.status.ConnectorStatus;
import io.effectivelyonce.cli.status.PrometheusText;
import io.effectivelyonce.cli.status.StatusQuery;
import io.effectivelyonce.cli.verify.CapturedTables;
import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = "Shows whether each connector is making progress, and if not, the cause and the fix.",
        footer = {
            "  effectively-once status",
            "  effectively-once status --watch",
            "  effectively-once status sink-business --json"
        })
final class StatusCommand extends AbstractCommand {
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    @Option(names = "--watch", description = "Refresh every five seconds, until Ctrl-C.")
    boolean watch;

    @Option(names = "--prometheus", description = "Print metrics in the Prometheus text format.")
    boolean prometheus;

    @Override
    int run(Cluster cluster, Report report) {
        if (prometheus && (json || watch)) {
            throw CommandException.usage("--prometheus prints once, in its own format; leave out --json and --watch");
        }
        return watch ? watch(cluster) : runOnce(cluster, report);
    }

    /** Keeps querying while Connect or Kafka is unavailable, because that is when operators watch. */
    private int watch(Cluster cluster) {
        PrintWriter out = spec.commandLine().getOut();
        int exitCode = ExitCodes.FAILED;
        try {
            while (!out.checkError()) {
                try (Report round = new Report(out, spec.commandLine().getErr(), json)) {
                    exitCode = printRound(cluster, round);
                }
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return exitCode;
    }

    /**
     * Some versions of Java return a console even without a terminal. Only these versions have the method
     * {@code Console.isTerminal}.
     */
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

    private int printRound(Cluster cluster, Report report) {
        try {
            return runOnce(cluster, report);
        } catch (CommandException | KafkaException e) {
            if (e instanceof CommandException failure && failure.exitCode() == ExitCodes.USAGE) {
                throw e;
            }
            report.error(Texts.messageOf(e));
            return ExitCodes.FAILED;
        } finally {
            cluster.closeSinks();
        }
    }

    private int runOnce(Cluster cluster, Report report) {
        List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        List<Connector> chosen = cluster.connectors(connectors);
        Supplier<Set<String>> topicsOfTables = () -> CapturedTables.topicsOf(
                Stream.concat(chosen.stream().filter(Connector::isFromFile), cluster.deployed().stream())
                        .toList(),
                cluster);
        List<ConnectorStatus> all = new StatusQuery(cluster, topicsOfTables, failures::add).of(chosen);
        print(all, report);
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return ExitCodes.okIf(all.stream().allMatch(ConnectorStatus::isFine));
    }

    private void print(List<ConnectorStatus> all, Report report) {
        PrintWriter out = spec.commandLine().getOut();
        if (watch && !json) {
            out.println((isTerminal() ? CLEAR_SCREEN : "") + Instant.now().truncatedTo(ChronoUnit.SECONDS));
        }
        if (prometheus) {
            out.append(new PrometheusText(Instant.now(), all).toString()).flush();
        } else {
            report.table(
                    "connectors",
                    all.stream().map(each -> each.row(json || verbose)).toList());
            if (all.isEmpty()) {
                report.message("Connect has no connectors.");
            } else if (!json && !verbose && all.stream().anyMatch(ConnectorStatus::hasAdvice)) {
                report.message("There is advice for production; add --verbose to see it.");
            }
        }
    }
}
