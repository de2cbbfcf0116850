package io.effectivelyonce.elasticsearch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Problems that users reported for other sinks, tested with this one. */
class ReportedCasesIT {
    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords topic = SinkRecords.newTopic();

    @Test
    void deletesNothingForKeylessTombstone() {
        List<SinkRecord> records = new ArrayList<>(List.of(topic.tombstone(null, 1L)));
        for (int i = 0; i < 100; i++) {
            records.add(topic.product("p" + i, 1));
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(records);
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.FILTERED)).isEqualTo(1);
            assertThat(task.paused()).isEmpty();
            assertThat(task.preCommit()).containsEntry(new TopicPartition(topic.name(), 0), new OffsetAndMetadata(101));
        }
        assertThat(server.count(topic.name())).isEqualTo(100);
    }

    @Test
    void commitsOffsetsOfRenamedTopic() {
        String renamed = "foo-" + topic.name();
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            SinkRecord record = topic.product("p" + i, 1);
            records.add(record.newRecord(
                    renamed,
                    record.kafkaPartition(),
                    record.keySchema(),
                    record.key(),
                    record.valueSchema(),
                    record.value(),
                    record.timestamp()));
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(records);
            assertThat(task.preCommit())
                    .containsOnly(Map.entry(new TopicPartition(topic.name(), 0), new OffsetAndMetadata(10)));
        }
        assertThat(server.count(renamed)).isEqualTo(10);
    }

    @Test
    void reportsLowerVersionsOfAnotherSource() {
        List<SinkRecord> byOffset = new ArrayList<>();
        List<SinkRecord> smaller = new ArrayList<>();
        long tooNewForAReplay = System.currentTimeMillis() + 3_600_000;
        for (int i = 0; i < 100; i++) {
            Map<String, String> value = Map.of("name", "by offset");
            byOffset.add(new SinkRecord(topic.name(), 0, Schema.STRING_SCHEMA, "p" + i, null, value, 5_000_000L + i));
            smaller.add(SinkRecords.timestamped(tooNewForAReplay, topic.product("p" + i, 10 + i % 3)));
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("version.from", "offset"))) {
            task.write(byOffset);
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            assertThat(task.awaitFailureAt(smaller))
                    .hasMessageContaining("'offset'")
                    .hasMessageContaining("'header.version'");
        }
        Map<String, String> forced = Map.of("behavior.on.version.source.change", "accept");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), forced)) {
            task.write(smaller);
            assertThat(task.count(Outcome.STALE)).isEqualTo(100);
            assertThat(task.deadLetters()).isEmpty();
            assertThat(log.text())
                    .contains("WARN io.effectivelyonce.elasticsearch.bulk.StaleWriteMonitor")
                    .contains("100 of the last 100 new records were ignored", "the index has 50000");
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("by offset");
    }

    @Test
    void anUpdateByAnotherProgramHidesOnlyTheNextVersion() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 7));
            server.ask("POST", "/" + topic.name() + "/_update/p1", "{\"doc\":{\"seen\":true}}");
            assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(8);
            task.write(topic.product("p1", 8));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
            task.write(topic.product("p1", 9));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v9");
    }

    @Test
    void keysOfAllKindsGiveTheIdsThatWereConfigured() {
        Schema both = SchemaBuilder.struct()
                .field("tenant", Schema.STRING_SCHEMA)
                .field("id", Schema.INT64_SCHEMA)
                .build();
        Struct composite = new Struct(both).put("tenant", "shop").put("id", 7L);
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("version.from", "offset"))) {
            task.write(
                    keyed(0, Schema.STRING_SCHEMA, "\"1\""),
                    keyed(1, Schema.INT64_SCHEMA, 42L),
                    keyed(2, Schema.STRING_SCHEMA, ""),
                    keyed(3, Schema.STRING_SCHEMA, "x".repeat(600)),
                    keyed(4, both, composite));
            assertThat(task.deadLetters()).hasSize(2);
        }
        Map<String, String> joined =
                Map.of("version.from", "offset", "document.id.from", "key.tenant,key.id", "name", "joined");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), joined)) {
            task.write(keyed(5, both, composite));
            assertThat(task.deadLetters()).isEmpty();
        }
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("version.from", "offset"))) {
            task.write(keyed(6, fromJson("\"2\"")));
        }
        for (String id : List.of("%221%22", "42", "7%7Cshop", "shop%7C7", "2")) {
            assertThat(server.document(topic.name(), id).path("found").asBoolean())
                    .as(id)
                    .isTrue();
        }
        assertThat(server.count(topic.name())).isEqualTo(5);
    }

    /** Connect's own converter removes the quotes of JSON strings, so the sink needs no option for that. */
    private SchemaAndValue fromJson(String key) {
        try (JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "false"), true);
            return converter.toConnectData(topic.name(), key.getBytes(StandardCharsets.UTF_8));
        }
    }

    private SinkRecord keyed(long offset, SchemaAndValue key) {
        return keyed(offset, key.schema(), key.value());
    }

    private SinkRecord keyed(long offset, Schema schema, Object key) {
        return new SinkRecord(topic.name(), 0, schema, key, null, Map.of("name", "x"), offset);
    }
}
