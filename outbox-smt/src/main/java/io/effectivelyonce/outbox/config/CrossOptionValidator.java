package io.effectivelyonce.outbox.config;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Validates an option together with others. When Connect validates a configuration, it passes all parsed options to recommenders and
 * reports their exceptions under the recommender's key. So a conflict appears in the response of the REST validation, and not only when the
 * task fails.
 */
public class CrossOptionValidator implements ConfigDef.Validator, ConfigDef.Recommender {

    private final String description;
    private final ConfigDef.Validator form;
    private final BiConsumer<String, Map<String, ?>> rule;

    /**
     * @param form checks a value on its own, if there is one
     * @param rule gets the key and all parsed options
     */
    CrossOptionValidator(String description, ConfigDef.Validator form, BiConsumer<String, Map<String, ?>> rule) {
        this.description = description;
        this.form = form;
        this.rule = rule;
    }

    CrossOptionValidator(ConfigDef.Validator form, BiConsumer<String, Map<String, ?>> rule) {
        this(form.toString(), form, rule);
    }

    @Override
    public void ensureValid(String key, Object value) {
        if (value != null) {
            form.ensureValid(key, value);
        }
    }

    /** Throws a {@link ConfigException} if the options can't be combined. */
    public void check(String key, Map<String, ?> parsed) {
        rule.accept(key, parsed);
    }

    @Override
    public List<Object> validValues(String key, Map<String, Object> parsed) {
        if (isValid(key, parsed.get(key))) {
            check(key, parsed);
        }
        return List.of();
    }

    /** Whether the value on its own is valid. If it isn't, that has already been reported. */
    private boolean isValid(String key, Object value) {
        try {
            ensureValid(key, value);
            return true;
        } catch (ConfigException alreadyReported) {
            return false;
        }
    }

    @Override
    public boolean visible(String key, Map<String, Object> parsed) {
        return true;
    }

    @Override
    public String toString() {
        return description;
    }
}
