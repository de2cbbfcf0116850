package io.effectivelyonce.endtoend.control;

/** The defect of a sink. */
public enum Defect {
    /** No defect. */
    NONE,
    /** The claim is committed in a separate transaction before the rows. */
    CLAIM_BEFORE_ROWS,
    /** The claim is committed in a separate transaction after the rows. */
    CLAIM_AFTER_ROWS,
    /** Rejected events are claimed too. */
    CLAIM_OF_REJECTED,
    /** Records that are being written when the connection is lost are rejected. */
    OUTAGE_IS_POISON,
    /** One order reserves one piece too many of each product, and another order one too few. */
    ERRORS_THAT_CANCEL_OUT,
    /** One order is skipped. */
    DROPS_AN_EVENT,
    /** The worker may commit offsets of events that are not written yet. */
    OFFSET_BEFORE_WRITE
}
