package io.effectivelyonce.outbox.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Validates an option together with others, by the rules in {@link Conflicts}. When Connect validates a configuration,
 * it passes all parsed options to recommenders and reports their exceptions under the recommender's key. So a conflict
 * appears in the response of the REST validation, and not only when the task fails.
 */
final class CrossOptionValidator implements ConfigDef.Validator, ConfigDef.Recommender {

    private final String description;
    private final ConfigDef.Validator form;

    /** @param form checks a value that isn't null, without the other options */
    CrossOptionValidator(String description, ConfigDef.Validator form) {
        this.description = description;
        this.form = form;
    }

    CrossOptionValidator(ConfigDef.Validator form) {
        this(form.toString(), form);
    }

    @Override
    public void ensureValid(String key, Object value) {
        if (value != null) {
            form.ensureValid(key, value);
        }
    }

    @Override
    public List<Object> validValues(String key, Map<String, Object> parsed) {
        List<String> conflicts = Conflicts.in(parsed).problemsOf(key);
        if (!conflicts.isEmpty() && isValid(key, parsed.get(key))) {
            throw new ConfigException(conflicts.get(0));
        }
        return List.of();
    }

    /** Whether the value alone is valid. If it isn't, that has already been reported. */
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
