package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.evidence.WriteEffect;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.repair.ChosenRecords.Purpose;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Plans to write the chosen open dead letters. For a blocked key, the plan is to write the blocking record and all open
 * records behind it, in the order of the {@link KeySequences} and while the tasks keep running. {@link BlockedKeys}
 * then catches up with the records that have arrived meanwhile.
 */
public final class RedrivePlanner {
    /** @param restamped the records whose timestamp the DLQ may have replaced, although the sink needs the original */
    private record Totals(RiskCount risks, Map<RecordState, Long> states, List<RecordPosition> restamped) {}

    private final RepairRequest request;
    private final Sink sink;
    private final DeadLetterSelection selection;
    private final Optional<Correction> correction;
    private final ChosenRecords chosen;
    private final OpenRecords records;

    /** Those rows that get the corrected value, if there is one. Every chosen dead letter without a row gets it too. */
    private final Set<HeldRecord> rowsToCorrect;

    public RedrivePlanner(RepairRequest request, DeadLetterSelection selection, Optional<Path> valueFile) {
        this.request = request;
        this.sink = request.sink();
        this.selection = selection;
        this.correction = valueFile.map(file -> new Correction(request, file));
        this.chosen = ChosenRecords.of(sink, selection, correction.isPresent() ? Purpose.CORRECT : Purpose.REDRIVE);
        this.records = withRows(chosen.sequences().withWaitingRecords(chosen.rows()));
        this.rowsToCorrect = chosen.withoutUnnamedWaiting(sink);
    }

    /** Returns the plan, as {@link Planner#plan} does. */
    public Plan plan(Supplier<ReportTable> events) {
        return chosen.planIfDecisionsAreKnown(() -> {
            BlockedKeys keys = new BlockedKeys(request, chosen);
            if (records.size() == 0) {
                // Naming dead letters that are all applied is a success, so that the command can be repeated.
                return keys.finishAfter(chosen.noneIsOpen(chosen.states(), RecordState::isDone));
            }
            return correction.isPresent()
                    ? planCorrection(correction.get(), keys, events)
                    : planWrite(Optional.empty(), keys, events);
        });
    }

    private Plan planCorrection(Correction value, BlockedKeys keys, Supplier<ReportTable> events) {
        Optional<Assessment> first = toCorrect().findFirst();
        if (first.isEmpty()) {
            String note =
                    "No open record gets the corrected value. To correct a waiting record, select it with --record or"
                            + " --id.";
            return planWrite(Optional.empty(), keys, events).after(List.of(Section.message(note)));
        }
        value.requireFormatOfTopic(first.get());
        if (!toCorrect().skip(1).allMatch(other -> areDuplicates(first.get(), other, value.value))) {
            throw CommandException.usage("--value-file corrects one event, and "
                    + (chosen.deadLetters().size() + rowsToCorrect.size())
                    + " dead letters are selected; use --record");
        }
        Optional<String> refusal = whyUsedBefore(value, first.get()).or(() -> whyUncorrectable(value));
        if (refusal.isPresent()) {
            return Plan.refused(refusal.get());
        }
        Assessment corrected = value.applyTo(first.get());
        return keepsWaiting(corrected)
                ? planAmendment(value, corrected)
                : planWrite(Optional.of(corrected), keys, events);
    }

    /** Reads the open records that get the corrected value. They must all be duplicates of one event. */
    private Stream<Assessment> toCorrect() {
        return withRows(chosen.sequences().inOrder(rowsToCorrect))
                .read()
                .flatMap(item -> item.record().stream())
                .filter(Assessment::isOpen);
    }

    /** A repeated command must not give its value to a waiting record that the first run has made the blocking one. */
    private Optional<String> whyUsedBefore(Correction value, Assessment first) {
        if (first.hold().filter(row -> !selection.names(row, sink)).isEmpty()) {
            return Optional.empty();
        }
        Set<String> selected = chosen.evidence().queue().wantedFingerprints();
        return chosen.evidence().decisions().all().stream()
                .filter(decision -> decision.kind() != Decision.Kind.REJECTED && value.isValueOf(decision))
                .filter(decision ->
                        decision.recordFingerprint().filter(selected::contains).isPresent())
                .flatMap(decision -> decision.position().stream())
                .filter(position -> !position.equals(first.position()))
                .findFirst()
                .map(position -> "nothing was changed, because this value has already corrected " + position
                        + ". If it is right for " + first.position() + " too, use --record");
    }

    private Optional<String> whyUncorrectable(Correction value) {
        return toCorrect()
                .flatMap(original -> {
                    Assessment corrected = value.applyTo(original);
                    return value.whyIdDiffers(original, corrected).or(() -> value.whyBodyIsStored(corrected)).stream();
                })
                .findFirst();
    }

    /** Returns whether only a waiting record is chosen, which must not overtake an earlier record of its key. */
    private boolean keepsWaiting(Assessment corrected) {
        return corrected.evidence().isWaiting()
                && records.size() == rowsToCorrect.size()
                && !request.accepted().includes(RiskFlag.OUT_OF_ORDER)
                && corrected.hold().flatMap(chosen.sequences()::blocking).isPresent();
    }

    private Plan planAmendment(Correction value, Assessment corrected) {
        Optional<String> invalid = Correction.whyInvalid(corrected);
        if (invalid.isPresent()) {
            return Plan.refused(invalid.get());
        }
        HeldRecord first =
                chosen.sequences().first(corrected.hold().orElseThrow().key());
        Decision amendment =
                request.intend(Decision.Kind.AMENDED, corrected.evidence()).done();
        String summary = "store the value in " + value.file + " for " + corrected.position()
                + ", which keeps waiting. It is applied with that value when you redrive or dismiss "
                + Holds.positionOf(first);
        return Plan.of(List.of(), summary, List.of(new Step.RequireDecisions(), new Step.Store(List.of(amendment))))
                .after(List.of(value.effects(corrected)));
    }

    private OpenRecords withRows(List<HeldRecord> rows) {
        return new OpenRecords(
                chosen.evidence(), sink.reader(), chosen.sequences(), chosen.deadLetters(), List.of(), rows);
    }

    private boolean getsCorrection(Assessment record) {
        return correction.isPresent()
                && chosen.sequences()
                        .at(record.position())
                        .map(rowsToCorrect::contains)
                        .orElse(true);
    }

    private Assessment toWrite(Assessment record) {
        return getsCorrection(record) ? correction.orElseThrow().applyTo(record) : record;
    }

    private Writes.Action actionFor(Assessment record) {
        Decision.Kind kind = getsCorrection(record) ? Decision.Kind.CORRECTED : Decision.Kind.REDRIVEN;
        return new Writes.Apply(toWrite(record).evidence(), kind);
    }

    private String summary(boolean corrects, BlockedKeys keys) {
        String what = records.size() == 1 ? "this record" : "these " + records.size() + " records";
        if (corrects) {
            int waitingRecords = records.rows().size() - rowsToCorrect.size();
            what = "this record with the value in " + correction.orElseThrow().file
                    + (waitingRecords == 0 ? "" : ", and then the " + waitingRecords + " waiting behind it");
        }
        String writer = ". The CLI writes from this machine with the configuration of " + sink.name();
        return "apply " + what
                + keys.summary()
                        .map(stop -> ", and " + stop + writer)
                        .orElse(writer + ", after any later events of the same key");
    }

    /** @param corrected the first record that gets the corrected value, if any does */
    private Plan planWrite(Optional<Assessment> corrected, BlockedKeys keys, Supplier<ReportTable> events) {
        Totals totals = assessWrites(events);
        List<Map<String, Object>> states =
                ReplayPlan.states(totals.states()).stream().map(ReportRow::json).toList();
        List<Section> sections = new ArrayList<>(List.of(report -> report.json("found", states)));
        if (!totals.restamped().isEmpty()) {
            return Plan.refused(refusalOfTimestamps(totals.restamped())).after(sections);
        }
        corrected
                .filter(first -> first.evidence().invalid().isEmpty())
                .ifPresent(first -> sections.add(correction.orElseThrow().effects(first)));
        sections.addAll(totals.risks().remark());
        List<Step> steps = new ArrayList<>(List.of(
                new Step.RequireDecisions(),
                new Step.StartTask(TaskPurpose.REPAIR, /* appliesTooOld= */ request.isForced()),
                new Step.Write(records, this::actionFor)));
        steps.addAll(keys.finish());
        return Plan.of(List.of(totals.risks().refusal(records.size())), summary(corrected.isPresent(), keys), steps)
                .after(sections);
    }

    /** Adds a row for each record to the table. */
    private Totals assessWrites(Supplier<ReportTable> table) {
        RiskCount risks = new RiskCount(request.accepted());
        Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
        List<RecordPosition> restamped = new ArrayList<>();
        try (ReportTable events = table.get()) {
            Function<OpenRecords.Item, Optional<Assessment>> toWrite = item -> {
                Optional<Assessment> record = item.record().map(this::toWrite);
                if (record.isEmpty()) {
                    events.add(item.reportRow().below("why", item.whyMissing(sink)));
                } else if (sink.records().refusesTimestampOf(record.get().recordToWrite())) {
                    restamped.add(record.get().position());
                }
                return record;
            };
            records.assessWrites(toWrite, write -> {
                RecordEvidence record = write.record().evidence();
                Optional<String> risk =
                        write.record().isOpen() ? risks.add(WriteEffect.of(write, Writer.REDRIVE)) : Optional.empty();
                states.merge(write.record().state(), 1L, Long::sum);
                events.add(request.rowOf(record, selection.search())
                        .below("risk", risk)
                        .below("invalid", record.invalid().orElse(""))
                        .below("correction", record.correction().map(value -> "it is written with a corrected value")));
            });
        }
        return new Totals(risks, states, restamped);
    }

    /** Not even --force lifts this refusal, because the sink would write a wrong version, day or name for certain. */
    private String refusalOfTimestamps(List<RecordPosition> restamped) {
        return "nothing was changed, because " + restamped.size() + " of " + records.size()
                + " dead letters may have the DLQ's timestamp, and the sink needs the original timestamp. Write each"
                + " of them from its topic, and dismiss it if it is superseded: "
                + PrintedCommand.of("reapply", sink.name())
                        .with("--record", restamped.get(0))
                        .with("--execute");
    }

    /** Returns whether two records are equal, and the sink would give only one of their corrections an effect. */
    private boolean areDuplicates(Assessment one, Assessment other, byte[] value) {
        Optional<Long> hash = rowAndVersionHash(one, value);
        // A sink with a consumer name drops a duplicate by its event ID, and any other sink by its version.
        boolean hasOneEffect = one.evidence().consumerName().isPresent()
                ? one.id().equals(other.id())
                : hash.isPresent() && hash.equals(rowAndVersionHash(other, value));
        return hasOneEffect && DeadLetter.checksum(one.raw()).equals(DeadLetter.checksum(other.raw()));
    }

    private Optional<Long> rowAndVersionHash(Assessment record, byte[] value) {
        return sink.records()
                .versionedWrite(RecordPosition.withValue(record.raw(), value))
                .map(VersionedWrite::rowAndVersionHash);
    }
}
