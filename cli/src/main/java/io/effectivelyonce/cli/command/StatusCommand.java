package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.SinkHealth;
import io.effectivelyonce.cli.status.SourceHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = "Says whether each connector moves, and if not, why and what to do.",
        footer = {"  effectively-once status", "  effectively-once status sink-business --json"})
final class StatusCommand extends AbstractCommand {
    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    @Override
    int run(Cluster cluster, Report report) {
        List<Row> rows = new ArrayList<>();
        boolean fine = true;
        for (Connector connector : cluster.connectors(connectors)) {
            Health health = cluster.asSink(connector)
                    .map(SinkHealth::of)
                    .orElseGet(() -> SourceHealth.of(connector, cluster.worker()));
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
        return ExitCodes.okIf(fine);
    }
}
