package io.effectivelyonce.elasticsearch.integration.crashes;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ServerQueries;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchPair;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchServer;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Guarantee 1 if the node of the primary is lost: a record whose offset was committed is on the replica. */
@Tag("compatibility")
class KilledPrimaryIT {
    private final SinkRecords topic = SinkRecords.newTopic();
    private final SinkRecords replayed = SinkRecords.newTopic();
    private final HeldRequest request = new HeldRequest();
    private ElasticsearchPair nodes;

    /** Blocks the first request to the replica that contains a certain text. Requests on other connections pass. */
    private static final class HeldRequest implements TcpProxy.Filter {
        static final String TEXT = "held-up";

        private final AtomicBoolean found = new AtomicBoolean();
        private final CountDownLatch held = new CountDownLatch(1);
        private final CountDownLatch end = new CountDownLatch(1);

        @Override
        public boolean passesRequest(byte[] bytes, int length) throws IOException {
            String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            if (!text.contains(TEXT) || found.getAndSet(true)) {
                return true;
            }
            held.countDown();
            try {
                end.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            return false;
        }
    }

    private static final class Node extends ServerQueries {
        private final ElasticsearchServer process;

        Node(ElasticsearchServer process) {
            super(HttpClient.newHttpClient(), Map.of());
            this.process = process;
        }

        @Override
        public String url() {
            return process.url();
        }
    }

    @AfterEach
    void stop() {
        request.end.countDown();
        if (nodes != null) {
            nodes.close();
        }
    }

    /** The newest version, or all of them with {@code -Dcompatibility.lines=all}. */
    static Stream<ElasticsearchVersion> lines() {
        return "all".equals(System.getProperty("compatibility.lines"))
                ? Stream.of(ElasticsearchVersion.values())
                : Stream.of(ElasticsearchVersion.NEWEST);
    }

    @ParameterizedTest
    @MethodSource("lines")
    void aDocumentWithAnAcknowledgedConflictIsOnTheReplica(ElasticsearchVersion line) throws Exception {
        Path servers = Files.createDirectories(Path.of("target", "servers").toAbsolutePath());
        nodes = ElasticsearchPair.start(
                Files.createTempDirectory(servers, "pair-"), settings -> settings.line(line), client -> request);
        aReplayWritesNothingAgainOnceTheReplicaHasIt();
        createIndexWithItsPrimaryOnTheFirstNode(topic);
        SinkRecord record = topic.product("p1", 1L, Map.of("name", HeldRequest.TEXT));
        try (SinkTaskHarness task = start(nodes.first())) {
            task.put(record);
            assertThat(request.held.await(1, TimeUnit.MINUTES)).isTrue();
        }
        try (SinkTaskHarness task = start(nodes.first())) {
            task.write(record);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        nodes.first().kill();
        request.end.countDown();
        Node replica = new Node(nodes.second());
        // the other node notices the death later, and has no primary for a moment
        await().untilAsserted(
                        () -> assertThat(replica.nameOf(topic.name(), "p1")).isEqualTo(HeldRequest.TEXT));
    }

    private void aReplayWritesNothingAgainOnceTheReplicaHasIt() {
        createIndexWithItsPrimaryOnTheFirstNode(replayed);
        List<SinkRecord> records = IntStream.range(0, 1_000)
                .mapToObj(i -> replayed.product("p" + i, 1))
                .toList();
        for (Outcome outcome : List.of(Outcome.APPLIED, Outcome.DUPLICATE)) {
            try (SinkTaskHarness task = start(nodes.first())) {
                task.write(records);
                assertThat(task.count(outcome)).isEqualTo(records.size());
            }
        }
        assertThat(new Node(nodes.first())
                        .ask("GET", "/" + replayed.name() + "/_stats/indexing", "")
                        .at("/_all/primaries/indexing/index_total")
                        .asInt())
                .isEqualTo(records.size());
    }

    private static SinkTaskHarness start(ElasticsearchServer node) {
        return TestConfigs.start(node.url(), Map.of());
    }

    private void createIndexWithItsPrimaryOnTheFirstNode(SinkRecords of) {
        Node node = new Node(nodes.first());
        String index = "/" + of.name();
        String allocation = "\"index.routing.allocation.require._name\":";
        node.ask(
                "PUT",
                index,
                "{\"settings\":{\"index.number_of_shards\":1,\"index.number_of_replicas\":0," + allocation
                        + "\"first\"}}");
        node.ask("PUT", index + "/_settings", "{\"index.number_of_replicas\":1," + allocation + "null}");
        assertThat(node.ask("GET", "/_cluster/health" + index + "?wait_for_status=green&timeout=60s", "")
                        .path("status")
                        .asText())
                .isEqualTo("green");
    }
}
