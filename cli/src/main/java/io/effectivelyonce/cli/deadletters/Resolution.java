package io.effectivelyonce.cli.deadletters;

/** What an operator has done about a dead letter. */
public enum Resolution {
    REDRIVEN,
    /** Written before the sink's table is, so that the row of an interrupted dismissal is not mistaken for an effect. */
    DISMISSING,
    DISMISSED,
    /** A dismissal is being undone, so a row in the sink's table stands for an effect again. */
    REAPPLYING
}
