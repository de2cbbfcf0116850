package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.transforms.Transformation;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the options of the last release still exist, with the same types, defaults and values. */
class OptionsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<Plugin, ConfigDef> DEFINITIONS = new EnumMap<>(Plugin.class);

    /** The defaults whose change the changelog names as a break, each as JSON after its plugin and option. */
    private static final Map<String, String> CHANGED_DEFAULTS = Map.of("dedupe-jdbc-sink holds.max.records", "100000");

    @BeforeAll
    static void readOptionsOfThePackagedPlugins() throws Exception {
        for (Plugin plugin : Plugin.values()) {
            Object instance = plugin.instance();
            DEFINITIONS.put(
                    plugin,
                    instance instanceof Connector connector
                            ? connector.config()
                            : ((Transformation<?>) instance).config());
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyReleasedOptionKeepsItsTypeAndDefault(Plugin plugin) throws Exception {
        Map<String, ConfigDef.ConfigKey> keys = DEFINITIONS.get(plugin).configKeys();
        List<String> changes = new ArrayList<>();
        released(plugin).forEach((name, option) -> {
            String now = keys.containsKey(name) ? typeAndDefault(keys.get(name)) : "not there";
            if (!option.has("repeatedBy") && !now.equals(typeAndDefault(option))) {
                changes.add(name + " was " + typeAndDefault(option) + " and is " + now);
            }
        });

        assertThat(changes).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void everyReleasedValueIsStillValid(Plugin plugin) throws Exception {
        Map<String, ConfigDef.ConfigKey> keys = DEFINITIONS.get(plugin).configKeys();
        List<String> refusals = new ArrayList<>();
        released(plugin).forEach((name, option) -> {
            if (!option.has("repeatedBy")) {
                option.path("validValues")
                        .forEach(value -> refusal(keys.get(name), value.asText())
                                .ifPresent(why -> refusals.add(name + "=" + value.asText() + ": " + why)));
            }
        });

        assertThat(refusals).isEmpty();
    }

    private static Optional<String> refusal(ConfigDef.ConfigKey key, String value) {
        if (key == null) {
            return Optional.of("not there");
        }
        try {
            ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) {
                key.validator.ensureValid(key.name, value);
            }
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Only this file contains options such as {@code statements.NAME.sql}. */
    @ParameterizedTest
    @EnumSource
    void optionsJsonStillDescribesEveryReleasedOption(Plugin plugin) throws Exception {
        Map<String, JsonNode> described = byName(described(plugin));
        List<String> changes = new ArrayList<>();
        released(plugin)
                .forEach((name, option) -> option.properties().forEach(member -> {
                    JsonNode now = described
                            .getOrDefault(name, JSON.createObjectNode())
                            .path(member.getKey());
                    boolean holds = member.getKey().equals("validValues")
                            ? strings(now).containsAll(strings(member.getValue()))
                            : now.equals(member.getValue());
                    if (!holds) {
                        changes.add(member.getKey() + " of " + name + " was " + member.getValue() + " and is " + now);
                    }
                }));

        assertThat(changes).isEmpty();
    }

    /** The promised members of the options in the archive's {@code doc/options.json}. */
    private static List<JsonNode> described(Plugin plugin) throws IOException {
        List<JsonNode> options = JSON.readTree(plugin.packaged("doc/options.json"))
                .path("options")
                .valueStream()
                .<JsonNode>map(option -> ((ObjectNode) option)
                        .retain("name", "type", "required", "default", "validValues", "repeatedBy"))
                .toList();
        ReleaseRecord.write(
                "options/" + plugin + ".json",
                List.of(options.stream()
                        .map(option -> "  " + option)
                        .collect(Collectors.joining(",\n", "[\n", "\n]"))));
        return options;
    }

    private static List<String> strings(JsonNode values) {
        return values.valueStream().map(JsonNode::asText).toList();
    }

    private static Map<String, JsonNode> released(Plugin plugin) throws IOException {
        Map<String, JsonNode> options =
                byName(ReleaseRecord.file("options/" + plugin + ".json").json());
        for (Map.Entry<String, JsonNode> option : options.entrySet()) {
            String changed = CHANGED_DEFAULTS.get(plugin + " " + option.getKey());
            if (changed != null) {
                ((ObjectNode) option.getValue()).set("default", JSON.readTree(changed));
            }
        }
        return options;
    }

    private static Map<String, JsonNode> byName(Iterable<JsonNode> options) {
        Map<String, JsonNode> byName = new TreeMap<>();
        options.forEach(option -> byName.put(option.path("name").asText(), option));
        assertThat(byName).isNotEmpty();
        return byName;
    }

    private static String typeAndDefault(JsonNode option) {
        return option.path("type").asText()
                + (option.path("required").asBoolean() ? ", required" : " with default " + option.path("default"));
    }

    private static String typeAndDefault(ConfigDef.ConfigKey key) {
        Object value = key.defaultValue instanceof Password password ? password.value() : key.defaultValue;
        return key.type.name().toLowerCase(Locale.ROOT)
                + (key.hasDefault() ? " with default " + JSON.valueToTree(value) : ", required");
    }
}
