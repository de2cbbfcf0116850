package io.effectivelyonce.elasticsearch.integration.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An index that follows a table, with the records of Debezium and ExtractNewRecordState. */
class TableChangesIT {
    private static final Map<String, String> CONFIG = Map.of(
            "version.from", "offset", "index.name.format", "${topic.table}", "behavior.on.null.values", "delete");
    private static final Schema KEY =
            SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();
    private static final Schema ROW = row().build();

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords table = SinkRecords.newTopic();

    private static SchemaBuilder row() {
        SchemaBuilder row =
                SchemaBuilder.struct().name("shop.public.articles.Value").field("title", Schema.STRING_SCHEMA);
        List.of("time.Date", "time.MicroTimestamp", "time.MicroTime", "time.MicroDuration")
                .forEach(type -> row.field(
                        type.replace("time.", ""),
                        SchemaBuilder.int64()
                                .name("io.debezium." + type)
                                .optional()
                                .build()));
        List.of("data.Json", "data.Uuid", "data.Enum", "time.ZonedTimestamp")
                .forEach(type -> row.field(
                        type.replaceAll("data.|time.", ""),
                        SchemaBuilder.string()
                                .name("io.debezium." + type)
                                .optional()
                                .build()));
        return row.field(
                "place",
                SchemaBuilder.struct()
                        .name("io.debezium.data.geometry.Geography")
                        .optional()
                        .field("wkb", Schema.BYTES_SCHEMA)
                        .build());
    }

    @Test
    void valuesFitTheFieldsThatAreDerivedForThem() {
        Struct first = new Struct(ROW)
                .put("title", "a")
                .put("Date", 7441L)
                .put("MicroTimestamp", 1_709_208_000_500_001L)
                .put("MicroTime", 36_000_000_000L)
                .put("MicroDuration", 3_600_000_000L)
                .put("Json", "{\"size\": {\"w\": 1}}")
                .put("Uuid", "0e37df36-f698-11e6-8dd4-cb9ced3df976")
                .put("Enum", "new")
                .put("ZonedTimestamp", "2024-02-29T12:00:00.123456Z");
        first.put("place", new Struct(ROW.field("place").schema()).put("wkb", new byte[] {
                    0, 0, 0, 0, 1, 0x40, 0x2a, 0, 0, 0, 0, 0, 0, 0x40, 0x4a, 0, 0, 0, 0, 0, 0
                }));
        Struct endless = new Struct(ROW)
                .put("title", "infinity")
                .put("Date", -2_147_472_692L)
                .put("MicroTimestamp", 9_223_372_036_825_200_000L)
                .put("ZonedTimestamp", "+292278994-08-16T23:00:00Z");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), CONFIG)) {
            task.write(change(0, 1, first), change(1, 2, endless));
            assertThat(task.deadLetters()).isEmpty();
        }
        JsonNode fields =
                server.ask("GET", "/" + table.name() + "/_mapping", "").at("/" + table.name() + "/mappings/properties");
        assertThat(types(fields))
                .isEqualTo(Map.of(
                        "title", "text",
                        "Date", "date",
                        "MicroTimestamp", "date",
                        "MicroTime", "keyword",
                        "MicroDuration", "keyword",
                        "Json", "object",
                        "Uuid", "keyword",
                        "Enum", "keyword",
                        "ZonedTimestamp", "date",
                        "place", "object"));
        assertThat(hits("Date:[1990-05-17 TO 1990-05-17]")).isEqualTo(1);
        assertThat(hits("MicroTimestamp:[2024-02-29T12:00 TO 2024-02-29T12:01]"))
                .isEqualTo(1);
        assertThat(hits("Json.size.w:1")).isEqualTo(1);
        assertThat(hits("ZonedTimestamp:>2100")).isEqualTo(1);
    }

    @Test
    void fieldsThatATemplateLeavesOutKeepTheKeywordOfDynamicMapping() {
        server.ask("PUT", "/_index_template/" + table.name(), """
                {"index_patterns": ["%s"], "template": {"mappings": {"properties": {"title": {"type": "text"}}}}}""".formatted(table.name()));
        try (SinkTaskHarness task = TestConfigs.start(server.url(), CONFIG)) {
            task.write(change(0, 1, new Struct(ROW).put("title", "lamp").put("Enum", "new")));
        }
        assertThat(hits("Enum.keyword:new")).isEqualTo(1);
    }

    @Test
    void theIndexEndsLikeTheTableWhateverIsReplayedOrLate() {
        Struct first = new Struct(ROW).put("title", "first").put("Date", 1L);
        Struct second = new Struct(ROW).put("title", "second").put("Date", 2L);
        Schema wider = row().field("stock", Schema.INT32_SCHEMA).build();
        Struct third = new Struct(wider).put("title", "third").put("stock", 3);
        // 1 changes while a snapshot still has its old state; 2 is deleted; 3 gets a new column
        List<SinkRecord> topic = List.of(
                change(0, 1, first),
                change(1, 2, first),
                change(2, 3, first),
                change(3, 2, null),
                change(4, 1, first),
                change(5, 3, first),
                change(6, 1, second),
                change(7, 3, third));
        try (SinkTaskHarness task = TestConfigs.start(server.url(), CONFIG)) {
            task.write(topic);
            task.write(topic.subList(2, 6));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(table.name())).isEqualTo(2);
        assertThat(server.document(table.name(), "1").at("/_source/title").asText())
                .isEqualTo("second");
        assertThat(server.document(table.name(), "3").at("/_source/stock").asInt())
                .isEqualTo(3);
    }

    @Test
    void anUpdateWithoutALargeValueIsRejectedAndTheDocumentKeepsIt() {
        Struct whole = new Struct(ROW).put("title", "draft").put("Json", "{\"text\":\"long\"}");
        Struct without = new Struct(ROW).put("title", "final").put("Json", "__debezium_unavailable_value");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), CONFIG)) {
            task.write(change(0, 1, whole), change(1, 1, without));
            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(dead -> assertThat(dead.reason()).contains("/Json", "REPLICA IDENTITY FULL"));
        }
        assertThat(server.document(table.name(), "1").at("/_source/Json/text").asText())
                .isEqualTo("long");
    }

    @Test
    void aLargeValueThatIsRedrivenAfterAnUpdateWithoutItIsNotStale() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), CONFIG)) {
            task.write(
                    change(0, 1, new Struct(ROW).put("title", "old")),
                    change(2, 1, new Struct(ROW).put("title", "__debezium_unavailable_value")));
            task.write(change(1, 1, new Struct(ROW).put("title", "new")));
        }
        assertThat(server.document(table.name(), "1").at("/_source/title").asText())
                .isEqualTo("new");
    }

    private static Map<String, String> types(JsonNode fields) {
        Map<String, String> types = new HashMap<>();
        fields.properties()
                .forEach(field ->
                        types.put(field.getKey(), field.getValue().path("type").asText("object")));
        return types;
    }

    private int hits(String query) {
        server.ask("POST", "/" + table.name() + "/_refresh", "");
        return server.ask(
                        "POST",
                        "/" + table.name() + "/_count",
                        "{\"query\":{\"query_string\":{\"query\":\"" + query + "\"}}}")
                .path("count")
                .asInt();
    }

    private SinkRecord change(long offset, int id, Struct row) {
        return new SinkRecord(
                "shop.public." + table.name(),
                0,
                KEY,
                new Struct(KEY).put("id", id),
                row == null ? null : row.schema(),
                row,
                offset);
    }
}
