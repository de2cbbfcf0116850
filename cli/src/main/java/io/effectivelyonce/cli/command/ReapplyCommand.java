package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.Resolution;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.kafka.Place;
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
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reapply",
        description = "Gives chosen events their effect on purpose: skipped ones, and in a database also applied ones.",
        footer = {
            "  effectively-once reapply sink-business --key order-17 --values",
            "  effectively-once reapply sink-business --key order-17 --execute"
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

    @Option(
            names = "--repeat",
            split = ",",
            paramLabel = "RECORD",
            description =
                    "The applied records, which the plan gives. So a second run knows them if the first was killed.")
    Set<Place> repeated = new HashSet<>();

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
        if (!repeated.isEmpty()
                && sink.inspector().table().filter(EventTable::canForget).isEmpty()) {
            throw CommandException.usage(sink.name() + " has no claims to remove; leave out --repeat");
        }
        List<Event> events = due(sink, report);
        if (events.isEmpty()) {
            return ExitCodes.OK;
        }
        Risks risks = new Risks(
                sink, events.stream().filter(event -> !wasApplied(event)).toList());
        Preview preview = new Preview(sink, values);
        report.table(
                "events",
                events.stream()
                        .map(event -> event.row()
                                .cell("state", event.finding())
                                .cell("at", event.evidence().at())
                                .below("risk", wasApplied(event) ? Optional.empty() : risks.of(event)))
                        .toList());
        report.table(
                "effects",
                events.stream()
                        .flatMap(event -> preview.of(event.raw()).orElseThrow().stream())
                        .toList());
        risks.refuseUnless(force);
        List<Event> applied =
                events.stream().filter(event -> event.finding().isDone()).toList();
        if (!applied.stream().allMatch(this::wasApplied)) {
            report.note("Nothing was changed. To run ALL of this a second time, add: " + confirmation(applied));
            return execution.execute ? ExitCodes.USAGE : ExitCodes.OK;
        }
        return execution.follows("write all of this as " + sink.name() + " from this machine", report)
                ? write(sink, events, report)
                : ExitCodes.OK;
    }

    /** The table can't tell this after a run was killed between removing the claim and writing. */
    private boolean wasApplied(Event event) {
        return appliedBefore.isPresent() && repeated.contains(event.place());
    }

    private static String confirmation(List<Event> applied) {
        Instant last = Collections.max(applied.stream()
                .flatMap(event -> event.evidence().at().stream())
                .toList());
        return "--applied-before " + last.plus(1, ChronoUnit.MICROS) + " --repeat "
                + applied.stream().map(event -> event.place().toString()).collect(Collectors.joining(","))
                + " --execute";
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
                BooleanSupplier writing = () -> outcomes.add(event, delivery.write(event));
                boolean written =
                        wasApplied(event) ? repeat(sink, event, resolutions, writing) : writing.getAsBoolean();
                if (written && resolutions.of(event.raw()).isPresent()) {
                    resolutions.write(event.raw(), Resolution.REDRIVEN);
                }
            }
            return outcomes.exitCode();
        }
    }

    /** If the event is rejected now, it gets its claim back, because its first effect or its dismissal still holds. */
    private boolean repeat(Sink sink, Event event, Resolutions resolutions, BooleanSupplier writing) {
        EventTable claims = sink.inspector().table().orElseThrow();
        boolean dismissed = resolutions
                .of(event.raw())
                .filter(earlier -> earlier != Resolution.REDRIVEN)
                .isPresent();
        if (dismissed) {
            resolutions.prepare();
        }
        claims.forget(event.id().orElseThrow(), appliedBefore.orElseThrow().toInstant());
        if (dismissed) {
            resolutions.write(event.raw(), Resolution.REAPPLYING);
        }
        if (writing.getAsBoolean()) {
            return true;
        }
        if (dismissed) {
            resolutions.write(event.raw(), Resolution.DISMISSED);
        }
        claims.dismiss(
                event.id().orElseThrow(), sink.events().decode(event.raw()).orElseThrow());
        return false;
    }
}
