package io.effectivelyonce.delivery.config;

/**
 * The behaviour for a request that is in doubt (it may or may not have been processed) and has no valid idempotency
 * key.
 */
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
