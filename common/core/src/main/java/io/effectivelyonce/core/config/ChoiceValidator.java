package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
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

    /** Accepts the constants of an enum. */
    public static ChoiceValidator of(Class<? extends Enum<?>> type) {
        return of(Stream.of(type.getEnumConstants()).map(ChoiceValidator::word).toArray(String[]::new));
    }

    /** How a configuration writes a constant. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** The constant that the value of an option names. */
    public static <E extends Enum<E>> E parse(Class<E> type, String key, Object value) {
        String word = String.valueOf(value);
        of(type).ensureValid(key, word);
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    @Override
    public void ensureValid(String name, Object value) {
        String found = String.valueOf(value);
        if (value != null
                && words.stream().noneMatch(word -> anyCase ? word.equalsIgnoreCase(found) : word.equals(found))) {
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
