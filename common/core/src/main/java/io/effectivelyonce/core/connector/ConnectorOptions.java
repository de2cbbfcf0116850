package io.effectivelyonce.core.connector;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.NormalizingValidator;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.core.config.ValidatedConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The options of a connector, and the steps in which every connector reads and validates them. The methods that a connector supplies get
 * a {@linkplain #normalize normalized} configuration, and return problems by the option that causes each.
 */
public abstract class ConnectorOptions {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorOptions.class);

    /** New definitions of all options, including those whose names depend on the configuration. */
    public abstract ConfigDef definitions(Map<String, String> props);

    /** The options of other vendors' connectors. */
    public abstract ForeignOptions foreign();

    /** The problems that the definitions of single options can't find. */
    protected abstract Map<String, String> problems(Map<String, String> props);

    /** Problems of an otherwise valid configuration that stop no task, because a running connector may be correct with them. */
    protected Map<String, String> validationProblems(Map<String, String> props) {
        return Map.of();
    }

    /** The likely mistakes in a valid configuration. */
    protected abstract List<String> warnings(Map<String, String> props);

    /** Whether the connector reads or checks a key that has no definition. */
    protected boolean reads(String key) {
        return false;
    }

    /** Whether spaces or empty elements in the value of an option mean something. */
    protected boolean isLiteral(String key) {
        return false;
    }

    /** The first words with which an unknown key is refused instead of logged. */
    protected Set<String> reservedWords() {
        return definitions(Map.of()).names().stream()
                .filter(key -> key.contains("."))
                .map(Misspellings::firstWord)
                .collect(Collectors.toSet());
    }

    /** The configuration with resolved aliases and the usual spelling of each value, and without options that are null in JSON. */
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
     * @throws ConfigException that names the invalid options
     */
    public final AbstractConfig parse(Map<String, String> configured) {
        Map<String, String> props = normalize(configured);
        ConfigDef definitions = definitions(props);
        check(props, definitions).throwProblems();
        return new AbstractConfig(definitions, props, false);
    }

    /** Checks each option, then their combination, and then the servers, unless that is turned off. */
    public final Config validate(Map<String, String> configured, UnaryOperator<Map<String, String>> serverProblems) {
        Map<String, String> props = normalize(configured);
        ValidatedConfig validated = check(props, definitions(props));
        validated.problems(misspellings(props).in(props));
        if (!validated.hasProblems()) {
            validated.problems(validationProblems(props));
            logWarnings(props);
        }
        if (!validated.hasProblems() && Boolean.parseBoolean(props.getOrDefault(ServerCheck.ENABLED, "true"))) {
            validated.problems(serverProblems.apply(props));
        }
        foreign().aliasesIn(configured).forEach(validated::move);
        return validated.config();
    }

    private ValidatedConfig check(Map<String, String> props, ConfigDef definitions) {
        ValidatedConfig validated = new ValidatedConfig(definitions.validate(props));
        UnresolvedReferences.in(props, definitions.names()::contains).forEach(validated::problemInstead);
        props.keySet().forEach(key -> foreign().problem(key, props).ifPresent(why -> validated.problem(key, why)));
        problems(props).forEach((key, why) -> {
            if (!validated.hasProblem(key)) {
                validated.problem(key, why);
            }
        });
        // A URL may have been refused for the credentials in it.
        props.keySet().stream()
                .filter(key -> key.endsWith(".url") && validated.hasProblem(key))
                .forEach(validated::conceal);
        return validated;
    }

    /** Logs the unknown options, those without effect and the likely mistakes of a valid, normalized configuration. */
    public final void logWarnings(Map<String, String> props) {
        List<String> warnings = new ArrayList<>(misspellings(props).warnings(props.keySet()));
        props.keySet().forEach(key -> foreign().warning(key).ifPresent(warnings::add));
        warnings.addAll(warnings(props));
        warnings.forEach(warning -> LOG.warn("{}: {}", props.getOrDefault("name", "unnamed"), warning));
    }

    private Misspellings misspellings(Map<String, String> props) {
        return new Misspellings(
                definitions(props).names(),
                key -> Misspellings.belongsToConnect(key)
                        || reads(key)
                        || foreign().knows(key),
                reservedWords());
    }
}
