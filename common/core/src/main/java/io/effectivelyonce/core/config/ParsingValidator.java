package io.effectivelyonce.core.config;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Accepts the text that a parser accepts, and no value at all. */
public final class ParsingValidator {
    private ParsingValidator() {}

    /**
     * A validator for a string option.
     *
     * @param description what valid values are, for the reference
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
