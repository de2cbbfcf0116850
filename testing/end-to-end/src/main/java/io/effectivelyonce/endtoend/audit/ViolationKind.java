package io.effectivelyonce.endtoend.audit;

import java.util.Locale;

/** The ways in which a guarantee can be broken. */
public enum ViolationKind {
    /** An effect of an event is missing. */
    LOST,
    /** An effect of an event is there more than once. */
    DOUBLED,
    /** A row, record or document has the wrong content, or isn't expected at all. */
    WRONG,
    /** A document has an older version than expected, or a deleted product is in the index again. */
    STALE_APPLIED,
    /** A valid event is in a dead letter queue. */
    WRONGLY_REJECTED,
    /** An event was applied without a claim, so it would be applied again if it were delivered again. */
    UNCLAIMED,
    /**
     * There is a claim for an event that was not applied. If the event were delivered again, it would be treated as a
     * duplicate and never be applied.
     */
    FALSELY_CLAIMED;

    /** The name in summaries. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
