package io.effectivelyonce.sink.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.types.Password;

/** The reference page with the options of a plugin. */
public final class OptionPage extends OptionFile {
    /**
     * @param plugin the name of the page and of the module
     * @param introduction the text before the options
     */
    public OptionPage(String plugin, String introduction, ConfigDef options) {
        super(plugin, ".md", text(plugin, introduction, options));
    }

    private static String text(String plugin, String introduction, ConfigDef options) {
        StringBuilder page = new StringBuilder(introduction);
        page.append("[%1$s.json](%1$s.json) lists the options in machine-readable form.\n".formatted(plugin));
        page.append(mainOptions(options));
        String group = "";
        for (ConfigKey key : inOrder(options)) {
            if (!key.group.equals(group)) {
                group = key.group;
                page.append("\n## ").append(group).append("\n");
            }
            page.append("\n### `").append(key.name).append("`\n\n");
            page.append(String.join(", ", facts(key))).append("\n\n");
            page.append(description(key)).append("\n");
        }
        return page.toString();
    }

    /** Links to the options of high importance. */
    private static String mainOptions(ConfigDef options) {
        return inOrder(options).stream()
                .filter(key -> key.importance == ConfigDef.Importance.HIGH)
                .map(key -> link("`" + key.name + "`"))
                .collect(Collectors.joining(", ", "\nThe main options are ", ".\n"));
    }

    /** The documentation, in which each sentence that begins with a value and a colon begins a paragraph. */
    private static String description(ConfigKey key) {
        String text = key.documentation;
        for (String word : words(key)) {
            text = text.replaceFirst("(?:^|(?<=\\.) )(" + Pattern.quote(word) + "): ", "\n\n`$1`: ");
        }
        // booleans and some other options name values without listing them as choices
        text = text.replaceAll("(?:^|(?<=\\.) )([a-z]+): ", "\n\n`$1`: ");
        // what follows the last value's sentence is often about all values
        return text.replaceFirst("(\n`.*?\\.) (.*)$", "$1\n\n$2").strip();
    }

    /** A link to a heading, with the anchor that GitHub and the site generate. */
    private static String link(String heading) {
        String anchor = heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        return "[" + heading + "](#" + anchor + ")";
    }

    /** The type, the default and the range of an option, and its choices unless the description lists them all. */
    private static List<String> facts(ConfigKey key) {
        List<String> facts = new ArrayList<>(List.of(key.type.name().toLowerCase(Locale.ROOT)));
        if (!key.hasDefault()) {
            facts.add("required");
        } else if (!shown(key.defaultValue).isEmpty()) {
            facts.add("default `" + shown(key.defaultValue) + "`");
        }
        String description = description(key);
        if (!words(key).stream().allMatch(word -> description.contains("`" + word + "`: "))) {
            facts.add("one of " + words(key));
        }
        if (key.validator instanceof ConfigDef.Range) {
            facts.add(key.validator.toString());
        }
        return facts;
    }

    private static List<String> words(ConfigKey key) {
        if (!(key.validator instanceof ConfigDef.Recommender choices)) {
            return List.of();
        }
        return choices.validValues(key.name, Map.of()).stream()
                .map(Object::toString)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static String shown(Object value) {
        String text = Objects.toString(value, "");
        if (value instanceof List<?> list) {
            text = String.join(",", list.stream().map(Objects::toString).toList());
        } else if (value instanceof Password password) {
            text = password.value(); // a default value is not a secret
        }
        return text;
    }
}
