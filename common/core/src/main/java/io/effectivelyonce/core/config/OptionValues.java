package io.effectivelyonce.core.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;

/**
 * The parsed options of one configuration, with the defaults of their definitions.
 *
 * <p>Validation also creates these values for an invalid configuration. The getters for numbers may then be called only
 * for options without a problem; {@link #text} and the other methods that test a value work for every key. The values
 * contain secrets, so there is no {@code toString}.
 */
public final class OptionValues {
    private final Map<String, String> configured;
    private final Map<String, ?> parsed;

    /**
     * @param configured the keys that the user has set, including keys without a definition
     * @param parsed the value of each defined option; null if the option has no default or its value has the wrong type
     */
    public OptionValues(Map<String, String> configured, Map<String, ?> parsed) {
        this.configured = configured;
        this.parsed = parsed;
    }

    /**
     * Parses the options that the definitions contain, without checking their combination.
     *
     * @throws org.apache.kafka.common.config.ConfigException if one of these options is invalid
     */
    public static OptionValues parse(ConfigDef definitions, Map<String, String> configured) {
        return new OptionValues(configured, definitions.parse(configured));
    }

    /** Returns the keys that the user has set, with their unparsed values. */
    public Map<String, String> configured() {
        return configured;
    }

    public Set<String> definedKeys() {
        return parsed.keySet();
    }

    /** Returns whether the user has set the key, even to an empty value. */
    public boolean isConfigured(String key) {
        return configured.containsKey(key);
    }

    /** Returns whether the user has set the key to a value that isn't empty. A default doesn't count. */
    public boolean isSet(String key) {
        return !RawOptions.text(configured, key).isEmpty();
    }

    /** Returns whether the value of the key, or its default, is one of these words, in upper or lower case. */
    public boolean is(String key, String... words) {
        return Stream.of(words).anyMatch(text(key)::equalsIgnoreCase);
    }

    /**
     * Returns the value of any key, or its default, as text that is never null. A password is returned in clear text.
     */
    public String text(String key) {
        Object value = parsed.get(key);
        if (value instanceof Password password) {
            return password.value();
        }
        if (value instanceof List<?>) {
            return String.join(",", getList(key));
        }
        return value == null ? RawOptions.text(configured, key) : value.toString();
    }

    /** Returns the {@link #text} of a key unless that text is empty. */
    public Optional<String> optional(String key) {
        return Optional.of(text(key)).filter(text -> !text.isEmpty());
    }

    /** Returns false if the value isn't a boolean. */
    public boolean getBoolean(String key) {
        return is(key, "true");
    }

    public int getInt(String key) {
        return (Integer) parsed.get(key);
    }

    /** Returns the value of an option of the type INT or LONG. */
    public long getLong(String key) {
        return ((Number) parsed.get(key)).longValue();
    }

    public double getDouble(String key) {
        return (Double) parsed.get(key);
    }

    /** Returns the value of an option in milliseconds. */
    public Duration getDuration(String key) {
        return Duration.ofMillis(getLong(key));
    }

    /** Returns the value of an option in milliseconds, or empty for -1, which means that there is no limit. */
    public Optional<Duration> getTimeLimit(String key) {
        return getLong(key) < 0 ? Optional.empty() : Optional.of(getDuration(key));
    }

    public List<String> getList(String key) {
        return ((List<?>) parsed.get(key)).stream().map(String.class::cast).toList();
    }

    /** Returns the enum constant that the value names. */
    public <E extends Enum<E>> E getChoice(String key, Class<E> type) {
        return ChoiceValidator.parse(type, key, text(key));
    }

    /** Returns whether all defined options have the same values in the other configuration. */
    public boolean hasSameValuesAs(OptionValues other) {
        return parsed.equals(other.parsed);
    }
}
