package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.DecidePlanner;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.repair.RepairRunner;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "decide",
        description =
                "Records whether the server accepted in-doubt requests or emails. Restarts the failed tasks once none"
                        + " is left in doubt.",
        footer =
                "  effectively-once unknown decide sink-emails sent \\%n    --id 0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d9e --execute")
final class DecideCommand extends AbstractRepairCommand {

    @Parameters(
            index = "1",
            paramLabel = "DECISION",
            description = "The outcome according to the server: sent (never send it again) or not-done (it may be sent"
                    + " again).")
    String decision;

    @Option(names = "--id", required = true, paramLabel = "ID", description = "Event ID. Repeatable.")
    Set<String> ids;

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair(Sink sink, Report report) {
        boolean wereSent = decision.equals("sent");
        if (!wereSent && !decision.equals("not-done")) {
            throw CommandException.usage("the decision must be sent or not-done");
        }
        RepairRequest request = request(sink, RiskFlag.NONE, fileTarget.given());
        return RepairRunner.run(request, report, events -> new DecidePlanner(request, ids, wereSent).plan());
    }
}
