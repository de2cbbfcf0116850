package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the rules of the build that a green run on Linux would not show to be broken. */
class BuildRulesTest {
    private static final Pattern VERSION = Pattern.compile("<([\\w.-]+\\.version)>([^<]+)<");
    private static final Pattern NEEDS_UNIX = Pattern.compile(
            "ProcessBuilder\\(\\s*(List\\.of\\(\\s*)?\"|import .*\\.Posix\\w+;|createSymbolicLink\\(|\"/(proc|dev)/");

    @Test
    void keepsUnixOutOfUnitTests() throws IOException {
        Map<String, String> tests = Sources.of("test");

        assertThat(tests.keySet())
                .filteredOn(name -> name.endsWith("Test")
                        && NEEDS_UNIX.matcher(tests.get(name)).find())
                .as("unit tests that need more than a JDK: name them *IT")
                .isEmpty();
    }

    @Test
    void keepsIntegrationTestsOutOfUnitTests() throws IOException {
        assertThat(Sources.of("test").keySet())
                .filteredOn(name -> name.startsWith("Test") && name.endsWith("IT"))
                .as("Maven runs every class named Test* as a unit test, before the archives are built")
                .isEmpty();
    }

    @Test
    void givesServersAndTestsTheSameVersions() throws IOException {
        Map<String, String> top = versions("pom.xml");
        Map<String, String> parts = versions("testing/local-stack/parts/pom.xml");

        assertThat(parts.keySet())
                .filteredOn(top::containsKey)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(parts.get(name)).as(name).isEqualTo(top.get(name)));
    }

    private static Map<String, String> versions(String pom) throws IOException {
        return VERSION.matcher(Files.readString(Sources.ROOT.resolve(pom)))
                .results()
                .collect(Collectors.toMap(property -> property.group(1), property -> property.group(2)));
    }
}
