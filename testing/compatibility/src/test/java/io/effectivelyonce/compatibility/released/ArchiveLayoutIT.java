package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.Archive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that files stay at the same place in the archives, because scripts and images use them. Only the pages of
 * {@code doc/guide}, and the jars and licences of libraries, may change.
 */
class ArchiveLayoutIT {
    @ParameterizedTest
    @EnumSource
    void everyReleasedFileIsInThePluginsArchive(Plugin plugin) throws Exception {
        assertThat(missing(plugin, files(plugin.archive(), plugin))).isEmpty();
    }

    @Test
    void everyReleasedFileIsInTheArchiveOfAllPlugins() throws Exception {
        Set<String> files = files(Archive.of("bundle").findFirst().orElseThrow(), Plugin.OUTBOX);

        for (Plugin plugin : Plugin.values()) {
            assertThat(missing(plugin, files)).isEmpty();
        }
    }

    @Test
    void everyReleasedFileIsInTheArchiveOfTheCommand() throws Exception {
        for (ReleasedFile release : ReleasedFile.ofEachRelease("archives/cli.json")) {
            assertThat(files(Archive.zipOf("cli"), Plugin.OUTBOX))
                    .containsAll(strings(release.json().path("files")));
        }
    }

    /** This jar is released without an archive, and images copy it by its name. */
    @Test
    void keepsNameOfResumeJar() throws Exception {
        Path checkout = Path.of(System.getProperty("archives.of", System.getProperty("project.root")));
        String name = "effectivelyonce-debezium-resume-" + Plugin.OUTBOX.version() + ".jar";

        assertThat(checkout.resolve("debezium-resume/target").resolve(name)).isNotEmptyFile();
    }

    @ParameterizedTest
    @EnumSource
    void theManifestKeepsEveryReleasedFieldAndTheNameOfThePlugin(Plugin plugin) throws Exception {
        JsonNode manifest = new ObjectMapper().readTree(plugin.packaged("manifest.json"));

        assertThat(manifest.propertyStream().map(Map.Entry::getKey))
                .containsAll(strings(released(plugin).path("manifestFields")));
        released(plugin)
                .path("manifest")
                .forEachEntry((name, value) ->
                        assertThat(manifest.path(name)).as(name).isEqualTo(value));
    }

    private static JsonNode released(Plugin plugin) throws IOException {
        return ReleasedFile.ofEachRelease("archives/" + plugin + ".json").get(0).json();
    }

    private static List<String> missing(Plugin plugin, Set<String> files) throws IOException {
        List<String> missing = new ArrayList<>();
        for (ReleasedFile release : ReleasedFile.ofEachRelease("archives/" + plugin + ".json")) {
            missing.addAll(strings(release.json().path("files")));
        }
        missing.removeAll(files);
        return missing;
    }

    /** The names of the files in an archive, with VERSION instead of the version, which is the same for all plugins. */
    private static Set<String> files(Archive archive, Plugin plugin) throws IOException {
        String version = plugin.version();
        return archive.files().keySet().stream()
                .map(name -> name.replace(version, "VERSION"))
                .collect(Collectors.toSet());
    }

    private static List<String> strings(JsonNode array) {
        assertThat(array).isNotEmpty();
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
