package io.effectivelyonce.sink.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.types.Password;

/**
 * The options of a plugin in machine-readable form, for forms, validators and completion in editors.
 *
 * <p>The field {@code repeatedBy} names the list option for each of whose names this option exists once.
 */
public final class OptionData extends OptionFile {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Part of the name of an option that exists once for each name in another option. */
    private static final String REPEATED = ".NAME.";

    /**
     * @param plugin the name of the file and of the module
     * @param type the class that a configuration names
     * @param prefix the prefix of each option in a configuration; empty for a connector
     */
    public OptionData(String plugin, Class<?> type, String prefix, ConfigDef options) {
        super(plugin, ".json", text(plugin, type, prefix, options));
    }

    private static String text(String plugin, Class<?> type, String prefix, ConfigDef options) {
        ObjectNode root = JSON.createObjectNode();
        root.put("plugin", plugin);
        root.put("class", type.getName());
        root.put("prefix", prefix);
        ArrayNode array = root.putArray("options");
        inOrder(options).forEach(key -> array.add(option(key)));
        return printed(root);
    }

    private static ObjectNode option(ConfigKey key) {
        ObjectNode option = JSON.createObjectNode();
        option.put("name", key.name);
        if (key.name.contains(REPEATED)) {
            option.put("repeatedBy", key.name.substring(0, key.name.indexOf(REPEATED)));
        }
        option.put("displayName", key.displayName);
        option.put("group", key.group);
        option.put("order", key.orderInGroup);
        option.put("type", lower(key.type));
        option.put("importance", lower(key.importance));
        option.put("width", lower(key.width));
        option.put("required", !key.hasDefault());
        if (key.hasDefault()) {
            option.set("default", JSON.valueToTree(plain(key.defaultValue)));
        }
        List<Object> values = key.validator instanceof ConfigDef.Recommender words
                ? words.validValues(key.name, Map.of())
                : List.of();
        if (!values.isEmpty()) {
            option.set("validValues", JSON.valueToTree(values));
        } else if (describesItself(key.validator)) {
            option.put("rule", key.validator.toString());
        }
        if (!key.dependents.isEmpty()) {
            option.set("dependents", JSON.valueToTree(key.dependents));
        }
        option.put("documentation", key.documentation);
        return option;
    }

    private static Object plain(Object value) {
        if (value instanceof Password password) {
            return password.value(); // a default value is not a secret
        }
        return value instanceof Class<?> type ? type.getName() : value;
    }

    /** Whether the validator has a description, and not only the name of its class. */
    private static boolean describesItself(ConfigDef.Validator validator) {
        return validator != null
                && !validator.toString().startsWith(validator.getClass().getName());
    }

    private static String lower(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT);
    }

    /** Formats the JSON with the same bytes on every system. */
    private static String printed(ObjectNode root) {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(lines);
        printer.indentArraysWith(DefaultPrettyPrinter.FixedSpaceIndenter.instance);
        try {
            return JSON.writer(printer).writeValueAsString(root) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
