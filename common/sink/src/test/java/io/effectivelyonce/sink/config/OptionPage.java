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

    /**
     * @param plugin the name of the page and of the module
     * @param introduction the text before the options
     */
    public OptionPage(String plugin, String introduction, ConfigDef options) {
        super(plugin, ".md", text(plugin, introduction, options));
    }

    private static String text(String plugin, String introduction, ConfigDef options) {
        StringBuilder page = new StringBuilder(introduction);
        page.append("Options are strings unless they name a type. [%1$s.json](%1$s.json) lists them for programs.\n"
                .formatted(plugin));
        page.append(mainOptions(options));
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
            keys.stream().filter(key -> !SharedOptionPage.has(key)).forEach(key -> page.append(entry(key)));
        });
        if (!rest.isEmpty()) {
            page.append("\n## Other shared options\n\n").append(links(rest));
        }
        return page.toString();
    }

    private static String links(List<ConfigKey> keys) {
        return keys.stream().map(OptionPage::link).collect(Collectors.joining(", ", "", ".\n"));
    }

    static String entry(ConfigKey key) {
        List<String> facts = facts(key);
        String line = facts.isEmpty() ? "" : String.join(", ", facts) + "\n\n";
        return "\n### `%s`\n\n%s%s\n".formatted(key.name, line, description(key));
    }

    /** Links to the options of high importance. */
    private static String mainOptions(ConfigDef options) {
        return "\nThe main options are "
                + links(inOrder(options).stream()
                        .filter(key -> key.importance == ConfigDef.Importance.HIGH)
                        .toList());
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
    private static List<String> facts(ConfigKey key) {
        List<String> facts = new ArrayList<>();
        if (key.type != ConfigDef.Type.STRING) {
            facts.add(key.type.name().toLowerCase(Locale.ROOT));
        }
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
