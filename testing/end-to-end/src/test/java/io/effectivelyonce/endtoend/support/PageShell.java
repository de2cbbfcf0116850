package io.effectivelyonce.endtoend.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.environment.CliJvm;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A bash without options, into which a test pastes the commands of a page as a reader does. */
public final class PageShell implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** A block of commands, and the block with their output if that follows directly. */
    private static final Pattern STEP =
            Pattern.compile("(?ms)^ *```(?:sh|shell|bash)\n(.*?)^ *```\n(?:\n```text\n(.*?)^```)?");

    private static final String FAILED = "This command has failed:";

    private final Path files;
    private final Process bash;
    private final Writer keyboard;

    private record Printed(String out, String errors) {}

    /** @param shell has the working directory and the environment */
    public PageShell(ProcessBuilder shell) throws IOException {
        files = Files.createTempDirectory(shell.directory().toPath(), "shell").toAbsolutePath();
        shell.environment().put("JAVA_OPTS", CliJvm.options());
        // Linux shares the processors between sessions first, and each server has its own session.
        bash = shell.command("setsid", "bash").start();
        keyboard = bash.outputWriter(StandardCharsets.UTF_8);
        keyboard.write("trap 'echo \"" + FAILED + " $BASH_COMMAND\" >&2' ERR\n");
    }

    /** Pastes all blocks of commands. A block with an output is repeated until it prints that output. */
    public void follow(String page) throws IOException {
        List<MatchResult> steps = STEP.matcher(page).results().toList();
        assertThat(steps).as("blocks of commands").isNotEmpty();
        for (MatchResult step : steps) {
            if (step.group(2) == null) {
                paste(step.group(1));
            } else {
                awaitOutput(step.group(1), step.group(2));
            }
        }
    }

    /** Pastes commands, all of which must succeed, and returns their standard output. */
    public String paste(String commands) throws IOException {
        Printed printed = run(commands);
        // If Connect refuses a request, curl prints the error and succeeds.
        assertThat(printed.out() + printed.errors()).as(commands).doesNotContain(FAILED, "\"error_code\"", "ERROR:");
        return printed.out();
    }

    /**
     * Pastes a block whose exit code must show a failure, and which must leave the shell open. Returns its standard
     * output.
     */
    public String pasteFailing(String block, String error) throws IOException {
        Printed printed = run(block + "\necho \"The block has ended with $?.\"");
        assertThat(printed.out() + printed.errors())
                .as(block)
                .contains(error)
                .containsPattern("The block has ended with [1-9]");
        return printed.out();
    }

    /** Repeats commands until they print this output. */
    public void awaitOutput(String commands, String expected) {
        // An ellipsis stands for the rest of a long line.
        String pattern = Pattern.quote(trimmed(expected)).replace("…", "\\E.*\\Q");
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    Printed printed = run(commands);
                    assertThat(trimmed(printed.out()))
                            .as(commands + printed.errors())
                            .matches(pattern);
                });
    }

    /** Pages leave out the spaces with which psql ends some lines. */
    private static String trimmed(String output) {
        return output.replaceAll("(?m) +$", "").stripTrailing();
    }

    private Printed run(String commands) throws IOException {
        Path done = files.resolve("done");
        Files.deleteIfExists(done);
        keyboard.write("{\n%1$s\n} </dev/null >%2$s/out 2>%2$s/errors\n: >%2$s/done\n"
                .formatted(commands, KafkaScripts.quoted(files.toString())));
        keyboard.flush();
        await(commands)
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .failFast("These commands have closed the shell: " + commands, () -> !bash.isAlive())
                .until(() -> Files.exists(done));
        return new Printed(Files.readString(files.resolve("out")), Files.readString(files.resolve("errors")));
    }

    @Override
    public void close() {
        List<ProcessHandle> commands = bash.descendants().toList();
        bash.destroyForcibly();
        commands.forEach(ProcessHandle::destroyForcibly);
    }
}
