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
    /** A group of so few options gets no heading of its own if all of them are shared. */
    private static final int SMALL_GROUP = 4;

    private static final String CONNECT_OPTIONS = " The sink also requires [some of Connect's own options]("
            + SharedOptionPage.NAME + ".md#connect-options).";

    /**
     * @param plugin the name of the page and of the module
     * @param introduction the text before the options
     */
    public OptionPage(String plugin, String introduction, ConfigDef options) {
        super(plugin, ".md", text(plugin, introduction, options));
    }

    private static String text(String plugin, String introduction, ConfigDef options) {
        StringBuilder page = new StringBuilder(introduction);
        Map<String, String> conditions = ConditionalOptions.of(plugin);
        if (!options.names().containsAll(conditions.keySet())) {
            throw new IllegalArgumentException("ConditionalOptions lists an option that " + plugin + " does not have");
        }
        page.append("[%1$s.json](%1$s.json) has the options in machine-readable form.\n".formatted(plugin));
        page.append("\n## Summary\n\nThe main options are in bold.");
        page.append(plugin.endsWith("-sink") ? CONNECT_OPTIONS : "").append("\n\n");
        page.append("| Option | Type | Default | Required |\n| --- | --- | --- | --- |\n");
        inOrder(options).forEach(key -> page.append(row(key, requirement(key, conditions))));
        Map<String, List<ConfigKey>> groups = inOrder(options).stream()
                .collect(Collectors.groupingBy(key -> key.group, LinkedHashMap::new, Collectors.toList()));
        List<ConfigKey> rest = new ArrayList<>();
        groups.forEach((group, keys) -> {
            List<ConfigKey> shared = keys.stream().filter(SharedOptionPage::has).toList();
            if (shared.size() == keys.size() && keys.size() <= SMALL_GROUP) {
                rest.addAll(shared);
                return;
            }
            page.append("\n## ").append(group).append("\n");
            if (!shared.isEmpty()) {
                page.append("\nShared options: ").append(links(shared));
            }
            keys.stream().filter(key -> !SharedOptionPage.has(key)).forEach(key -> page.append(entry(key, conditions)));
        });
        if (!rest.isEmpty()) {
            page.append("\n## Other shared options\n\n").append(links(rest));
        }
        return page.toString();
    }

    private static String links(List<ConfigKey> keys) {
        return keys.stream().map(OptionPage::link).collect(Collectors.joining(", ", "", ".\n"));
    }

    static String entry(ConfigKey key, Map<String, String> conditions) {
        List<String> facts = facts(key, requirement(key, conditions));
        String line = facts.isEmpty() ? "" : String.join(", ", facts) + "\n\n";
        return "\n### `%s`\n\n%s%s\n".formatted(key.name, line, description(key));
    }

    /** When the option is required; empty if it is optional. */
    private static String requirement(ConfigKey key, Map<String, String> conditions) {
        return key.hasDefault() ? conditions.getOrDefault(key.name, "") : ConditionalOptions.ALWAYS;
    }

    /** A row of the summary. A required option shows no default, which would suggest that it can be omitted. */
    private static String row(ConfigKey key, String requirement) {
        String name = key.importance == ConfigDef.Importance.HIGH ? "**" + link(key) + "**" : link(key);
        String defaultValue = requirement.isEmpty() ? cell(shown(key.defaultValue)) : "";
        return "| %s | %s | %s | %s |\n"
                .formatted(name, key.type.name().toLowerCase(Locale.ROOT), defaultValue, requirement);
    }

    /** GitHub and the site escape a vertical bar in a code span differently, but both accept the HTML entity. */
    private static String cell(String value) {
        if (value.contains("|")) {
            return "<code>" + value.replace("|", "&#124;") + "</code>";
        }
        return value.isEmpty() ? "" : "`" + value + "`";
    }

    /** The documentation, in which each sentence that begins with a value and a colon begins a paragraph. */
    private static String description(ConfigKey key) {
        String text = key.documentation;
        for (String word : words(key)) {
            text = text.replaceFirst("(?:^|(?<=\\.) )(" + Pattern.quote(word) + "): ", "\n\n`$1`: ");
        }
        // booleans and some other options name values without listing them as choices
        text = text.replaceAll("(?:^|(?<=\\.) )([a-z-]+): ", "\n\n`$1`: ");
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

    /** The type unless it is string, the default, the range, and its choices unless the description lists them all. */
    private static List<String> facts(ConfigKey key, String requirement) {
        List<String> facts = new ArrayList<>();
        if (key.type != ConfigDef.Type.STRING) {
            facts.add(key.type.name().toLowerCase(Locale.ROOT));
        }
        if (!requirement.isEmpty()) {
            facts.add(requirement.equals(ConditionalOptions.ALWAYS) ? "required" : "required " + requirement);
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
