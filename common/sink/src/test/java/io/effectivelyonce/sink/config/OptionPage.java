package io.effectivelyonce.sink.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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
        page.append("[%1$s.json](%1$s.json) has the same in machine-readable form.\n".formatted(plugin));
        page.append(contents(options));
        String group = "";
        for (ConfigKey key : inOrder(options)) {
            if (!key.group.equals(group)) {
                group = key.group;
                page.append("\n## ").append(group).append("\n");
            }
            page.append("\n### `").append(key.name).append("`\n\n");
            page.append(String.join(" · ", facts(key))).append("\n\n");
            page.append(key.documentation).append("\n");
        }
        return page.toString();
    }

    /** A table of the groups with their options, so that a reader finds an option without scrolling. */
    private static String contents(ConfigDef options) {
        Map<String, String> rows = inOrder(options).stream()
                .collect(Collectors.groupingBy(
                        key -> key.group,
                        LinkedHashMap::new,
                        Collectors.mapping(key -> link("`" + key.name + "`"), Collectors.joining(" · "))));
        StringBuilder table = new StringBuilder("\n| group | options |\n| --- | --- |\n");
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
                        key.validator instanceof ConfigDef.Recommender words ? choices(key, words) : "",
                        key.validator instanceof ConfigDef.Range ? key.validator.toString() : "",
                        "importance " + key.importance.name().toLowerCase(Locale.ROOT))
                .stream()
                .filter(fact -> !fact.isEmpty())
                .toList();
    }

    private static String choices(ConfigKey key, ConfigDef.Recommender words) {
        List<Object> values = words.validValues(key.name, Map.of());
        return values.isEmpty()
                ? ""
                : values.stream()
                        .map(word -> word.equals("") ? "nothing" : word.toString())
                        .collect(Collectors.joining(", ", "one of [", "]"));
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
