package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.AcknowledgePlanner;
import io.effectivelyonce.cli.repair.FileTarget;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.sink.Sink;
import picocli.CommandLine.Command;

@Command(
        name = "acknowledge",
        description = "Acknowledges the loss of records that Kafka removed before a sink processed them, so that status"
                + " stops reporting it.",
        footer = "  effectively-once acknowledge sink-business --note \"published again\" --execute")
final class AcknowledgeCommand extends AbstractRepairCommand {

    @Override
    int repair(Sink sink, Report report) {
        RepairRequest request = request(sink, RiskFlag.NONE, FileTarget.SAME);
        return RepairRunner.run(request, report, events -> new AcknowledgePlanner(request).plan());
    }
}
