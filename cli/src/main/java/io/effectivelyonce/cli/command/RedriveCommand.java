package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Assessor;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.repair.LiveRepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "redrive",
        description = "Gives dead letters to their connector's sink again, under their first id.",
        footer = {
            "  effectively-once dead-letters redrive sink-business --all --execute",
            "  effectively-once dead-letters redrive sink-business --record orders:2:41 \\%n    --value-file fixed.json"
        })
final class RedriveCommand extends AbstractRepairCommand {
    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Mixin
    DeadLetterChoice choice = new DeadLetterChoice();

    @Option(names = "--value-file", paramLabel = "FILE", description = "The corrected value of a single dead letter.")
    Optional<Path> valueFile = Optional.empty();

    @Option(names = "--force", description = "Accept the risks that the plan names.")
    boolean force;

    @Override
    int run(Cluster cluster, Report report) {
        choice.require();
        Optional<byte[]> value = valueFile.map(ConfigFiles::bytes);
        Sink sink = cluster.sink(connector);
        SinkEvidence evidence = choice.read(sink, report);
        List<Assessment> chosen = choice.toChange(evidence);
        List<Assessment> open = chosen.stream().filter(Assessment::isOpen).toList();
        if (open.isEmpty()) {
            return choice.noneIsOpen(chosen, RecordState::isDone, report);
        }
        Assessor assessor = evidence.assessor();
        List<Assessment> due = assessor.forWriting(value.map(bytes -> List.of(corrected(sink, assessor, open, bytes)))
                .orElse(open));
        List<Row> rows = due.stream().map(RedriveCommand::row).toList();
        report.json("found", ReplayPlan.states(due).stream().map(Row::json).toList());
        report.summary("events", rows, row -> row.has("risk"));
        if (value.isPresent() && due.get(0).invalid().isEmpty()) {
            report.table(
                    "effects",
                    new Preview(sink, true).of(due.get(0).corrected()).orElse(List.of()));
        }
        Execution.refuseRisks(rows, force);
        if (!execution.follows(
                valueFile
                                .map(file -> "write this with the value from " + file)
                                .orElse(due.size() == 1 ? "write this record" : "write these " + due.size())
                        + " as " + sink.name() + " from this machine, after any later events of their keys",
                report)) {
            return ExitCodes.OK;
        }
        try (LiveRepairSteps steps = new LiveRepairSteps(sink, report)) {
            steps.requireDecisions();
            steps.startTask(force);
            Repairs repairs = repairs(steps, evidence.queue().ends());
            Decision.Kind kind = value.isPresent() ? Decision.Kind.CORRECTED : Decision.Kind.REDRIVEN;
            return Outcomes.ofWriting(due, each -> repairs.write(each, kind, force), report);
        }
    }

    private static Row row(Assessment record) {
        return record.event()
                .row()
                .below("risk", record.riskOfRedriving())
                .below("invalid", record.invalid().orElse(""))
                .below("correction", record.correction().map(value -> "it is written with a corrected value"));
    }

    private Assessment corrected(Sink sink, Assessor assessor, List<Assessment> open, byte[] value) {
        if (open.size() > 1) {
            throw CommandException.usage(
                    "--value-file corrects one dead letter, and " + open.size() + " are chosen; use --record");
        }
        sink.records().requireFormatOfTopic(valueFile.orElseThrow().toString(), value);
        Assessment original = open.get(0);
        Assessment corrected = assessor.corrected(original.event(), value);
        if (original.id().isPresent()
                && corrected.invalid().isEmpty()
                && !original.id().equals(sink.records().id(corrected.corrected()))) {
            throw CommandException.refused("the corrected value must keep the event id "
                    + original.id().get() + ", or a replay could apply the event again");
        }
        return corrected;
    }
}
