package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Assessor;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayEffect;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.repair.LiveRepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.EventTable;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
final class ReapplyCommand extends AbstractRepairCommand {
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
    Set<RecordPosition> repeated = new HashSet<>();

    @Option(names = "--values", description = VALUES)
    boolean values;

    @Option(names = "--force", description = "Accept the risks that the plan names.")
    boolean force;

    @Override
    int run(Cluster cluster, Report report) {
        search.requireChoice();
        Sink sink = cluster.sink(connector);
        if (!repeated.isEmpty()
                && sink.inspector().table().filter(EventTable::canForget).isEmpty()) {
            throw CommandException.usage(sink.name() + " has no claims to remove; leave out --repeat");
        }
        if (appliedBefore
                .filter(time -> time.toInstant().isAfter(Instant.now()))
                .isPresent()) {
            throw CommandException.usage(
                    "--applied-before is in the future, so each run would repeat the events; take the time from the plan");
        }
        List<ConsumerRecord<byte[], byte[]>> records = sink.topics().stream()
                .flatMap(topic -> search.in(topic, sink.reader(), List.of(sink.records())).stream())
                .toList();
        if (records.isEmpty()) {
            throw CommandException.refused("no such event is in " + sink.topics() + "; see trace");
        }
        Set<RecordPosition> chosen = records.stream().map(RecordPosition::of).collect(Collectors.toSet());
        SinkEvidence evidence = new SinkEvidence(sink, original -> chosen.contains(RecordPosition.of(original)));
        Assessor assessor = evidence.assessor();
        List<Assessment> found = assessor.assess(records);
        report.table("found", ReplayPlan.states(found));
        List<Assessment> due = due(sink, assessor, found, report);
        if (due.isEmpty()) {
            return ExitCodes.okIf(found.stream().allMatch(each -> each.state().isDone() || wasApplied(each)));
        }
        Preview preview = new Preview(sink, values);
        List<Row> rows = due.stream().map(this::row).toList();
        report.summary("events", rows, row -> row.has("risk"));
        report.summary(
                "effects",
                due.stream()
                        .flatMap(each -> preview.of(each.corrected()).orElseThrow().stream())
                        .toList(),
                row -> false);
        Execution.refuseRisks(rows, force);
        List<Assessment> claimed = due.stream().filter(Assessment::isClaimed).toList();
        if (!claimed.stream().allMatch(this::wasApplied)) {
            report.note("Nothing was changed. To run ALL of this a second time, add: " + confirmation(claimed));
            return execution.execute ? ExitCodes.USAGE : ExitCodes.OK;
        }
        return execution.follows("write all of this as " + sink.name() + " from this machine", report)
                ? write(sink, evidence, due, report)
                : ExitCodes.OK;
    }

    private Row row(Assessment record) {
        return record.event()
                .row()
                .cell("outcome", record.state())
                .field("state", record.state())
                .cell("at", record.isClaimed() ? record.facts().target().at() : Optional.empty())
                .below("risk", record.isClaimed() || wasApplied(record) ? record.riskOfRepeating() : record.risk())
                .below("correction", record.correction().map(value -> "it is written with its corrected value"));
    }

    /** The table can't tell this after a run was killed between removing the claim and writing. */
    private boolean wasApplied(Assessment record) {
        return appliedBefore.isPresent() && repeated.contains(record.position());
    }

    private static String confirmation(List<Assessment> claimed) {
        Instant last = Collections.max(claimed.stream()
                .flatMap(each -> each.facts().target().at().stream())
                .toList());
        return "--applied-before " + last.plus(1, ChronoUnit.MICROS) + " --repeat "
                + claimed.stream().map(each -> each.position().toString()).collect(Collectors.joining(","))
                + " --execute";
    }

    /** The chosen events that would have an effect, each once. */
    private List<Assessment> due(Sink sink, Assessor assessor, List<Assessment> found, Report report) {
        List<Assessment> possible = new ArrayList<>();
        List<Row> leftOut = new ArrayList<>();
        for (Assessment each : found) {
            obstacle(sink, each)
                    .ifPresentOrElse(
                            why -> leftOut.add(each.event().row().below("why", "it is left out: " + why)),
                            () -> possible.add(each));
        }
        report.summary("omitted", leftOut, row -> false);
        Map<String, Assessment> due = new LinkedHashMap<>();
        for (Assessment each : assessor.forWriting(possible)) {
            due.putIfAbsent(
                    each.facts()
                            .consumer()
                            .flatMap(table -> each.id())
                            .orElse(each.position().toString()),
                    each);
        }
        return List.copyOf(due.values());
    }

    /** A claim is removed only for an event that the sink would write. */
    private Optional<String> obstacle(Sink sink, Assessment record) {
        if (!record.state().isDone()
                && record.facts().dismissal().isPresent()
                && !search.names(record.event(), sink.records())) {
            return Optional.of(
                    "it was " + record.facts().dismissal().get() + ". To revoke that, name it with --record");
        }
        if (record.isClaimed() && record.state() == RecordState.SUPERSEDED) {
            return Optional.of(record.why());
        }
        if (record.ifWritten() == ReplayEffect.DUPLICATE) {
            Optional<Instant> at = record.facts().target().at();
            if (at.isEmpty()
                    || sink.inspector().table().filter(EventTable::canForget).isEmpty()) {
                return Optional.of("this sink would take it for a duplicate ("
                        + record.facts().target().reason() + ")");
            }
            if (appliedBefore.isPresent()
                    && !at.get().isBefore(appliedBefore.get().toInstant())) {
                return Optional.of("it was " + Texts.word(record.state()) + " at " + at.get());
            }
        }
        try {
            return new Preview(sink, false).of(record.corrected()).isPresent()
                    ? Optional.empty()
                    : Optional.of("it is filtered");
        } catch (RecordException e) {
            return Optional.of(e.getMessage());
        }
    }

    private int write(Sink sink, SinkEvidence evidence, List<Assessment> due, Report report) {
        try (LiveRepairSteps steps = new LiveRepairSteps(sink, report)) {
            if (due.stream().anyMatch(each -> !each.facts().decisions().isEmpty())) {
                steps.requireDecisions();
            }
            // the plan has refused what is too old and has no claim, unless that is forced
            steps.startTask(true);
            Repairs repairs = repairs(steps, evidence.queue().ends());
            return Outcomes.ofWriting(
                    due,
                    each -> wasApplied(each)
                            ? repairs.repeat(each, appliedBefore.orElseThrow().toInstant())
                            : repairs.write(each, Decision.Kind.REAPPLIED, force),
                    report);
        }
    }
}
