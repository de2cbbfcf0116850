package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.AssessedWrite;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.WriteAssessor;
import io.effectivelyonce.cli.evidence.WriteEffect;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.config.TaskPurpose;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Plans to write one record with a corrected value, for {@code reapply --value-file}.
 *
 * <p>If the sink has stopped at the record, the correction is <i>in place</i>: it follows the steps of a
 * {@link SkipPlanner}, and writes the correction between the earlier records and the move of the offset. If the sink is
 * already past the record, as after a skip, the correction is an ordinary write.
 *
 * <p>The decision is stored before the connector is stopped. A run after an interruption therefore knows that a task
 * had failed at the record, even though Connect no longer reports it. That run skips whatever the target already has.
 */
final class CorrectionPlanner {
    private final RepairRequest request;
    private final Sink sink;
    private final RecordPosition position;
    private final Correction correction;
    private final SkipPlanner skip;

    private CorrectionPlanner(RepairRequest request, Correction correction, SkipPlanner skip) {
        this.request = request;
        this.sink = request.sink();
        this.position = skip.record.position();
        this.correction = correction;
        this.skip = skip;
    }

    static Plan plan(RepairRequest request, RecordPosition position, Path valueFile) {
        Correction correction = new Correction(request, valueFile);
        return SkipPlanner.atRecord(
                request,
                Optional.of(position),
                /* corrects= */ true,
                skip -> new CorrectionPlanner(request, correction, skip).planCorrection());
    }

    private Plan planCorrection() {
        Assessment original = skip.record;
        correction.requireFormatOfTopic(original);
        boolean isStored = correction.isStoredFor(original);
        Assessment corrected = correction.applyTo(original);
        Optional<String> refusal = correction
                .whyIdDiffers(original, corrected)
                .or(() -> Correction.whyInvalid(corrected))
                .or(() -> whyUnwritable(corrected, isStored));
        if (refusal.isPresent()) {
            return Plan.refused(refusal.get());
        }
        Optional<Long> resumeOffset = skip.resumeOffset();
        boolean isPassed = original.hold().isPresent()
                || resumeOffset.filter(offset -> offset > position.offset()).isPresent();
        boolean isWritten = isStored && corrected.state().isDone();
        boolean awaitsResume =
                isWritten && sink.connector().is("STOPPED") && resumeOffset.equals(Optional.of(position.offset() + 1));
        if (isPassed && !awaitsResume) {
            return planLateWrite(corrected, isWritten);
        }
        if (sink.connector().isFromFile()) {
            throw CommandException.usage("the sink has not passed " + position + ", so the repair must move its offset;"
                    + " specify the connector's name instead of a file");
        }
        boolean mayApplyIt =
                sink.connector().is("RUNNING") && sink.connector().failures().isEmpty();
        if (mayApplyIt && !skip.wasBeingCorrected()) {
            return Plan.refused("nothing was changed: " + sink.name() + " is running, and may apply " + position
                    + " as it is; wait until its task has failed, or stop the connector");
        }
        return skip.afterReading(reading -> {
            Assessment inPlace = correction.applyTo(
                    reading.evidence().assess(List.of(original.raw())).get(0));
            return isWritten ? planRestOfInterruptedRun(inPlace, reading) : planInPlace(inPlace, reading);
        });
    }

    private Optional<String> whyUnwritable(Assessment corrected, boolean isStored) {
        if (sink.records().writeSet(corrected.recordToWrite()).isEmpty()) {
            return Optional.of(
                    "nothing was changed, because the sink would filter the corrected record; use skip instead");
        }
        // With a stored correction, an effect or an attempt is that of an earlier run.
        if (isStored) {
            return Optional.empty();
        }
        RecordState state = corrected.state();
        if (corrected.isClaimed() || (state.isDone() && state != RecordState.SUPERSEDED)) {
            return Optional.of("nothing was changed, because the event is " + Texts.word(state)
                    + " already, and a correction can't replace that. If the record fails a task, use skip");
        }
        return correction.whyInDoubt(corrected, "the uncorrected record may have been applied");
    }

    private Plan planLateWrite(Assessment corrected, boolean isWritten) {
        if (isWritten) {
            return Plan.nothing(
                    ExitCodes.OK, Section.message("It was already applied with this value, so nothing is left to do."));
        }
        SinkEvidence evidence = corrected.evidence().sink();
        Holds sequences = new KeySequences(evidence, sink.reader()).including(List.of(corrected));
        AssessedWrite write =
                WriteAssessor.assess(evidence, sequences, List.of(corrected)).get(0);
        List<Step> steps = new ArrayList<>(List.of(new Step.RequireDecisions(), startTask()));
        steps.addAll(ReapplyPlanner.write(
                sink,
                sequences,
                List.of(corrected),
                each -> new Writes.Apply(each.evidence(), Decision.Kind.CORRECTED)));
        String summary = "write the corrected record as " + sink.name() + " from this machine";
        return planOf(write, Writer.REAPPLY, List.of(), summary, steps);
    }

    private Plan planInPlace(Assessment corrected, SkipPlanner.Reading reading) {
        AssessedWrite write = WriteAssessor.inPlace(corrected, openRecords(reading.evidence()));
        Decision decision =
                interrupted(corrected).orElseGet(() -> request.intend(Decision.Kind.CORRECTED, corrected.evidence()));
        // A new task starts, because the one for the earlier records may refuse a request that was rejected before.
        List<Step> atRecord = List.of(startTask(), new Step.Correct(corrected.evidence(), decision), skip.moveOffset());
        String passed = "the correction was not written, because a task has passed the record since the plan; see "
                + PrintedCommand.of("trace").with("--record", position);
        List<Step> ifPassed =
                List.of(new Step.Withdraw(List.of(decision)), new Step.Replan(failed -> Plan.refused(passed)));
        List<Step> steps = new ArrayList<>(List.of(new Step.RequireDecisions()));
        steps.addAll(skip.steps(reading, List.of(decision), atRecord, ifPassed));
        String summary = skip.summary(reading, "write the correction, ");
        return planOf(write, Writer.IN_PLACE, List.of(reading.risk()), summary, steps);
    }

    private Plan planRestOfInterruptedRun(Assessment corrected, SkipPlanner.Reading reading) {
        List<Step> steps = new ArrayList<>(List.of(
                new Step.RequireDecisions(),
                new Step.Store(
                        interrupted(corrected).map(Decision::done).stream().toList())));
        steps.addAll(skip.steps(reading, List.of(), List.of(skip.moveOffset()), /* ifPassed= */ List.of()));
        return Plan.of(List.of(reading.risk()), skip.summary(reading, ""), steps);
    }

    /** Returns the decision of an interrupted run, which is carried on so that it doesn't stay unfinished. */
    private Optional<Decision> interrupted(Assessment corrected) {
        return corrected.evidence().decisions().stream()
                .filter(decision -> decision.kind() == Decision.Kind.CORRECTED && !decision.finished())
                .filter(correction::isValueOf)
                .findAny();
    }

    private Step startTask() {
        return new Step.StartTask(TaskPurpose.REPAIR, /* appliesTooOld= */ request.isForced());
    }

    /** Returns the plan with a row for the corrected record, its effects and its risk. */
    private Plan planOf(
            AssessedWrite write, Writer writer, List<Plan.Refusal> otherRisks, String summary, List<Step> steps) {
        RiskCount risks = new RiskCount(request.accepted());
        ReportRow row = write.record().evidence().row().below("risk", risks.add(WriteEffect.of(write, writer)));
        List<Plan.Refusal> all = Stream.concat(Stream.of(risks.refusal(/* events= */ 1)), otherRisks.stream())
                .toList();
        return Plan.of(all, summary, steps)
                .after(risks.remark())
                .after(List.of(Section.table("events", List.of(row)), correction.effects(write.record())));
    }

    /** Returns the records of the topic that await their repair, as dead letters or after a skip. */
    private Stream<ConsumerRecord<byte[], byte[]>> openRecords(SinkEvidence planned) {
        String topic = position.partition().topic();
        List<Rejection> open = new ArrayList<>();
        SinkEvidence ofTopic =
                new SinkEvidence(sink, original -> original.topic().equals(topic));
        new DeadLetterEvidence(ofTopic, sink.reader())
                .assess(each -> each.rejection().filter(queued -> each.isOpen()).ifPresent(open::add));
        Stream<ConsumerRecord<byte[], byte[]>> deadLetters =
                DeadLetterPages.read(sink.reader(), open).flatMap(List::stream).map(DeadLetter::original);
        Stream<ConsumerRecord<byte[], byte[]>> skipped =
                planned.pendingSkips(sink.reader()).stream().flatMap(skip -> sink.reader().find(skip).stream());
        return Stream.concat(deadLetters, skipped);
    }
}
