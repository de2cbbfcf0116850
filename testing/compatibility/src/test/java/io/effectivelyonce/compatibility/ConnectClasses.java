package io.effectivelyonce.compatibility;

/**
 * Loads only the classes of Connect and SLF4J from the tests' class path. A plugin must contain its other libraries.
 */
final class ConnectClasses extends ClassLoader {
    ConnectClasses() {
        super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("org.apache.kafka.") || name.startsWith("org.slf4j.")) {
            return ConnectClasses.class.getClassLoader().loadClass(name);
        }
        throw new ClassNotFoundException(name);
    }
}
