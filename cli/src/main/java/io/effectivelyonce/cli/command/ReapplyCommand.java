package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.ReapplyPlanner;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "reapply",
        description =
                "Applies selected events that were skipped or lost, or corrects the record that failed a task. For a"
                        + " JDBC sink, it can also apply events a second time.",
        footer = {
            "  effectively-once reapply sink-business --key order-17 --values",
            "  effectively-once reapply sink-business --key order-17 --execute",
            "  effectively-once reapply wallets --record wallets:0:41 \\%n    --value-file fixed.json"
        })
final class ReapplyCommand extends AbstractRepairCommand {
    @Mixin
    RiskOptions risks = new RiskOptions();

    @Mixin
    EventSearch search = new EventSearch();

    @Option(
            names = "--applied-before",
            paramLabel = "TIME",
            description =
                    "Repeat only events that were applied before this time, so that the command is safe to rerun. The"
                            + " dry run prints the value.")
    Optional<OffsetDateTime> appliedBefore = Optional.empty();

    @Option(
            names = "--repeat",
            split = ",",
            paramLabel = "RECORD",
            description = "Applied records to repeat, so that an interrupted run can be resumed. The dry run prints the"
                    + " list.")
    Set<RecordPosition> repeated = new HashSet<>();

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "Corrected value for a single record. A task that failed at that record continues after it.")
    Optional<Path> valueFile = Optional.empty();

    @Option(names = "--values", description = VALUES)
    boolean values;

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair(Sink sink, Report report) {
        Optional<Instant> before = appliedBefore.map(OffsetDateTime::toInstant);
        if (before.filter(Instant.now()::isBefore).isPresent()) {
            throw CommandException.usage(
                    "--applied-before is in the future, so each run would repeat the events; use the time that the dry"
                            + " run prints");
        }
        RepairRequest request = request(sink, risks.accepted(), fileTarget.given());
        ReapplyPlanner planner = new ReapplyPlanner(request, search, before, repeated, values);
        return RepairRunner.run(request, report, events -> planner.plan(valueFile));
    }
}
