package io.effectivelyonce.endtoend.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.localstack.proxy.HttpForwarder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the proxy with a server that returns the body and a header of the request. */
class HttpProxyTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> carriedOut = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private HttpProxy proxy;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            carriedOut.add(exchange.getRequestURI().getPath());
            exchange.getResponseHeaders()
                    .set("Idempotency-Key", exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            HttpForwarder.answer(exchange, 201, body);
        });
        server.start();
        proxy = new HttpProxy("http://127.0.0.1:" + server.getAddress().getPort(), "/send", "{\"error\":\"busy\"}");
    }

    @AfterEach
    void stop() {
        proxy.close();
        server.stop(0);
    }

    private CompletableFuture<HttpResponse<String>> post(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(proxy.url() + path))
                .timeout(LIMIT)
                .header("Idempotency-Key", "event-1")
                .POST(BodyPublishers.ofString("hello"))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    @Test
    void itForwardsRequestsAndResponsesWithTheirHeaders() {
        HttpResponse<String> answer = post("/send").join();
        assertThat(answer.statusCode()).isEqualTo(201);
        assertThat(answer.body()).isEqualTo("hello");
        assertThat(answer.headers().firstValue("Idempotency-Key")).contains("event-1");
    }

    @Test
    void onlyWritesLoseTheirResponsesAfterTheyWereExecuted() {
        proxy.loseAnswers();
        assertThat(post("/status").join().statusCode()).isEqualTo(201);
        assertThatThrownBy(() -> post("/send").join()).hasCauseInstanceOf(IOException.class);
        assertThat(proxy.awaitLoss(LIMIT)).isTrue();
        assertThat(carriedOut).contains("/status", "/send");
        proxy.answerAgain();
        assertThat(post("/send").join().statusCode()).isEqualTo(201);
    }

    @Test
    void whileItRefusesNothingReachesTheServer() {
        CompletableFuture<Boolean> refused = CompletableFuture.supplyAsync(() -> proxy.refuse(LIMIT));
        HttpResponse<String> answer = post("/send").join();
        while (answer.statusCode() != 429) {
            answer = post("/send").join();
        }
        assertThat(answer.body()).isEqualTo("{\"error\":\"busy\"}");
        assertThat(refused.join()).isTrue();
        int before = carriedOut.size();
        post("/send").join();
        assertThat(carriedOut).hasSize(before);
        proxy.acceptAgain();
        assertThat(post("/send").join().statusCode()).isEqualTo(201);
    }
}
