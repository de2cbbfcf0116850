package io.effectivelyonce.delivery.oauth;

/** There are no credentials at the moment. The message names the option and the remedy, and never contains a secret. */
public final class NoCredentialsException extends Exception {
    private static final long serialVersionUID = 1L;

    public NoCredentialsException(String message) {
        super(message);
    }
}
