package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Resolution;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.EventTable;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "dismiss",
        description = "Closes dead letters without their effect, so that no replay applies them.",
        footer = "  effectively-once dead-letters dismiss sink-business --record orders:2:41 --execute")
final class DismissCommand extends AbstractCommand {
    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Mixin
    DeadLetterChoice choice = new DeadLetterChoice();

    @Mixin
    Execution execution = new Execution();

    @Override
    int run(Cluster cluster, Report report) {
        choice.require();
        Sink sink = cluster.sink(connector);
        try (Resolutions resolutions = new Resolutions(sink)) {
            List<Event> events = choice.of(sink, resolutions, report).stream()
                    .map(DeadLetterQueue.Open::event)
                    .toList();
            report.table(
                    "events",
                    events.stream()
                            .map(event -> event.row()
                                    .cell(
                                            "replay",
                                            table(sink, event).isPresent()
                                                    ? "passes it"
                                                    : "tries it again: there is no table or no id to record"))
                            .toList());
            if (events.isEmpty()) {
                report.note("No such dead letter is open.");
            } else if (execution.follows("close these without their effect", report)) {
                for (int i = 0; i < events.size(); i++) {
                    dismiss(sink, events.get(i), resolutions, report);
                    report.progress("Dismissing", i + 1, events.size());
                }
                report.field("dismissed", events.size());
            }
            return ExitCodes.OK;
        }
    }

    private static Optional<EventTable> table(Sink sink, Event event) {
        return event.id().flatMap(id -> sink.inspector().table());
    }

    private static void dismiss(Sink sink, Event event, Resolutions resolutions, Report report) {
        resolutions.write(event.raw(), Resolution.DISMISSING);
        try {
            table(sink, event)
                    .ifPresent(table -> table.dismiss(
                            event.id().orElseThrow(),
                            sink.events().readablePart(event.raw()).orElseThrow()));
        } catch (RecordException e) {
            report.note(event.place() + " can't be recorded, so a replay tries it again: " + e.getMessage());
        }
        resolutions.write(event.raw(), Resolution.DISMISSED);
    }
}
