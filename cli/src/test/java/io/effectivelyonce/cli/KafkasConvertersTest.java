package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command writes with its own version of Kafka's converters. That is right only as long as the workers' versions
 * read alike.
 */
class KafkasConvertersTest {

    private static final List<String> TEXTS = """
            0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d90
            007
            9007199254740993
            92233720368547758070
            1.50
            1e50
            true
            null

            Zürich, 12
            2026-03-04
            2026-03-04T10:00:00.000Z
            [1,"a"]
            {"a":1.10,"a":2,"b":[1e400,null]}
            {"a":1} x
            {"a":
            {"schema":null,"payload":3}
            {"schema":{"type":"int32"},"payload":"x"}
            {"schema":{"type":"int32","optional":true,"default":4},"payload":null}
            {"schema":{"type":"bytes","name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"}},"payload":1.5}
            """.lines().toList();

    @ParameterizedTest
    @ValueSource(strings = {"worker-3.9", "worker-secured"})
    void anOlderAndANewerWorkerReadAsTheCommandDoes(String worker) throws Exception {
        try (URLClassLoader theirs = new URLClassLoader(jars(worker), ClassLoader.getPlatformClassLoader())) {
            assertThat(readings(theirs))
                    .isEqualTo(readings(getClass().getClassLoader()))
                    .contains("Long 9007199254740993", "fails");
        }
    }

    private static URL[] jars(String worker) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(
                Path.of(System.getProperty("project.root"), "testing/local-stack/parts", worker, "target/lib"))) {
            for (Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }

    private static List<String> readings(ClassLoader kafka) throws ReflectiveOperationException {
        List<String> readings = new ArrayList<>();
        for (String name : List.of("storage.StringConverter", "storage.SimpleHeaderConverter", "json.JsonConverter")) {
            for (String schemas : List.of("true", "false")) {
                Class<?> type = kafka.loadClass("org.apache.kafka.connect." + name);
                Object converter = type.getConstructor().newInstance();
                type.getMethod("configure", Map.class)
                        .invoke(converter, Map.of("converter.type", "header", "schemas.enable", schemas));
                for (String text : TEXTS) {
                    readings.add(read(converter, text));
                }
            }
        }
        return readings;
    }

    /** All three are header converters too, and read a header as they read a value. */
    private static String read(Object converter, String text) throws ReflectiveOperationException {
        try {
            Object read = converter
                    .getClass()
                    .getMethod("toConnectHeader", String.class, String.class, byte[].class)
                    .invoke(converter, "orders", "id", text.getBytes(UTF_8));
            Object value =
                    read == null ? null : read.getClass().getMethod("value").invoke(read);
            return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
        } catch (InvocationTargetException e) {
            return "fails";
        }
    }
}
