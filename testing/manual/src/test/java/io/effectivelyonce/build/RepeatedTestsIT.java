package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the build on planted tests that fail once or always, are skipped, or have tags. */
class RepeatedTestsIT {
    private static final String MAVEN = "./mvnw --batch-mode -Psystem-tests verify";
    private static final String SCRIPT = "bash .ci/run system-tests";

    private static final String FAILING_ONCE = """
            import org.junit.jupiter.api.*;

            class PlantedIT {
                static final java.util.Set<String> FAILED = new java.util.HashSet<>();

                static void failOnce(String name) {
                    Assertions.assertFalse(FAILED.add(name));
                }

                @Test void passes() {}

                @Test void plain() { failOnce("plain"); }

                @org.junit.jupiter.params.ParameterizedTest
                @org.junit.jupiter.params.provider.ValueSource(booleans = {false, true})
                void cases(boolean fails) { if (fails) failOnce("case"); }

                @net.jqwik.api.Example void property() { failOnce("property"); }

                @Nested class Part {
                    @Test void nested() { failOnce("nested"); }
                }
            }

            class PlantedStartIT {
                @BeforeAll static void start() { PlantedIT.failOnce("start"); }

                @Test void passes() {}
            }
            """;

    /** Failsafe alone would take both failures for flaky. */
    private static final String FAILING_ALWAYS = """
            import org.junit.jupiter.api.*;

            abstract class Suite {
                @Test void inherited() { Assertions.assertFalse(this instanceof PlantedIT.Part); }
            }

            class PlantedIT {
                @Nested class Part extends Suite {}

                @Nested class Passing extends Suite {}
            }

            class PlantedEndIT {
                @Test void passes() {}

                @AfterAll static void end() { Assertions.fail(); }
            }

            class PlantedSkipIT {
                @BeforeAll static void start() { Assumptions.abort("a server is missing"); }

                @Test void first() {}

                @Test void second() {}
            }
            """;

    /** Neither class ends with a failed test method. */
    private static final String SKIPPING_REPEAT = """
            import org.junit.jupiter.api.*;

            class PlantedIT {
                static int runs;

                @Test void passes() {}

                @Test void skipsRepeat() {
                    Assumptions.assumeTrue(runs++ == 0);
                    Assertions.fail();
                }
            }

            class PlantedStartIT {
                @BeforeAll static void start() { Assertions.fail(); }

                @Test void passes() {}
            }
            """;

    private static final String DYING = """
            class PlantedIT {
                @org.junit.jupiter.api.Test void dies() { Runtime.getRuntime().halt(0); }
            }
            """;

    private static final String TAGGED = """
            import org.junit.jupiter.api.*;

            class PlantedIT {
                @Test @Tag("smoke") void smoke() {}

                @Test @Tag("smoke") @Tag("system") void system() {}

                @Test void untagged() {}

                @Test @Tag("slow") void slow() { Assertions.fail(); }
            }
            """;

    @TempDir
    private Path checkout;

    @Test
    @Tag("slow") // CI checks that a flaky test is named, and fails the build there.
    void passesAndNamesFlakyTestsAtTheEnd() throws Exception {
        assertPassesAndNamesFlakyTests(MAVEN);
    }

    @Test
    @Tag("slow")
    void scriptPassesAndNamesFlakyTests() throws Exception {
        assertPassesAndNamesFlakyTests(SCRIPT);
    }

    private void assertPassesAndNamesFlakyTests(String command) throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, FAILING_ONCE).run(command);

        assertThat(build.exitCode()).as(build.output()).isZero();
        assertThat(build.output().substring(build.output().indexOf("io.effectivelyonce:later")))
                .contains(
                        "FLAKY in planted: PlantedIT plain has failed once",
                        "FLAKY in planted: PlantedIT cases #2 has",
                        "FLAKY in planted: PlantedIT property has",
                        "FLAKY in planted: PlantedIT Part nested has",
                        "FLAKY in planted: PlantedStartIT has")
                .doesNotContain("passes", "cases #1");
        assertThat(build.output())
                .containsSubsequence("  building\n", "BUILD SUCCESS", "Tests: 7 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void failsOnFlakyTestInCi() throws Exception {
        assertFailsOnFlakyTestInCi(SCRIPT);
    }

    @Test
    @Tag("slow")
    void mavenFailsOnFlakyTestInCi() throws Exception {
        assertFailsOnFlakyTestInCi(MAVEN);
    }

    private void assertFailsOnFlakyTestInCi(String command) throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, FAILING_ONCE).run("CI=true " + command);

        assertThat(build.exitCode()).as(build.output()).isOne();
        assertThat(build.output()).contains("[ERROR] PlantedIT plain needed its repeat");
        if (command.equals(SCRIPT)) {
            assertThat(build.output()).containsPattern("The slowest classes:\n +\\d+:\\d\\d  Planted");
        }
    }

    @Test
    void failsOnTestThatFailsTwice() throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, FAILING_ALWAYS).run(MAVEN);

        assertThat(build.exitCode()).as(build.output()).isOne();
        assertThat(build.output())
                .contains(
                        "PlantedIT Part inherited has failed, and has passed no repeat",
                        "PlantedEndIT has failed, and has passed no repeat")
                .doesNotContain("FLAKY")
                .containsSubsequence("BUILD FAILURE", """
                        Skipped 2 in PlantedSkipIT: a server is missing
                        Tests: 2 passed, 2 failed, 2 skipped
                        """);
    }

    @Test
    @Tag("slow") // CI lets the script fail in failsOnFlakyTestInCi and scriptFailsOnDeadJvm.
    void scriptFailsWithoutMavensLog() throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, SKIPPING_REPEAT).run(SCRIPT + " --log-file maven.log");

        assertThat(build.exitCode()).as(build.output()).isOne();
        assertThat(checkout.resolve("maven.log")).content().contains("BUILD SUCCESS");
        assertThat(build.output()).contains("PlantedIT has failed.", "PlantedStartIT has failed.");
    }

    /** Maven must fail too, because a JVM that dies before its first test leaves no result file. */
    @Test
    void scriptFailsOnDeadJvm() throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, DYING).run(SCRIPT);

        assertThat(build.exitCode()).as(build.output()).isOne();
        assertThat(build.output()).contains("BUILD FAILURE", "A JVM has ended while it ran PlantedIT.");
    }

    @Test
    @Tag("slow") // Each run of CI uses these tags, and prints the count of each set.
    void runsOtherTestsAsSystemTests() throws Exception {
        PlantedBuild.Result build = new PlantedBuild(checkout, TAGGED).run("bash .ci/run");

        assertThat(build.exitCode()).as(build.output()).isZero();
        assertThat(build.output().lines().filter(line -> line.startsWith("Tests: ")))
                .containsExactly(
                        "Tests: 1 passed, 0 failed, 0 skipped",
                        "Tests: 2 passed, 0 failed, 0 skipped",
                        "Tests: 3 passed, 0 failed, 0 skipped");
    }
}
