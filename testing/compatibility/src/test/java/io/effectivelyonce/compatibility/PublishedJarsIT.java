package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the source and Javadoc jars that a public repository requires. The build checks the required contents of the
 * POM (enforcer, root POM).
 */
@Tag("slow")
class PublishedJarsIT {
    @ParameterizedTest
    @MethodSource("io.effectivelyonce.localstack.ShippedModules#all")
    @ValueSource(strings = "debezium-resume")
    void everyClassHasItsSourceAndTheModuleHasJavadoc(String module) throws IOException {
        Set<String> classes = entries(module, "", "class");
        Set<String> sources = entries(module, "-sources", "java");
        Set<String> pages = entries(module, "-javadoc", "html");

        assertThat(classes).isNotEmpty();
        assertThat(sources).containsAll(classes);
        assertThat(pages).isNotEmpty();
        assertThat(classes).containsAll(pages);
    }

    /** The top-level classes in an artifact of the module. */
    private static Set<String> entries(String module, String classifier, String extension) throws IOException {
        try (JarFile jar = new JarFile(jar(module, classifier).toFile())) {
            return jar.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> !name.contains("/class-use/"))
                    .filter(name -> name.matches("io/effectivelyonce/.*/[A-Z]\\w*\\." + extension))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Path jar(String module, String classifier) throws IOException {
        Path target = Path.of(System.getProperty("project.root"), module, "target");
        try (Stream<Path> files = Files.list(target)) {
            List<Path> found = files.filter(file -> file.getFileName()
                            .toString()
                            .matches("[a-z-]+-[\\d.]+(-SNAPSHOT)?" + classifier + "\\.jar"))
                    // The release has a copy of debezium-resume's jar under this name.
                    .filter(file -> !file.getFileName().toString().startsWith("effectivelyonce-"))
                    .toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }
}
