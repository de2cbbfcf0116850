package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.repair.LiveRepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "dismiss",
        description = "Closes dead letters without their effect, so that no replay applies them.",
        footer = "  effectively-once dead-letters dismiss sink-business --record orders:2:41 \\%n    --execute")
final class DismissCommand extends AbstractRepairCommand {
    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Mixin
    DeadLetterChoice choice = new DeadLetterChoice();

    @Override
    int run(Cluster cluster, Report report) {
        choice.require();
        Sink sink = cluster.sink(connector);
        SinkEvidence evidence = choice.read(sink, report);
        List<Assessment> chosen = Stream.concat(choice.toChange(evidence).stream(), withoutLetter(sink, evidence))
                .toList();
        List<Assessment> due = chosen.stream()
                .filter(each -> each.isOpen()
                        || each.isMissing()
                        || (each.state() == RecordState.DISMISSED
                                && each.facts().interruptedDismissal().isPresent()))
                .toList();
        report.summary("events", due.stream().map(DismissCommand::row).toList(), row -> false);
        if (due.isEmpty()) {
            return choice.noneIsOpen(chosen, RecordState.DISMISSED::equals, report);
        }
        if (execution.follows(
                "close " + (due.size() == 1 ? "this record" : "these " + due.size())
                        + " without writing or removing any effect",
                report)) {
            try (LiveRepairSteps steps = new LiveRepairSteps(sink, report)) {
                sink.requireWorkersPlugins();
                steps.requireDecisions();
                Repairs repairs = repairs(steps, evidence.queue().ends());
                for (int i = 0; i < due.size(); i++) {
                    RecordPosition position = due.get(i).position();
                    repairs.dismiss(due.get(i))
                            .ifPresent(why ->
                                    report.note(position + " can't be recorded, so a replay tries it again: " + why));
                    report.progress("Dismissing", i + 1, due.size());
                }
            }
            report.field("dismissed", due.size());
        }
        return ExitCodes.OK;
    }

    /** A record that is named can also be closed if it was skipped, or its dead letter is gone. */
    private Stream<Assessment> withoutLetter(Sink sink, SinkEvidence evidence) {
        Set<RecordPosition> queued = evidence.queue().letters().stream()
                .map(letter -> RecordPosition.of(letter.original()))
                .collect(Collectors.toSet());
        return choice.search.recordPositions().stream()
                .filter(position -> !queued.contains(position)
                        && sink.topics().contains(position.partition().topic()))
                .flatMap(position -> sink.reader().find(position).stream())
                .flatMap(record -> evidence.assessor().assess(List.of(record)).stream());
    }

    private static Row row(Assessment record) {
        boolean recorded = record.facts().consumer().isPresent();
        String again = "tries it again: there is no table or no id to record";
        return record.event()
                .row()
                .cell("afterwards", "a replay " + (recorded ? "skips it" : again))
                .field("replay", recorded ? "passes it" : again);
    }
}
