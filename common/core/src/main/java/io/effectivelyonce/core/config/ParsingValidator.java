package io.effectivelyonce.core.config;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Creates validators that accept an option if a parser accepts its text, or if the option has no value. */
public final class ParsingValidator {
    private ParsingValidator() {}

    /**
     * Returns a validator for a string option.
     *
     * @param description describes the valid values in the reference documentation
     * @param parser throws {@link IllegalArgumentException} with the reason
     */
    public static ConfigDef.Validator of(String description, Consumer<String> parser) {
        return ConfigDef.LambdaValidator.with(
                (key, value) -> {
                    try {
                        Optional.ofNullable((String) value).ifPresent(parser);
                    } catch (IllegalArgumentException e) {
                        throw new ConfigException(key, value, e.getMessage());
                    }
                },
                () -> description);
    }
}
