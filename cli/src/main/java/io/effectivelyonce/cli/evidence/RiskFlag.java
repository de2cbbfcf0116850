package io.effectivelyonce.cli.evidence;

/** The flag with which an operator accepts the risks of a plan. Each flag implies the preceding ones. */
public enum RiskFlag {
    NONE(""),
    /** Accepts a late write, and no duplicate side effect. */
    OUT_OF_ORDER("--out-of-order"),
    FORCE("--force");

    private final String option;

    RiskFlag(String option) {
        this.option = option;
    }

    public boolean includes(RiskFlag needed) {
        return compareTo(needed) >= 0;
    }

    public String option() {
        return option;
    }
}
