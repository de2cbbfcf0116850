package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.repair.LiveRepairSteps;
import picocli.CommandLine.Option;

/** The option {@code --same-target}, because the CLI can't always tell a tunnel to the target from a copy of it. */
final class SameTargetOption {
    @Option(
            names = "--same-target",
            description = "The file names the running connector's target by another address, so this is no rehearsal.")
    boolean given;

    /** Must be called before the plan, because a rehearsal stores no decisions, and its plan says so. */
    void recogniseRehearsal(LiveRepairSteps steps) {
        if (!given) {
            steps.recogniseRehearsal();
        }
    }
}
