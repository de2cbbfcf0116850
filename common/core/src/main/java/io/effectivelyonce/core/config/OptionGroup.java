package io.effectivelyonce.core.config;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Width;

/** Adds options to the definitions as a group, in the order in which forms and the reference show them. */
public final class OptionGroup {
    private final ConfigDef definitions;
    private final String name;
    private int order;

    /** Begins a group, or continues the existing group with this name. */
    public OptionGroup(ConfigDef definitions, String name) {
        this.definitions = definitions;
        this.name = name;
        this.order = (int) definitions.configKeys().values().stream()
                .filter(key -> name.equals(key.group))
                .count();
    }

    /**
     * Adds an option.
     *
     * @param validator null if any value of the type is valid; if it is also a recommender, forms offer its values
     */
    public OptionGroup add(
            String key,
            ConfigDef.Type type,
            Object defaultValue,
            ConfigDef.Validator validator,
            Importance importance,
            String documentation) {
        ConfigDef.Recommender recommender = validator instanceof ConfigDef.Recommender known ? known : null;
        Width width = type == ConfigDef.Type.STRING || type == ConfigDef.Type.LIST ? Width.LONG : Width.SHORT;
        definitions.define(
                key, type, defaultValue, validator, importance, documentation, name, ++order, width, key, recommender);
        return this;
    }

    /** Adds an option for any text, which is empty by default. */
    public OptionGroup text(String key, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.STRING, "", null, importance, documentation);
    }

    /** Adds an option for a secret, which is empty by default. Connect hides its value. */
    public OptionGroup password(String key, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.PASSWORD, "", null, importance, documentation);
    }

    /** Adds an option for a list of any strings, which is empty by default. */
    public OptionGroup list(String key, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.LIST, "", null, importance, documentation);
    }

    /** Adds an option whose value is one of these words. The first word is the default. */
    public OptionGroup choice(String key, List<String> words, Importance importance, String documentation) {
        ChoiceValidator validator = ChoiceValidator.of(words.toArray(String[]::new));
        return add(key, ConfigDef.Type.STRING, words.get(0), validator, importance, documentation);
    }

    /** Adds an option for a name, such as that of a column. The value must not be empty. */
    public OptionGroup name(String key, String defaultValue, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.STRING, defaultValue, new ConfigDef.NonEmptyString(), importance, documentation);
    }

    /** Adds an option whose values are the constants of an enum. */
    public OptionGroup choice(String key, Enum<?> defaultValue, Importance importance, String documentation) {
        ChoiceValidator words = ChoiceValidator.of(defaultValue.getDeclaringClass());
        return add(key, ConfigDef.Type.STRING, ChoiceValidator.word(defaultValue), words, importance, documentation);
    }

    /** Adds an option that is true by default. */
    public OptionGroup enabledFlag(String key, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.BOOLEAN, true, null, importance, documentation);
    }

    /** Adds an option that is false by default. */
    public OptionGroup flag(String key, Importance importance, String documentation) {
        return add(key, ConfigDef.Type.BOOLEAN, false, null, importance, documentation);
    }
}
