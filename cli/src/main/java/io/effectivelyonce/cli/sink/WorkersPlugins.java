package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.connect.PluginVersions;
import io.effectivelyonce.cli.connect.Plugins;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/**
 * Creates a connector's converters and transforms, and rejects any plugin whose version or options differ from those on
 * the workers.
 */
final class WorkersPlugins {

    private static final String SUBJECT = "the workers' plugins";
    private static final String PINNED = "plugin.version";

    private final Plugins plugins;
    private final Optional<ConnectClient> connect;
    private final Report report;

    /** The versions, by class name, of Kafka's transforms and predicates that were loaded from the CLI's own jars. */
    private final Map<String, String> bundledVersions = new TreeMap<>();

    WorkersPlugins(Plugins plugins, Optional<ConnectClient> connect, Report report) {
        this.plugins = plugins;
        this.connect = connect;
        this.report = report;
        if (connect.isEmpty()) {
            report.skipped(SUBJECT, "Connect's address isn't specified");
        }
    }

    /**
     * Loads and configures a plugin. A plugin from the plugin path must have the workers' version. For one of Kafka's
     * plugins from the CLI's jars, each given option must exist either in both versions or in neither.
     *
     * @param definition returns the options that the plugin defines
     */
    <T> T create(
            Class<T> kind,
            String name,
            Map<String, String> options,
            Function<T, ConfigDef> definition,
            BiConsumer<T, Map<String, String>> configure) {
        String pinned = RawOptions.text(options, PINNED);
        Plugins.Loaded<T> loaded = plugins.load(kind, name, pinned);
        String type = loaded.type();
        if (!loaded.bundled()) {
            requireSameVersion(type, loaded.version(), pinned);
        } else if (type.startsWith("org.apache.kafka.")) {
            Set<String> given = new TreeSet<>(options.keySet());
            given.removeAll(Set.of("type", PINNED));
            Set<String> definedHere = definition.apply(loaded.plugin()).names();
            // An option that the CLI's JsonConverter lacks may exist in the worker's newer version.
            Optional<T> workers = definedHere.containsAll(given) || !type.endsWith("JsonConverter")
                    ? Optional.empty()
                    : plugins.ofWorker(kind, loaded.plugin());
            if (workers.isPresent()) {
                return Plugins.configured(workers.get(), plugin -> configure.accept(plugin, options));
            }
            requireSameOptions(type, loaded.version(), given, definedHere);
            if (kind == Transformation.class || kind == Predicate.class) {
                bundledVersions.put(type, loaded.version());
            }
        }
        return Plugins.configured(loaded.plugin(), plugin -> configure.accept(plugin, options));
    }

    /**
     * Refuses Kafka's transforms in another version than the workers', because they may make another record from the
     * same options.
     */
    void requireWorkersKafka() {
        bundledVersions.forEach((type, version) -> {
            List<String> theirs = ask(workers -> workers.versions(type)).orElse(List.of());
            if (!theirs.equals(List.of(version))) {
                throw CommandException.refused("nothing was changed: the CLI has " + type + " of Kafka " + version
                        + ", and the workers' version is "
                        + (theirs.isEmpty() ? "unknown" : String.join(", ", theirs))
                        + "; set KAFKA_HOME to the workers' Kafka, or add the directory with its jars to"
                        + " --plugin-path");
            }
        });
    }

    private void requireSameVersion(String type, String version, String pinned) {
        ask(workers -> workers.versions(type))
                .flatMap(versions -> PluginVersions.choose(versions, pinned))
                .filter(theirs -> !theirs.equals(version) && !version.isEmpty() && !theirs.equals(Plugins.UNDEFINED))
                .ifPresent(theirs -> {
                    throw CommandException.refused(
                            "the workers use " + type + " in version " + theirs + ", and this machine has " + version
                                    + "; specify the directory with their version in --plugin-path");
                });
    }

    /**
     * Refuses an option that only one of the two versions has, because Kafka's plugins silently ignore unknown options.
     */
    private void requireSameOptions(String type, String version, Set<String> given, Set<String> definedHere) {
        if (given.isEmpty()) {
            return;
        }
        // If Connect can't be asked, only transforms are checked: converters inherit the worker's options, and often
        // ignore some.
        Set<String> theirs =
                ask(workers -> workers.options(type)).orElse(type.contains(".transforms.") ? given : definedHere);
        given.stream()
                .filter(option -> theirs.contains(option) != definedHere.contains(option))
                .findFirst()
                .ifPresent(option -> {
                    throw CommandException.refused(
                            "the CLI has " + type + " of Kafka " + version + ", which "
                                    + (definedHere.contains(option) ? "has" : "ignores") + " the option " + option
                                    + ", unlike the workers' version; set KAFKA_HOME to the workers' Kafka, or change the option");
                });
    }

    /**
     * Returns empty if Connect can't be reached, because the CLI can work from a connector's file while Connect is
     * down.
     */
    private <T> Optional<T> ask(Function<ConnectClient, T> question) {
        return report.check(SUBJECT, () -> connect.map(question), Optional.empty());
    }
}
