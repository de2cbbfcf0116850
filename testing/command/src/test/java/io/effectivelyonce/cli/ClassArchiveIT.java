package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the archive of classes that the CLI's script keeps. No run may print more than its answer. */
class ClassArchiveIT {
    private static final Path INSTALLATION = Path.of(System.getProperty("project.root"), "cli/target/unpacked");
    private static final String SCRIPT = "bin/effectively-once";

    @TempDir
    Path folder;

    private Path home;
    private Path cache;

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createDirectory(folder.resolve("a home"));
        cache = home.resolve(".cache/effectively-once");
    }

    @Test
    void archivesClassesOnceARunHasReachedKafka() throws Exception {
        run(Map.of());
        run(Map.of());
        assertThat(onlyFile().toString()).contains(".list.");
        assertThat(Files.getPosixFilePermissions(cache)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        addToList(MetadataResponse.class.getName().replace('.', '/') + " id: 99999");
        Path outdated = oldFile("classes-1.jsa");
        Path foreign = oldFile("notes.txt");

        Process first = start(INSTALLATION, Map.of());
        Process second = start(INSTALLATION, Map.of());
        awaitOnlyVersion(first);
        awaitOnlyVersion(second);

        assertThat(outdated).doesNotExist();
        assertThat(Files.deleteIfExists(foreign)).isTrue();
        assertThat(startsFromArchive(INSTALLATION)).isTrue();
        assertThat(onlyFile()).hasExtension("jsa");
        // The archive doesn't fit a heap of this size, of which Java would warn.
        run(Map.of("JAVA_OPTS", "-Xms16m -Xmx40g"));
        assertThat(startsFromArchive(otherInstallation())).isFalse();
        try (Stream<Path> files = Files.list(cache)) {
            assertThat(files)
                    .as("the archive, and the other installation's list")
                    .hasSize(2);
        }
    }

    /** Java 17 lists a class without an ID. */
    @Test
    @Tag("slow") // CI makes an archive in archivesClassesOnceARunHasReachedKafka.
    void findsClassThatEndsItsLine() throws Exception {
        run(Map.of());
        addToList(MetadataResponse.class.getName().replace('.', '/'));

        run(Map.of());

        assertThat(onlyFile()).hasExtension("jsa");
    }

    @Test
    void triesOnlyOnceIfJavaMakesNoArchive() throws Exception {
        run(Map.of());
        addToList(MetadataResponse.class.getName().replace('.', '/') + " unreadable");

        run(Map.of());
        run(Map.of());

        assertThat(onlyFile()).hasExtension("jsa").isEmptyFile();
    }

    @ParameterizedTest
    @CsvSource({"EFFECTIVELY_ONCE_CACHE, /dev/null", "JAVA_OPTS, -XX:+UseSerialGC", "JAVA_OPTS, @/dev/null"})
    void storesNothingIfTheArchiveIsRuledOut(String variable, String value) throws Exception {
        run(Map.of(variable, value));

        assertThat(home).isEmptyDirectory();
    }

    private void addToList(String line) throws IOException {
        Files.writeString(onlyFile(), line + "\n", StandardOpenOption.APPEND);
    }

    private Path oldFile(String name) throws IOException {
        return Files.setLastModifiedTime(Files.createFile(cache.resolve(name)), FileTime.fromMillis(0));
    }

    private Path onlyFile() throws IOException {
        try (Stream<Path> listed = Files.list(cache)) {
            List<Path> files = listed.toList();
            assertThat(files).hasSize(1);
            return files.get(0);
        }
    }

    private Path otherInstallation() throws IOException {
        Path other = folder.resolve("other");
        Files.createDirectories(other.resolve("bin"));
        Files.copy(INSTALLATION.resolve(SCRIPT), other.resolve(SCRIPT));
        Files.createSymbolicLink(other.resolve("lib"), INSTALLATION.resolve("lib"));
        return other;
    }

    private boolean startsFromArchive(Path installation) throws Exception {
        Path log = Files.createTempDirectory(folder, "run").resolve("loaded.log");
        awaitOnlyVersion(start(installation, Map.of("JAVA_OPTS", "-Xlog:class+load:file=" + log)));
        return Files.readString(log).contains(".EffectivelyOnce source: shared objects file");
    }

    private void run(Map<String, String> variables) throws Exception {
        awaitOnlyVersion(start(INSTALLATION, variables));
    }

    private Process start(Path installation, Map<String, String> variables) throws IOException {
        ProcessBuilder command = new ProcessBuilder(installation.resolve(SCRIPT).toString(), "--version");
        command.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        command.environment().put("HOME", home.toString());
        command.environment().putAll(variables);
        return command.redirectErrorStream(true).start();
    }

    private static void awaitOnlyVersion(Process process) throws InterruptedException {
        assertThat(process.inputReader().lines().toList())
                .singleElement()
                .asString()
                .matches("effectively-once \\S+");
        assertThat(process.waitFor()).isZero();
    }
}
