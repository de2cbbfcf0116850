package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.metrics.WaitCause;

/** There are no credentials at the moment. The message names the option and the remedy, and never contains a secret. */
public final class NoCredentialsException extends Exception {
    private static final long serialVersionUID = 1L;

    private final WaitCause waitCause;

    public NoCredentialsException(String message) {
        this(message, WaitCause.CREDENTIALS);
    }

    NoCredentialsException(String message, WaitCause waitCause) {
        super(message);
        this.waitCause = waitCause;
    }

    /** Tells a token server that is unavailable from one that refuses the client. */
    public WaitCause waitCause() {
        return waitCause;
    }
}
