package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Accepts one of a few words, and offers them to user interfaces. */
public final class ChoiceValidator implements ConfigDef.Validator, ConfigDef.Recommender {
    private final List<String> words;
    private final boolean anyCase;

    private ChoiceValidator(boolean anyCase, String... words) {
        this.words = List.of(words);
        this.anyCase = anyCase;
    }

    /** Accepts upper and lower case, because other connectors use upper case. */
    public static ChoiceValidator of(String... words) {
        return new ChoiceValidator(true, words);
    }

    /** Accepts the words only in this case. */
    public static ChoiceValidator exactly(String... words) {
        return new ChoiceValidator(false, words);
    }

    @Override
    public void ensureValid(String name, Object value) {
        String found = String.valueOf(value);
        if (words.stream().noneMatch(word -> anyCase ? word.equalsIgnoreCase(found) : word.equals(found))) {
            throw new ConfigException(name, value, "must be one of " + this);
        }
    }

    @Override
    public List<Object> validValues(String name, Map<String, Object> config) {
        return List.copyOf(words);
    }

    @Override
    public boolean visible(String name, Map<String, Object> config) {
        return true;
    }

    /** The list of words, in the format that the messages of each sink have always had. */
    @Override
    public String toString() {
        return anyCase ? String.join(", ", words) : words.toString();
    }
}
