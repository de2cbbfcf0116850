package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.DedupeTable;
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

/**
 * Writes chosen events from this machine. An applied event has a claim, which is the row in which the sink has stored
 * its id. Such an event is repeated by removing its claim. That takes two runs: the first prints the options
 * --applied-before and --repeat, and the second must give them.
 *
 * <p>Without --execute, a run only prints its plan. A <em>decision</em> is the stored note that an operator has written
 * or dismissed a record, and a <em>dismissed</em> record is meant to have no effect. A record's state is <em>done</em>
 * if the target has its event or a newer version. The superclasses provide {@code sink}, the options {@code execute}
 * and {@code force}, and {@code steps}, which stores the decisions and runs the sink's task on this machine.
 */
@Command(
        name = "reapply",
        description =
                "Writes chosen events that were skipped or lost. For a JDBC sink, it can also apply events a second time.",
        footer = {
            "  effectively-once reapply sink-business --key order-17 --values",
            "  effectively-once reapply sink-business --key order-17 --execute"
        })
final class ReapplyCommand extends AbstractWriteCommand {

    @Mixin
    EventSearch search = new EventSearch();

    @Option(
            names = "--applied-before",
            paramLabel = "TIME",
            description =
                    "Repeat only events that were applied before this time, so that a second run repeats nothing. The plan prints it.")
    Optional<OffsetDateTime> appliedBefore = Optional.empty();

    @Option(
            names = "--repeat",
            split = ",",
            paramLabel = "RECORD",
            description =
                    "The applied records to repeat, so that a run after an interruption knows them. The plan prints them.")
    Set<RecordPosition> repeated = new HashSet<>();

    @Option(names = "--values", description = VALUES)
    boolean values;

    @Override
    int repair() {
        search.requireChoice();
        // A run against another target than the deployed one is a rehearsal, and stores no decisions.
        steps.recogniseRehearsal();
        checkRepeatOptions();
        return planAndWrite(findRecords());
    }

    private void checkRepeatOptions() {
        if (!repeated.isEmpty() && !canRemoveClaims()) {
            throw CommandException.usage(sink.name() + " has no claims to remove; leave out --repeat");
        }
        if (appliedBefore
                .filter(time -> time.toInstant().isAfter(Instant.now()))
                .isPresent()) {
            throw CommandException.usage(
                    "--applied-before is in the future, so each run would repeat the events; take the time from the plan");
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> findRecords() {
        List<ConsumerRecord<byte[], byte[]>> records = sink.topics().stream()
                .flatMap(topic -> search.in(topic, sink.reader(), List.of(sink.records())).stream())
                .toList();
        if (records.isEmpty()) {
            throw CommandException.refused("no such event is in " + sink.topics() + "; see trace");
        }
        return records;
    }

    private int planAndWrite(List<ConsumerRecord<byte[], byte[]>> records) {
        Set<RecordPosition> chosen = records.stream().map(RecordPosition::of).collect(Collectors.toSet());
        SinkEvidence evidence = new SinkEvidence(sink, original -> chosen.contains(RecordPosition.of(original)));
        List<RecordEvidence> found = evidence.assess(records);
        report.table("found", ReplayPlan.states(found));
        List<RecordEvidence> toWrite = selectWritable(evidence, found);
        if (toWrite.isEmpty()) {
            return ExitCodes.okIf(found.stream().allMatch(each -> each.state().isDone() || isConfirmedForRepeat(each)));
        }
        Preview preview = new Preview(sink, values);
        List<ReportRow> rows = toWrite.stream().map(this::row).toList();
        report.summary("events", rows, /* urgent= */ row -> row.has("risk"));
        report.summary(
                "effects",
                toWrite.stream()
                        .flatMap(each -> preview.of(each.recordToWrite()).orElseThrow().stream())
                        .toList(),
                /* urgent= */ row -> false);
        refuseRisks(rows);
        List<RecordEvidence> claimed =
                toWrite.stream().filter(RecordEvidence::isClaimed).toList();
        if (!claimed.stream().allMatch(this::isConfirmedForRepeat)) {
            report.message("Nothing was changed. To run ALL of this a second time, add: " + confirmation(claimed));
            return execute.given ? ExitCodes.USAGE : ExitCodes.OK;
        }
        return execute.confirms("write all of this as " + sink.name() + " from this machine", report)
                ? write(evidence, toWrite)
                : ExitCodes.OK;
    }

    private boolean canRemoveClaims() {
        return sink.inspector().table().filter(DedupeTable::canRemoveClaims).isPresent();
    }

    private ReportRow row(RecordEvidence record) {
        RepairAdvice advice = new RepairAdvice(record);
        return withKey(record.row(), record, search)
                .cell("outcome", record.state())
                .field("state", record.state())
                .cell("at", record.isClaimed() ? record.target().at() : Optional.empty())
                .below(
                        "risk",
                        record.isClaimed() || isConfirmedForRepeat(record)
                                ? advice.riskOfRepeating()
                                : advice.riskOfWriting())
                .below("correction", record.correction().map(value -> "it is written with its corrected value"));
    }

    /**
     * Returns whether the operator's options name the record as applied and to be repeated. The sink's table can't show
     * that if a run was killed after removing the claim.
     */
    private boolean isConfirmedForRepeat(RecordEvidence record) {
        return appliedBefore.isPresent() && repeated.contains(record.position());
    }

    /** Returns the options with which a second run repeats exactly these records. */
    private static String confirmation(List<RecordEvidence> claimed) {
        Instant last = Collections.max(
                claimed.stream().flatMap(each -> each.target().at().stream()).toList());
        return "--applied-before " + last.plus(1, ChronoUnit.MICROS) + " --repeat "
                + claimed.stream().map(each -> each.position().toString()).collect(Collectors.joining(","))
                + " --execute";
    }

    /**
     * Returns the selected records that would have an effect, one for each event, and reports why the others are left
     * out.
     */
    private List<RecordEvidence> selectWritable(SinkEvidence evidence, List<RecordEvidence> found) {
        List<RecordEvidence> possible = new ArrayList<>();
        List<ReportRow> leftOut = new ArrayList<>();
        for (RecordEvidence each : found) {
            reasonToLeaveOut(each)
                    .ifPresentOrElse(
                            why -> leftOut.add(each.row().below("why", "it is left out: " + why)),
                            () -> possible.add(each));
        }
        report.summary("omitted", leftOut, /* urgent= */ row -> false);
        // This adds to each record's evidence the later record that it would undo, which the plan shows as a risk.
        evidence.prepareWriting(possible);
        // A record has a consumer name if the sink stores its event id. Only such records are merged by id, and any
        // other
        // record counts as an event of its own.
        Map<Object, RecordEvidence> toWrite = new LinkedHashMap<>();
        possible.forEach(
                each -> toWrite.putIfAbsent(each.consumerName().isPresent() ? each.id() : each.position(), each));
        return List.copyOf(toWrite.values());
    }

    /**
     * Returns why the record must be left out. A claim must never be removed for an event that the sink would then not
     * write.
     */
    private Optional<String> reasonToLeaveOut(RecordEvidence record) {
        boolean isStillDismissed =
                !record.state().isDone() && record.dismissal().isPresent();
        if (isStillDismissed && !search.names(record.raw(), sink.records())) {
            return Optional.of("it was " + record.dismissal().get() + ". To revoke that, name it with --record");
        }
        if (record.isClaimed() && record.state() == RecordState.SUPERSEDED) {
            return Optional.of(record.why());
        }
        if (record.wouldBeDropped()) {
            // The sink would drop the record as a duplicate or as stale, so only the removal of a claim can repeat it.
            Optional<Instant> appliedAt = record.target().at();
            if (appliedAt.isEmpty() || !canRemoveClaims()) {
                return Optional.of("this sink would take it for a duplicate ("
                        + record.target().reason() + ")");
            }
            if (appliedBefore.isPresent()
                    && !appliedAt.get().isBefore(appliedBefore.get().toInstant())) {
                return Optional.of("it was " + Texts.word(record.state()) + " at " + appliedAt.get());
            }
        }
        return reasonIfFilteredOrInvalid(record);
    }

    private Optional<String> reasonIfFilteredOrInvalid(RecordEvidence record) {
        try {
            return new Preview(sink, /* showsValues= */ false)
                            .of(record.recordToWrite())
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of("it is filtered");
        } catch (RecordException e) {
            return Optional.of(e.getMessage());
        }
    }

    private int write(SinkEvidence evidence, List<RecordEvidence> toWrite) {
        if (toWrite.stream().anyMatch(each -> !each.decisions().isEmpty())) {
            steps.requireDecisions();
        }
        // A record is too old if the sink can no longer recognise its duplicates. The task may apply it all the same,
        // because the plan lets it through only with a claim or with --force.
        steps.startTask(/* appliesTooOld= */ true);
        Repairs repairs = repairs(evidence);
        return writeEach(
                toWrite,
                each -> isConfirmedForRepeat(each)
                        ? repairs.repeat(each, appliedBefore.orElseThrow().toInstant())
                        : repairs.write(each, Decision.Kind.REAPPLIED, force));
    }
}
