package io.effectivelyonce.delivery;

import io.effectivelyonce.core.metrics.WaitCause;

/** Interprets the {@linkplain AttemptResult#cause() cause} of a failed attempt according to the endpoint's protocol. */
public interface Statuses {
    /** Returns why records wait after a failure with this cause. */
    WaitCause waitCause(String cause);

    /** Returns whether a refusal may only mean that the endpoint doesn't know the request's address yet. */
    boolean mayBeNewAddress(String cause);

    /** Returns whether the request conflicts with an earlier attempt, or with data that the endpoint has. */
    boolean isConflict(String cause);

    /** Returns what to check if the endpoint rejects every record. */
    String contentOption();

    /** Returns the reason in the dead letter of a record that the endpoint keeps refusing, with the fix. */
    String repeatedRefusal(String lastMessage);

    /** Returns what the operator must not do while a request is unknown, as the end of a message; empty if nothing. */
    default String cautionIfUnknown() {
        return "";
    }
}
