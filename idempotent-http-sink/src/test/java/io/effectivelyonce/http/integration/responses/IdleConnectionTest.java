package io.effectivelyonce.http.integration.responses;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.RawServer;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receiver that responds, keeps the connection open, and closes it when the next request begins. */
class IdleConnectionTest {
    private final SinkRecords mails = SinkRecords.newTopic();
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private RawServer server;

    @BeforeEach
    void start() throws IOException {
        server = new RawServer(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private void serve(Socket client) throws IOException {
        connections.incrementAndGet();
        InputStream in = client.getInputStream();
        in.readNBytes(RawServer.readHeaders(in));
        answered.incrementAndGet();
        RawServer.answer(client, "200 OK");
        in.read(); // the connection is closed as soon as the next request begins
    }

    @Test
    void aRequestWithAKeyIsSentAgainImmediatelyAndIsNoFailure() {
        try (SinkTaskHarness task =
                TestConfigs.start(server.url(), Map.of("retry.backoff.ms", "30000", "retry.backoff.max.ms", "30000"))) {
            for (int i = 1; i <= 4; i++) {
                task.write(mails.mail("customer", "mail " + i));
            }

            assertThat(answered.get()).isEqualTo(4);
            assertThat(task.count("retries-total", "none")).isZero();
        }
    }

    @Test
    void afterAPauseARequestWithoutAKeyUsesANewConnection() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("idempotency.key.header", ""))) {
            task.write(mails.mail("customer", "first"));
            await().pollDelay(Duration.ofMillis(1_200)).until(() -> true);
            task.write(mails.mail("customer", "second"));

            assertThat(answered.get()).isEqualTo(2);
            assertThat(connections.get()).isEqualTo(2);
            assertThat(task.count("unknown-total", "resend")).isZero();
        }
    }
}
