package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds converters, transforms and config providers among the command's own jars, and then in a worker's {@code plugin.path}. */
public final class Plugins {
    private final List<Path> path;
    private List<ClassLoader> installed;

    Plugins(List<Path> path) {
        this.path = path;
    }

    /** Makes and configures a plugin, given by its class or by an alias as Connect takes them. */
    public <T> T create(Class<T> kind, String name, Consumer<T> configure) {
        Class<? extends T> type = find(kind, name, Plugins.class.getClassLoader())
                .or(() -> installed().stream()
                        .flatMap(loader -> find(kind, name, loader).stream())
                        .findFirst())
                .orElseThrow(() -> new CommandException(
                        name + " is not installed here; name the folder with the worker's plugins in --plugin-path"));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(type.getClassLoader());
        try {
            T plugin = type.getConstructor().newInstance();
            configure.accept(plugin);
            return plugin;
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new CommandException(name + " can't be loaded (" + e + "); add the jars that it needs to CLASSPATH");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Whether a configuration means this class, whose simple name may be written without the suffix. */
    public static boolean names(String name, Class<?> type, String suffix) {
        return name.equals(type.getName())
                || name.equals(type.getSimpleName())
                || type.getSimpleName().equals(name + suffix);
    }

    private static <T> Optional<Class<? extends T>> find(Class<T> kind, String name, ClassLoader loader) {
        if (!name.contains(".")) {
            return ServiceLoader.load(kind, loader).stream()
                    .<Class<? extends T>>map(ServiceLoader.Provider::type)
                    .filter(type -> names(name, type, kind.getSimpleName()))
                    .findFirst();
        }
        try {
            return Optional.of(Class.forName(name, false, loader).asSubclass(kind));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ClassCastException e) {
            throw new CommandException(name + " is no " + kind.getSimpleName() + "; correct the configuration");
        }
    }

    private List<ClassLoader> installed() {
        if (installed == null) {
            installed = new ArrayList<>();
            for (Path folder : path.stream().filter(Files::isDirectory).toList()) {
                try (Stream<Path> plugins = Files.list(folder)) {
                    for (Path plugin : plugins.sorted().toList()) {
                        installed.add(loader(plugin));
                    }
                } catch (IOException | UncheckedIOException e) {
                    throw CommandException.unreadable(folder, e);
                }
            }
        }
        return installed;
    }

    private static ClassLoader loader(Path plugin) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.walk(plugin, FileVisitOption.FOLLOW_LINKS)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), Plugins.class.getClassLoader());
    }
}
