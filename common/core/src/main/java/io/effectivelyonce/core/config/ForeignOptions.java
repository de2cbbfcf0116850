package io.effectivelyonce.core.config;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Holds the rules for options of other vendors' connectors, which Connect would silently ignore. A rule's key may end
 * in the wildcard {@code *}. A wildcard matches neither the connector's own options nor keys that have an exact rule.
 */
public final class ForeignOptions {
    /** Finds the problem with a key that a configuration sets. */
    public interface Check {
        Optional<String> problem(String key, Map<String, String> props);
    }

    private record Rule(Check check, Optional<String> whyIgnored) {}

    private record Alias(String option, UnaryOperator<String> conversion) {}

    /** The keys of this connector's own options. */
    private final Set<String> ours;

    private final Map<String, Rule> rules = new TreeMap<>();
    private final Map<String, Alias> aliases = new TreeMap<>();

    public ForeignOptions(Set<String> ours) {
        this.ours = ours;
    }

    /** Adds another name of an option. */
    public ForeignOptions alias(String key, String option) {
        return alias(key, option, value -> value);
    }

    /** Adds an alias whose values have to be converted to those of the option. */
    public ForeignOptions alias(String key, String option, UnaryOperator<String> conversion) {
        aliases.put(key, new Alias(option, conversion));
        return checked(
                key,
                (alias, props) -> conversion
                                .apply(props.get(alias).trim())
                                .equalsIgnoreCase(props.get(option).trim())
                        ? Optional.empty()
                        : Optional.of("differs from " + option + "; remove one of the two"));
    }

    /** Adds options that don't affect the data that the connector writes. They are accepted with a warning. */
    public ForeignOptions ignored(String why, String... keys) {
        for (String key : keys) {
            rules.put(key, new Rule((name, props) -> Optional.empty(), Optional.of(why)));
        }
        return this;
    }

    /**
     * Adds an option that is rejected, unless it is empty or has a value that asks for what this connector always does.
     */
    public ForeignOptions refused(String key, String fix, String... accepted) {
        return checked(key, (name, props) -> whyUnsupported(props.get(name), fix, accepted));
    }

    /** Adds an option with a rule that the caller supplies. */
    public ForeignOptions checked(String key, Check check) {
        rules.put(key, new Rule(check, Optional.empty()));
        return this;
    }

    /** Returns the message for a {@linkplain #refused refused} option, or empty if the value is accepted. */
    public static Optional<String> whyUnsupported(String value, String fix, String... accepted) {
        if (value.isBlank() || Stream.of(accepted).anyMatch(value.trim()::equalsIgnoreCase)) {
            return Optional.empty();
        }
        String unless = accepted.length == 0 ? "" : " except with the value " + accepted[0];
        return Optional.of("not supported here" + unless + "; " + fix + ". Remove this option");
    }

    /** Returns all keys and patterns that have a rule. */
    public Set<String> keys() {
        return Set.copyOf(rules.keySet());
    }

    public boolean knows(String key) {
        return rule(key).isPresent();
    }

    /** The options that a configuration sets only under an alias, each with that alias. */
    public Map<String, String> aliasesIn(Map<String, String> props) {
        Map<String, String> used = new TreeMap<>();
        aliases.forEach((key, alias) -> {
            if (props.get(key) != null && props.get(alias.option()) == null) {
                used.put(alias.option(), key);
            }
        });
        return used;
    }

    /** Copies the value of each alias to its option, unless the option itself is set. */
    public void resolveAliases(Map<String, String> props) {
        aliasesIn(props)
                .forEach((option, key) -> props.put(
                        option,
                        aliases.get(key).conversion().apply(props.get(key).trim())));
    }

    /** Returns the problem with a key of a configuration whose aliases are resolved. */
    public Optional<String> problem(String key, Map<String, String> props) {
        return rule(key).flatMap(rule -> rule.check().problem(key, props));
    }

    public Optional<String> warning(String key) {
        return rule(key).flatMap(Rule::whyIgnored).map(why -> key + " has no effect: " + why);
    }

    private Optional<Rule> rule(String key) {
        if (rules.containsKey(key) || ours.contains(key)) {
            return Optional.ofNullable(rules.get(key));
        }
        return rules.keySet().stream()
                .filter(pattern -> matches(pattern, key))
                .findFirst()
                .map(rules::get);
    }

    private static boolean matches(String pattern, String key) {
        return pattern.endsWith("*") && key.startsWith(pattern.substring(0, pattern.length() - 1));
    }
}
