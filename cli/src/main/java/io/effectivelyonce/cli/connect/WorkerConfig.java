package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;

/**
 * The properties of a Connect worker, from which the CLI takes Kafka's address and credentials, the default converters
 * and the config providers.
 */
public final class WorkerConfig {
    /** Matches the options with which a connector sets the address or credentials of one of its Kafka clients. */
    private static final Pattern KAFKA_LOGIN =
            Pattern.compile("(.*\\.)?(consumer|producer|admin)\\.(override\\.)?(bootstrap|security|sasl|ssl)\\..*");

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w-]+):[^}]*}");

    private final Map<String, String> props = new HashMap<>();
    /** Those of the {@link #providerNames} that have been loaded so far. */
    private final Map<String, ConfigProvider> providers = new HashMap<>();

    private final Set<String> providerNames = new HashSet<>();
    private final Plugins plugins;
    /** True if the operator has given {@code --worker-config}. */
    private final boolean hasFile;

    /**
     * @param commandConfig the operator's own properties, whose config providers are added to the worker's
     * @param pluginPath replaces the path in the file, unless it is empty
     */
    public WorkerConfig(Optional<Path> file, Map<String, String> commandConfig, List<Path> pluginPath) {
        if (file.isPresent()) {
            assumeDefaultHeaderConverter();
            props.putAll(ConfigFiles.properties(file.get()));
        } else {
            // The worker's isolation level is unknown, and the CLI must not give a sink a record that was aborted.
            props.put("consumer.isolation.level", "read_committed");
        }
        this.hasFile = file.isPresent();
        List<Path> configured = RawOptions.list(props, "plugin.path").stream()
                .map(directory -> ConfigFiles.path("plugin.path", directory))
                .toList();
        List<Path> libs = new ArrayList<>();
        Optional.ofNullable(System.getenv("KAFKA_HOME")).ifPresent(home -> libs.add(Path.of(home, "libs")));
        file.ifPresent(config -> libs.add(config.toAbsolutePath().resolveSibling("../libs")));
        this.plugins = new Plugins(pluginPath.isEmpty() ? configured : pluginPath, libs);
        providerNames.addAll(RawOptions.list(props, "config.providers"));
        for (String name : RawOptions.list(commandConfig, "config.providers")) {
            String prefix = "config.providers." + name + ".";
            providerNames.add(name);
            props.keySet().removeIf(key -> key.startsWith(prefix));
            ConfigFiles.under(prefix, commandConfig).forEach((key, value) -> props.put(prefix + key, value));
        }
    }

    /** Applies Connect's default header converter, unless the worker specifies one. */
    public void assumeDefaultHeaderConverter() {
        props.putIfAbsent("header.converter", "org.apache.kafka.connect.storage.SimpleHeaderConverter");
    }

    private ConfigProvider provider(String name) {
        Map<String, String> options = ConfigFiles.under("config.providers." + name + ".", props);
        Plugins.Loaded<ConfigProvider> loaded =
                plugins.load(ConfigProvider.class, RawOptions.text(options, "class"), "");
        return Plugins.configured(
                loaded.plugin(), provider -> provider.configure(ConfigFiles.under("param.", options)));
    }

    public Plugins plugins() {
        return plugins;
    }

    /**
     * Returns the properties whose names begin with the prefix, without the prefix and with their references resolved.
     */
    public Map<String, String> under(String prefix) {
        return resolve(unresolved(prefix));
    }

    Map<String, String> unresolved(String prefix) {
        return ConfigFiles.under(prefix, props);
    }

    /**
     * Returns the {@code auto.offset.reset} of the worker's consumers; empty if the worker's properties were not given.
     */
    public Optional<String> offsetReset(String byDefault) {
        return hasFile
                ? Optional.of(under("consumer.auto.offset.").getOrDefault("reset", byDefault))
                : Optional.empty();
    }

    /** Returns a property, or an empty text if it isn't set; empty if the worker's properties were not given. */
    public Optional<String> option(String name) {
        return hasFile ? Optional.of(resolve(name, RawOptions.text(props, name))) : Optional.empty();
    }

    public Optional<String> configTopic() {
        return Optional.ofNullable(under("config.storage.").get("topic")).map(String::strip);
    }

    public boolean isStandalone() {
        return props.containsKey("offset.storage.file.filename");
    }

    public Duration commitInterval() {
        String millis =
                under("offset.flush.").getOrDefault("interval.ms", "60000").strip();
        if (!millis.matches("\\+?\\d{1,15}")) {
            throw new CommandException(
                    "offset.flush.interval.ms in --worker-config is not a number; write only digits, without quotes");
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }

    /**
     * Replaces references such as {@code ${env:PASSWORD}}, as the worker would. The result omits a connector's Kafka
     * credentials, because no plugin needs them here, and {@link KafkaLogins} resolves only the credentials that it
     * uses.
     */
    public synchronized Map<String, String> resolve(Map<String, String> config) {
        Map<String, String> needed = new HashMap<>(config);
        needed.keySet().removeIf(KAFKA_LOGIN.asMatchPredicate());
        // A provider is loaded at its first use, because its jar or its directory may exist only on the workers.
        for (String name : providerNames) {
            if (needed.values().stream().anyMatch(value -> value.contains("${" + name + ":"))) {
                providers.computeIfAbsent(name, this::provider);
            }
        }
        Map<String, String> resolved = transform(needed);
        resolved.forEach((key, value) -> requireResolved(key, config.get(key), value));
        return resolved;
    }

    /** Kafka's providers name the file that they can't read, but not the cause. */
    private Map<String, String> transform(Map<String, String> config) {
        try {
            return new ConfigTransformer(providers).transform(config).data();
        } catch (ConfigException e) {
            throw new ConfigException(e.getMessage() + "; a config provider's file must be readable here, and UTF-8");
        }
    }

    /** Kafka leaves a reference in place if no provider has a value for it. */
    private void requireResolved(String option, String written, String resolved) {
        Matcher reference = REFERENCE.matcher(written);
        while (reference.find()) {
            if (resolved.contains(reference.group()) && mayBeProvider(reference.group(1))) {
                throw new CommandException(reference.group() + " in " + option + " has no value here; " + fix());
            }
        }
    }

    private String fix() {
        if (hasFile && providerNames.isEmpty()) {
            return "--worker-config has no config.providers, and a worker without them treats the reference as a"
                    + " literal value. Ask the worker's owner to add the provider, or write the value itself";
        }
        return (hasFile ? "" : "specify --worker-config, and ")
                + "export all variables that the worker has, or run this where its files are, or see"
                + " docs/operating/cli.md#use-your-own-credentials for another way. A provider"
                + " misses the first entry of a file with a byte order mark";
    }

    /** A sink's templates look like references too, so a name counts only if it may be that of a config provider. */
    private boolean mayBeProvider(String name) {
        return !hasFile || providerNames.isEmpty() || providerNames.contains(name);
    }

    /** Replaces the references in the value of one option. */
    public String resolve(String option, String value) {
        return resolve(Map.of(option, value)).getOrDefault(option, value);
    }

    public static List<String> referencesIn(String text) {
        return REFERENCE.matcher(text).results().map(MatchResult::group).toList();
    }
}
