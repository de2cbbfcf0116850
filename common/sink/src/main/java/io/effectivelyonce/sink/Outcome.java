package io.effectivelyonce.sink;

import java.util.Locale;

/**
 * The outcome of a record, which is known once the record has been written, dropped or sent to the dead letter queue.
 * Every record gets exactly one outcome, and its offset may be committed only after that.
 */
public enum Outcome {
    /** The effect was committed. */
    APPLIED,
    /** The event was applied before: its ID was already claimed, or the target has the same version. */
    DUPLICATE,
    /** The target has a newer version. */
    STALE,
    /** The configuration excludes the record. */
    FILTERED,
    /** The record is invalid, and its dead letter report has completed without an error. */
    REJECTED;

    /** Returns the name of the outcome in the tags of metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
