package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.localstack.mail.Mailpit;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs {@code bin/stack} like a user, in a separate folder. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class StackIT {
    private final Checkout checkout = Checkout.find();
    private final Path folder = checkout.target().resolve("tests").resolve("stack");
    private Path answer;

    @BeforeEach
    void emptyFolder() throws IOException {
        Folder.emptied(folder);
        answer = Files.createTempFile("stack", ".txt");
    }

    @AfterEach
    void cleanUp() throws IOException, InterruptedException {
        stack("down");
        Files.delete(answer);
    }

    @Test
    void itRunsUntilItIsStoppedAndAcceptsConnectors() throws IOException, InterruptedException {
        assertThat(stack("status")).isEqualTo(1);
        assertThat(said()).contains("Nothing runs");

        assertThat(stack("up")).as(said()).isZero();
        JsonNode state =
                new ObjectMapper().readTree(folder.resolve("state.json").toFile());
        String worker = state.path("connect").asText();
        assertThat(said())
                .contains(
                        worker,
                        state.path("kafka").asText(),
                        state.path("elasticsearch").asText(),
                        state.path("mails").asText(),
                        state.path("mailKey").asText(),
                        "quickstart.md");
        assertThat(post(worker, checkout.connector(Connector.SINK_BUSINESS))).isEqualTo(201);
        long keeper = state.path("pid").asLong();

        assertThat(stack("up")).as("a second up finds it running").isZero();
        assertThat(new ObjectMapper()
                        .readTree(folder.resolve("state.json").toFile())
                        .path("pid")
                        .asLong())
                .isEqualTo(keeper);
        assertThat(stack("status")).isZero();
        assertThat(said()).contains(worker);

        assertThat(stack("env")).isZero();
        String useVariables = """
                set -e
                kafka-topics.sh --bootstrap-server $KAFKA --list
                effectively-once --version
                curl -fsS $MAIL_API_URL/emails -H "Authorization: Bearer $MAIL_API_KEY" -H 'Idempotency-Key: 1' \\
                  -d '{"from": "a@example.com", "to": "b@example.com", "subject": "Hello", "text": "Hello"}'
                """;
        ProgramOutput used =
                ProgramOutput.of(new ProcessBuilder("sh", "-c", said() + useVariables), Duration.ofMinutes(3));
        assertThat(used.code()).as(used.text()).isZero();
        assertThat(used.text()).contains("dead-letters.business");

        if (Mailpit.isAvailable()) {
            assertMailpitReceivesMail(state);
        }

        assertThat(stack("down")).isZero();
        assertThat(ProcessHandle.of(keeper)).isEmpty();
        assertThatThrownBy(() -> post(worker, "{}")).isInstanceOf(IOException.class);
        assertThat(stack("status")).isEqualTo(1);
    }

    private void assertMailpitReceivesMail(JsonNode state) throws IOException, InterruptedException {
        assertThat(stack("status")).isZero();
        assertThat(said())
                .contains(state.path("smtp").asText(), state.path("mailpit").asText());
        assertThat(stack("env")).isZero();
        String sendMail = """
                printf 'Subject: Over SMTP\\r\\n\\r\\nHello\\r\\n' |
                  curl -sS smtp://$SMTP_HOST:$SMTP_PORT --mail-from a@example.com --mail-rcpt b@example.com -T -
                curl -fsS $MAILPIT_URL/api/v1/messages
                """;

        ProgramOutput sent = ProgramOutput.of(new ProcessBuilder("sh", "-c", said() + sendMail), Duration.ofMinutes(3));

        assertThat(sent.text()).contains("\"Subject\":\"Over SMTP\"");
    }

    private int stack(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(List.of(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Dproject.root=" + checkout.root(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        StackCommand.class.getName(),
                        "--folder",
                        folder.toString(),
                        command))
                .redirectErrorStream(true)
                .redirectOutput(answer.toFile())
                .start();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException("bin/stack " + command + " hangs");
        }
        return process.exitValue();
    }

    private String said() throws IOException {
        return Files.readString(answer);
    }

    private static int post(String worker, String document) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(worker + "/connectors"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(document))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
