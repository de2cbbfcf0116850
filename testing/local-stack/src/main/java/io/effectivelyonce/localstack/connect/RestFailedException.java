package io.effectivelyonce.localstack.connect;

/**
 * A Connect worker refused a request, or a connector didn't reach the expected state. The message contains the worker's
 * response.
 */
public final class RestFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    RestFailedException(int status, String message) {
        super(message);
        this.status = status;
    }

    RestFailedException(String message, Throwable cause) {
        super(message, cause);
        this.status = 0;
    }

    /** The HTTP status of the response; 0 if there was none. */
    public int status() {
        return status;
    }
}
