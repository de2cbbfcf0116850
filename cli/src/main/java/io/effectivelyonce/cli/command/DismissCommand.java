package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.DeadLetterSelection;
import io.effectivelyonce.cli.repair.DismissPlanner;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.sink.Sink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "dismiss",
        description = "Closes dead letters without applying them, and marks them to be skipped in a replay.",
        footer = "  effectively-once dead-letters dismiss sink-business --record orders:2:41 \\%n    --execute")
final class DismissCommand extends AbstractRepairCommand {

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair(Sink sink, Report report) {
        RepairRequest request = request(sink, RiskFlag.NONE, fileTarget.given());
        return RepairRunner.run(request, report, new DismissPlanner(request, selection));
    }
}
