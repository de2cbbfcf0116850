package io.effectivelyonce.http.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.WorkQueue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class SlowReceiverTest {
    private static final int MAILS = 100;

    /** The receiver finishes twelve requests within the time-out, and may get sixteen at once. */
    @Test
    void littleOfItsWorkIsWastedAndItGetsAllRequestsAgainWhenItIsFast() throws IOException {
        WorkQueue work = new WorkQueue(Duration.ofMillis(50));
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                work.process(1);
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        SinkRecords topic = SinkRecords.newTopic();
        try (SinkTaskHarness task = TestConfigs.start(
                "http://127.0.0.1:" + server.getAddress().getPort(), Map.of("http.request.timeout.ms", "600"))) {
            task.write(topic.mails(MAILS));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(MAILS);
            assertThat(work.items() - MAILS).as("wasted").isBetween(1L, 2 * 16L);
            assertThat(task.metric("in-flight-limit").intValue()).isLessThan(16);

            work.becomeFast();
            task.write(topic.mails(2 * MAILS));
            assertThat(task.metric("in-flight-limit").intValue()).isEqualTo(16);
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }
}
