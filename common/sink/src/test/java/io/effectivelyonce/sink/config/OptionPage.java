package io.effectivelyonce.sink.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.types.Password;

/** The reference page with the options of a plugin. It only links to those of {@link SharedOptionPage}. */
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
        Map<String, List<ConfigKey>> groups = inOrder(options).stream()
                .collect(Collectors.groupingBy(key -> key.group, LinkedHashMap::new, Collectors.toList()));
        groups.forEach((group, keys) -> {
            page.append("\n## ").append(group).append("\n");
            List<String> shared = keys.stream()
                    .filter(SharedOptionPage::has)
                    .map(OptionPage::link)
                    .toList();
            if (!shared.isEmpty()) {
                page.append("\nShared options: ")
                        .append(String.join(", ", shared))
                        .append(".\n");
            }
            keys.stream().filter(key -> !SharedOptionPage.has(key)).forEach(key -> page.append(entry(key)));
        });
        return page.toString();
    }

    static String entry(ConfigKey key) {
        return "\n### `%s`\n\n%s\n\n%s\n".formatted(key.name, String.join(", ", facts(key)), description(key));
    }

    /** Links to the options of high importance. */
    private static String mainOptions(ConfigDef options) {
        return inOrder(options).stream()
                .filter(key -> key.importance == ConfigDef.Importance.HIGH)
                .map(OptionPage::link)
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

    /** A link to an option's heading, with the anchor that GitHub and the site generate. */
    private static String link(ConfigKey key) {
        String page = SharedOptionPage.has(key) ? SharedOptionPage.NAME + ".md" : "";
        String anchor = SharedOptionPage.heading(key)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        return "[`" + key.name + "`](" + page + "#" + anchor + ")";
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
