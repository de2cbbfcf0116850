package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets each step of each block of the guides and the runbook fail once, in plain bash. Real servers can't be made to
 * fail at every step, so no program runs here; the pages' own tests run the blocks on servers.
 */
class FailingStepsIT {
    private static final Pattern VARIABLE = Pattern.compile("(?<=\\$\\{?)[A-Za-z]\\w*|\\b[A-Z_]{2,}\\b");
    private static final Pattern FILE = Pattern.compile("(?<!\\S)\\w[\\w/-]*\\.(sh|sql|txt|json)\\b");

    /** A block of such lines changes nothing, so it may go on after an error. */
    private static final Pattern ONLY_READS = Pattern.compile(
            "(effectively-once (status|verify)|curl -s \\S+ \\| jq|psql \\w+ -\\w+ 'select|kafka-console-consumer).*");

    /** Every command but a filter is a step. A step that succeeds prints t, which ends the blocks' waiting loops. */
    private static final String SHELL = """
            PATH=$PWD/none
            source() { :; }
            command_not_found_handle() {
              trap '' PIPE
              while read -r _; do :; done
              if [[ ! $1 =~ ^(jq|cat|sed|grep|sort|sleep|date)$ ]]; then
                echo "$1" >> "$STEPS"
                mapfile taken < "$STEPS"
                [ ${#taken[@]} != $FAILING_STEP ] || return 1
              fi
              echo t || true
            }
            export -f command_not_found_handle
            """;

    /** The folders of the pages and examples whose procedures change a running pipeline. */
    private static final List<String> FOLDERS =
            List.of("guides", "runbook", "added-table", "bakery", "existing-outbox", "listeners", "mysql-debezium");

    @TempDir
    private Path folder;

    static Stream<Path> pages() throws IOException {
        return BlocksOnPagesTest.pages().stream()
                .filter(page -> FOLDERS.contains(page.getParent().getFileName().toString()));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void stopsAtFailedStep(Path page) throws Exception {
        for (FencedCodeBlock block : BlocksOnPagesTest.blocks(page)) {
            String commands = block.getLiteral();
            if (block.getInfo().matches("sh|shell|bash") && !commands.lines().allMatch(ONLY_READS.asMatchPredicate())) {
                createFiles(commands);
                int steps = stepsTaken(commands, 0).size();
                for (int failing = 1; failing <= steps; failing++) {
                    assertThat(stepsTaken(commands, failing)).as(commands).hasSize(failing);
                }
            }
        }
    }

    @Test
    void noticesStepAfterFailure() throws Exception {
        assertThat(stepsTaken("stop_connector $SINK\npsql -c 'truncate t'\n", 1))
                .containsExactly("stop_connector", "psql");
    }

    /** Creates the files that a block reads or runs. Each is a script of one step. */
    private void createFiles(String commands) throws IOException {
        for (MatchResult name : FILE.matcher(commands).results().toList()) {
            Path file = folder.resolve(name.group());
            Files.createDirectories(file.getParent());
            Files.writeString(file, "step\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
    }

    private List<String> stepsTaken(String commands, int failingStep) throws IOException, InterruptedException {
        Path steps = Files.writeString(folder.resolve("steps"), "");
        Path output = folder.resolve("output");
        ProcessBuilder bash = new ProcessBuilder(
                        "bash", "-c", SHELL + commands + "echo The shell is open after exit code $?.")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        VARIABLE.matcher(commands).results().forEach(name -> bash.environment().put(name.group(), "value"));
        bash.environment().put("STEPS", steps.toString());
        bash.environment().put("FAILING_STEP", Integer.toString(failingStep));
        Process shell = bash.start();
        try {
            shell.getOutputStream().close();
            assertThat(shell.waitFor(2, TimeUnit.MINUTES)).as(commands).isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        assertThat(output).content().as(commands).contains("The shell is open");
        if (failingStep == 0) {
            // A block that ended early would leave its later steps untried.
            assertThat(output).content().as(commands).contains("after exit code 0.");
        }
        return Files.readAllLines(steps);
    }
}
