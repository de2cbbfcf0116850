package io.effectivelyonce.cli.connect;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Loads Kafka's transforms, predicates and converters from a worker's own jars. These plugins need the
 * {@code ConfigDef} of their own Kafka version. Because their interfaces refer to that class, the interfaces are also
 * loaded from the worker's jars, and are called through a proxy. The record classes are shared with the CLI.
 */
final class WorkerKafkaJars {

    private static final Pattern JAR =
            Pattern.compile("(connect-api|connect-json|connect-transforms|kafka-clients)-(\\d.*)\\.jar");
    private static final Pattern FROM_WORKER = Pattern.compile(
            "org\\.apache\\.kafka\\.(connect\\.(transforms|json|storage|components)|common\\.config|common\\.utils)\\..*");

    private final ClassLoader loader;
    private final String version;

    private WorkerKafkaJars(List<Path> jars) {
        this.loader = new PluginLoader(jars, FROM_WORKER.asMatchPredicate());
        // The version is taken from the file's name, because the classes would report the CLI's Kafka version.
        this.version = JAR.matcher(jars.get(0).getFileName().toString()).replaceFirst("$2");
    }

    /** Returns empty unless the files include the four jars of exactly one Kafka version. */
    static Optional<WorkerKafkaJars> among(List<Path> files) {
        List<Path> jars = files.stream()
                .filter(file -> JAR.matcher(file.getFileName().toString()).matches())
                .toList();
        return jars.size() == 4 ? Optional.of(new WorkerKafkaJars(jars)) : Optional.empty();
    }

    static boolean has(Class<?> type) {
        return type.getName().startsWith("org.apache.kafka.connect.transforms.");
    }

    /**
     * Instantiates a plugin behind a proxy. All methods of its interface work except {@code config}, whose result has
     * another class.
     */
    <T> Plugins.Loaded<T> load(Class<T> kind, String name) throws ReflectiveOperationException {
        Object plugin = loader.loadClass(name).getConstructor().newInstance();
        InvocationHandler forwarding = (proxy, method, arguments) -> {
            Method theirs = plugin.getClass().getMethod(method.getName(), method.getParameterTypes());
            try {
                return theirs.invoke(plugin, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return new Plugins.Loaded<>(
                kind.cast(Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, forwarding)),
                name,
                version,
                false);
    }
}
