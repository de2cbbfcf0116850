package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "acknowledge",
        description = "Closes the report of records that Kafka removed before a sink had finished them.",
        footer = "  effectively-once acknowledge sink-business --note \"published again\" --execute")
final class AcknowledgeCommand extends AbstractRepairCommand {

    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.sink(connector);
        List<OffsetRange> lost = new ArrayList<>(new RemovedRecords(sink).lost());
        new SinkEvidence(sink)
                .openSkips().stream()
                        .filter(skipped -> sink.reader().find(skipped).isEmpty())
                        .forEach(skipped -> lost.add(skipped.range()));
        if (lost.isEmpty()) {
            throw CommandException.refused("nothing was changed, because no loss of " + sink.name() + " is open");
        }
        report.summary(
                "lost",
                lost.stream()
                        .map(gap -> new Row()
                                .cell("partition", gap.partition())
                                .cell("first", gap.from())
                                .cell("last", gap.until() - 1))
                        .toList(),
                row -> false);
        if (execution.follows("stop reporting these offsets as lost, which brings no record back", report)) {
            try (DecisionTopic topic = new DecisionTopic(sink)) {
                topic.write(lost.stream()
                        .map(gap -> Decision.acknowledged(gap, new Decision.Author(by, note)))
                        .toList());
            }
        }
        return ExitCodes.OK;
    }
}
