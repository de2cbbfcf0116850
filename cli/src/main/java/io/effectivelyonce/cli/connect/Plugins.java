package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.connect.components.Versioned;

/**
 * Loads converters, transforms and config providers. Kafka's own transforms come from the worker's jars if those were
 * found. Other plugins are looked up in the CLI's jars first, and then in the worker's {@code plugin.path}.
 * Thread-safe.
 */
public final class Plugins {

    /**
     * An instance of a plugin that has not been configured yet.
     *
     * @param version empty if the plugin reports no version
     * @param bundled whether the plugin comes from the CLI's own jars, so that the workers may have another version
     */
    public record Loaded<T>(T plugin, String type, String version, boolean bundled) {}

    /** The version that Connect's interfaces report for a plugin that doesn't declare one. */
    public static final String UNDEFINED = "undefined";

    private final List<Path> path;
    /** Empty if the worker's Kafka jars were not found. */
    private final Optional<WorkerKafkaJars> ofWorker;
    /** Null until {@link #installed()} has searched the plugin path. */
    private List<ClassLoader> installed;

    /** @param libs the directories besides the plugin path that may contain the worker's own Kafka jars */
    Plugins(List<Path> path, List<Path> libs) {
        this.path = path;
        this.ofWorker = Stream.concat(path.stream(), libs.stream())
                .flatMap(directory -> WorkerKafkaJars.among(files(directory, 1, Plugins::isJar)).stream())
                .findFirst();
    }

    /**
     * Instantiates the newest installed version of a plugin that its {@code plugin.version} allows. The name is a class
     * or an alias.
     */
    public <T> Loaded<T> load(Class<T> kind, String name, String pinned) {
        Map<String, Loaded<T>> byVersion = new LinkedHashMap<>();
        Consumer<Class<? extends T>> add = type -> {
            Loaded<T> loaded = instance(kind, type);
            byVersion.putIfAbsent(loaded.version(), loaded);
        };
        find(kind, name, Plugins.class.getClassLoader()).ifPresent(add);
        if (byVersion.isEmpty() || !pinned.isEmpty()) {
            installed().forEach(loader -> find(kind, name, loader).ifPresent(add));
        }
        if (byVersion.isEmpty()) {
            throw new CommandException(
                    name + " is not installed here; specify the directory with the worker's plugins in --plugin-path");
        }
        return PluginVersions.choose(byVersion.keySet(), pinned)
                .map(byVersion::get)
                .orElseThrow(() ->
                        CommandException.refused(name + " is pinned to version " + pinned + ", and this machine has "
                                + byVersion.keySet() + "; specify the directory with that version in --plugin-path"));
    }

    /** Returns the worker's version of one of Kafka's own plugins; empty if the worker's jars were not found. */
    public <T> Optional<T> ofWorker(Class<T> kind, T bundled) {
        Class<?> type = bundled.getClass();
        return ofWorker.map(jars ->
                inContextOf(type, () -> jars.load(kind, type.getName()).plugin()));
    }

    /** Configures the plugin in the context of its class loader, and returns it. */
    public static <T> T configured(T plugin, Consumer<T> configure) {
        return inContextOf(plugin.getClass(), () -> {
            try {
                configure.accept(plugin);
            } catch (IllegalArgumentException e) {
                // The message is left out, because it may quote a secret.
                throw new CommandException(plugin.getClass().getName() + " rejects its options ("
                        + e.getClass().getSimpleName()
                        + "); correct them in the worker's or the connector's configuration");
            }
            return plugin;
        });
    }

    private <T> Loaded<T> instance(Class<T> kind, Class<? extends T> type) {
        return inContextOf(type, () -> {
            if (ofWorker.isPresent() && WorkerKafkaJars.has(type)) {
                return ofWorker.get().load(kind, type.getName());
            }
            T plugin = type.getConstructor().newInstance();
            String version = plugin instanceof Versioned versioned ? versioned.version() : null;
            return new Loaded<>(
                    plugin,
                    type.getName(),
                    version == null || version.equals(UNDEFINED) ? "" : version,
                    Plugins.class.getClassLoader().equals(type.getClassLoader()));
        });
    }

    private interface Loading<T> {
        T run() throws ReflectiveOperationException;
    }

    /** Runs the work with the class's loader as the thread's context class loader, as a worker does for a plugin. */
    private static <T> T inContextOf(Class<?> type, Loading<T> loading) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(type.getClassLoader());
        try {
            return loading.run();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw unloadable(type.getName(), e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static CommandException unloadable(String name, Throwable cause) {
        return new CommandException(
                name + " can't be loaded (" + cause + "); add the jars that it needs to its directory");
    }

    /** A name without a package is an alias: the simple name of a class, with or without the name of its kind. */
    private static <T> Optional<Class<? extends T>> find(Class<T> kind, String name, ClassLoader loader) {
        try {
            if (!name.contains(".")) {
                return ServiceLoader.load(kind, loader).stream()
                        .<Class<? extends T>>map(ServiceLoader.Provider::type)
                        .filter(type ->
                                List.of(name, name + kind.getSimpleName()).contains(type.getSimpleName()))
                        .findFirst();
            }
            return Optional.of(Class.forName(name, false, loader).asSubclass(kind));
        } catch (LinkageError e) {
            throw unloadable(name, e);
        } catch (ClassNotFoundException | ServiceConfigurationError e) {
            return Optional.empty(); // This directory lacks the plugin, or another plugin in it is broken.
        } catch (ClassCastException e) {
            throw new CommandException(name + " is not a " + kind.getSimpleName() + "; correct the configuration");
        }
    }

    /**
     * Returns a class loader for each directory in an entry of the plugin path, and one for the entry's own jars, in
     * case the entry is itself a plugin.
     */
    private synchronized List<ClassLoader> installed() {
        if (installed == null) {
            List<ClassLoader> loaders = new ArrayList<>();
            for (Path entry : path) {
                for (Path directory : files(entry, 1, child -> Files.isDirectory(child) && !child.equals(entry))) {
                    loaders.add(new PluginLoader(files(directory, Integer.MAX_VALUE, Plugins::isJar)));
                }
                List<Path> jars = new ArrayList<>(files(entry, 1, Plugins::isJar));
                if (!jars.isEmpty()) {
                    jars.addAll(files(entry.resolve("lib"), 1, Plugins::isJar));
                    loaders.add(new PluginLoader(jars));
                }
            }
            installed = List.copyOf(loaders);
        }
        return installed;
    }

    private static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    /**
     * Returns the wanted ones among a path and the files below it, down to this depth. A path that can't be read has
     * none.
     */
    private static List<Path> files(Path start, int depth, Predicate<Path> wanted) {
        if (!Files.isReadable(start)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(start, depth, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(wanted).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw CommandException.unreadable(start, e);
        }
    }
}
