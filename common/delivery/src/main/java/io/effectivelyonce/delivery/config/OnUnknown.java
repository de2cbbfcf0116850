package io.effectivelyonce.delivery.config;

/** What to do with a request without a valid idempotency key if it is unknown whether it was processed. */
public enum OnUnknown {
    /** Send it again; it may take effect twice. */
    RESEND,
    /** Don't send it again; it may never take effect. */
    SKIP,
    /** Stop the task at the record. */
    FAIL,
    /** Ask the endpoint whether it has processed the request. */
    RECONCILE
}
