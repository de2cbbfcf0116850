package io.effectivelyonce.smtp.client;

/** There is no usable connection to the mail server. The message says what to do, and never contains a secret. */
public final class ConnectionException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String option;
    private final String label;

    ConnectionException(String option, String label, String message) {
        super(message);
        this.option = option;
        this.label = label;
    }

    /** Returns the option to check. */
    public String option() {
        return option;
    }

    /** Returns the cause as the metrics name it. */
    String label() {
        return label;
    }
}
