package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.ForeignOptions;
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

/** The reference page with the options of a plugin. */
public final class OptionPage extends OptionFile {
    /**
     * @param plugin the name of the page and of the module
     * @param introduction the text before the options
     */
    public OptionPage(String plugin, String introduction, ConfigDef options) {
        super(plugin, ".md", text(plugin, introduction, options));
    }

    /** A page that also lists the options of other vendors' sinks. */
    public OptionPage(String plugin, String introduction, ConfigDef options, ForeignOptions foreign) {
        super(plugin, ".md", text(plugin, introduction, options) + ForeignOptionsSection.text(foreign));
    }

    private static String text(String plugin, String introduction, ConfigDef options) {
        StringBuilder page = new StringBuilder(introduction);
        page.append("[%1$s.json](%1$s.json) lists the options in machine-readable form.\n".formatted(plugin));
        page.append(mainOptions(options));
        page.append(contents(options));
        String group = "";
        for (ConfigKey key : inOrder(options)) {
            if (!key.group.equals(group)) {
                group = key.group;
                page.append("\n## ").append(group).append("\n");
            }
            page.append("\n### `").append(key.name).append("`\n\n");
            page.append(String.join(" · ", facts(key))).append("\n\n");
            page.append(description(key)).append("\n");
        }
        return page.toString();
    }

    /** The options of high importance, each with its first sentence and its choices. */
    private static String mainOptions(ConfigDef options) {
        StringBuilder table =
                new StringBuilder("\n## Options that most people set\n\n| option | in short |\n| --- | --- |\n");
        for (ConfigKey key : inOrder(options)) {
            if (key.importance == ConfigDef.Importance.HIGH) {
                String summary = summary(key);
                table.append("| %s | %s. |\n".formatted(link("`" + key.name + "`"), summary));
            }
        }
        return table.toString();
    }

    private static String summary(ConfigKey key) {
        String first = key.documentation.split("[.;] |\\.$", 2)[0].replace("|", "\\|");
        List<String> words = words(key);
        if (words.isEmpty()) {
            return first;
        }
        boolean describesAValue = words.stream().anyMatch(word -> first.startsWith(word + ": "));
        return (describesAValue ? "" : first + ". ") + "One of `" + String.join("`, `", words) + "`";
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

    /** A table of the groups with their options, so that a reader finds an option without scrolling. */
    private static String contents(ConfigDef options) {
        Map<String, String> rows = inOrder(options).stream()
                .collect(Collectors.groupingBy(
                        key -> key.group,
                        LinkedHashMap::new,
                        Collectors.mapping(key -> link("`" + key.name + "`"), Collectors.joining(" · "))));
        StringBuilder table = new StringBuilder("\n## All options\n\n| group | options |\n| --- | --- |\n");
        rows.forEach((group, links) -> table.append("| %s | %s |\n".formatted(link(group), links)));
        return table.toString();
    }

    /** A link to a heading, with the anchor that GitHub and the site generate. */
    private static String link(String heading) {
        String anchor = heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        return "[" + heading + "](#" + anchor + ")";
    }

    private static List<String> facts(ConfigKey key) {
        return List.of(
                        key.type.name().toLowerCase(Locale.ROOT),
                        key.hasDefault() ? "default " + shown(key.defaultValue) : "required",
                        words(key).isEmpty() ? "" : "one of " + words(key),
                        key.validator instanceof ConfigDef.Range ? key.validator.toString() : "",
                        "importance " + key.importance.name().toLowerCase(Locale.ROOT))
                .stream()
                .filter(fact -> !fact.isEmpty())
                .toList();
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
        String text = String.valueOf(value);
        if (value instanceof List<?> list) {
            text = String.join(",", list.stream().map(Objects::toString).toList());
        } else if (value instanceof Password password) {
            text = password.value(); // a default value is not a secret
        }
        return text.isEmpty() || text.equals("null") ? "none" : "`" + text + "`";
    }
}
