package io.effectivelyonce.elasticsearch.integration.indices;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector;
import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkTask;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.Validation;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Guarantee 9 for one index: while it takes no writes, its records wait, but those for other indices don't. */
@Sampled
class UnavailableIndicesIT {
    /** As many as fill several batches, and together with those for the healthy index almost the task's buffer. */
    private static final int RECORDS = 500;

    /** The server waits for a shard for a quarter of the timeout. The sizes are a tenth of the defaults. */
    private static final Map<String, String> SHORT =
            Map.of("read.timeout.ms", "8000", "batch.size", "200", "max.buffered.records", "1200");

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords sick = SinkRecords.newTopic();
    private final SinkRecords healthy = SinkRecords.newTopic();

    /** Makes an index refuse writes, and makes it writable again. */
    enum Trouble {
        BLOCKED {
            @Override
            void begin(String index) {
                create(index, "\"index.blocks.write\":true");
            }

            @Override
            void end(String index) {
                set(index, "\"index.blocks.write\":null");
            }
        },
        CLOSED {
            @Override
            void begin(String index) {
                create(index, "\"index.number_of_replicas\":0");
                server.ask("POST", "/" + index + "/_close", "");
            }

            @Override
            void end(String index) {
                server.ask("POST", "/" + index + "/_open?wait_for_active_shards=1", "");
            }
        },
        RED {
            @Override
            void begin(String index) {
                create(index, "\"index.routing.allocation.require._name\":\"nobody\"");
            }

            @Override
            void end(String index) {
                set(index, "\"index.routing.allocation.require._name\":null");
            }
        },
        NOT_TO_BE_CREATED {
            @Override
            void begin(String index) {
                clusterSetting("cluster.max_shards_per_node", "1");
            }

            @Override
            void end(String index) {
                clusterSetting("cluster.max_shards_per_node", "null");
            }
        };

        abstract void begin(String index);

        abstract void end(String index);
    }

    @ParameterizedTest
    @EnumSource
    void anIndexThatTakesNoWritesHoldsUpNoOthers(Trouble trouble) {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), SHORT)) {
            task.write(healthy.product("first", 1));
            trouble.begin(sick.name());
            try {
                task.put(mixed());
                TopicPartition others = new TopicPartition(healthy.name(), 0);
                await().until(() -> task.poll().preCommit().get(others).equals(new OffsetAndMetadata(RECORDS + 1)));
                assertThat(task.preCommit())
                        .containsEntry(new TopicPartition(sick.name(), 0), new OffsetAndMetadata(0));
                await().until(() -> task.metric("waiting").longValue() == 1);
            } finally {
                trouble.end(sick.name());
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
            await().until(() -> task.metric("waiting").longValue() == 0);
        }
        assertThat(server.count(sick.name())).isEqualTo(RECORDS);
    }

    @Test
    void tooManyRecordsForSuchAnIndexPauseOnlyTheirOwnPartition() {
        Trouble.BLOCKED.begin(sick.name());
        Map<String, String> small = Map.of("max.buffered.records", "100", "batch.size", "10");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), small)) {
            task.put(products(sick, 60));
            await().until(() -> task.poll().paused().equals(Set.of(new TopicPartition(sick.name(), 0))));
            for (int i = 0; i < 10; i++) {
                task.put(products(healthy, 30));
            }
            await().until(() -> task.poll().count(Outcome.APPLIED) + task.count(Outcome.DUPLICATE) == 300);
            Trouble.BLOCKED.end(sick.name());
            task.awaitOutcomes();
            assertThat(task.poll().paused()).isEmpty();
        }
    }

    @Test
    void aShardWithoutAPrimaryHoldsUpItsOwnDocumentsOnly() {
        create(sick.name(), "\"index.number_of_shards\":2,\"index.routing.allocation.total_shards_per_node\":1");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), SHORT)) {
            task.put(products(sick, 40));
            try {
                await().until(() -> task.poll().count(Outcome.APPLIED) > 0);
                assertThat(task.count(Outcome.APPLIED)).isLessThan(40);
            } finally {
                set(sick.name(), "\"index.routing.allocation.total_shards_per_node\":2");
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(sick.name())).isEqualTo(40);
    }

    @Test
    void recordsForALongBlockAreRejectedIfConfigured() {
        Trouble.BLOCKED.begin(sick.name());
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("unavailable.index.timeout.ms", "300"))) {
            task.write(healthy.product("p1", 1), sick.product("p1", 1), sick.product("p2", 1));
            assertThat(task.deadLetters())
                    .hasSize(2)
                    .allSatisfy(letter -> assertThat(letter.reason())
                            .contains(sick.name(), "unavailable.index.timeout.ms", "cluster_block_exception"));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    @Test
    void stopsAtDeletedIndexThatServerDoesNotCreate() {
        clusterSetting("action.auto_create_index", "false");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(healthy.product("p1", 1));
            server.ask("DELETE", "/" + healthy.name(), "");

            assertThat(task.awaitFailureAt(healthy.product("p2", 1))).hasMessageContaining("was deleted while");
        } finally {
            clusterSetting("action.auto_create_index", "null");
        }
        assertThat(Validation.problems(server.url(), healthy.name(), Map.of())).containsOnlyKeys("index.name.format");
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "null"})
    void rejectsOnlyRecordsOfDeletedTenant(String serverCreates) {
        Map<String, String> byKey = Map.of("index.name.format", "${topic}-${key}");
        clusterSetting("action.auto_create_index", serverCreates);
        try (SinkTaskHarness task = TestConfigs.start(server.url(), byKey)) {
            task.write(healthy.product("gone", 1), healthy.product("kept", 1));
            server.ask("DELETE", "/" + healthy.name() + "-gone", "");

            task.write(healthy.product("gone", 2), healthy.product("kept", 2));
            task.write(healthy.product("gone", 3), healthy.product("kept", 3));

            assertThat(task.deadLetters())
                    .hasSize(2)
                    .allSatisfy(letter -> assertThat(letter.reason()).contains("-gone' was deleted"));
        } finally {
            clusterSetting("action.auto_create_index", "null");
        }
        assertThat(server.versionOf(healthy.name() + "-kept", "kept")).isEqualTo(3);
    }

    @Test
    void failsAtIndexThatWasDeletedDuringStop() {
        SinkRecord first = healthy.product("p1", 1);
        TopicPartition partition = FakeCluster.partitionOf(first);
        FakeCluster cluster = new FakeCluster().withHistory().append(first);
        try (SinkTaskHarness task = start(cluster, partition, Map.of())) {
            task.awaitOutcomes();
        }
        server.ask("DELETE", "/" + healthy.name(), "");
        cluster.append(healthy.product("p2", 1));

        for (Map<String, String> options :
                List.<Map<String, String>>of(Map.of(), Map.of(), Map.of("index.create", "false"))) {
            try (SinkTaskHarness task = start(cluster, partition, options)) {
                assertThat(task.awaitFailure())
                        .hasMessageContaining("is missing, but")
                        .hasMessageContaining("index.create=true");
            }
        }
        assertThat(cluster.committed(partition)).isOne();

        try (SinkTaskHarness task = start(cluster, partition, Map.of("index.create", "true"))) {
            task.awaitOutcomes();
        }
        assertThat(server.count(healthy.name())).isOne();
    }

    @Test
    void createsIndexWhenOperatorSetsOffsets() {
        SinkRecord first = healthy.product("p1", 1);
        TopicPartition partition = FakeCluster.partitionOf(first);
        FakeCluster cluster = new FakeCluster().withHistory().append(first, healthy.product("p2", 1));
        new VersionedElasticsearchSinkConnector()
                .alterOffsets(TestConfigs.products(server.url(), Map.of()), Map.of(partition, 1L));
        cluster.commit(partition, 1);

        try (SinkTaskHarness task = start(cluster, partition, Map.of())) {
            task.awaitOutcomes();
        }

        assertThat(server.count(healthy.name())).isOne();
    }

    /** The task is full while it looks back, and the search takes several polls. */
    @Test
    void createsIndexAfterFilteringEverythingSoFar() {
        FakeCluster cluster = new FakeCluster().withHistory();
        for (int i = 0; i < 50; i++) {
            cluster.append(healthy.tombstone("gone", 1L));
        }
        SinkRecord first = healthy.product("first", 1);
        TopicPartition partition = FakeCluster.partitionOf(first);
        cluster.append(first).commit(partition, 50);
        for (int i = 1; i < 30; i++) {
            cluster.append(healthy.product("p" + i, 1));
        }

        Map<String, String> small =
                Map.of("behavior.on.null.values", "ignore", "batch.size", "2", "max.buffered.records", "10");
        try (SinkTaskHarness task = start(cluster, partition, small)) {
            Waiting.await().until(() -> {
                long committed = task.poll(7).committable();
                assertThat(committed).isGreaterThanOrEqualTo(50);
                return committed == 80;
            });
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(30);
            assertThat(task.count(Outcome.FILTERED)).isZero();
        }
    }

    private static SinkTaskHarness start(FakeCluster cluster, TopicPartition partition, Map<String, String> options) {
        FakeSinkTaskContext context = new FakeSinkTaskContext(TestConfigs.products(server.url(), options), cluster);
        return SinkTaskHarness.start(VersionedElasticsearchSinkTask::new, context)
                .assign(partition);
    }

    @Test
    void createsExpiredIndexAgainWithItsMapping() {
        Map<String, String> daily = Map.of(
                "index.name.format", "${topic}-${timestamp.yyyy}",
                "index.mapping", "{\"properties\":{\"name\":{\"type\":\"keyword\"}}}");
        String index = healthy.name() + "-1970";
        clusterSetting("action.auto_create_index", "false");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), daily)) {
            task.write(SinkRecords.timestamped(1, healthy.product("p1", 1)));
            server.ask("DELETE", "/" + index, "");

            task.write(SinkRecords.timestamped(2, healthy.product("p2", 1)));
        } finally {
            clusterSetting("action.auto_create_index", "null");
        }
        assertThat(server.ask("GET", "/" + index, "")
                        .at("/" + index + "/mappings/properties/name/type")
                        .asText())
                .isEqualTo("keyword");
        assertThat(server.count(index)).isEqualTo(1);
    }

    private List<SinkRecord> mixed() {
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            records.add(sick.product("p" + i, 1));
            records.add(healthy.product("p" + i, 1));
        }
        return records;
    }

    private static List<SinkRecord> products(SinkRecords topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> topic.product("p" + i, 1))
                .toList();
    }

    private static void create(String index, String settings) {
        String body = "{\"settings\":{" + settings + "}}";
        server.ask("PUT", "/" + index + "?wait_for_active_shards=0", body);
    }

    private static void set(String index, String settings) {
        server.ask("PUT", "/" + index + "/_settings", "{" + settings + "}");
    }

    private static void clusterSetting(String name, String value) {
        server.ask("PUT", "/_cluster/settings", "{\"persistent\":{\"" + name + "\":" + value + "}}");
    }
}
