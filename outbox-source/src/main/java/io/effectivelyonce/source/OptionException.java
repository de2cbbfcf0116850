package io.effectivelyonce.source;

import org.apache.kafka.connect.errors.ConnectException;

/** An option doesn't fit the database. */
final class OptionException extends ConnectException {
    private static final long serialVersionUID = 1L;

    private final String option;

    OptionException(String option, String problem) {
        super(option + ": " + problem);
        this.option = option;
    }

    String option() {
        return option;
    }
}
