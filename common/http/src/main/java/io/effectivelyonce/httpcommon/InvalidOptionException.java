package io.effectivelyonce.httpcommon;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/**
 * Thrown if an option can't be used, for example because of a problem with its key file. The message contains neither
 * file contents nor passwords.
 */
public final class InvalidOptionException extends ConfigException {
    private static final long serialVersionUID = 1L;

    private final String option;
    private final String problem;

    /**
     * @param option the name of the option
     * @param problem what is wrong with the option, without its name
     */
    public InvalidOptionException(String option, String problem) {
        super(option + ": " + problem);
        this.problem = problem;
        this.option = option;
    }

    /** The problem by its option, as validation reports it. */
    public Map<String, String> byOption() {
        return Map.of(option, problem);
    }
}
