package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.repair.RepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that carries out a decision. It only prints its plan unless it gets {@code --execute}, and it keeps who decided and why. */
abstract class AbstractRepairCommand extends AbstractCommand {
    @Option(names = "--note", paramLabel = "TEXT", description = "Why. It is kept with the decision.")
    String note = "";

    @Option(names = "--by", paramLabel = "NAME", description = "Who decides. Default: the login name.")
    String by = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name"));

    @Mixin
    Execution execution = new Execution();

    Repairs repairs(RepairSteps steps, Map<String, Long> queueEnds) {
        return new Repairs(steps, new Decision.Author(by, note), queueEnds);
    }
}
