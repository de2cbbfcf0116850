package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.metrics.WaitCause;

/**
 * Thrown if no credentials are currently available. The message reports the option and the fix, and never contains a
 * secret.
 */
public final class NoCredentialsException extends Exception {
    private static final long serialVersionUID = 1L;

    private final WaitCause waitCause;
    private final int status;

    public NoCredentialsException(String message) {
        this(message, WaitCause.CREDENTIALS);
    }

    NoCredentialsException(String message, WaitCause waitCause) {
        this(message, waitCause, /* status= */ 0);
    }

    NoCredentialsException(String message, WaitCause waitCause, int status) {
        super(message);
        this.waitCause = waitCause;
        this.status = status;
    }

    /** Whether the token server has only asked for fewer requests. */
    public boolean isThrottled() {
        return status == TokenRequest.TOO_MANY_REQUESTS;
    }

    /** Returns the status with which the token server has refused the request, or 0. */
    public int status() {
        return status;
    }

    /** Tells a token server that is unavailable from one that rejects the client. */
    public WaitCause waitCause() {
        return waitCause;
    }
}
