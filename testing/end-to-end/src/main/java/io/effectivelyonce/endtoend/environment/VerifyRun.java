package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** What the packaged command has answered to {@code verify}. */
public record VerifyRun(String line, int exitCode, String output) {
    /** Runs it as on this worker's machine, within the heap that it promises to need. */
    public static VerifyRun on(ConnectWorker worker, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(("verify " + arguments).split(" ")));
        command.add(
                0,
                Checkout.find()
                        .root()
                        .resolve("cli/target/unpacked/unpacked/bin/effectively-once")
                        .toString());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(worker.commandEnvironment());
        builder.environment().put("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new VerifyRun(
                "effectively-once verify " + arguments, process.onExit().join().exitValue(), output);
    }

    /** The lines of its table, if it ran with {@code --json}. Progress comes before the object. */
    public List<JsonNode> accounts() throws IOException {
        JsonNode all = new ObjectMapper()
                .readTree(output.lines()
                        .filter(text -> text.startsWith("{"))
                        .findFirst()
                        .orElse("{}"));
        List<JsonNode> accounts = new ArrayList<>();
        all.path(all.has("tables") ? "tables" : "connectors").forEach(accounts::add);
        return accounts;
    }

    @Override
    public String toString() {
        return "$ " + line + "\n" + output.stripTrailing();
    }
}
