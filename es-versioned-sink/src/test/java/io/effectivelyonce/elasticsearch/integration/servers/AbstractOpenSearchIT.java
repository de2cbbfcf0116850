package io.effectivelyonce.elasticsearch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;

/** Data streams and reindexing. Elasticsearch has them in modules, which the servers of the tests lack. */
abstract class AbstractOpenSearchIT extends AbstractServerVersionIT {
    @Test
    void aDataStreamIsRefusedAndSoIsATemplateThatWouldCreateOne() {
        String template = "{\"index_patterns\":[\"" + topic.name() + "*\"],\"data_stream\":{},\"priority\":900}";
        assertThat(server.ask("PUT", "/_index_template/" + topic.name(), template)
                        .path("acknowledged")
                        .asBoolean())
                .isTrue();
        assertThat(problems(Map.of()).get("index.name.format").toString()).contains("creates data streams only");
        try (SinkTaskHarness task = start(Map.of())) {
            assertThat(task.awaitFailureAt(topic.product("p1", 7))).hasMessageContaining("data stream");
        }
        assertThat(server.ask("PUT", "/_data_stream/" + topic.name(), "")
                        .path("acknowledged")
                        .asBoolean())
                .isTrue();
        assertThat(problems(Map.of()).get("index.name.format").toString()).contains("is a data stream");
        try (SinkTaskHarness task = start(Map.of())) {
            assertThat(task.awaitFailureAt(topic.product("p1", 7))).hasMessageContaining("is a data stream");
        }
    }

    /** The attribute stands in for a zone, because every OpenSearch node has it. */
    @Test
    void storesDeletesWithThreeBalancedZones() {
        String zones = """
                {"persistent": {"cluster.routing.allocation.awareness": {"balance": true,
                  "attributes": "shard_indexing_pressure_enabled",
                  "force.shard_indexing_pressure_enabled.values": "true,second,third"}}}""";
        server.ask("DELETE", "/" + DeleteEntries.INDEX, "");
        server.ask("PUT", "/_cluster/settings", zones).required("acknowledged");
        try (SinkTaskHarness task = start(Map.of("index.settings", "{\"number_of_replicas\": 2}"))) {
            task.write(topic.product("p1", 1)).write(topic.tombstone("p1", 2L));

            assertThat(server.count(DeleteEntries.INDEX))
                    .as("the delete and the sentinel")
                    .isEqualTo(2);
        } finally {
            server.ask(
                    "PUT",
                    "/_cluster/settings",
                    "{\"persistent\": {\"cluster.routing.allocation.awareness.*\": null}}");
        }
    }

    @Test
    void aReindexWithExternalVersionsKeepsTheProtection() {
        try (SinkTaskHarness task = start(Map.of())) {
            task.write(topic.product("p1", 7));
        }
        server.ask("POST", "/" + topic.name() + "/_refresh", "");
        JsonNode copied = server.ask(
                "POST",
                "/_reindex?refresh=true",
                "{\"source\":{\"index\":\"" + topic.name() + "\"},\"dest\":{\"index\":\"" + topic.name()
                        + "-new\",\"version_type\":\"external\"}}");
        assertThat(copied.path("created").asInt()).isEqualTo(1);
        try (SinkTaskHarness task = start(Map.of("index.name.format", topic.name() + "-new"))) {
            task.write(topic.product("p1", 6));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(server.versionOf(topic.name() + "-new", "p1")).isEqualTo(7);
    }

    @Test
    void eventsAreWrittenOnceInEachIndexOfADataStream() {
        String name = "logs-shop-" + topic.name();
        createTemplate(name);
        assertWrittenOnceUntilARollover(
                name, with(with(WRITE_ONCE, "data.stream.type", "LOGS"), "data.stream.dataset", "shop"));
    }

    @Test
    void writesFirstEventOfEachId() {
        createTemplate(topic.name());

        writeTwoEvents("p1", WRITE_ONCE);
        assertThat(server.count(topic.name())).isEqualTo(1);

        writeTwoEvents(
                "p2", with(with(WRITE_ONCE, "document.id.from", "key,value.name"), "previous.document.id.from", "key"));
        assertThat(server.count(topic.name())).isEqualTo(3);
    }

    private void writeTwoEvents(String key, Map<String, String> config) {
        try (SinkTaskHarness task = start(config)) {
            task.write(topic.product(key, 1)).write(topic.product(key, 2));
        }
    }

    @Test
    void aDocumentForADataStreamKeepsItsTimestampOrGetsOne() {
        createTemplate(topic.name());
        Schema schema = SchemaBuilder.struct().field("at", Timestamp.SCHEMA).build();
        Map<String, String> config =
                with(with(WRITE_ONCE, "key.ignore", "true"), "data.stream.timestamp.field", "missing,at");
        config.remove("document.id.from");
        try (SinkTaskHarness task = start(config)) {
            task.write(Stream.of(
                            Map.of("@timestamp", 1_000_000, "at", 9),
                            new Struct(schema).put("at", Date.from(Instant.ofEpochMilli(2_000_000))),
                            "{\"at\": 3000000}",
                            " { }")
                    .map(value -> SinkRecords.timestamped(4_000_000, topic.value(value)))
                    .toList());
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(topic.name())).isEqualTo(4);
        assertThat(server.ask("GET", "/" + topic.name() + "/_search?sort=@timestamp", "")
                        .findValues("sort"))
                .extracting(sort -> sort.get(0).asInt())
                .containsExactly(1_000_000, 2_000_000, 3_000_000, 4_000_000);
    }

    @Test
    void mapsFieldsAfterDataStreamRollover() throws InterruptedException {
        createTemplate(topic.name());
        new Prices(server, topic.name()).assertMappedAfterRollover();
    }

    private void createTemplate(String name) {
        server.ask("PUT", "/_index_template/" + name, "{\"index_patterns\":[\"" + name + "\"],\"data_stream\":{}}")
                .required("acknowledged");
    }
}
