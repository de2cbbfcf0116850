package io.effectivelyonce.http.integration;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Receivers that accept no connection or don't tell an outcome. */
class UnhelpfulReceiversIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private final SinkRecords mails = SinkRecords.newTopic();
    private final TestTable table = new TestTable(postgres);

    /** Like a firewall that drops packets: the timeouts of the connection and of the request end at the same time. */
    @Test
    void aConnectionTimeoutLeavesNoRequestUnknown() throws IOException {
        List<Socket> others = new ArrayList<>();
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fill(full, others);
            Map<String, String> options = table.options("fail");
            options.putAll(Map.of("http.connect.timeout.ms", "300", "http.request.timeout.ms", "300"));
            options.putAll(Map.of("retry.backoff.ms", "3600000", "retry.backoff.max.ms", "3600000"));
            try (SinkTaskHarness task = TestConfigs.start("http://127.0.0.1:" + full.getLocalPort(), options)) {
                task.put(mails.mails(16));
                await().until(() -> task.metric("waiting").intValue() == 1);
                await().untilAsserted(
                                () -> assertThat(table.statuses()).hasSize(16).containsOnly("not_done"));
            }
        } finally {
            for (Socket other : others) {
                other.close();
            }
        }
    }

    /** Connects until two in a row get no connection: a single one may fail because the machine is busy. */
    private static void fill(ServerSocket server, List<Socket> connections) throws IOException {
        int refused = 0;
        while (refused < 2) {
            Socket connection = new Socket();
            connections.add(connection);
            try {
                connection.connect(server.getLocalSocketAddress(), 200);
                refused = 0;
            } catch (SocketTimeoutException e) {
                refused++;
            }
        }
    }

    /**
     * Responds to each request with 500, and to each question about its outcome with 403 and a Retry-After of one
     * second.
     */
    private static HttpServer startServerThatDoesntTell(List<Long> questions) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean asked = exchange.getRequestMethod().equals("GET");
            if (asked) {
                questions.add(System.nanoTime());
                exchange.getResponseHeaders().set("Retry-After", "1");
            }
            exchange.sendResponseHeaders(asked ? 403 : 500, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private SinkTaskHarness startReconciling(HttpServer server, String retryTimeout) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> options = table.options("reconcile");
        options.putAll(Map.of("reconcile.url", url + "/${header.id}", "retry.timeout.ms", retryTimeout));
        return TestConfigs.start(url, options);
    }

    @Test
    void aReceiverThatDoesntTellTheOutcomeIsAskedNoFasterThanItWants() throws IOException {
        List<Long> questions = new CopyOnWriteArrayList<>();
        HttpServer server = startServerThatDoesntTell(questions);
        try (SinkTaskHarness task = startReconciling(server, "-1")) {
            task.put(mails.mails(1));
            await().until(() -> questions.size() > 1);

            assertThat(questions.get(1) - questions.get(0))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
            assertThat(task.count("unknown-total", "reconcile")).isEqualTo(1);
            assertThat(task.count("retries-total", "403")).isPositive();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTaskThatStopsAtAReceiverThatDoesntTellTheOutcomeSaysSo() throws IOException {
        HttpServer server = startServerThatDoesntTell(new CopyOnWriteArrayList<>());
        try (SinkTaskHarness task = startReconciling(server, "1")) {
            assertThat(task.awaitFailureAt(mails.mails(1)))
                    .hasMessageContaining("reconcile.url responds with status 403")
                    .hasMessageContaining("retry.timeout.ms");
        } finally {
            server.stop(0);
        }
    }

    /** The first token is refused when the sink asks for the outcome, and the first request fails halfway. */
    @Test
    void theReceiverIsAskedAgainWithANewTokenIfTheOldOneHasExpired() throws IOException {
        AtomicInteger tokens = new AtomicInteger();
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            byte[] token =
                    ("{\"access_token\": \"" + tokens.incrementAndGet() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, token.length);
            exchange.getResponseBody().write(token);
            exchange.close();
        });
        server.createContext("/mails", exchange -> {
            String request = exchange.getRequestMethod() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(request);
            exchange.sendResponseHeaders(
                    switch (request) {
                        case "POST Bearer 1" -> 500;
                        case "GET Bearer 1" -> 401;

                        default -> 200;
                    },
                    -1);
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> options = table.options("reconcile");
        options.putAll(Map.of(
                "reconcile.url", url + "/mails/${header.id}",
                "auth.type", "OAUTH2",
                "oauth2.token.url", url + "/token",
                "oauth2.client.id", "shop",
                "oauth2.client.secret", "secret"));
        try (SinkTaskHarness task = TestConfigs.start(url + "/mails", options)) {
            task.write(mails.mails(1));

            assertThat(requests).containsExactly("POST Bearer 1", "GET Bearer 1", "GET Bearer 2");
        } finally {
            server.stop(0);
        }
    }
}
