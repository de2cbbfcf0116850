package io.effectivelyonce.http.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The receiver refuses the first token, which has no expiry time. */
class ExpiredTokenTest {
    private final AtomicInteger tokens = new AtomicInteger();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int refusal;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            byte[] token =
                    ("{\"access_token\": \"" + tokens.incrementAndGet() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, token.length);
            exchange.getResponseBody().write(token);
            exchange.close();
        });
        server.createContext("/mails", exchange -> {
            String token = exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(token);
            exchange.sendResponseHeaders(token.equals("Bearer 1") ? refusal : 200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "401, retry.on.status.codes, 429",
        "403, retry.on.status.codes, 429",
        "401, retry.on.status.codes, 400-",
        "401, response.rules, wait:401",
        "401, response.rules, reject:400-499",
        "400, oauth2.token.renew.on.status.codes, '400,401'"
    })
    void aNewTokenIsFetchedWhateverTheStatusIsConfiguredToMean(int status, String option, String value) {
        refusal = status;
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> options = new HashMap<>(Map.of(
                "auth.type", "OAUTH2",
                "oauth2.token.url", url + "/token",
                "oauth2.client.id", "shop",
                "oauth2.client.secret", "secret"));
        options.put(option, value);
        try (SinkTaskHarness task = TestConfigs.start(url + "/mails", options)) {
            task.write(SinkRecords.newTopic().mails(1));

            assertThat(requests).containsExactly("Bearer 1", "Bearer 2");
            assertThat(task.deadLetters()).isEmpty();
        }
    }
}
