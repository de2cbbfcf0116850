package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.Report;
import picocli.CommandLine.Option;

/** The option without which a command only prints its plan. */
final class Execution {
    @Option(names = "--execute", description = "Carry out the plan. Without this, nothing is changed.")
    boolean execute;

    /** Prints the plan, and returns whether to carry it out. */
    boolean follows(String plan, Report report) {
        report.note("Plan: " + plan + (execute ? "." : ". Nothing was changed; add --execute."));
        return execute;
    }
}
