package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.DeadLetterSelection;
import io.effectivelyonce.cli.repair.RedrivePlanner;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.sink.Sink;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "redrive",
        description = "Writes dead letters to the sink's target under their original event IDs.",
        footer = {
            "  effectively-once dead-letters redrive sink-business --all --execute",
            "  effectively-once dead-letters redrive sink-business --record orders:2:41 \\%n    --value-file fixed.json"
        })
final class RedriveCommand extends AbstractRepairCommand {
    @Mixin
    RiskOptions risks = new RiskOptions();

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Option(names = "--value-file", paramLabel = "FILE", description = "Corrected value for a single dead letter.")
    Optional<Path> valueFile = Optional.empty();

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair(Sink sink, Report report) {
        RepairRequest request = request(sink, risks.accepted(), fileTarget.given());
        return RepairRunner.run(
                request, report, events -> new RedrivePlanner(request, selection, valueFile).plan(events));
    }
}
