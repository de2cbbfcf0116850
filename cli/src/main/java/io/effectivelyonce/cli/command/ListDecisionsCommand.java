package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "decisions",
        description = "Shows the audit log of dismissed, corrected, skipped and reapplied records. --values adds the"
                + " corrected values.",
        footer = {"  effectively-once decisions", "  effectively-once decisions sink-business --since 7d --values"})
final class ListDecisionsCommand extends AbstractQueryCommand {

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show only decisions made since this time, such as 2h or 3d.")
    Instant since = Instant.EPOCH;

    @Override
    int run(Cluster cluster, Report report) {
        List<String> readErrors = new ArrayList<>();
        boolean isEmpty = true;
        List<Sink> sinks = cluster.sinks(connectors);
        try (ReportTable table = report.beginTable("decisions")) {
            for (Sink sink : sinks) {
                Decisions decisions = DecisionTopic.read(sink);
                decisions
                        .anyReadError()
                        .ifPresent(why -> readErrors.add("cannot-know for " + sink.name() + ": " + why + "."));
                List<Decision> chosen = decisions.all().stream()
                        .filter(decision -> !decision.at().isBefore(since))
                        .toList();
                chosen.forEach(decision -> table.add(row(sink, decision)));
                isEmpty &= chosen.isEmpty();
            }
        }
        readErrors.forEach(report::message);
        if (isEmpty && readErrors.isEmpty()) {
            report.message("No decision is stored.");
        }
        return ExitCodes.okIf(readErrors.isEmpty());
    }

    private ReportRow row(Sink sink, Decision decision) {
        Optional<String> record = decision.removed()
                .map(OffsetRange::text)
                .or(() -> decision.position().map(Object::toString));
        ReportRow row = new ReportRow()
                .cell("connector", sink.name())
                .cell("record", record)
                .cell("decision", decision.kind())
                .cell("at", decision.at())
                .below("id", decision.eventId())
                .below("by", decision.author().map(Decision.Author::name))
                .below("note", decision.author().map(Decision.Author::note))
                .below("why", decision.reason())
                .below("interrupted", decision.finished() ? null : true);
        return values ? row.below("value", decision.value().map(Texts::of)) : row;
    }
}
