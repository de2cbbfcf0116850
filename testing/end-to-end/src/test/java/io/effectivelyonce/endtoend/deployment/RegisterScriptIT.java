package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.localstack.Prerequisites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how register.sh handles responses that a real worker gives only sometimes. {@link ScriptsIT} runs it with a
 * real worker.
 */
class RegisterScriptIT {
    private static final Answer BUSY = new Answer(
            409,
            "Cannot complete request momentarily due to stale configuration (typically caused by a concurrent config change)");
    private static final Answer EXISTS = new Answer(409, "Connector sink-products already exists");
    private static final Answer CREATED = new Answer(201, "");

    private HttpServer worker;
    private final Queue<Answer> answers = new ArrayDeque<>();

    private record Answer(int status, String message) {}

    @BeforeEach
    void start() throws IOException {
        Prerequisites.require(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "curl"))),
                "curl is not installed");
        worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/connectors", this::answer);
        worker.start();
    }

    @AfterEach
    void stop() {
        if (worker != null) {
            worker.stop(0);
        }
    }

    @Test
    void aConnectorIsPostedAgainIfTheWorkerWasBusy() throws Exception {
        answers.addAll(List.of(BUSY, CREATED));

        assertThat(register()).isEqualTo(new ProgramOutput(0, "sink-products: created\n"));
        assertThat(answers).isEmpty();
    }

    @Test
    void aConnectorThatExistsIsLeftAsItIs() throws Exception {
        answers.add(EXISTS);

        assertThat(register()).isEqualTo(new ProgramOutput(0, "sink-products: there already\n"));
    }

    @Test
    void aRefusalIsShownAndEndsTheScript() throws Exception {
        answers.add(new Answer(400, "Connector configuration is invalid"));

        ProgramOutput output = register();

        assertThat(output.code()).isEqualTo(1);
        assertThat(output.text())
                .startsWith("sink-products: refused (400): ")
                .contains("Connector configuration is invalid");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = exchange.getRequestMethod().equals("GET") ? new Answer(200, "") : answers.remove();
            byte[] text = ("{\"message\": \"" + answer.message() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.status(), text.length);
            exchange.getResponseBody().write(text);
        }
    }

    private ProgramOutput register() throws IOException, InterruptedException {
        return ProgramOutput.of(
                new ProcessBuilder(
                        "sh",
                        Checkout.find().configs().resolve("register.sh").toString(),
                        "http://127.0.0.1:" + worker.getAddress().getPort(),
                        "sink-products"),
                Duration.ofMinutes(5));
    }
}
