package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.ShippedModules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the published archives: one for each plugin and one with all of them, as zip and as tar.gz. */
class ArchivesIT {
    private static final List<String> PLUGINS = ShippedModules.plugins();

    /**
     * Only the zip archives, because {@link #theSameFilesAreInZipAndTar} shows that the others have the same contents.
     */
    static Stream<Archive> plugins() {
        return PLUGINS.stream().map(Archive::zipOf);
    }

    static Stream<Archive> zips() {
        return Stream.concat(plugins(), Stream.of(Archive.zipOf("bundle")));
    }

    static Stream<Archive> all() {
        return zips().flatMap(zip -> Stream.of(zip, tarOf(zip)));
    }

    private static Archive tarOf(Archive zip) {
        return new Archive(zip.file().resolveSibling(zip.name().replace(".zip", ".tar.gz")));
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void aPluginIsOneFolderInTheLayoutOfComponentArchives(Archive archive) throws IOException {
        Map<String, byte[]> files = archive.files();
        String folder = archive.name().replace(".zip", "/");
        String plugin = folder.replaceAll("^effectivelyonce-|-[\\d.]+(-SNAPSHOT)?/$", "");
        JsonNode manifest = new ObjectMapper().readTree(files.get(folder + "manifest.json"));

        assertThat(files.keySet()).allMatch(name -> name.startsWith(folder));
        assertThat(manifest.path("name").asText()).isEqualTo(plugin);
        assertThat(folder)
                .isEqualTo("effectivelyonce-" + plugin + "-"
                        + manifest.path("version").asText() + "/");
        assertThat(manifest.path("license").path(0).path("name").asText()).isEqualTo("Apache-2.0");
        assertThat(files.keySet()).contains(folder + "doc/LICENSE", folder + "doc/NOTICE", folder + "doc/README.md");
        assertThat(names(files, folder + "etc/")).anyMatch(name -> name.endsWith(".json"));
        // one assertion for all files, because a failed one for a single file would print the whole jar
        assertThat(files.entrySet().stream()
                        .filter(file -> new String(file.getValue(), StandardCharsets.ISO_8859_1).contains("${project."))
                        .map(Map.Entry::getKey))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void theManifestNamesTheLicenceOfEachLibrary(Archive archive) throws IOException {
        Map<String, String> otherThanApache = Map.of(
                "mariadb-java-client", "LGPL-2.1-or-later",
                "postgresql", "BSD-2-Clause",
                "jmustache", "BSD-3-Clause",
                "angus-mail", "EPL-2.0",
                "jakarta.mail-api", "EPL-2.0",
                "angus-activation", "BSD-3-Clause",
                "jakarta.activation-api", "BSD-3-Clause",
                "reactive-streams", "MIT-0");
        Map<String, byte[]> files = archive.files();
        String folder = archive.name().replace(".zip", "/");
        JsonNode manifest = new ObjectMapper().readTree(files.get(folder + "manifest.json"));

        assertThat(manifest.path("license").findValuesAsText("name"))
                .hasSameElementsAs(names(files, folder + "lib/")
                        .map(jar -> otherThanApache.getOrDefault(jar.replaceFirst("-\\d.*", ""), "Apache-2.0"))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void theArchiveContainsTheGuidesAndFilesForAnOperator(Archive archive) throws IOException {
        String folder = archive.name().replace(".zip", "/");

        assertThat(archive.files().keySet())
                .contains(
                        folder + "doc/guide/getting-started/install.md",
                        folder + "doc/guide/operating/troubleshooting.md",
                        folder + "doc/guide/reference/metrics.md",
                        folder + "doc/guide/runbook/dead-letters.md",
                        folder + "etc/worker.properties",
                        folder + "etc/worker-secured.properties",
                        folder + "etc/monitoring/jmx-exporter.yml",
                        folder + "etc/monitoring/alerts.yml");
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void eachThirdPartyJarHasItsLicenceAndIsInTheBillOfMaterials(Archive archive) throws IOException {
        Map<String, byte[]> files = archive.files();
        String folder = archive.name().replace(".zip", "/");
        Prerequisites.require(
                files.containsKey(folder + "doc/sbom.json") || !"offline=true".equals(System.getProperty("maven.mode")),
                "Maven's plugin creates no bill of materials offline");
        JsonNode bom = new ObjectMapper().readTree(files.get(folder + "doc/sbom.json"));
        Set<String> listed = new TreeSet<>();
        bom.path("components")
                .forEach(each -> listed.add(
                        each.path("name").asText() + "-" + each.path("version").asText() + ".jar"));

        List<String> jars = names(files, folder + "lib/").toList();
        assertThat(bom.path("bomFormat").asText()).isEqualTo("CycloneDX");
        for (String jar : jars) {
            if (PLUGINS.stream().noneMatch(jar::startsWith)) {
                assertThat(listed).contains(jar);
            }
            if (!jar.matches("[a-z]+-common-.*") && PLUGINS.stream().noneMatch(jar::startsWith)) {
                boolean hasLicence = names(files, folder + "doc/licences/" + jar.replace(".jar", "-jar/"))
                        .anyMatch(name -> name.contains("LICENSE"));
                if (!hasLicence) { // the jar contains none
                    assertThat(new String(files.get(folder + "doc/NOTICE"), StandardCharsets.UTF_8))
                            .contains(jar.substring(0, jar.lastIndexOf('-')));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void shipsUnchangedMariaDbDriverWithLicence(Archive archive) throws Exception {
        Map<String, byte[]> files = archive.files();
        String folder = archive.name().replace(".zip", "/");
        Path driver = Path.of(Class.forName("org.mariadb.jdbc.Driver")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String jar = driver.getFileName().toString();
        boolean forDatabases = names(files, folder + "lib/").anyMatch(name -> name.startsWith("postgresql-"));
        byte[] licence =
                files.getOrDefault(folder + "doc/licences/" + jar.replace(".jar", "-jar/LICENSE"), new byte[0]);

        assertThat(Arrays.equals(files.get(folder + "lib/" + jar), Files.readAllBytes(driver)))
                .as(jar)
                .isEqualTo(forDatabases);
        assertThat(new String(licence, StandardCharsets.UTF_8).contains("Version 2.1, February 1999"))
                .as("the LGPL")
                .isEqualTo(forDatabases);
        assertThat(names(files, folder + "lib/")).noneMatch(name -> name.startsWith("mysql-connector"));
    }

    @ParameterizedTest
    @MethodSource("all")
    void theChecksumFileIsRight(Archive archive) throws Exception {
        String line = Files.readString(archive.file().resolveSibling(archive.name() + ".sha512"))
                .strip();
        byte[] digest = MessageDigest.getInstance("SHA-512").digest(Files.readAllBytes(archive.file()));

        assertThat(line).isEqualTo(HexFormat.of().formatHex(digest) + " *" + archive.name());
    }

    @ParameterizedTest
    @MethodSource("zips")
    void noLibraryOfTheWorkerIsInTheArchive(Archive archive) throws IOException {
        assertThat(archive.files().keySet())
                .anyMatch(name -> name.endsWith(".jar"))
                .noneMatch(name -> name.matches(".*/(kafka-|connect-|slf4j|log4j|reload4j|logback)[^/]*\\.jar"));
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void everyPluginClassHasAServiceEntryAndEveryEntryLoads(Archive archive, @TempDir Path folder) throws Exception {
        try (LoadedPlugin plugin = LoadedPlugin.of(archive, folder)) {
            Set<String> listed = new TreeSet<>();
            Set<String> there = new TreeSet<>();
            for (String kind : LoadedPlugin.KINDS) {
                listed.addAll(plugin.entries(kind));
                there.addAll(plugin.implementations(kind));
                for (String entry : plugin.entries(kind)) {
                    assertThat(plugin.instance(entry)).isInstanceOf(plugin.load(kind));
                }
            }

            assertThat(listed).isNotEmpty().isEqualTo(there);
        }
    }

    /** The archives are installed together, because a worker scans its own classes each time. */
    @Test
    void theOldestAndTheNewestWorkerListAllPluginsOfAPluginPath(@TempDir Path folder) throws Exception {
        for (Archive archive : plugins().toList()) {
            archive.unpack(folder);
        }

        assertThat(LoadedPlugin.listed(WorkerVersion.V3_7, folder))
                .hasSize(PLUGINS.size())
                .isEqualTo(LoadedPlugin.listed(WorkerVersion.V4_4, folder));
    }

    @ParameterizedTest
    @MethodSource("plugins")
    void optionsJsonContainsEveryOptionOfThePlugin(Archive archive, @TempDir Path folder) throws Exception {
        try (LoadedPlugin plugin = LoadedPlugin.of(archive, folder)) {
            JsonNode file = new ObjectMapper()
                    .readTree(archive.files().get(archive.name().replace(".zip", "/doc/options.json")));
            Set<String> named = new TreeSet<>();
            Set<String> repeated = new TreeSet<>();
            file.path("options")
                    .forEach(option -> (option.has("repeatedBy") ? repeated : named)
                            .add(option.path("name").asText()));

            assertThat(named).isEqualTo(plugin.options(file.path("class").asText()));
            assertThat(repeated).allMatch(name -> named.contains(name.substring(0, name.indexOf(".NAME."))));
        }
    }

    /** Builds must be reproducible, so no entry may contain the time of the build. */
    @ParameterizedTest
    @MethodSource("all")
    void allEntriesHaveTheSameModificationTime(Archive archive) throws IOException {
        assertThat(archive.times()).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("zips")
    void theSameFilesAreInZipAndTar(Archive archive) throws IOException {
        Map<String, byte[]> there = tarOf(archive).files();

        assertThat(there.keySet()).isEqualTo(archive.files().keySet());
        archive.files()
                .forEach((name, content) -> assertThat(Arrays.equals(there.get(name), content))
                        .as(name)
                        .isTrue());
    }

    private static Stream<String> names(Map<String, byte[]> files, String prefix) {
        return files.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()));
    }
}
