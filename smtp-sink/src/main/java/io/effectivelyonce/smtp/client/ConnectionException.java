package io.effectivelyonce.smtp.client;

import io.effectivelyonce.delivery.AttemptOutcome;

/**
 * Indicates that there is no usable connection to the SMTP server. The message says what to do, and never contains a
 * secret.
 */
public final class ConnectionException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String option;
    private final String label;
    private final AttemptOutcome outcome;
    private final int replyCode;

    ConnectionException(String option, String label, String message) {
        this(option, label, AttemptOutcome.BLOCKED, message);
    }

    ConnectionException(String option, String label, AttemptOutcome outcome, String message) {
        this(option, label, outcome, message, /* replyCode= */ 0);
    }

    private ConnectionException(String option, String label, AttemptOutcome outcome, String message, int replyCode) {
        super(message);
        this.replyCode = replyCode;
        this.outcome = outcome;
        this.option = option;
        this.label = label;
    }

    /** Returns the same failure with the code of the server's last reply, if that reply is a refusal. */
    ConnectionException after(int lastCode) {
        return lastCode >= 400 ? new ConnectionException(option, label, outcome, getMessage(), lastCode) : this;
    }

    /** Returns 0 unless the server has refused the session with a reply. */
    int replyCode() {
        return replyCode;
    }

    /** Returns the option to check. */
    public String option() {
        return option;
    }

    AttemptOutcome outcome() {
        return outcome;
    }

    /** Returns the cause as the metrics name it. */
    String label() {
        return label;
    }
}
