package io.effectivelyonce.core.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;

/**
 * Collects the response to {@code PUT /connector-plugins/CLASS/config/validate}: the problems that the option
 * definitions have found, and those that only the plugin can find, each under the key that causes it.
 */
public final class ValidationResult {
    private final Map<String, ConfigValue> byKey = new LinkedHashMap<>();

    public ValidationResult(List<ConfigValue> fromDefinitions) {
        fromDefinitions.forEach(value -> byKey.put(value.name(), value));
    }

    /**
     * Adds a problem to a key; a key without a definition gets a new entry, without its value. The message includes the
     * key, because {@code POST /connectors} returns only the messages.
     */
    public void problem(String key, String message) {
        byKey.computeIfAbsent(key, ConfigValue::new)
                .addErrorMessage(message.contains(key) ? message : key + ": " + message);
    }

    /** Replaces the problems of a key with a new problem that is their cause. */
    public void problemInstead(String key, String message) {
        if (byKey.containsKey(key)) {
            byKey.get(key).errorMessages().clear();
        }
        problem(key, message);
    }

    /** Moves the problems of an option to the alias under which the user has set the option. */
    public void move(String from, String to) {
        if (hasProblem(from)) {
            List<String> messages = List.copyOf(byKey.get(from).errorMessages());
            byKey.get(from).errorMessages().clear();
            messages.forEach(message -> problem(to, message));
        }
    }

    /** Removes the value of a key from the response, because it may contain a secret. */
    public void conceal(String key) {
        if (byKey.containsKey(key)) {
            byKey.get(key).value(null);
        }
    }

    public void problems(Map<String, String> messagesByKey) {
        messagesByKey.forEach(this::problem);
    }

    public boolean hasProblems() {
        return byKey.values().stream().anyMatch(value -> !value.errorMessages().isEmpty());
    }

    /** Returns the keys that have a problem so far. */
    public Set<String> refusedKeys() {
        return byKey.keySet().stream().filter(this::hasProblem).collect(Collectors.toSet());
    }

    public boolean hasProblem(String key) {
        return !problemsOf(key).isEmpty();
    }

    public List<String> problemsOf(String key) {
        return byKey.containsKey(key) ? byKey.get(key).errorMessages() : List.of();
    }

    /** Returns the values that the definitions have parsed. This has to be called before a value is concealed. */
    public OptionValues values(Map<String, String> configured) {
        Map<String, Object> parsed = new HashMap<>();
        byKey.forEach((key, value) -> parsed.put(key, value.value()));
        return new OptionValues(configured, parsed);
    }

    /** Throws all problems in one message, if there are any, for a task that can't start. */
    public void throwProblems() {
        if (hasProblems()) {
            throw new ConfigException(String.join("; ", messages()));
        }
    }

    public List<String> messages() {
        return byKey.values().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    public Config config() {
        return new Config(new ArrayList<>(byKey.values()));
    }
}
