package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The application of examples/spring-orders, started by the command of its README. */
final class SpringOrders implements AutoCloseable {
    static final Path FOLDER = Checkout.find().root().resolve("examples/spring-orders");

    private static final Pattern RUNNING = Pattern.compile("The application runs at (\\S+)\\.");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process script;
    private final Path output;

    /** Starts run.sh with the environment of this shell. */
    SpringOrders(ProcessBuilder shell, Path output) throws IOException {
        this.output = output;
        this.script = shell.command(FOLDER.resolve("run.sh").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Waits until the script has shown the effects of its order. */
    void awaitRunning() throws IOException {
        await().atMost(LIMIT).until(() -> RUNNING.matcher(output()).find() || !script.isAlive());
        assertThat(output()).containsPattern(RUNNING);
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    /** Creates an order, and returns its id. */
    String create(String customer) throws IOException {
        HttpResponse<String> response =
                post("/orders", "{\"customer\": \"" + customer + "\"}").join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new ObjectMapper().readTree(response.body()).path("id").asText();
    }

    /** Adds one lamp to the order, and returns the status of the response. */
    CompletableFuture<Integer> addLine(String order, String price) throws IOException {
        return post("/orders/" + order + "/lines", "{\"product\": \"lamp\", \"quantity\": 1, \"price\": " + price + "}")
                .thenApply(HttpResponse::statusCode);
    }

    /** Pays the amount, and returns the status of the response. */
    CompletableFuture<Integer> pay(String order, String amount) throws IOException {
        return post("/orders/" + order + "/payments", "{\"amount\": " + amount + "}")
                .thenApply(HttpResponse::statusCode);
    }

    private CompletableFuture<HttpResponse<String>> post(String path, String body) throws IOException {
        Matcher running = RUNNING.matcher(output());
        assertThat(running.find()).isTrue();
        return http.sendAsync(
                HttpRequest.newBuilder(URI.create(running.group(1) + path))
                        .timeout(LIMIT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Interrupts the script, which must stop what it has started. */
    @Override
    public void close() {
        List<ProcessHandle> children = script.children().toList();
        script.destroy();
        try {
            await().atMost(LIMIT).until(() -> !script.isAlive());
            assertThat(children).noneMatch(ProcessHandle::isAlive);
        } finally {
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
