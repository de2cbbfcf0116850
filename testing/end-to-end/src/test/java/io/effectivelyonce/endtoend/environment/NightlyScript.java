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

    /** Runs the script on the worker's machine, in another time zone than the servers', and returns its output and its exit code. */
    public static String run(ConnectWorker worker) throws IOException, InterruptedException {
        Path root = Checkout.find().root();
        Map<String, String> variables = worker.commandEnvironment();
        String page = Files.readString(root.resolve("docs/operating/monitoring.md"));
        int begin = page.indexOf("#!/bin/sh");
        String script = page.substring(begin, page.indexOf("```", begin))
                .replace("http://localhost:8083", worker.url())
                .replace(
                        "/opt/kafka/config/connect-distributed.properties",
                        variables.get("EFFECTIVELY_ONCE_WORKER_CONFIG"))
                .replace(
                        "/opt/effectivelyonce-cli-*",
                        root.resolve("cli/target/unpacked/unpacked").toString());
        ProcessBuilder cron = new ProcessBuilder("sh", "-c", script);
        cron.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        cron.environment().putAll(variables);
        cron.environment().putAll(Map.of("TZ", "Asia/Tokyo", "JAVA_OPTS", "-XX:TieredStopAtLevel=1"));
        ProgramOutput output = ProgramOutput.of(cron, Duration.ofMinutes(10));
        return output.text() + "exit " + output.code();
    }
}
