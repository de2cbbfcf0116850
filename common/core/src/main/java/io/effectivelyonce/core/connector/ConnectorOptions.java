package io.effectivelyonce.core.connector;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.NormalizingValidator;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.core.config.ValidationResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The options of a connector, and the steps in which every connector reads and validates them. The methods that a
 * connector supplies get the parsed values of a {@linkplain #normalize normalized} configuration.
 */
public abstract class ConnectorOptions {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorOptions.class);

    /** Creates the definitions of all options, including those whose names depend on the configuration. */
    public abstract ConfigDef definitions(Map<String, String> props);

    /** Returns the options of other vendors' connectors. */
    public abstract ForeignOptions foreign();

    /**
     * States the rules between options, which the definitions of single options can't check. Some of the values may be
     * invalid.
     */
    protected abstract void check(OptionValues values, OptionRules rules);

    /**
     * States the rules for Connect's own options. Validation and a worker's task check them. The CLI's tasks don't,
     * because no worker delivers records to them.
     */
    protected void checkConnectOptions(Map<String, String> props, OptionRules rules) {}

    /**
     * States further rules for an otherwise valid configuration. Only validation checks them: they stop no task,
     * because a running connector may be correct although it breaks them.
     */
    protected void checkOnlyInValidation(OptionValues values, OptionRules rules) {}

    /**
     * States further rules for a configuration that is rejected anyway, so that the user learns of all edits at once.
     * Some of the values may be invalid.
     */
    protected void checkIfRefused(OptionValues values, OptionRules rules) {}

    /**
     * Returns whether the servers are still checked if this option is rejected. The server check gets the option's
     * default, so this must be false for an option that affects how to connect or log in.
     */
    protected boolean isIndependent(String key) {
        return false;
    }

    /** Returns the likely mistakes in a valid configuration. */
    protected abstract List<String> warnings(OptionValues values);

    /** Returns whether the connector reads or checks a key that has no definition. */
    protected boolean reads(String key) {
        return false;
    }

    /**
     * Returns whether spaces or empty elements in the value of an option are significant, so that they must not be
     * removed.
     */
    protected boolean isLiteral(String key) {
        return false;
    }

    /**
     * Returns the first words, up to a dot, that are reserved for this connector. An unknown key that begins with such
     * a word is rejected; other unknown keys are only logged.
     */
    protected Set<String> reservedWords() {
        return definitions(Map.of()).names().stream()
                .filter(key -> key.contains("."))
                .map(Misspellings::firstWord)
                .collect(Collectors.toSet());
    }

    /**
     * The configuration with resolved aliases and the canonical spelling of each value, and without options that are
     * null in JSON.
     */
    public final Map<String, String> normalize(Map<String, String> configured) {
        Map<String, String> props = new TreeMap<>(configured);
        props.values().removeIf(Objects::isNull);
        foreign().resolveAliases(props);
        for (ConfigKey option : definitions(props).configKeys().values()) {
            if (option.type != ConfigDef.Type.PASSWORD && !isLiteral(option.name)) {
                props.computeIfPresent(option.name, (key, value) -> NormalizingValidator.normalize(option, value));
            }
        }
        return props;
    }

    /**
     * Reads a configuration.
     *
     * @throws ConfigException that lists the invalid options
     */
    public final OptionValues parse(Map<String, String> configured) {
        Map<String, String> props = normalize(configured);
        ValidationResult validated = new ValidationResult(definitions(props).validate(props));
        OptionValues values = validated.values(props);
        addProblems(values, validated);
        validated.throwProblems();
        return values;
    }

    /** Reads the configuration of a task that a worker starts, and also checks Connect's own options. */
    public final OptionValues parseInWorker(Map<String, String> configured) {
        checkInWorker(configured).throwProblems();
        return unchecked(configured);
    }

    /** Returns the problems that would keep a worker's task from starting, whatever its servers answer. */
    public final ValidationResult checkInWorker(Map<String, String> configured) {
        Map<String, String> props = normalize(configured);
        ValidationResult validated = new ValidationResult(definitions(props).validate(props));
        OptionValues values = validated.values(props);
        addProblems(values, validated);
        checkConnectOptions(props, new OptionRules(values, validated));
        return validated;
    }

    /** Reads a configuration without checking it, so some of the values may be invalid. */
    protected final OptionValues unchecked(Map<String, String> configured) {
        Map<String, String> props = normalize(configured);
        return new ValidationResult(definitions(props).validate(props)).values(props);
    }

    /**
     * Checks each option, then their combination, and then the servers, unless {@code connection.validate} is false.
     *
     * @param serverProblems gets the accepted options, and returns the problems that the servers show, by option
     */
    public final Config validate(
            Map<String, String> configured, Function<AcceptedOptions, Map<String, String>> serverProblems) {
        Map<String, String> props = normalize(configured);
        ValidationResult validated = new ValidationResult(definitions(props).validate(props));
        OptionValues values = validated.values(props);
        addProblems(values, validated);
        validated.problems(misspellings(values).in(props));
        OptionRules rules = new OptionRules(values, validated);
        checkConnectOptions(props, rules);
        if (rejectedKeys(values, validated).stream().allMatch(this::isIndependent)) {
            checkOnlyInValidation(values, rules);
        }
        if (!validated.hasProblems()) {
            logWarnings(values);
        }
        Set<String> rejected = rejectedKeys(values, validated);
        if (!rejected.isEmpty()) {
            checkIfRefused(values, rules);
        }
        if (rejected.stream().allMatch(this::isIndependent) && values.getBoolean(ServerCheck.ENABLED)) {
            validated.problems(checkServers(without(rejected, props), serverProblems));
        }
        // A problem is shown under the key that the user has written.
        foreign().aliasesIn(configured).forEach(validated::move);
        return validated.config();
    }

    /** Returns the keys that have a problem, and the options that the misspelt keys among them probably mean. */
    private Set<String> rejectedKeys(OptionValues values, ValidationResult validated) {
        Misspellings misspellings = misspellings(values);
        Set<String> rejected = new HashSet<>(validated.refusedKeys());
        validated.refusedKeys().forEach(key -> misspellings.intended(key).ifPresent(rejected::add));
        return rejected;
    }

    private AcceptedOptions without(Set<String> rejected, Map<String, String> props) {
        Map<String, String> accepted = new TreeMap<>(props);
        accepted.keySet().removeAll(rejected);
        // An alias would restore the rejected value.
        foreign().aliasesIn(accepted).values().forEach(accepted::remove);
        return new AcceptedOptions(unchecked(accepted), rejected);
    }

    private static Map<String, String> checkServers(
            AcceptedOptions accepted, Function<AcceptedOptions, Map<String, String>> serverProblems) {
        try {
            return serverProblems.apply(accepted);
        } catch (RuntimeException e) {
            if (accepted.rejected().isEmpty()) {
                throw e;
            }
            // The remaining options may be incomplete. The problems that have been found must still be reported.
            LOG.debug("The servers can't be checked without {}.", accepted.rejected(), RedactedException.of(e));
            return Map.of();
        }
    }

    private void addProblems(OptionValues values, ValidationResult validated) {
        Map<String, String> props = values.configured();
        UnresolvedReferences.in(props, values.definedKeys()::contains).forEach(validated::problemInstead);
        props.keySet().forEach(key -> foreign().problem(key, props).ifPresent(why -> validated.problem(key, why)));
        check(values, new OptionRules(values, validated));
        // A URL may have been rejected for the credentials in it.
        props.keySet().stream()
                .filter(key -> key.endsWith(".url") && validated.hasProblem(key))
                .forEach(validated::conceal);
    }

    /** Logs the unknown options, the options without effect and the likely mistakes of a valid configuration. */
    public final void logWarnings(OptionValues values) {
        Map<String, String> props = values.configured();
        List<String> warnings = new ArrayList<>(misspellings(values).warnings(props.keySet()));
        props.keySet().forEach(key -> foreign().warning(key).ifPresent(warnings::add));
        warnings.addAll(warnings(values));
        warnings.forEach(
                warning -> LOG.warn("{}: {}", PrintableText.of(props.getOrDefault("name", "unnamed")), warning));
    }

    private Misspellings misspellings(OptionValues values) {
        return new Misspellings(
                values.definedKeys(),
                key -> Misspellings.belongsToConnect(key)
                        || reads(key)
                        || foreign().knows(key),
                reservedWords());
    }
}
