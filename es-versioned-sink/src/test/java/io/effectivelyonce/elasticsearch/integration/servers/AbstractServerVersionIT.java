package io.effectivelyonce.elasticsearch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.elasticsearch.bulk.BulkProbeSender;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.Validation;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Behavior that must be the same on every server version: versions, deletes, bad records, and the preparation of
 * indices.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class AbstractServerVersionIT {
    private static final Schema LINE = SchemaBuilder.struct()
            .field("sku", Schema.STRING_SCHEMA)
            .field("count", Schema.INT16_SCHEMA)
            .build();
    private static final Schema ORDER = SchemaBuilder.struct()
            .field("name", Schema.STRING_SCHEMA)
            .field("price", Decimal.schema(2))
            .field("at", Timestamp.SCHEMA)
            .field("opens", Time.SCHEMA)
            .field("picture", Schema.BYTES_SCHEMA)
            .field("lines", SchemaBuilder.array(LINE).build())
            .field(
                    "names",
                    SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.STRING_SCHEMA)
                            .build())
            .field(
                    "byNumber",
                    SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA).build())
            .build();

    public static final Map<String, String> WRITE_ONCE = Map.of(
            "write.method",
            "create",
            "version.from",
            "",
            "behavior.on.null.values",
            "ignore",
            "document.id.from",
            "key",
            "accept.risks",
            "rollover-duplicates");

    ElasticsearchExtension server;
    SinkRecords topic;

    /** A server of the line, for this class. */
    abstract ElasticsearchExtension server();

    @BeforeAll
    void start() throws IOException {
        server = server().start();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void takeATopic() {
        topic = SinkRecords.newTopic();
    }

    @Test
    void everyConflictIsADuplicateOrStaleAndTheHighestVersionStays() {
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 5));
            task.write(topic.product("p1", 5));
            task.write(topic.product("p1", 4));
            task.write(topic.tombstone("p1", 9L), topic.tombstone("never", 9L));
            task.write(topic.product("p1", 8), topic.product("never", 8), topic.product("p2", 1));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThat(task.count(Outcome.STALE)).isEqualTo(3);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.document(topic.name(), "p1").path("found").asBoolean(true))
                .isFalse();
        assertThat(server.count(topic.name())).isEqualTo(1);
    }

    @Test
    void keepsDocumentDeletedAfterServerForgets() {
        SinkRecord late = topic.product("p1", 8);
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 5), topic.product("p2", 5))
                    .write(topic.tombstone("p1", 9L), topic.tombstone("p2", 9L));
        }
        server.forgetDeletes(topic.name());

        try (SinkTaskHarness task = start(Map.of())) {
            task.write(late, topic.product("p2", 10));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }

        assertThat(server.count(topic.name())).isEqualTo(1);
        assertThat(server.nameOf(topic.name(), "p2")).isEqualTo("v10");
        assertThat(TestConfigs.findings(server.url(), late)).containsExactly(Finding.SUPERSEDED);
        assertThat(server.text("/*/_settings")).doesNotContain(DeleteEntries.INDEX);
    }

    @Test
    void searchesNumbersAsSent() {
        try (SinkTaskHarness task = start(Map.of("schema.ignore", "true"))) {
            task.write(
                    topic.product("p1", 1L, "{\"together\":10,\"apart\":10,\"id\":1234567890123456789}"),
                    topic.product("p2", 1L, Map.of("together", 10.75, "exact", 1234567.89)));
            task.write(topic.product("p3", 1L, Map.of("apart", 10.75, "id", 1234567890123456788L)));
            assertThat(task.deadLetters()).isEmpty();
        }

        assertThat(server.count(topic.name())).isEqualTo(3);
        assertThat(List.of("together:%3E10.5", "apart:%3E10.5", "id:1234567890123456789", "exact:%3E1234567.88"))
                .allSatisfy(query -> assertThat(server.ask("GET", "/" + topic.name() + "/_count?q=" + query, "")
                                .path("count")
                                .asInt())
                        .as(query)
                        .isEqualTo(1));
    }

    @Test
    void stopsAtDeletedIndexUntilItIsNew() {
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 1));
            server.ask("DELETE", "/" + topic.name(), "");
            assertThat(task.awaitFailureAt(topic.product("p2", 1))).hasMessageContaining("was deleted while");
        }
        try (SinkTaskHarness restarted = start(Map.of())) {
            assertThat(restarted.awaitFailureAt(topic.product("p2", 1))).hasMessageContaining("was deleted while");
        }

        server.ask("DELETE", "/" + topic.name(), "");
        try (SinkTaskHarness replaying = start(Map.of())) {
            replaying.write(topic.product("p1", 1), topic.product("p2", 1));
        }
        assertThat(server.count(topic.name())).isEqualTo(2);
    }

    @Test
    void badRecordsAreRejectedAloneWhateverErrorTheServerReturns() {
        server.ask("PUT", "/" + topic.name(), "{\"mappings\":{\"properties\":{\"stock\":{\"type\":\"long\"}}}}");
        List<SinkRecord> records = List.of(
                topic.product("good-1", 1L, Map.of("stock", 7)),
                topic.product("mapping", 1L, Map.of("stock", "many")),
                topic.product("version", new BigDecimal("9223372036854775808"), Map.of("stock", 1)),
                topic.product("x".repeat(600), 1L, Map.of("stock", 1)),
                topic.product("json", 1L, "{\"stock\": "),
                topic.product("good-2", 1L, Map.of("stock", 9)));
        try (SinkTaskHarness task = start(Map.of("linger.ms", "100"))) {
            task.write(records);
            assertThat(task.deadLetters()).hasSize(4);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertThat(server.count(topic.name())).isEqualTo(2);
    }

    @Test
    void createsMissingIndex() {
        Struct order = new Struct(ORDER)
                .put("name", "Pan")
                .put("price", new BigDecimal("12345678901234567.89"))
                .put("at", Date.from(Instant.parse("2026-11-30T10:00:00.120Z")))
                .put("opens", Date.from(Instant.parse("1970-01-01T10:00:00Z")))
                .put("picture", new byte[] {1, 2})
                .put("lines", List.of(new Struct(LINE).put("sku", "a").put("count", (short) 2)))
                .put("names", Map.of("de", "Pfanne"))
                .put("byNumber", Map.of(7, "seven"));
        SinkRecord first = new SinkRecord(topic.name(), 0, null, "p1", ORDER, order, 0);
        try (SinkTaskHarness task =
                start(Map.of("version.from", "offset", "index.settings", "{\"number_of_shards\":2}"))) {
            task.write(first);
            assertThat(task.deadLetters()).isEmpty();
        }
        JsonNode index = index(topic.name());
        assertThat(mark(topic.name())).isEqualTo("offset");
        assertThat(index.at("/settings/index/gc_deletes").asText()).isEqualTo("3600000ms");
        assertThat(index.at("/settings/index/number_of_shards").asText()).isEqualTo("2");
        JsonNode fields = index.at("/mappings/properties");
        assertThat(fields.at("/name/fields/keyword/type").asText()).isEqualTo("keyword");
        assertThat(fields.at("/price/type").asText()).isEqualTo("double");
        assertThat(fields.at("/at/type").asText()).isEqualTo("date");
        assertThat(fields.at("/picture/type").asText()).isEqualTo("binary");
        assertThat(fields.at("/lines/properties/count/type").asText()).isEqualTo("long");
        assertThat(fields.at("/byNumber/properties/key/type").asText()).isEqualTo("long");
        assertThat(server.text("/" + topic.name() + "/_source/p1")).contains("12345678901234567.89");
    }

    @Test
    void aConfiguredMappingIsUsedAndItsMetaIsKept() {
        String mapping = "{\"_meta\":{\"owner\":\"search\"},\"properties\":{\"name\":{\"type\":\"keyword\"}}}";
        try (SinkTaskHarness task = start(Map.of("index.mapping", mapping))) {
            task.write(topic.product("p1", 1));
        }
        assertThat(index(topic.name()).at("/mappings/properties/name/type").asText())
                .isEqualTo("keyword");
        assertThat(index(topic.name()).at("/mappings/_meta/owner").asText()).isEqualTo("search");
        assertThat(mark(topic.name())).isEqualTo("header.version");
    }

    @Test
    void otherEntriesInMetaSurviveAndTwoTasksMayWriteTheMarkerAtOnce() {
        server.ask(
                "PUT",
                "/" + topic.name(),
                "{\"mappings\":{\"_meta\":{\"owner\":{\"team\":\"search\",\"weight\":1.50}},\"properties\":"
                        + "{\"name\":{\"type\":\"keyword\"}}}}");
        List<SinkTaskHarness> tasks =
                IntStream.range(0, 4).mapToObj(i -> start(Map.of())).toList();
        tasks.forEach(task -> task.put(topic.product("p1", 1)));
        tasks.forEach(SinkTaskHarness::awaitOutcomes);
        tasks.forEach(SinkTaskHarness::close);
        assertThat(mark(topic.name())).isEqualTo("header.version");
        JsonNode mapping = index(topic.name()).at("/mappings");
        assertThat(mapping.at("/_meta/owner/team").asText()).isEqualTo("search");
        assertThat(mapping.at("/_meta/owner/weight").asDouble()).isEqualTo(1.5);
        assertThat(mapping.at("/properties/name/type").asText()).isEqualTo("keyword");
    }

    @Test
    void versionsOfAnotherSourceAreRefusedUnlessTheChangeIsAccepted() {
        try (SinkTaskHarness task = start(Map.of("version.from", "offset"))) {
            task.write(topic.product("p1", 1));
        }
        assertThat(problems(Map.of()).get("version.from"))
                .singleElement()
                .asString()
                .contains(topic.name(), "'offset'", "'header.version'", "behavior.on.version.source.change");
        Map<String, String> named = Map.of("index.name.format", "${header.index}");
        try (SinkTaskHarness task = start(named)) {
            task.awaitFailureAt(bound(topic.product("p1", 7)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.versionOf(topic.name(), "p1")).isZero();
        try (SinkTaskHarness task = start(Map.of("behavior.on.version.source.change", "accept"))) {
            task.write(topic.product("p1", 7));
        }
        assertThat(mark(topic.name())).isEqualTo("header.version");
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(7);
        assertThat(problems(Map.of())).isEmpty();
        assertThat(problems(Map.of("version.from", "", "external.version.header", "version")))
                .isEmpty();
    }

    @Test
    void rejectsOtherDocumentIdUntilConfirmed() {
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 1));
        }
        Map<String, String> edit = new HashMap<>(Map.of("document.id.from", "topic,key"));
        String line = "\nprevious.document.id.from=key";
        assertThat(problems(edit).get("previous.document.id.from"))
                .singleElement()
                .asString()
                .endsWith(line);
        try (SinkTaskHarness task = start(edit)) {
            assertThat(task.awaitFailureAt(topic.product("p1", 2))).hasMessageContaining(line);
        }
        assertThat(server.count(topic.name())).isOne();

        edit.put("previous.document.id.from", "key");
        try (SinkTaskHarness task = start(edit)) {
            task.write(topic.product("p1", 2));
        }
        assertThat(problems(Map.of("document.id.from", "topic,key"))).isEmpty();
        assertThat(problems(Map.of("name", "further"))).isEmpty();
        assertThat(problems(Map.of("name", "renamed", "previous.name", "products")))
                .containsOnlyKeys("previous.document.id.from");
    }

    @Test
    void anAliasOfTwoIndicesIsRefusedEvenIfARecordNamesIt() {
        String alias = topic.name();
        server.ask("PUT", "/" + alias + "-1", "{\"aliases\":{\"" + alias + "\":{\"is_write_index\":true}}}");
        assertThat(problems(Map.of())).isEmpty();
        server.ask("PUT", "/" + alias + "-2", "{\"aliases\":{\"" + alias + "\":{}}}");
        assertThat(problems(Map.of()).get("index.name.format").toString()).contains("alias of 2 indices");
        try (SinkTaskHarness task = start(Map.of("index.name.format", "${header.index}"))) {
            assertThat(task.awaitFailureAt(bound(topic.product("p1", 7)))).hasMessageContaining("alias of 2 indices");
        }
        assertThat(server.count(alias)).isZero();
    }

    @Test
    void refusesRolledOverAlias() {
        String alias = topic.name();
        server.ask("PUT", "/" + alias + "-000001", "{\"aliases\":{\"" + alias + "\":{\"is_write_index\":true}}}");
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 7));
        }
        assertThat(server.ask("POST", "/" + alias + "/_rollover", "")
                        .path("rolled_over")
                        .asBoolean())
                .isTrue();
        assertThat(problems(Map.of()).get("index.name.format").toString()).contains("alias of 2 indices");
        try (SinkTaskHarness task = start(Map.of())) {
            assertThat(task.awaitFailureAt(topic.product("p1", 6))).hasMessageContaining("alias of 2 indices");
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(alias + "-000002")).isZero();
    }

    @Test
    void twoTasksThatWriteToANewIndexAtOnceCreateItOnceAndLoseNothing() {
        Map<String, String> many = Map.of("batch.size", "1", "max.in.flight.requests", "8", "linger.ms", "0");
        SinkRecords other = SinkRecords.newTopic();
        String index = topic.name();
        List<SinkTaskHarness> tasks = List.of(start(many), start(with(many, "index.name.format", index)));
        try {
            List<SinkRecords> topics = List.of(topic, other);
            for (int task = 0; task < tasks.size(); task++) {
                int number = task;
                SinkRecords from = topics.get(task);
                tasks.get(task)
                        .put(IntStream.range(0, 40)
                                .mapToObj(i -> from.product("p" + number + "-" + i, 1))
                                .toList());
            }
            tasks.forEach(SinkTaskHarness::awaitOutcomes);
            assertThat(tasks).allSatisfy(task -> {
                assertThat(task.deadLetters()).isEmpty();
                assertThat(task.count(Outcome.APPLIED)).isEqualTo(40);
            });
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        assertThat(server.count(index)).isEqualTo(80);
        assertThat(mark(index)).isEqualTo("header.version");
        assertThat(index(index).at("/settings/index/gc_deletes").asText()).isEqualTo("3600000ms");
    }

    @Test
    void eventsAreWrittenOnceInEachIndexOfAnAliasThatRollsOver() {
        server.ask(
                "PUT",
                "/" + topic.name() + "-000001",
                "{\"aliases\":{\"" + topic.name() + "\":{\"is_write_index\":true}}}");
        assertWrittenOnceUntilARollover(topic.name(), WRITE_ONCE);
    }

    void assertWrittenOnceUntilARollover(String name, Map<String, String> config) {
        assertThatThrownBy(() -> {
                    try (SinkTaskHarness task = start(with(config, "accept.risks", ""))) {
                        throw task.awaitFailureAt(SinkRecords.timestamped(1_000, topic.product("e0", 1)));
                    }
                })
                .hasMessageContainingAll("gets a second document", "rollover-duplicates");
        List<SinkRecord> events = Stream.of("e1", "e2", "e3")
                .map(id -> SinkRecords.timestamped(1_000, topic.product(id, 1)))
                .toList();
        try (SinkTaskHarness task = start(config)) {
            task.write(events.get(0)).write(events.get(0));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        String next = server.ask("POST", "/" + name + "/_rollover", "")
                .required("new_index")
                .asText();
        assertThat(problems(config)).isEmpty();
        try (SinkTaskHarness task = start(config)) {
            server.syncsItsLog(next, false);
            task.write(events.subList(1, 3));
            server.syncsItsLog(next, true);
            task.write(events.subList(1, 3));
            assertThat(server.hasItsLogOnDisk(next))
                    .as("a duplicate is on disk")
                    .isTrue();
            assertThat(server.count(name)).isEqualTo(3);
            task.write(events);
            assertThat(server.count(name))
                    .as("with the event from before the rollover")
                    .isEqualTo(4);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void checksAndAppliesPipelineAndRouting() {
        assertThat(problems(Map.of("pipeline", topic.name()))).containsOnlyKeys("pipeline");
        server.ask("PUT", "/_ingest/pipeline/" + topic.name(), "{\"processors\":[]}");
        Map<String, String> both = Map.of("pipeline", topic.name(), "routing.from", "header.index");
        assertThat(problems(both)).isEmpty();
        try (SinkTaskHarness task = start(both)) {
            task.write(bound(topic.product("p1", 3)), bound(topic.product("p2", 3)));
            task.write(bound(topic.tombstone("p2", 4L)));
            assertThat(task.deadLetters()).isEmpty();
        }
        JsonNode routed = server.ask("GET", "/" + topic.name() + "/_doc/p1?routing=" + topic.name(), "");
        assertThat(routed.path("_routing").asText()).isEqualTo(topic.name());
        assertThat(server.count(topic.name())).isEqualTo(1);
    }

    @Test
    void aProbeIsAcceptedAndChangesNothing() throws InterruptedException {
        try (BulkProbeSender controls = new BulkProbeSender(server)) {
            controls.toAnIndexThatDoesNotExist();
            controls.toAnIndexAndToItsAlias();
            controls.throughAPipeline();
        }
    }

    @Test
    void aDocumentWithAnAcknowledgedConflictIsOnDisk() {
        server.ask("PUT", "/" + topic.name(), "{\"settings\":{\"index.translog.sync_interval\":\"1h\"}}");
        List<SinkRecord> records = List.of(topic.product("p1", 1), topic.product("p2", 2), topic.tombstone("p3", 3L));
        server.syncsItsLog(topic.name(), false);
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(records);
        }
        server.syncsItsLog(topic.name(), true);
        assertThat(server.hasItsLogOnDisk(topic.name())).isFalse();
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(records);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(3);
        }
        assertThat(server.hasItsLogOnDisk(topic.name())).isTrue();
        assertThat(server.count(topic.name())).isEqualTo(2);
    }

    private SinkRecord bound(SinkRecord record) {
        record.headers().addString("index", topic.name());
        return record;
    }

    static Map<String, String> with(Map<String, String> config, String key, String value) {
        Map<String, String> changed = new HashMap<>(config);
        changed.put(key, value);
        return changed;
    }

    @Test
    void startsWhileClusterIsReadOnly() {
        String setting = "{\"persistent\":{\"cluster.blocks.read_only\":VALUE}}";
        server.ask("PUT", "/_cluster/settings", setting.replace("VALUE", "true"))
                .required("acknowledged");
        try (SinkTaskHarness task = start(Map.of("index.create", "false"))) {
            try {
                task.put(topic.product("p1", 7)).awaitWaiting();
            } finally {
                server.ask("PUT", "/_cluster/settings", setting.replace("VALUE", "null"));
            }
            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    @Test
    void validatesWhileIndexIsBlocked() {
        server.ask("PUT", "/" + topic.name(), "").required("acknowledged");
        server.ask("PUT", "/" + topic.name() + "/_settings", "{\"index.blocks.metadata\":true}")
                .required("acknowledged");
        try {
            assertThat(problems(Map.of())).isEmpty();
        } finally {
            server.ask("PUT", "/" + topic.name() + "/_settings", "{\"index.blocks.metadata\":false}");
        }
    }

    SinkTaskHarness start(Map<String, String> changes) {
        return TestConfigs.start(server.url(), changes);
    }

    private JsonNode index(String name) {
        return server.ask("GET", "/" + name, "").path(name);
    }

    private String mark(String index) {
        return index(index).at("/mappings/_meta/effectively-once/version.from").asText();
    }

    Map<String, List<String>> problems(Map<String, String> changes) {
        return Validation.problems(server.url(), topic.name(), changes);
    }
}
