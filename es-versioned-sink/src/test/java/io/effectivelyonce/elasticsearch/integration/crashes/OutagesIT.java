package io.effectivelyonce.elasticsearch.integration.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.localstack.proxy.LossyProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Guarantee 1: nothing is lost. Guarantee 6: an unknown outcome is safe. Guarantee 9: an outage is not poison. */
class OutagesIT {
    private static final Duration A_WHILE = Duration.ofMillis(200);

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords topic = SinkRecords.newTopic();

    @Test
    void writesContinueAfterAFullDisk() {
        settings("\"index.blocks.read_only_allow_delete\":true");
        waitsAndGoesOn(() -> settings("\"index.blocks.read_only_allow_delete\":null"));
    }

    @Test
    void writesContinueAfterAWriteBlock() {
        settings("\"index.blocks.write\":true");
        waitsAndGoesOn(() -> settings("\"index.blocks.write\":null"));
    }

    @Test
    void writesContinueAfterAnIndexWasClosed() {
        settings("\"index.number_of_replicas\":0");
        server.ask("POST", "/" + topic.name() + "/_close", "");
        waitsAndGoesOn(() -> server.ask("POST", "/" + topic.name() + "/_open?wait_for_active_shards=1", ""));
    }

    @Test
    void writesContinueAfterTheServerWasShortOfMemory() {
        breaker("\"1%\"");
        waitsAndGoesOn(() -> breaker("null"));
    }

    @Test
    void writesContinueAfterAFrozenServerCausedTimeouts() {
        // Creating the index may take longer than the short limit.
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 1));
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("read.timeout.ms", "3000"))) {
            task.write(topic.product("p3", 1));
            server.process().freeze();
            try {
                task.put(topic.product("p1", 2), topic.product("p2", 1))
                        .awaitWaiting()
                        .staysPending(A_WHILE);
            } finally {
                server.process().thaw();
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v2");
        assertThat(server.nameOf(topic.name(), "p2")).isEqualTo("v1");
    }

    /** The request gets no response and doesn't time out, so a task that waited for it would never stop. */
    @Test
    @Timeout(600)
    void aRevocationAndAStopDoNotWaitForAFrozenServer() {
        SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("read.timeout.ms", "3600000"));
        task.write(topic.product("p1", 1));
        server.process().freeze();
        try {
            task.put(topic.product("p1", 2)).staysPending(Duration.ofMillis(100));
            task.revokeAll();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
            task.close();
        } finally {
            server.process().thaw();
        }
    }

    @Test
    @Tag("slow") // in CI, KilledNodeIT kills the server, and ElasticsearchSinkIT waits out an outage
    void survivesKilledServer() {
        int products = 300;
        SinkRecords late = SinkRecords.newTopic();
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("batch.size", "40"))) {
            for (int version = 1; version <= 10; version++) {
                int rising = version;
                task.put(IntStream.range(0, products)
                        .mapToObj(i -> topic.product("p" + i, rising))
                        .toList());
                if (version == 3) {
                    server.process().kill();
                }
            }
            try (SinkTaskHarness started = TestConfigs.start(server.url(), Map.of())) {
                started.put(late.product("p1", 1), late.product("p1", 2))
                        .awaitWaiting()
                        .staysPending(A_WHILE);
                server.process().start();
                started.awaitOutcomes();
                assertThat(started.deadLetters()).isEmpty();
            } finally {
                if (!server.process().isRunning()) {
                    server.process().start();
                }
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(topic.name())).isEqualTo(products);
        assertThat(server.countNamed(topic.name(), "v10")).isEqualTo(products);
        assertThat(server.nameOf(late.name(), "p1")).isEqualTo("v2");
    }

    @Test
    void requestsWithLostResponsesAreRepeatedAndCountedAsDuplicates() throws IOException {
        AtomicInteger responses = new AtomicInteger();
        try (LossyProxy proxy = new LossyProxy(server.url(), () -> responses.incrementAndGet() % 3 == 0);
                SinkTaskHarness task = TestConfigs.start(proxy.url(), Map.of("batch.size", "10"))) {
            for (int version = 1; version <= 3; version++) {
                List<SinkRecord> poll = new ArrayList<>();
                for (int i = 0; i < 100; i++) {
                    poll.add(topic.product("p" + i, version));
                }
                task.put(poll);
            }
            task.awaitOutcomes();
            assertThat(proxy.lost()).isPositive();
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.DUPLICATE)).isPositive();
            assertThat(task.count(Outcome.APPLIED) + task.count(Outcome.DUPLICATE) + task.count(Outcome.STALE))
                    .isEqualTo(300);
        }
        assertThat(server.count(topic.name())).isEqualTo(100);
        assertThat(server.countNamed(topic.name(), "v3")).isEqualTo(100);
    }

    @Test
    void aLargeDocumentIsNotRejectedBecauseResponsesAreLost() throws IOException {
        AtomicInteger answers = new AtomicInteger(Integer.MIN_VALUE);
        Set<Integer> lost = Set.of(1, 3);
        try (LossyProxy proxy = new LossyProxy(server.url(), () -> lost.contains(answers.incrementAndGet()));
                SinkTaskHarness task = TestConfigs.start(proxy.url(), Map.of())) {
            task.write(topic.product("p0", 1)); // the index exists and has been checked
            answers.set(0);
            task.write(topic.product("p1", 1L, Map.of("name", "x".repeat(300_000))));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(topic.name())).isEqualTo(2);
    }

    @Test
    void aNodeThatIsDownIsSkipped() throws IOException {
        try (ReservedPort port = new ReservedPort();
                SinkTaskHarness task =
                        TestConfigs.start("http://127.0.0.1:" + port.number() + "," + server.url(), Map.of())) {
            task.write(topic.product("p1", 1));
            task.write(topic.product("p1", 2));
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v2");
    }

    private void waitsAndGoesOn(Runnable end) {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            try {
                task.put(topic.product("p1", 1), topic.product("p2", 1), topic.product("p1", 2))
                        .awaitWaiting()
                        .staysPending(A_WHILE);
            } finally {
                end.run();
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.REJECTED)).isZero();
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v2");
        assertThat(server.nameOf(topic.name(), "p2")).isEqualTo("v1");
    }

    private void settings(String settings) {
        server.ask("PUT", "/" + topic.name(), "");
        server.ask("PUT", "/" + topic.name() + "/_settings", "{" + settings + "}");
    }

    private static void breaker(String limit) {
        server.ask("PUT", "/_cluster/settings", "{\"transient\":{\"indices.breaker.total.limit\":" + limit + "}}");
    }
}
