package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A class loader that prefers a plugin's own jars to those of the CLI, as a worker's plugin loader does. Kafka's
 * classes come from the CLI.
 */
final class PluginLoader extends URLClassLoader {

    private static final Pattern SHARED = Pattern.compile("(javax?|org\\.slf4j|org\\.apache\\.kafka)\\..*");

    private final Predicate<String> isPreferred;

    PluginLoader(List<Path> jars) {
        this(jars, SHARED.asMatchPredicate().negate());
    }

    /** @param isPreferred selects the names of the classes that are loaded from the plugin's jars first */
    PluginLoader(List<Path> jars, Predicate<String> isPreferred) {
        super(jars.stream().map(PluginLoader::url).toArray(URL[]::new), PluginLoader.class.getClassLoader());
        this.isPreferred = isPreferred;
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw CommandException.unreadable(jar, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            if (isPreferred.test(name)
                    && findLoadedClass(name) == null
                    && findResource(name.replace('.', '/') + ".class") != null) {
                return findClass(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
