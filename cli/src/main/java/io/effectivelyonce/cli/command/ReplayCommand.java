package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.groups.SwitchFromGroup;
import io.effectivelyonce.cli.groups.SwitchToGroup;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.FileTarget;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.repair.RewindPlanner;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "replay",
        description = "Checks that a replay is safe, and rewinds the sink's offsets. Also copies offsets from or to an"
                + " application's consumer group for a cutover.",
        footer = {
            "  effectively-once replay sink-business --from 6h",
            "  effectively-once replay sink-business --from beginning --execute",
            "  effectively-once replay sink-smtp --from-group notification"
        })
final class ReplayCommand extends AbstractRepairCommand {
    /** The operator gives exactly one of these options. */
    static final class Position {
        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "beginning, or a time such as 6h, 3d, 2026-12-01 (UTC) or 2026-12-01T08:00:00Z.")
        Instant from;

        @Option(
                names = "--from-group",
                paramLabel = "GROUP",
                description = "Start the stopped sink at this group's offsets.")
        String fromGroup;

        @Option(
                names = "--to-group",
                paramLabel = "GROUP",
                description = "Stop the sink, and copy its offsets to this group.")
        String toGroup;
    }

    @ArgGroup(multiplicity = "1")
    Position position;

    @Mixin
    RiskOptions risks = new RiskOptions();

    @Override
    boolean stopsConnector() {
        return true;
    }

    @Override
    int repair(Sink sink, Report report) {
        if (position.from == null) {
            switchGroup(sink, report);
            return ExitCodes.OK;
        }
        RepairRequest request = request(sink, risks.accepted(), FileTarget.SAME);
        return RepairRunner.run(request, report, events -> new RewindPlanner(request, position.from).plan());
    }

    private void switchGroup(Sink sink, Report report) {
        ConsumerGroup group =
                new ConsumerGroup(sink.admin(), position.fromGroup == null ? position.toGroup : position.fromGroup);
        if (group.name().isBlank() || group.name().equals(sink.group())) {
            throw CommandException.usage(
                    "specify the application's group, which must differ from the sink's " + sink.group());
        }
        if (!note.isEmpty()) {
            report.warn("--note is ignored, because copying offsets stores no decision");
        }
        BiConsumer<String, String> onRisk = (risk, fix) -> refuseUnlessForced(risk, fix, report);
        Predicate<String> confirms = plan -> execute.confirms(plan, report);
        if (position.fromGroup == null) {
            new SwitchToGroup(sink, group, onRisk, report).run(confirms);
        } else {
            new SwitchFromGroup(sink, group, onRisk, report).run(confirms);
        }
    }

    private void refuseUnlessForced(String risk, String fix, Report report) {
        if (!risks.force) {
            throw CommandException.refused(risk + "; " + fix + ", or accept the risk with --force");
        }
        report.message("Accepted with --force: " + risk + ".");
    }
}
