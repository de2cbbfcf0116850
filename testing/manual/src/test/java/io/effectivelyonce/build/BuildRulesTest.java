package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.site.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rules of the build that a green run on Linux would not show to be broken. */
@Tag("system")
class BuildRulesTest {
    private static final Pattern VERSION = Pattern.compile("<([\\w.-]+\\.version)>([^<]+)<");
    private static final Pattern NEEDS_UNIX = Pattern.compile(
            "ProcessBuilder\\(\\s*(List\\.of\\(\\s*)?\"|import .*\\.Posix\\w+;|createSymbolicLink\\(|\"/(proc|dev)/");

    /** A call of Awaitility's {@code await} whose statement doesn't name a limit. */
    private static final Pattern DEFAULT_LIMIT =
            Pattern.compile("Awaitility\\.await\\((\"[^\"]*\")?\\)(?![^;]*\\.atMost\\()");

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
    void forbidsDefaultLimitOfAwaitility() throws IOException {
        Map<String, String> tests = Sources.of("test");

        // Classes of different modules may have the same name, and then share an entry.
        assertThat(tests.keySet())
                .filteredOn(name -> Stream.of(tests.get(name).split("(?m)^package ", -1))
                        .anyMatch(BuildRulesTest::usesDefaultLimit))
                .as("tests that wait for only ten seconds: use Waiting.await, or give atMost a generous limit")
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

    private static boolean usesDefaultLimit(String source) {
        String qualified = source;
        if (source.contains("import static org.awaitility.Awaitility.await;")) {
            qualified = source.replaceAll("(?<![\\w.])await\\(", "Awaitility.await(");
        }
        return DEFAULT_LIMIT.matcher(qualified).find();
    }

    private static Map<String, String> versions(String pom) throws IOException {
        return VERSION.matcher(Files.readString(Sources.ROOT.resolve(pom)))
                .results()
                .collect(Collectors.toMap(property -> property.group(1), property -> property.group(2)));
    }
}
