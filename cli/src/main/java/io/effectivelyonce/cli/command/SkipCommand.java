package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.FileTarget;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.repair.SkipPlanner;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "skip",
        description = "Skips only the record that failed a task.",
        footer = {
            "  effectively-once skip payments",
            "  effectively-once skip payments --record payments:0:41 --execute"
        })
final class SkipCommand extends AbstractRepairCommand {
    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description = "TOPIC:PARTITION:OFFSET. Required with --execute, so that a rerun can't skip another record.")
    Optional<RecordPosition> givenRecord = Optional.empty();

    @Mixin
    RiskOptions risks = new RiskOptions();

    @Override
    boolean stopsConnector() {
        return true;
    }

    @Override
    int repair(Sink sink, Report report) {
        RepairRequest request = request(sink, risks.accepted(), FileTarget.SAME);
        return RepairRunner.run(request, report, events -> SkipPlanner.plan(request, givenRecord));
    }
}
