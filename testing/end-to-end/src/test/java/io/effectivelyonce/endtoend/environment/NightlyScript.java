package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;

/** The manual's script for cron, which runs {@code verify} and {@code status} and prints only what needs attention. */
public final class NightlyScript {
    private NightlyScript() {}

    /** Waits for a run without output, because a sink is behind between its start and its first commit. */
    public static void awaitSilence(ConnectWorker worker) {
        await().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertSilent(worker));
    }

    public static void assertSilent(ConnectWorker worker) {
        assertThat(assertDoesNotThrow(() -> run(worker))).isEqualTo("exit 0");
    }

    /** Runs the script, and returns its output and its exit code. */
    public static String run(ConnectWorker worker) throws IOException, InterruptedException {
        return runAsCron(textBetween("#!/bin/sh", "```"), worker);
    }

    /**
     * Runs the crontab that the manual has for every minute, and returns the file that it writes for the node exporter.
     */
    public static String statusMetrics(ConnectWorker worker, Path folder) throws IOException, InterruptedException {
        String script = textBetween("EFFECTIVELY_ONCE_CONNECT=", "END\n")
                .replaceAll("(?m)^(\\w+=)", "export $1")
                .replace("* * * * * kafka ", "")
                .replace("localhost:9092", "$KAFKA_BOOTSTRAP_SERVERS")
                .replace("/var/lib/prometheus/node-exporter", folder.toString());
        assertThat(runAsCron(script, worker)).isEqualTo("exit 0");
        return Files.readString(folder.resolve("effectively-once.prom"));
    }

    /** Runs the crontab's line for every quarter of an hour, and returns its output and its exit code. */
    public static String verifySource(ConnectWorker worker) throws IOException, InterruptedException {
        String schedule = "*/15 * * * * kafka ";
        return runAsCron(textBetween(schedule, "\n").replace(schedule, ""), worker);
    }

    private static String textBetween(String beginning, String end) throws IOException {
        String page = Files.readString(Checkout.find().root().resolve("docs/operating/monitoring.md"));
        int from = page.indexOf(beginning);
        return page.substring(from, page.indexOf(end, from));
    }

    /** Runs commands with the paths of this worker's machine, in another time zone than the servers'. */
    private static String runAsCron(String commands, ConnectWorker worker) throws IOException, InterruptedException {
        Map<String, String> variables = worker.commandEnvironment();
        Path cli = Checkout.find().cliScripts().getParent();
        String script = commands.replace("http://localhost:8083", worker.url())
                .replaceAll(
                        "/\\S+\\.properties", Matcher.quoteReplacement(variables.get("EFFECTIVELY_ONCE_WORKER_CONFIG")))
                .replace("/opt/effectivelyonce-cli-*", cli.toString());
        ProcessBuilder cron = new ProcessBuilder("sh", "-c", script);
        cron.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        cron.environment().putAll(variables);
        cron.environment().putAll(Map.of("TZ", "Asia/Tokyo", "JAVA_OPTS", CliJvm.options()));
        ProgramOutput output = ProgramOutput.of(cron, Duration.ofMinutes(10));
        return output.text() + "exit " + output.code();
    }
}
