package io.effectivelyonce.elasticsearch.integration.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.localstack.proxy.LossyProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Guarantee 1 if the node dies: a record whose offset was committed is on disk, even if the response was a version
 * conflict. A node writes its translog to disk at the end of a request. To simulate a first request that is still in
 * progress when its operations are sent again, the index delays this until the second request arrives.
 */
class KilledNodeIT {
    private static final int PRODUCTS = 30;

    /** How long a busy machine may need to start the server. */
    private static final Duration RESTART = Duration.ofMinutes(5);

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private static final SinkRecords moved = SinkRecords.newTopic();
    private static final SinkRecords repeated = SinkRecords.newTopic();
    private static final SinkRecords softlyDeleted = SinkRecords.newTopic();
    private static final SinkRecords lostAfterConflict = SinkRecords.newTopic();

    /** The tests share one death of the node, because a restart takes much longer than they do. */
    @BeforeAll
    static void writeAndKillTheNode() throws IOException {
        aPartitionMovesWhileTheFirstRequestIsAtWork(moved, Map.of());
        aPartitionMovesWhileTheFirstRequestIsAtWork(softlyDeleted, Map.of("delete.mode", "soft"));
        aRequestIsRepeatedWhileTheFirstIsAtWork(repeated);
        theNodeDiesRightAfterAConflict(lostAfterConflict);
    }

    @Test
    void aDocumentWithAnAcknowledgedConflictSurvivesTheDeathOfTheNode() {
        for (SinkRecords topic : List.of(moved, repeated)) {
            assertThat(server.count(topic.name())).isEqualTo(PRODUCTS);
            assertThat(server.countNamed(topic.name(), "v2")).isEqualTo(PRODUCTS);
            assertThat(server.document(topic.name(), "gone").path("found").asBoolean())
                    .isFalse();
        }
        assertThat(server.count(softlyDeleted.name())).isEqualTo(PRODUCTS + 1);
        assertThat(server.document(softlyDeleted.name(), "gone").path("_source").toString())
                .isEqualTo("{\"deleted\":true}");
    }

    @Test
    void aDocumentThatIsLostRightAfterItsConflictIsWrittenAgain() {
        assertThat(server.count(lostAfterConflict.name())).isEqualTo(PRODUCTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"index.routing_partition_size\":2,"})
    void allShardsThatAVersionConflictIsAboutWriteTheirLog(String routing) {
        SinkRecords topic = SinkRecords.newTopic();
        server.ask(
                "PUT",
                "/" + topic.name(),
                "{\"settings\":{" + routing + "\"index.number_of_shards\":5,\"index.translog.sync_interval\":\"1h\"},"
                        + "\"mappings\":{\"_routing\":{\"required\":true}}}");
        List<SinkRecord> records =
                IntStream.range(0, 100).mapToObj(i -> topic.product("p" + i, 1)).toList();
        Map<String, String> routed = Map.of("routing.from", "key");
        server.syncsItsLog(topic.name(), false);
        try (SinkTaskHarness task = TestConfigs.start(server.url(), routed)) {
            task.write(records);
        }
        server.syncsItsLog(topic.name(), true);
        assertThat(server.hasItsLogOnDisk(topic.name())).isFalse();
        try (SinkTaskHarness task = TestConfigs.start(server.url(), routed)) {
            task.write(records);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(records.size());
        }
        assertThat(server.hasItsLogOnDisk(topic.name())).isTrue();
    }

    private static void theNodeDiesRightAfterAConflict(SinkRecords topic) throws IOException {
        List<SinkRecord> records;
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            records = begin(topic, task);
            task.write(records);
        }
        server.syncsItsLog(topic.name(), true);
        try (AnswerInterceptor proxy =
                        new AnswerInterceptor(server.url(), "version_conflict", KilledNodeIT::killAndStart);
                SinkTaskHarness task = TestConfigs.start(proxy.url(), Map.of())) {
            task.put(records).awaitOutcomes(RESTART);
            assertThat(proxy.found()).isTrue();
        }
    }

    private static void killAndStart() {
        server.process().kill();
        server.process().start();
    }

    private static void aPartitionMovesWhileTheFirstRequestIsAtWork(SinkRecords topic, Map<String, String> options) {
        List<SinkRecord> records;
        try (SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            records = begin(topic, task);
            task.write(records);
        }
        server.syncsItsLog(topic.name(), true);
        try (SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            task.write(records);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(records.size());
        }
    }

    private static void aRequestIsRepeatedWhileTheFirstIsAtWork(SinkRecords topic) throws IOException {
        AtomicBoolean lost = new AtomicBoolean();
        try (LossyProxy proxy = new LossyProxy(
                        server.url(),
                        () -> server.versionOf(topic.name(), "p0") > 0
                                && !lost.getAndSet(true)
                                && server.syncsItsLog(topic.name(), true));
                SinkTaskHarness task = TestConfigs.start(proxy.url(), Map.of())) {
            List<SinkRecord> records = begin(topic, task);
            task.write(records);
            assertThat(proxy.lost()).isEqualTo(1);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(records.size());
        }
    }

    /**
     * Writes a product that will be deleted, and returns the records to send once the index delays writing its
     * translog.
     */
    private static List<SinkRecord> begin(SinkRecords topic, SinkTaskHarness task) {
        server.ask("PUT", "/" + topic.name(), "{\"settings\":{\"index.translog.sync_interval\":\"1h\"}}");
        task.write(topic.product("gone", 1));
        server.syncsItsLog(topic.name(), false);
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < PRODUCTS; i++) {
            records.add(topic.product("p" + i, 2));
        }
        records.add(topic.tombstone("gone", 2L));
        return records;
    }
}
