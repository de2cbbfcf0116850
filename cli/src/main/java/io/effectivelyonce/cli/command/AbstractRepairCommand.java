package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.FileTarget;
import io.effectivelyonce.cli.repair.RepairRequest;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A subcommand that changes one sink, and records who made the decision and why. Without {@code --execute}, it only
 * prints its plan.
 */
abstract class AbstractRepairCommand extends AbstractCommand {
    @Parameters(
            index = "0",
            paramLabel = "CONNECTOR",
            description = NAME_OR_FILE + " replay and skip accept only a name.")
    String connector;

    @Option(names = "--note", paramLabel = "TEXT", description = "Reason to store with the decision.")
    String note = "";

    @Option(
            names = "--by",
            paramLabel = "NAME",
            description = "Operator to store with the decision. Default: your user name.")
    String by = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name"));

    @Mixin
    ExecuteOption execute = new ExecuteOption();

    /** Returns the exit code. */
    abstract int repair(Sink sink, Report report);

    /** A subcommand that stops the connector takes no file, because only the configuration that Connect has counts. */
    boolean stopsConnector() {
        return false;
    }

    @Override
    final int run(Cluster cluster, Report report) {
        Sink sink = stopsConnector() ? cluster.deployedSink(connector) : cluster.sink(connector);
        if (sink.traits().reliesOnOffsets()) {
            report.message(
                    "This sink and this command identify records by their offsets" + ReusedOffsets.PRECAUTION + ".");
        }
        return repair(sink, report);
    }

    final RepairRequest request(Sink sink, RiskFlag accepted, FileTarget target) {
        return new RepairRequest(sink, connector, new Decision.Author(by, note), accepted, target, execute.given);
    }
}
