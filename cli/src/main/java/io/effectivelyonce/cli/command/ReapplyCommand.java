package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.Resolution;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Redelivery;
import io.effectivelyonce.cli.sink.Risks;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.EventTable;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reapply",
        description = "Gives chosen events their effect on purpose: skipped ones, and in a database also applied ones.",
        footer = {
            "  effectively-once reapply sink-business --key order-17 --values",
            "  effectively-once reapply sink-business --key order-17 --applied-before 2026-12-01T08:00:00Z --execute"
        })
final class ReapplyCommand extends AbstractCommand {
    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Mixin
    EventSearch search = new EventSearch();

    @Option(
            names = "--applied-before",
            paramLabel = "TIME",
            description =
                    "Repeat only what was applied before this time, which the plan gives. So a second run has no third effect.")
    Optional<OffsetDateTime> appliedBefore = Optional.empty();

    @Option(names = "--values", description = VALUES)
    boolean values;

    @Option(names = "--force", description = "Accept the risks that the plan names.")
    boolean force;

    @Mixin
    Execution execution = new Execution();

    @Override
    int run(Cluster cluster, Report report) {
        search.requireChoice();
        Sink sink = cluster.sink(connector);
        List<Event> events = due(sink, report);
        if (events.isEmpty()) {
            return ExitCodes.OK;
        }
        Risks risks = new Risks(sink, events);
        Preview preview = new Preview(sink, values);
        report.table(
                "events",
                events.stream()
                        .map(event -> event.row()
                                .cell("state", event.finding())
                                .cell("at", event.evidence().at())
                                .below("risk", risks.of(event)))
                        .toList());
        report.table(
                "effects",
                events.stream()
                        .flatMap(event -> preview.of(event.raw()).orElseThrow().stream())
                        .toList());
        risks.refuseUnless(force);
        Optional<Instant> lastApplied = events.stream()
                .filter(event -> event.finding().isDone())
                .flatMap(event -> event.evidence().at().stream())
                .max(Comparator.naturalOrder());
        if (lastApplied.isPresent() && appliedBefore.isEmpty()) {
            report.note("Nothing was changed. To run ALL of this a second time, add: --applied-before "
                    + lastApplied.get().plus(1, ChronoUnit.MICROS) + " --execute");
            return execution.execute ? ExitCodes.USAGE : ExitCodes.OK;
        }
        return execution.follows("write all of this as " + sink.name() + " from this machine", report)
                ? write(sink, events, report)
                : ExitCodes.OK;
    }

    /** The chosen events that would have an effect, each once. */
    private List<Event> due(Sink sink, Report report) {
        if (appliedBefore
                .filter(time -> time.toInstant().isAfter(Instant.now()))
                .isPresent()) {
            throw CommandException.usage(
                    "--applied-before is in the future, so each run would repeat the events; take the time from the plan");
        }
        List<Event> found = sink.events()
                .lookUp(sink.topics().stream()
                        .flatMap(topic -> search.in(topic, sink.reader(), List.of(sink.events())).stream())
                        .toList());
        if (found.isEmpty()) {
            throw CommandException.refused("no such event is in " + sink.topics() + "; see trace");
        }
        Map<String, Event> due = new LinkedHashMap<>();
        for (Event event : found) {
            String identity = sink.inspector()
                    .table()
                    .flatMap(table -> event.id())
                    .orElse(event.place().toString());
            obstacle(sink, event)
                    .ifPresentOrElse(
                            why -> report.note(event.place() + " is left out: " + why),
                            () -> due.putIfAbsent(identity, event));
        }
        return List.copyOf(due.values());
    }

    /** A claim is removed only for an event that the sink would write. */
    private Optional<String> obstacle(Sink sink, Event event) {
        if (event.finding().isDone()) {
            Optional<Instant> at = event.evidence().at();
            if (at.isEmpty()
                    || sink.inspector().table().filter(EventTable::canForget).isEmpty()) {
                return Optional.of("this sink would take it for a duplicate ("
                        + event.evidence().reason() + ")");
            }
            if (appliedBefore.isPresent()
                    && !at.get().isBefore(appliedBefore.get().toInstant())) {
                return Optional.of("it was applied at " + at.get());
            }
        }
        try {
            return new Preview(sink, false).of(event.raw()).isPresent()
                    ? Optional.empty()
                    : Optional.of("it is filtered");
        } catch (RecordException e) {
            return Optional.of(e.getMessage());
        }
    }

    private int write(Sink sink, List<Event> events, Report report) {
        // the plan has refused what is too old and has no claim, unless that is forced
        try (Resolutions resolutions = new Resolutions(sink);
                Redelivery delivery = new Redelivery(sink, true);
                Outcomes outcomes = new Outcomes(report, events.size())) {
            for (Event event : events) {
                if (event.finding().isDone()) {
                    sink.inspector()
                            .table()
                            .orElseThrow()
                            .forget(
                                    event.id().orElseThrow(),
                                    appliedBefore.orElseThrow().toInstant());
                }
                if (outcomes.add(event, delivery.write(event))) {
                    resolutions
                            .of(event.raw())
                            .ifPresent(earlier -> resolutions.write(event.raw(), Resolution.REDRIVEN));
                } else if (event.finding().isDone()) {
                    // its first effect is still there
                    sink.inspector()
                            .table()
                            .orElseThrow()
                            .dismiss(
                                    event.id().orElseThrow(),
                                    sink.events().decode(event.raw()).orElseThrow());
                }
            }
            return outcomes.exitCode();
        }
    }
}
