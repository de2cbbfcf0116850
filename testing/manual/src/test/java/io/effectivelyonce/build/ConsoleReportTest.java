package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.effectivelyonce.reporting.ConsoleReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("system")
class ConsoleReportTest {
    private static final String EXAMPLE = "ConsoleReportTest$ExampleIT";

    @TempDir
    private Path target;

    private List<String> console(String seed) {
        List<String> lines = new ArrayList<>();
        ConsoleReport report = new ConsoleReport("testing/example", seed, target.resolve("logs"), lines::add);
        // without the build's own report, which would print the example's failures
        LauncherFactory.create(LauncherConfig.builder()
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(ExampleIT.class))
                                .build(),
                        report);
        return lines;
    }

    @Test
    void aFailureIsPrintedWithItsSeedAndTheCommandThatRepeatsIt() {
        assertThat(console("7"))
                .containsSequence(
                        "FAILED " + EXAMPLE + " fails(), with seed 7. Logs: testing/example/target/failsafe-reports",
                        "  repeat: ./mvnw -pl testing/example -am -Dit.test='" + EXAMPLE + "#fails' -Dseed=7 verify");
    }

    @Test
    void aFailureOfANestedClassIsRepeatedByItsOuterClass() {
        assertThat(console(null))
                .contains("  repeat: ./mvnw -pl testing/example -am -Dit.test='" + EXAMPLE + "' verify");
    }

    @Test
    void namesLogsOfServers() throws IOException {
        Path logs = Files.createDirectory(target.resolve("logs"));

        assertThat(console(null)).contains("  logs of the servers: " + logs);
    }

    @Test
    void printsOnlyFailures() {
        assertThat(console(null)).hasSize(4).noneMatch(line -> line.contains("passes"));
    }

    /** Maven doesn't run static nested classes by itself. */
    static class ExampleIT {
        @Test
        void passes() {}

        @Test
        void fails() {
            throw new AssertionError();
        }

        @Nested
        class Part {
            @Test
            void failsToo() {
                throw new AssertionError();
            }
        }
    }
}
