package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.AssessedWrite;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.WriteAssessor;
import io.effectivelyonce.cli.evidence.WriteEffect;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Plans to write chosen records from their topics.
 *
 * <p>An applied event may have a claim, which records when it was applied. Such an event is reapplied by removing its
 * claim, which takes two runs. If orders:0:41 was applied at 10:00:00, the first run prints "--applied-before
 * …10:00:00.000001Z --repeat orders:0:41", and the second run must specify those options. A third run finds a claim
 * that is newer than that time, and skips the record.
 *
 * @param repeated the records of --repeat
 */
public record ReapplyPlanner(
        RepairRequest request,
        EventSearch search,
        Optional<Instant> appliedBefore,
        Set<RecordPosition> repeated,
        boolean showsValues) {

    /** Finds the chosen records. With a corrected value, a {@link CorrectionPlanner} plans for the one record. */
    public Plan plan(Optional<Path> valueFile) {
        Sink sink = request.sink();
        if (valueFile.isPresent() && search.isEmpty()) {
            throw CommandException.usage("specify the record to correct with --record" + failedRecord());
        }
        search.requireChoice();
        if (!repeated.isEmpty() && !canRemoveClaims()) {
            throw CommandException.usage(sink.name() + " has no stored event IDs to remove; leave out --repeat");
        }
        List<ConsumerRecord<byte[], byte[]>> records = sink.topics().stream()
                .flatMap(topic -> search.in(topic, sink.reader(), List.of(sink.records())).stream())
                .toList();
        if (records.isEmpty()) {
            return Plan.refused("no such event is in " + sink.topics() + "; see trace");
        }
        return valueFile.isPresent()
                ? CorrectionPlanner.plan(request, recordToCorrect(records), valueFile.get())
                : planFor(records);
    }

    /** The record is never chosen for the operator, because a second run would then correct the next failed one. */
    private RecordPosition recordToCorrect(List<ConsumerRecord<byte[], byte[]>> records) {
        if (records.size() > 1) {
            throw CommandException.usage("--value-file corrects one record, and " + records.size()
                    + " are selected; use --record" + failedRecord());
        }
        if (!repeated.isEmpty()) {
            throw CommandException.usage(
                    "--value-file can't correct an event that was already applied; leave out --repeat");
        }
        return RecordPosition.of(records.get(0));
    }

    private String failedRecord() {
        Sink sink = request.sink();
        return FailedRecords.of(sink, sink.offsets(), sink.ranges()).stream()
                .findFirst()
                .map(position -> "; a task has failed at " + position)
                .orElse("");
    }

    private boolean canRemoveClaims() {
        return request.sink()
                .inspector()
                .table()
                .filter(DedupeTable::canRemoveClaims)
                .isPresent();
    }

    private Plan planFor(List<ConsumerRecord<byte[], byte[]>> records) {
        Set<RecordPosition> chosen = records.stream().map(RecordPosition::of).collect(Collectors.toSet());
        SinkEvidence evidence =
                new SinkEvidence(request.sink(), original -> chosen.contains(RecordPosition.of(original)));
        List<Assessment> found = evidence.assess(records);
        Map<RecordState, Long> states =
                found.stream().collect(Collectors.groupingBy(Assessment::state, TreeMap::new, Collectors.counting()));
        List<Assessment> possible = new ArrayList<>();
        List<ReportRow> leftOut = new ArrayList<>();
        for (Assessment each : found) {
            reasonToLeaveOut(each)
                    .ifPresentOrElse(
                            why -> leftOut.add(each.evidence().row().below("why", "it is left out: " + why)),
                            () -> possible.add(each));
        }
        Holds sequences = new KeySequences(evidence, request.sink().reader()).including(possible);
        List<AssessedWrite> writes = firstOfEachEvent(WriteAssessor.assess(evidence, sequences, possible));
        boolean areDone = found.stream().allMatch(each -> each.state().isDone() || isConfirmedForRepeat(each));
        Plan plan = writes.isEmpty() ? Plan.nothing(ExitCodes.okIf(areDone)) : planWrites(writes, sequences);
        return plan.after(
                List.of(Section.table("found", ReplayPlan.states(states)), Section.summary("omitted", leftOut)));
    }

    /** The plan has a row for each record and for each of its effects. */
    private Plan planWrites(List<AssessedWrite> writes, Holds sequences) {
        RiskCount risks = new RiskCount(request.accepted());
        List<ReportRow> events = new ArrayList<>();
        List<ReportRow> effects = new ArrayList<>();
        for (AssessedWrite write : writes) {
            RecordEvidence record = write.record().evidence();
            boolean repeats = record.isClaimed() || isConfirmedForRepeat(write.record());
            events.add(request.rowOf(record, search)
                    .cell("outcome", write.record().state())
                    .field("state", write.record().state())
                    .cell("at", record.isClaimed() ? record.target().at() : Optional.empty())
                    .below("risk", risks.add(WriteEffect.of(write, repeats ? Writer.REPEAT : Writer.REAPPLY)))
                    .below("correction", record.correction().map(value -> "it is written with its corrected value")));
            effects.addAll(new Preview(request.sink(), showsValues)
                    .of(record.recordToWrite())
                    .orElseThrow());
        }
        List<Assessment> toWrite = writes.stream().map(AssessedWrite::record).toList();
        return planSteps(toWrite, sequences, List.of(risks.refusal(writes.size())))
                .after(risks.remark())
                .after(List.of(Section.summary("events", events), Section.summary("effects", effects)));
    }

    private Plan planSteps(List<Assessment> toWrite, Holds sequences, List<Plan.Refusal> risks) {
        List<Assessment> claimed =
                toWrite.stream().filter(Assessment::isClaimed).toList();
        if (!claimed.stream().allMatch(this::isConfirmedForRepeat)) {
            String advice = "Nothing was changed. To run ALL of this a second time, add: " + optionsToRepeat(claimed);
            return Plan.incomplete(risks, advice, ExitCodes.OK);
        }
        List<Step> steps = new ArrayList<>();
        if (toWrite.stream().anyMatch(each -> !each.evidence().decisions().isEmpty())) {
            steps.add(new Step.RequireDecisions());
        }
        // The risks let a record that is outside the sink's deduplication window through only as a repeat or with
        // --force.
        steps.add(new Step.StartTask(TaskPurpose.REPAIR, /* appliesTooOld= */ true));
        steps.addAll(write(
                request.sink(),
                sequences,
                toWrite,
                each -> isConfirmedForRepeat(each)
                        ? new Writes.Repeat(appliedBefore.orElseThrow())
                        : new Writes.Apply(each.evidence(), Decision.Kind.REAPPLIED)));
        return Plan.of(risks, "write all of this as " + request.sink().name() + " from this machine", steps);
    }

    /**
     * Returns the steps that write a few records. Those that are in a sequence are written in its order, and the
     * records that wait behind them stay open.
     */
    static List<Step> write(
            Sink sink, Holds sequences, List<Assessment> records, Function<Assessment, Writes.Action> action) {
        SinkEvidence evidence = records.get(0).evidence().sink();
        Map<HeldRecord, Assessment> held = new HashMap<>();
        List<Assessment> ordered = new ArrayList<>();
        for (Assessment record : records) {
            sequences.at(record.position()).ifPresentOrElse(row -> held.put(row, record), () -> ordered.add(record));
        }
        sequences.inOrder(held.keySet()).forEach(row -> ordered.add(held.get(row)));
        Step write = new Step.Write(
                new OpenRecords(evidence, sink.reader(), sequences, List.of(), ordered, List.of()), action);
        Step nameWaitingRecord = new Step.Replan(failed -> nameWaitingRecord(sink, Holds.keysOf(held.keySet())));
        return held.isEmpty() ? List.of(write) : List.of(write, nameWaitingRecord);
    }

    private static Plan nameWaitingRecord(Sink sink, Set<HeldKey> keys) {
        return Plan.nothing(ExitCodes.OK)
                .after(Holds.of(sink).readyAmong(keys).stream()
                        .limit(1)
                        .map(next -> Section.message("Later records still block the key. Write them with: "
                                + BlockedKeys.redriveOf(Holds.positionOf(next), sink)))
                        .toList());
    }

    /**
     * Returns whether the operator's options name the record as applied and to be repeated. The sink's table can't show
     * that if a run was killed after removing the claim.
     */
    private boolean isConfirmedForRepeat(Assessment record) {
        return appliedBefore.isPresent() && repeated.contains(record.position());
    }

    /** There must be at least one record. Each has a time, because {@link #reasonToLeaveOut} omits the others. */
    private static String optionsToRepeat(List<Assessment> claimed) {
        Instant last = Collections.max(claimed.stream()
                .flatMap(each -> each.evidence().target().at().stream())
                .toList());
        String records =
                claimed.stream().map(each -> each.position().toString()).collect(Collectors.joining(","));
        return "--applied-before " + last.plus(1, ChronoUnit.MICROS) + " " + PrintedCommand.option("--repeat", records)
                + " --execute";
    }

    /** Records are merged by ID only if the sink stores their IDs, in which case they have a consumer name. */
    private static List<AssessedWrite> firstOfEachEvent(List<AssessedWrite> possible) {
        Map<Object, AssessedWrite> toWrite = new LinkedHashMap<>();
        possible.forEach(each -> toWrite.putIfAbsent(
                each.record().evidence().consumerName().isPresent()
                        ? each.record().id()
                        : each.record().position(),
                each));
        return List.copyOf(toWrite.values());
    }

    /** A claim must never be removed for an event that the sink would then not write. */
    private Optional<String> reasonToLeaveOut(Assessment assessed) {
        Sink sink = request.sink();
        RecordEvidence record = assessed.evidence();
        if (!assessed.state().isDone()
                && record.dismissal().isPresent()
                && !search.names(record.raw(), sink.records())) {
            return Optional.of("it was " + record.dismissal().get() + ". To revoke that, select it with --record");
        }
        // Such a record was not applied, and its event was sent again under the same ID with another value.
        if (record.isClaimed() && assessed.state() == RecordState.SUPERSEDED) {
            return Optional.of(assessed.why());
        }
        // The sink would drop the record as a duplicate or as stale, unless this run may remove its claim.
        if (record.wouldBeDropped()) {
            Optional<Instant> appliedAt = record.target().at();
            if (appliedAt.isEmpty() || !canRemoveClaims()) {
                return Optional.of("this sink would treat it as a duplicate ("
                        + record.target().reason() + ")");
            }
            if (appliedBefore.isPresent() && !appliedAt.get().isBefore(appliedBefore.get())) {
                return Optional.of("it was " + Texts.word(assessed.state()) + " at " + appliedAt.get());
            }
        }
        try {
            Optional<List<ReportRow>> effects = new Preview(sink, /* showsValues= */ false).of(record.recordToWrite());
            return effects.isPresent() ? Optional.empty() : Optional.of("it is filtered");
        } catch (RecordException e) {
            return Optional.of(e.getMessage());
        }
    }
}
