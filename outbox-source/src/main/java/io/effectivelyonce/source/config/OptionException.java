package io.effectivelyonce.source.config;

import org.apache.kafka.connect.errors.ConnectException;

/** Thrown if an option doesn't match the database. */
public final class OptionException extends ConnectException {
    private static final long serialVersionUID = 1L;

    private final String option;

    public OptionException(String option, String problem) {
        super(option + ": " + problem);
        this.option = option;
    }

    public String option() {
        return option;
    }
}
