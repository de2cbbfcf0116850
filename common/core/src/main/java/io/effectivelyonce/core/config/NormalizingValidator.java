package io.effectivelyonce.core.config;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/** A validator of an option whose values have several spellings. The connector gets only the canonical spelling. */
@FunctionalInterface
public interface NormalizingValidator extends ConfigDef.Validator {
    /** Returns the canonical spelling of a value. An invalid value is returned unchanged. */
    String normalize(String value);

    @Override
    default void ensureValid(String name, Object value) {}

    /**
     * Returns the value of any option without spaces around it, without empty elements if it is a list, and in its
     * canonical spelling.
     */
    static String normalize(ConfigKey option, String value) {
        if (option.type == ConfigDef.Type.LIST) {
            return String.join(",", RawOptions.split(value));
        }
        return option.validator instanceof NormalizingValidator spelling
                ? spelling.normalize(value.trim())
                : value.trim();
    }
}
