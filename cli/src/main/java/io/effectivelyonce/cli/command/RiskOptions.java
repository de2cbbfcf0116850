package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RiskFlag;
import picocli.CommandLine.Option;

/** The options with which an operator accepts the risks of a plan. */
final class RiskOptions {
    @Option(
            names = "--force",
            description = "Accept every risk that the dry run lists, including duplicate side effects.")
    boolean force;

    @Option(
            names = "--out-of-order",
            description = "Write records even if later records were already applied. Duplicates still require --force.")
    boolean outOfOrder;

    /** Returns the strongest flag that the operator has given. */
    RiskFlag accepted() {
        if (force) {
            return RiskFlag.FORCE;
        }
        return outOfOrder ? RiskFlag.OUT_OF_ORDER : RiskFlag.NONE;
    }
}
