package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.SinkHealth;
import io.effectivelyonce.cli.status.SourceHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = "Says whether each connector moves, and if not, why and what to do.",
        footer = {"  effectively-once status", "  effectively-once status sink-business --json"})
final class StatusCommand extends AbstractCommand {
    private static final int AT_ONCE = 8;

    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

    @Override
    int run(Cluster cluster, Report report) {
        List<Row> rows = new ArrayList<>();
        boolean fine = true;
        List<Connector> chosen = cluster.connectors(connectors);
        Iterator<Health> answers = ask(cluster, chosen).iterator();
        for (Connector connector : chosen) {
            Health health = answers.next();
            fine &= health.isFine();
            List<String> tasks = connector.taskStates();
            rows.add(new Row()
                    .cell("connector", connector)
                    .cell("state", health.state())
                    .cell(
                            "tasks",
                            connector
                                    .status()
                                    .map(known -> Collections.frequency(tasks, "RUNNING") + "/" + tasks.size()))
                    .cell("lag", health.lag())
                    .cell("since", health.since())
                    .below("why", health.why())
                    .below("do", health.remedy()));
        }
        report.table("connectors", rows);
        if (rows.isEmpty()) {
            report.note("Connect has no connectors.");
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return ExitCodes.okIf(fine);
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
                    .map(SinkHealth::of)
                    .orElseGet(() -> SourceHealth.of(connector, cluster.worker()));
        } catch (CommandException | KafkaException e) {
            failures.add(e);
            return Health.unanswered(connector, Texts.withoutInvalidValue(String.valueOf(e.getMessage())));
        }
    }
}
