package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** The properties of a Connect worker, from which the CLI takes Kafka's address and credentials, the default converters and the config providers. */
public final class WorkerConfig {
    private static final Pattern CLIENT_SETTING =
            Pattern.compile("bootstrap\\.servers|isolation\\.level|(security|sasl|ssl)\\..*");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w-]+):[^}]*}");
    private static final int REQUEST_TIMEOUT_MS = 10_000;

    /** The timeout of a call leaves time for retries, and for this JVM's first TLS handshake, which takes many seconds on an overloaded machine. */
    private static final int CALL_TIMEOUT_MS = 40_000;

    private final Map<String, String> props = new HashMap<>();
    private final Map<String, ConfigProvider> providers = new HashMap<>();
    private final Optional<String> bootstrap;
    private final Plugins plugins;
    private final boolean given;

    /** The bootstrap address and the plugin path, if they are given, replace those in the file. */
    public WorkerConfig(Optional<Path> file, Optional<String> bootstrap, List<Path> pluginPath) {
        if (file.isPresent()) {
            props.put("header.converter", "org.apache.kafka.connect.storage.SimpleHeaderConverter");
            props.putAll(ConfigFiles.properties(file.get()));
        } else {
            // The worker's isolation level is unknown, and the CLI must not give a sink a record that was aborted.
            props.put("consumer.isolation.level", "read_committed");
        }
        this.given = file.isPresent();
        this.bootstrap = bootstrap;
        List<Path> configured =
                RawOptions.list(props, "plugin.path").stream().map(Path::of).toList();
        List<Path> libs = new ArrayList<>();
        Optional.ofNullable(System.getenv("KAFKA_HOME")).ifPresent(home -> libs.add(Path.of(home, "libs")));
        file.ifPresent(config -> libs.add(config.toAbsolutePath().resolveSibling("../libs")));
        this.plugins = new Plugins(pluginPath.isEmpty() ? configured : pluginPath, libs);
        RawOptions.list(props, "config.providers").forEach(name -> providers.put(name, provider(name)));
    }

    private ConfigProvider provider(String name) {
        Map<String, String> own = ConfigFiles.under("config.providers." + name + ".", props);
        Plugins.Loaded<ConfigProvider> loaded = plugins.load(ConfigProvider.class, RawOptions.text(own, "class"), "");
        return Plugins.configured(loaded.plugin(), provider -> provider.configure(ConfigFiles.under("param.", own)));
    }

    public Plugins plugins() {
        return plugins;
    }

    /** Returns the properties whose names begin with the prefix, without the prefix and with their references resolved. */
    public Map<String, String> under(String prefix) {
        return resolve(ConfigFiles.under(prefix, props));
    }

    /** Returns the {@code auto.offset.reset} of the worker's consumers; empty if the worker's properties were not given. */
    public Optional<String> offsetReset(String byDefault) {
        return given ? Optional.of(under("consumer.auto.offset.").getOrDefault("reset", byDefault)) : Optional.empty();
    }

    public Optional<String> configTopic() {
        return Optional.ofNullable(under("config.storage.").get("topic")).map(String::strip);
    }

    public Duration commitInterval() {
        String millis =
                under("offset.flush.").getOrDefault("interval.ms", "60000").strip();
        if (!millis.matches("\\+?\\d{1,15}")) {
            throw new CommandException(
                    "offset.flush.interval.ms in --worker-config is no number; write only digits, without quotes");
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }

    /** Replaces references such as {@code ${env:PASSWORD}}, as the worker would. */
    public synchronized Map<String, String> resolve(Map<String, String> config) {
        Map<String, String> resolved =
                new ConfigTransformer(providers).transform(config).data();
        resolved.forEach((key, value) -> REFERENCE
                .matcher(config.get(key))
                .results()
                .filter(reference -> value.contains(reference.group())
                        && (providers.isEmpty() || providers.containsKey(reference.group(1))))
                .findFirst()
                .ifPresent(reference -> {
                    throw new CommandException(reference.group() + " in " + key
                            + " has no value here; "
                            + (given ? "" : "give --worker-config, and ")
                            + "export all variables that the worker has, or run this where its files are");
                }));
        return resolved;
    }

    /** Replaces the references in the value of one option. */
    public String resolve(String option, String value) {
        return resolve(Map.of(option, value)).get(option);
    }

    public static List<String> referencesIn(String text) {
        return REFERENCE.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Returns the settings for a Kafka client with the address and the credentials of a connector's {@code consumer} or {@code producer}. */
    public Map<String, Object> client(String kind, Map<String, String> connector) {
        Map<String, String> chosen = new HashMap<>(props);
        chosen.remove("isolation.level");
        chosen.putAll(ConfigFiles.under(kind + ".", props));
        bootstrap.ifPresent(address -> chosen.put("bootstrap.servers", address));
        chosen.putAll(ConfigFiles.under(kind + ".override.", connector));
        chosen.keySet().removeIf(CLIENT_SETTING.asMatchPredicate().negate());
        if (!chosen.containsKey("bootstrap.servers")) {
            throw CommandException.usage("Kafka's address is missing; give --worker-config or --bootstrap-server");
        }
        Map<String, Object> settings = new HashMap<>(resolve(chosen));
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("default.api.timeout.ms", CALL_TIMEOUT_MS);
        settings.put("enable.metrics.push", false);
        settings.put("metric.reporters", "");
        return settings;
    }
}
