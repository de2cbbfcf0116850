package io.effectivelyonce.cli.evidence;

/** Whether records can be read or written without doubling or undoing an effect. From the best to the worst. */
public enum Verdict {
    SAFE,
    CANNOT_KNOW,
    UNSAFE
}
