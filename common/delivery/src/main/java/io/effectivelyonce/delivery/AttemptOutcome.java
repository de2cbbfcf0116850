package io.effectivelyonce.delivery;

/** The classification of an attempt's result, which determines what happens to the record next. */
public enum AttemptOutcome {
    /** Processed or accepted, in this attempt or an earlier one. */
    DELIVERED,
    /** There was nothing left to do. */
    DUPLICATE,
    /** The record is rejected at once. */
    INVALID,
    /**
     * The endpoint rejects this request. It is tried a few times, because one broken server among several may refuse
     * valid requests.
     */
    REFUSED,
    /** The endpoint responds with an error that may be temporary. */
    FAILED,
    /**
     * The same, but it says nothing about the endpoint's health: a conflict, a deferred recipient, or a "not found"
     * that can't be trusted yet.
     */
    UNRESOLVED,
    /**
     * A temporary error that usually concerns all records, as when an SMTP server is full. It counts against a record
     * only while the endpoint accepts others.
     */
    DEFERRED,
    /** The endpoint rejects the account, the address or the method. That is rarely the fault of one record. */
    MISCONFIGURED,
    /** An outage in which the endpoint rejects the credentials, unless it does so for only one record. */
    FORBIDDEN,
    /** Records with this key have to wait, and nothing is wrong. */
    DELAYED,
    /**
     * An outage: the endpoint can't be reached, its gateway responds for it, or it rejects the credentials with a
     * status that is to be retried.
     */
    UNAVAILABLE,
    /**
     * The status says success, but the body is an HTML page, of which no rule says whether it confirms the request or
     * announces an outage.
     */
    PAGE,
    /** The status indicates success, but the body reports a failure that no rule classifies. The task fails. */
    CONTRADICTED,
    /** An outage that may affect only some records, and is never their fault, as when a server refuses to relay. */
    BLOCKED,
    /** An outage for which all records wait at once. */
    PAUSED,
    /**
     * The endpoint works, and wants fewer requests. All records wait, also if their attempts are limited, unless
     * {@link EndpointHealth} finds that only this record is throttled.
     */
    THROTTLED;

    public boolean isSuccess() {
        return this == DELIVERED || this == DUPLICATE;
    }

    /** Whether the endpoint itself has responded with an error, so that the record may be the cause. */
    boolean isError() {
        return this == REFUSED || this == FAILED || this == UNRESOLVED || this == DEFERRED || this == MISCONFIGURED;
    }

    public boolean isOutage() {
        return switch (this) {
            case UNAVAILABLE, PAGE, BLOCKED, PAUSED, THROTTLED, FORBIDDEN -> true;
            default -> false;
        };
    }
}
