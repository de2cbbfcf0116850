package io.effectivelyonce.debezium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Loads our two services beside the jars of older versions of Debezium, which the POM copies. */
class OldDebeziumTest {
    private static final Path TARGET = Path.of("target");

    /** Debezium 2.4 has no beans. It calls every provider of signal actions, whatever the connector's mode. */
    @Test
    void sparesOtherModes() throws Exception {
        try (URLClassLoader folder = folderWith("debezium-core-2.4")) {
            Object provider = create(CoordinatorRegistration.class, folder);

            assertThat(method(provider, "createActions").invoke(provider, null, null, null))
                    .isEqualTo(Map.of());
        }
    }

    /** Debezium 3.3 is the last version that hides a method which the mode needs only at some restarts. */
    @Test
    void refusesFirstStart() throws Exception {
        try (URLClassLoader folder = folderWith(
                "debezium-api-3.3", "debezium-common-3.3", "debezium-core-3.3", "debezium-connector-postgres-3.3")) {
            assertRefusesOnlyIfChosen(folder, "lastCompletelyProcessedLsn");
        }
    }

    @Test
    void refusesOtherDatabase() throws Exception {
        try (URLClassLoader folder = folderWith("debezium-api-3.3", "debezium-common-3.3", "debezium-core-3.3")) {
            assertRefusesOnlyIfChosen(folder, "postgresql");
        }
    }

    /** Debezium asks every mode for its name, and configures the one that the connector names. */
    private static void assertRefusesOnlyIfChosen(ClassLoader folder, String missing) throws Exception {
        Object mode = create(ResumeAtSlotSnapshotter.class, folder);

        assertThat(method(mode, "name").invoke(mode)).isEqualTo("resume_at_slot");
        assertThatThrownBy(() -> method(mode, "configure").invoke(mode, Map.of()))
                .cause()
                .hasMessageContainingAll("is incompatible", missing);
    }

    private static Object create(Class<?> service, ClassLoader folder) throws ReflectiveOperationException {
        return folder.loadClass(service.getName()).getConstructor().newInstance();
    }

    private static Method method(Object service, String name) {
        return Stream.of(service.getClass().getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a loader like that of a plugin's folder, with our classes and these jars. */
    private static URLClassLoader folderWith(String... jars) throws IOException {
        List<URL> urls =
                new ArrayList<>(List.of(TARGET.resolve("classes").toUri().toURL()));
        for (String jar : jars) {
            urls.add(
                    TARGET.resolve("old-debezium").resolve(jar + ".jar").toUri().toURL());
        }
        ClassLoader worker = new ClassLoader(OldDebeziumTest.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("io.debezium.") || name.startsWith("io.effectivelyonce.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        return new URLClassLoader(urls.toArray(URL[]::new), worker);
    }
}
