package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Prefers a plugin's own jars to the command's, as a worker does. Kafka's API is shared. */
final class PluginLoader extends URLClassLoader {

    private static final Pattern SHARED = Pattern.compile("(javax?|org\\.slf4j|org\\.apache\\.kafka)\\..*");
    private static final Pattern TRANSFORMS = Pattern.compile(
            "org\\.apache\\.kafka\\.connect\\.transforms\\.(?!Transformation$|predicates\\.Predicate$).*");

    private final boolean ofWorker;

    /** @param ofWorker whether these are a worker's own jars, whose transforms need the utilities of their version */
    PluginLoader(List<Path> jars, boolean ofWorker) {
        super(jars.stream().map(PluginLoader::url).toArray(URL[]::new), PluginLoader.class.getClassLoader());
        this.ofWorker = ofWorker;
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
        boolean prefersOwn = !SHARED.matcher(name).matches()
                || (ofWorker
                        && (TRANSFORMS.matcher(name).matches() || name.startsWith("org.apache.kafka.common.utils.")));
        synchronized (getClassLoadingLock(name)) {
            if (prefersOwn
                    && findLoadedClass(name) == null
                    && findResource(name.replace('.', '/') + ".class") != null) {
                return findClass(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
