package io.effectivelyonce.http.integration.security;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.http.Environment;
import io.effectivelyonce.http.IdempotentHttpSinkTask;
import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/** A token expires after a second, and the next one is long in coming. */
class SlowTokenServerTest {
    /** A sink that blocked while it fetches a token would never go on, because no request times out during the test. */
    private static final Environment WITHOUT_TIMEOUTS = new Environment() {
        @Override
        public AsyncSender newSender(HttpClientConfig client, Duration connectTimeout, Duration timeout) {
            return Environment.SYSTEM.newSender(client, Duration.ofHours(1), Duration.ofHours(1));
        }
    };

    private final SinkRecords mails = SinkRecords.newTopic();
    private final AtomicBoolean isSlow = new AtomicBoolean();
    private final AtomicBoolean isFetching = new AtomicBoolean();

    /**
     * Tokens come at once until the test makes the server slow, so it doesn't matter how many expire before the first
     * request.
     */
    private HttpServer startTokenServer(CountDownLatch secondToken) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String json = "{\"access_token\": \"1\", \"expires_in\": 1}";
                if (isSlow.get()) {
                    isFetching.set(true);
                    secondToken.await();
                    json = "{\"access_token\": \"2\", \"expires_in\": 3600}";
                }
                byte[] token = json.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, token.length);
                exchange.getResponseBody().write(token);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
        return server;
    }

    @Test
    void anAnswerIsHandledWhileATokenIsFetched() throws IOException {
        CountDownLatch secondToken = new CountDownLatch(1);
        CountDownLatch answer = new CountDownLatch(1);
        HttpServer server = startTokenServer(secondToken);
        Map<String, String> options = Map.of(
                "auth.type", "OAUTH2",
                "oauth2.token.url", "http://127.0.0.1:" + server.getAddress().getPort(),
                "oauth2.client.id", "shop",
                "oauth2.client.secret", "secret");
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(answer));
                SinkTaskHarness task = SinkTaskHarness.start(
                        () -> new IdempotentHttpSinkTask(WITHOUT_TIMEOUTS),
                        TestConfigs.config(receiver.url(), options))) {
            task.put(mails.mail("a", "1"));
            await().until(() -> receiver.arrivals().size() == 1);
            isSlow.set(true);
            task.staysPending(Duration.ofSeconds(1)); // The first token has expired after this.
            SinkRecord next = mails.mail("b", "2");
            task.put(next);
            await().untilTrue(isFetching);
            answer.countDown();
            await().until(() -> task.poll().committable() == next.kafkaOffset());

            secondToken.countDown();
            task.awaitOutcomes();
            assertThat(receiver.arrivals().get(1).headers().get("Authorization"))
                    .containsExactly("Bearer 2");
        } finally {
            secondToken.countDown();
            server.stop(0);
        }
    }
}
