package io.effectivelyonce.core.config;

import java.util.function.BiFunction;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Width;

/** Adds options to the definitions as a group, in the order in which forms and the reference show them. */
public final class OptionGroup {
    private final ConfigDef definitions;
    private final String name;
    private final BiFunction<ConfigDef.Type, ConfigDef.Validator, Width> width;
    private int order;

    /** A group in which strings and lists get wide fields, and all other options short ones. */
    public OptionGroup(ConfigDef definitions, String name) {
        this(
                definitions,
                name,
                (type, validator) ->
                        type == ConfigDef.Type.STRING || type == ConfigDef.Type.LIST ? Width.LONG : Width.SHORT);
    }

    /** @param width how wide a form shows an option with this type and validator */
    public OptionGroup(
            ConfigDef definitions, String name, BiFunction<ConfigDef.Type, ConfigDef.Validator, Width> width) {
        this.definitions = definitions;
        this.name = name;
        this.width = width;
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
        definitions.define(
                key,
                type,
                defaultValue,
                validator,
                importance,
                documentation,
                name,
                ++order,
                width.apply(type, validator),
                key,
                recommender);
        return this;
    }
}
