package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConfigFiles;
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
import io.effectivelyonce.cli.sink.Preview;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    @Override
    int repair() {

        Optional<byte[]> value = valueFile.map(ConfigFiles::bytes);
        SinkEvidence evidence = selection.readToChange(sink, report);
        List<RecordEvidence> chosen = selection.of(evidence);
        List<RecordEvidence> open =
                chosen.stream().filter(RecordEvidence::isOpen).toList();
        if (open.isEmpty()) {
            return selection.noneIsOpen(chosen, RecordState::isDone, report);
        }
        List<RecordEvidence> due =
                value.map(bytes -> List.of(corrected(evidence, open, bytes))).orElse(open);
        evidence.prepareWriting(due);
        List<ReportRow> rows = due.stream().map(RedriveCommand::row).toList();
        report.json(
                "found", ReplayPlan.states(due).stream().map(ReportRow::json).toList());
        report.summary("events", rows, row -> row.has("risk"));
        refuseTimestampsOfQueue(due);
        if (value.isPresent() && due.get(0).invalid().isEmpty()) {
            report.table(
                    "effects",
                    new Preview(sink, true).of(due.get(0).corrected()).orElse(List.of()));
        }
        refuseRisks(rows);
        String what = valueFile
                .map(file -> "this with the value from " + file)
                .orElse(due.size() == 1 ? "this record" : "these " + due.size());
        String plan =
                "write " + what + " as " + sink.name() + " from this machine, after any later events of their keys";
        if (!execute.confirms(plan, report)) {
            return ExitCodes.OK;
        }
        steps.requireDecisions();
        steps.startTask(force);
        Decision.Kind kind = value.isPresent() ? Decision.Kind.CORRECTED : Decision.Kind.REDRIVEN;
        return writeEach(due, each -> repairs(evidence).write(each, kind, force));
    }

    /** --force doesn't lift this refusal, because the sink would write a wrong version, day or name for certain. */
    private void refuseTimestampsOfQueue(List<RecordEvidence> due) {
        List<RecordEvidence> refused = due.stream()
                .filter(each -> sink.records().refusesTimestampOf(each.corrected()))
                .toList();
        if (!refused.isEmpty()) {
            throw CommandException.refused("nothing was changed, because " + refused.size() + " of " + due.size()
                    + " dead letters may have the timestamp of a queue, and the sink needs the record's own. Write each"
                    + " of them from its topic, and dismiss it if it is superseded: effectively-once reapply "
                    + sink.name() + " --record " + refused.get(0).position() + " --execute");
        }
    }

    private static ReportRow row(RecordEvidence record) {
        return record.row()
                .below("risk", new RepairAdvice(record).riskOfRedriving())
                .below("invalid", record.invalid().orElse(""))
                .below("correction", record.correction().map(value -> "it is written with a corrected value"));
    }

    private RecordEvidence corrected(SinkEvidence evidence, List<RecordEvidence> open, byte[] value) {
        if (open.size() > 1) {
            throw CommandException.usage(
                    "--value-file corrects one dead letter, and " + open.size() + " are chosen; use --record");
        }
        RecordEvidence original = open.get(0);
        sink.records()
                .requireFormatOfTopic(
                        valueFile.orElseThrow().toString(), RecordPosition.withValue(original.raw(), value), false);
        RecordEvidence corrected = evidence.corrected(original, value);
        if (original.id().isPresent()
                && corrected.invalid().isEmpty()
                && !original.id().equals(sink.records().id(corrected.corrected()))) {
            throw CommandException.refused("the corrected value must keep the event id "
                    + original.id().get() + ", or a replay could apply the event again");
        }
        return corrected;
    }
}
