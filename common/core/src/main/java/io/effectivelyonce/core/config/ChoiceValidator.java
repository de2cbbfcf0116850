package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Accepts one of a few words in upper or lower case, and offers them to user interfaces. */
public final class ChoiceValidator implements NormalizingValidator, ConfigDef.Recommender {
    private final List<String> words;

    private ChoiceValidator(String... words) {
        this.words = List.of(words);
    }

    public static ChoiceValidator of(String... words) {
        return new ChoiceValidator(words);
    }

    /** Accepts the constants of an enum. */
    public static ChoiceValidator of(Class<? extends Enum<?>> type) {
        return of(Stream.of(type.getEnumConstants()).map(ChoiceValidator::word).toArray(String[]::new));
    }

    /** Returns the word that stands for an enum constant in a configuration. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant that the value of an option names. */
    public static <E extends Enum<E>> E parse(Class<E> type, String key, Object value) {
        String word = String.valueOf(value);
        of(type).ensureValid(key, word);
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    @Override
    public String normalize(String value) {
        return words.stream().filter(value::equalsIgnoreCase).findFirst().orElse(value);
    }

    @Override
    public void ensureValid(String name, Object value) {
        if (value != null && !words.contains(normalize(value.toString()))) {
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

    @Override
    public String toString() {
        return words.stream().filter(word -> !word.isEmpty()).collect(Collectors.joining(", "))
                + (words.contains("") ? ", or empty" : "");
    }
}
