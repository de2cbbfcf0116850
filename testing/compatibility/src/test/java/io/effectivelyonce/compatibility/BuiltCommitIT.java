package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarInputStream;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the jars, the manifests, the links and the log name the commit that was built. */
class BuiltCommitIT {
    private static final Path ROOT = Path.of(System.getProperty("project.root"));
    private static final String REPOSITORY = "https://github.com/effectivelyonce/effectively-once";
    private static final Pattern LINK = Pattern.compile(Pattern.quote(REPOSITORY) + "/blob/([^/]+)/");

    @Test
    void namesCommitIfKnown() throws IOException {
        boolean known = Files.exists(ROOT.resolve(".git"))
                || !Files.readString(ROOT.resolve("bundle/src/assembly/commit.txt"))
                        .startsWith("$");

        assertThat(builtCommit()).matches(known ? "[0-9a-f]{40}" : "unknown");
    }

    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.ArchivesIT#pluginsAndCli")
    void namesCommitInEachJar(Archive archive) throws IOException {
        String ownSuffix = archive.name().replaceFirst(".*?(-\\d.*)\\.zip", "$1.jar");
        List<String> commits = new ArrayList<>();
        for (Map.Entry<String, byte[]> file : archive.files().entrySet()) {
            if (file.getKey().endsWith(ownSuffix)) {
                commits.add(commitOf(file.getValue()));
            }
        }

        assertThat(commits).hasSizeGreaterThan(1).containsOnly(builtCommit());
    }

    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.ArchivesIT#plugins")
    void linksToCommit(Archive archive) throws IOException {
        String revision = builtCommit().replace("unknown", "main");
        for (String file : List.of("etc/monitoring/alerts.yml", "doc/guide/contributing/README.md", "manifest.json")) {
            assertThat(LINK.matcher(text(archive, file)).results().map(link -> link.group(1)))
                    .as(file)
                    .containsOnly(revision);
        }
        JsonNode manifest = new ObjectMapper().readTree(text(archive, "manifest.json"));

        assertThat(manifest.path("documentation_url").asText()).endsWith("/docs/README.md");
        assertThat(manifest.path("source_url").asText()).isEqualTo(REPOSITORY + "/tree/" + revision);
        assertThat(manifest.at("/support/url").asText()).isEqualTo(REPOSITORY + "/issues");
    }

    @ParameterizedTest
    @MethodSource("io.effectivelyonce.compatibility.ArchivesIT#plugins")
    void logsCommitFirst(Archive archive, @TempDir Path folder) throws Exception {
        String version = archive.name().replaceFirst(".*?-(\\d.*)\\.zip", "$1");
        String name = new ObjectMapper()
                .readTree(text(archive, "doc/options.json"))
                .path("class")
                .asText();
        try (LoadedPlugin plugin = LoadedPlugin.of(archive, folder)) {
            assertThat(logOfStart(plugin.load(name)).lines())
                    .first(InstanceOfAssertFactories.STRING)
                    .contains("Starting ", " " + version + ", commit " + builtCommit());
        }
    }

    /** Starts a transform or a connector's task without options, as the line must also precede an error. */
    private static String logOfStart(Class<?> plugin) throws ReflectiveOperationException {
        PrintStream err = System.err;
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        // The worker's logger would otherwise find the tests' settings, which hide INFO.
        Thread.currentThread().setContextClassLoader(plugin.getClassLoader());
        // Tests that run the CLI in this JVM lower the level of all loggers, and a package's own level outranks that.
        String level = "org.slf4j.simpleLogger.log." + plugin.getPackageName();
        System.setProperty(level, "info");
        try {
            Object instance = plugin.getConstructor().newInstance();
            if (plugin.getName().endsWith("Connector")) {
                Class<?> task = (Class<?>) plugin.getMethod("taskClass").invoke(instance);
                Method start = task.getMethod("start", Map.class);
                Object unconfigured = task.getConstructor().newInstance();
                assertThatThrownBy(() -> start.invoke(unconfigured, Map.of()))
                        .isInstanceOf(InvocationTargetException.class);
            } else {
                plugin.getMethod("configure", Map.class).invoke(instance, Map.of());
            }
            return log.toString(StandardCharsets.UTF_8);
        } finally {
            System.clearProperty(level);
            System.setErr(err);
            Thread.currentThread().setContextClassLoader(loader);
        }
    }

    private static String text(Archive archive, String file) throws IOException {
        return new String(archive.files().get(archive.name().replace(".zip", "/") + file), StandardCharsets.UTF_8);
    }

    /** The commit of the one jar that is released without an archive. */
    private static String builtCommit() throws IOException {
        return commitOf(Files.readAllBytes(ROOT.resolve("debezium-resume/target/lib/debezium-resume.jar")));
    }

    /** The mark of uncommitted changes is left out, because a file may be edited while the build runs. */
    private static String commitOf(byte[] jar) throws IOException {
        try (JarInputStream in = new JarInputStream(new ByteArrayInputStream(jar))) {
            return String.valueOf(in.getManifest().getMainAttributes().getValue("Implementation-Build"))
                    .replace("-dirty", "");
        }
    }
}
