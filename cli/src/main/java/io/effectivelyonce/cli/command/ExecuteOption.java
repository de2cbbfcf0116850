package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.RepairRunner;
import picocli.CommandLine.Option;

/** The option {@code --execute}, without which a subcommand only prints its plan. */
final class ExecuteOption {
    @Option(
            names = "--execute",
            description = "Make the changes. The default is a dry run, which only prints the plan.")
    boolean given;

    /** Prints the plan, and returns whether the subcommand is to carry it out. */
    boolean confirms(String plan, Report report) {
        return RepairRunner.confirms(plan, given, report);
    }
}
