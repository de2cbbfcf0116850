package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.Risks;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.event.VersionedWrite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Checks the chosen dead letters, shows the plan, and with {@code --execute} writes them. A dead letter is
 * <em>open</em> if its record has since neither had its effect nor been dismissed. Only open ones are written.
 *
 * <p>The superclasses provide the {@code sink}, the {@code report} that is printed, the options {@code execute} and
 * {@code force}, and the {@code steps} that all repairs share. A <em>decision</em> is the stored record of what an
 * operator has done with a record.
 */
@Command(
        name = "redrive",
        description = "Writes dead letters to their sink's target, under their original event ids.",
        footer = {
            "  effectively-once dead-letters redrive sink-business --all --execute",
            "  effectively-once dead-letters redrive sink-business --record orders:2:41 \\%n    --value-file fixed.json"
        })
final class RedriveCommand extends AbstractWriteCommand {

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Option(names = "--value-file", paramLabel = "FILE", description = "The corrected value of a single dead letter.")
    Optional<Path> valueFile = Optional.empty();

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair() {
        fileTarget.check(sink, steps, report);
        Optional<Correction> value = valueFile.map(file -> new Correction(sink, connector, file));
        SinkEvidence evidence = selection.readToChange(sink, report);
        DeadLetterEvidence deadLetters = new DeadLetterEvidence(evidence, sink.reader());
        List<Rejection> open = selection.matching(deadLetters, RecordEvidence::isOpen);
        if (open.isEmpty()) {
            // Naming dead letters that have all had their effect is a success, so that the command can be repeated.
            return selection.noneIsOpen(RecordState::isDone, report);
        }
        Optional<RecordEvidence> corrected = value.map(correction -> checkCorrection(deadLetters, open, correction));
        UnaryOperator<RecordEvidence> toWrite =
                each -> value.map(given -> given.applyTo(each)).orElse(each);
        RiskCount risks = printPlan(deadLetters, open, toWrite);
        corrected
                .filter(first -> first.invalid().isEmpty())
                .ifPresent(first -> value.get().printEffects(first, report));
        refuseRisks(risks);
        String what = valueFile
                .map(file -> "this record with the value in " + file)
                .orElse(open.size() == 1 ? "this record" : "these " + open.size() + " records");
        String plan = "apply " + what + ". The CLI writes from this machine with the configuration of " + sink.name()
                + ", after any later events of the same key";
        if (!execute.confirms(plan, report)) {
            return ExitCodes.OK;
        }
        steps.requireDecisions();
        steps.startTask(force);
        Decision.Kind kind = value.isPresent() ? Decision.Kind.CORRECTED : Decision.Kind.REDRIVEN;
        return writeEach(
                deadLetters.withContents(open),
                open.size(),
                each -> repairs(evidence).write(toWrite.apply(each), kind, force));
    }

    private RiskCount printPlan(
            DeadLetterEvidence deadLetters, List<Rejection> open, UnaryOperator<RecordEvidence> toWrite) {
        RiskCount risks = new RiskCount();
        Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
        List<RecordPosition> restamped = new ArrayList<>();
        UnaryOperator<RecordEvidence> notingTimestamp = original -> {
            RecordEvidence record = toWrite.apply(original);
            if (sink.records().refusesTimestampOf(record.recordToWrite())) {
                restamped.add(record.position());
            }
            return record;
        };
        try (ReportTable events = report.beginSummary("events", row -> row.has("risk"))) {
            // This adds to each record's evidence the later record that it would undo, which its row shows as a risk.
            deadLetters.prepareWriting(open, notingTimestamp, each -> {
                Risks ofRecord = new RepairAdvice(each).risksOfRedriving();
                risks.add(ofRecord);
                states.merge(each.state(), 1L, Long::sum);
                events.add(row(each, ofRecord));
            });
        }
        report.json(
                "found", ReplayPlan.states(states).stream().map(ReportRow::json).toList());
        refuseTimestampsOfQueue(restamped, open.size());
        return risks;
    }

    /**
     * Refuses records whose timestamp the dead letter queue may have replaced, if the sink needs the original one. This
     * refuses even with --force, because the sink would write a wrong version, day or name for certain.
     */
    private void refuseTimestampsOfQueue(List<RecordPosition> refused, int chosen) {
        if (!refused.isEmpty()) {
            throw CommandException.refused("nothing was changed, because " + refused.size() + " of " + chosen
                    + " dead letters may have the timestamp of a queue, and the sink needs the record's own. Write each"
                    + " of them from its topic, and dismiss it if it is superseded: "
                    + PrintedCommand.of("reapply", sink.name())
                            .with("--record", refused.get(0))
                            .with("--execute"));
        }
    }

    private ReportRow row(RecordEvidence record, Risks risks) {
        return withKey(record.row(), record, selection.search)
                .below("risk", risks.text())
                .below("invalid", record.invalid().orElse(""))
                .below("correction", record.correction().map(value -> "it is written with a corrected value"));
    }

    /** Returns the first open dead letter with the corrected value. All of them must be duplicates of one event. */
    private RecordEvidence checkCorrection(
            DeadLetterEvidence deadLetters, List<Rejection> open, Correction correction) {
        RecordEvidence first = deadLetters.withContents(open).findFirst().orElseThrow();
        correction.requireFormatOfTopic(first);
        if (!deadLetters
                .withContents(open)
                .skip(1)
                .allMatch(other -> areDuplicates(first, other, correction.value()))) {
            throw CommandException.usage(
                    "--value-file corrects one event, and " + open.size() + " dead letters are chosen; use --record");
        }
        deadLetters.withContents(open).map(correction::applyTo).forEach(correction::refuseIfBodyIsStored);
        return correction.applyTo(first);
    }

    /** Returns whether two records are equal, and the sink would give only one of their corrections an effect. */
    private boolean areDuplicates(RecordEvidence one, RecordEvidence other, byte[] value) {
        Optional<Long> hash = rowAndVersionHash(one, value);
        // A sink with a consumer name drops a duplicate by its event id, and any other sink by its version.
        boolean hasOneEffect = one.consumerName().isPresent()
                ? one.id().equals(other.id())
                : hash.isPresent() && hash.equals(rowAndVersionHash(other, value));
        return hasOneEffect && DeadLetter.checksum(one.raw()).equals(DeadLetter.checksum(other.raw()));
    }

    private Optional<Long> rowAndVersionHash(RecordEvidence record, byte[] value) {
        return sink.records()
                .versionedWrite(RecordPosition.withValue(record.raw(), value))
                .map(VersionedWrite::rowAndVersionHash);
    }
}
