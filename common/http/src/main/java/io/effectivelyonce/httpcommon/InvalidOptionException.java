package io.effectivelyonce.httpcommon;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/**
 * An option that can't be used, such as the file of a key. The message contains neither file contents nor passwords.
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
