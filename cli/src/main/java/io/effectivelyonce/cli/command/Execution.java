package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import java.util.List;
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

    static void refuseRisks(List<Row> events, boolean forced) {
        long risks = events.stream().filter(row -> row.has("risk")).count();
        if (risks > 0 && !forced) {
            throw CommandException.refused("nothing was changed, because " + risks + " of " + events.size()
                    + " events have a risk; leave them out, or accept it with --force");
        }
    }
}
