package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordConverter.Conversion;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.RecordConverter.Filtered;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.Unions;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentConverterTest {
    @Test
    void aRecordBecomesTheTwoLinesOfTheBulkApi() {
        assertThat(lines(read(Map.of(), "p\"1", Map.of("name", "Pan")))).isEqualTo("""
                        {"index":{"_index":"products","_id":"p\\"1","version":7,"version_type":"external"}}
                        {"name":"Pan"}
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "index.name.format=all-${timestamp.yyyy?}",
        "index.name.format=all${value.tenant?}",
        "transforms=day;transforms.day.type=org.apache.kafka.connect.transforms.TimestampRouter"
    })
    void failsAtDeleteThatMayGoToAnotherIndex(String options) {
        Map<String, String> changes = new HashMap<>(Map.of("behavior.on.null.values", "delete"));
        Stream.of(options.split(";"))
                .map(option -> option.split("="))
                .forEach(option -> changes.put(option[0], option[1]));

        assertThat(lines(read(changes, "p1", Map.of("tenant", "a")))).startsWith("{\"index\"");
        assertThatThrownBy(() -> read(changes, "p1", null))
                .hasMessageContainingAll("a different table or index", "misdirected-deletes");
        changes.put("accept.risks", "misdirected-deletes");
        assertThat(lines(read(changes, "p1", null))).startsWith("{\"delete\"");
    }

    @Test
    void aTombstoneBecomesOneLine() {
        Map<String, String> changes =
                Map.of("behavior.on.null.values", "DELETE", "version.type", "external_gte", "index.name.format", "all");
        assertThat(lines(read(changes, "p1", null))).isEqualTo("""
                        {"delete":{"_index":"all","_id":"p1","version":7,"version_type":"external_gte"}}
                        """);
    }

    @Test
    void nullValuesAreFilteredOrStopTheTaskAsConfigured() {
        assertThat(read(Map.of("behavior.on.null.values", "ignore"), null, null))
                .isInstanceOf(Filtered.class);
        assertThatThrownBy(() -> read(Map.of(), "p1", null))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContaining("behavior.on.null.values");
    }

    @Test
    void aDeleteConditionAppliesEvenIfNullValuesAreIgnored() {
        Map<String, String> condition = Map.of("delete.when.from", "key", "delete.when.in", "p1");
        assertThat(lines(read(condition, "p1", null))).startsWith("{\"delete\"");
        assertThat(lines(read(with(condition, "behavior.on.null.values", "ignore"), "p1", null)))
                .startsWith("{\"delete\"");
    }

    @Test
    void stopsAtTruncateUntilItIsListed() {
        Schema envelope = SchemaBuilder.struct()
                .name("shop.products.Envelope")
                .field("op", Schema.STRING_SCHEMA)
                .build();
        SinkRecord truncate =
                new SinkRecord("products", 0, null, null, envelope, new Struct(envelope).put("op", "t"), 3);
        Map<String, String> props =
                new HashMap<>(Map.of("connection.url", "http://localhost", "version.from", "offset"));

        assertThatThrownBy(() -> new DocumentConverter(new ElasticsearchSinkConfig(props), TestConfigs.INDICES)
                        .convert(truncate))
                .hasMessageContaining("add products:0:3:0 to truncates.followed");
        props.put("truncates.ignored", "products:0:3:0");
        assertThat(new DocumentConverter(new ElasticsearchSinkConfig(props), TestConfigs.INDICES).convert(truncate))
                .isInstanceOf(Filtered.class);
    }

    @Test
    void unflattenedChangeEventsCauseAWarning() {
        Schema envelope = SchemaBuilder.struct()
                .name("shop.public.articles.Envelope")
                .field("op", Schema.STRING_SCHEMA)
                .build();
        SinkRecord event = new SinkRecord("a", 0, null, "k", envelope, new Struct(envelope).put("op", "c"), 0);
        Map<String, String> config = Map.of("connection.url", "http://127.0.0.1:1", "version.from", "offset");
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES);
        try (LogCapture log = new LogCapture()) {
            converter.convert(event);
            assertThat(log.text()).contains("ExtractNewRecordState");
        }
    }

    @Test
    void aTombstoneWithoutAKeyIsFiltered() {
        assertThat(read(Map.of("behavior.on.null.values", "delete"), null, null))
                .isInstanceOf(Filtered.class);
        Map<String, String> elsewhere = Map.of("behavior.on.null.values", "delete", "document.id.from", "topic");
        assertThat(lines(read(elsewhere, null, null))).startsWith("{\"delete\"");
    }

    @Test
    void twoTopicsShareAnIndexUntilTheyShareADocument() {
        Map<String, String> config = Map.of(
                "connection.url",
                "http://127.0.0.1:1",
                "version.from",
                "offset",
                "index.name.format",
                "${header.index}");
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES);
        assertThat(converter.convert(of("a", "all"))).isInstanceOf(Converted.class);
        assertThat(converter.convert(of("b", "other"))).isInstanceOf(Converted.class);
        assertThat(converter.convert(SinkRecords.keyed("another", of("b", "all"))))
                .isInstanceOf(Converted.class);
        assertThatThrownBy(() -> converter.convert(of("b", "all")))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContaining("'a' and 'b'");
    }

    private static SinkRecord of(String topic, String index) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("index", index);
        return new SinkRecord(topic, 0, null, "k", null, Map.of(), 0, null, null, headers);
    }

    @Test
    void theDeleteConditionComparesTheTextOfTypedValues() {
        Map<String, String> gone = Map.of("delete.when.from", "value.gone", "delete.when.in", "true,yes");
        assertThat(lines(read(gone, "p1", Map.of("gone", true)))).startsWith("{\"delete\"");
        assertThat(lines(read(gone, "p1", Map.of("gone", "yes")))).startsWith("{\"delete\"");
        assertThat(lines(read(gone, "p1", Map.of("gone", false)))).startsWith("{\"index\"");
        assertThat(lines(read(with(gone, "accept.risks", "untyped-records"), "p1", Map.of("other", true))))
                .startsWith("{\"index\"");
    }

    @Test
    void failsForAnotherSpellingOfTheTypeOfDeletes() {
        Map<String, String> misspelt = Map.of("delete.when.from", "value.type", "delete.when.in", "REMOVED");

        assertThatThrownBy(() -> read(misspelt, "p1", Map.of("type", "Removed")))
                .hasMessageContainingAll("delete.when.in lists 'REMOVED'", "the type 'Removed'");
    }

    @Test
    void anIdConvertedByTheHeaderConverterIsRefused() {
        assertThatThrownBy(() -> read(Map.of("document.id.from", "header.version"), "p1", Map.of()))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("StringConverter");
    }

    @Test
    void anIdWithHalfASurrogatePairIsRefused() {
        assertThatThrownBy(() -> read(Map.of(), "p\ud800", Map.of()))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("surrogate");
    }

    @Test
    void theLongestIdIs512Bytes() {
        assertThat(read(Map.of(), "ä".repeat(256), Map.of())).isInstanceOf(Converted.class);
        assertThatThrownBy(() -> read(Map.of(), "ä".repeat(257), Map.of()))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("514 bytes");
    }

    @Test
    void severalSelectorsAreJoinedWithoutMakingTwoIdsTheSame() {
        Map<String, String> both = Map.of("document.id.from", "value.a,value.b");
        assertThat(id(both, Map.of("a", "x", "b", 7))).isEqualTo("x|7");
        assertThat(id(both, Map.of("a", "x|y", "b", "z"))).isEqualTo("x\\|y|z");
        assertThat(id(both, Map.of("a", "x", "b", "y|z"))).isEqualTo("x|y\\|z");
        assertThat(id(both, Map.of("a", "x\\", "b", "z"))).isEqualTo("x\\\\|z");
        assertThatThrownBy(() -> read(both, "k", Map.of("a", "x")))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("value.b");
    }

    @Test
    void aKeyOfSeveralFieldsIsOneIdWithAndWithoutASchema() {
        Schema schema = SchemaBuilder.struct()
                .field("tenant", Schema.STRING_SCHEMA)
                .field("id", Schema.INT32_SCHEMA)
                .build();
        Struct key = new Struct(schema).put("tenant", "a|b").put("id", 7);
        assertThat(lines(read(Map.of(), key, Map.of()))).contains("\"_id\":\"7|a\\\\|b\"");
        assertThat(lines(read(Map.of(), Map.of("tenant", "a|b", "id", 7L), Map.of())))
                .contains("\"_id\":\"7|a\\\\|b\"");
        assertThat(lines(read(Map.of(), Map.of("id", 7L), Map.of()))).contains("\"_id\":\"7\"");
        assertThatThrownBy(() -> read(Map.of(), Map.of(), Map.of())).isInstanceOf(RecordException.class);
    }

    @Test
    void derivesStableIdFromPrimaryKey() {
        assertThat(idOf(Decimal.schema(0), new BigDecimal("12345678901234567890")))
                .isEqualTo("12345678901234567890");
        assertThat(idOf(Decimal.schema(2), new BigDecimal("100.00"))).isEqualTo("100");
        assertThat(idOf(Decimal.schema(3), new BigDecimal("12.500"))).isEqualTo("12.5");
        assertThat(idOf(Decimal.schema(0), new BigDecimal("-12"))).isEqualTo("-12");
        assertThat(idOf(Decimal.schema(2), new BigDecimal("-1.20"))).isEqualTo("-1.2");
        assertThat(idOf(Schema.INT32_SCHEMA, -12)).isEqualTo("-12");
        assertThat(idOf(Schema.BOOLEAN_SCHEMA, true)).isEqualTo("true");
        assertThat(idOf(Timestamp.SCHEMA, Date.from(Instant.ofEpochSecond(1_709_200_800))))
                .isEqualTo("1709200800000");
        Schema free = SchemaBuilder.struct()
                .name("io.debezium.data.VariableScaleDecimal")
                .field("scale", Schema.INT32_SCHEMA)
                .field("value", Schema.BYTES_SCHEMA)
                .build();
        assertThat(idOf(free, new Struct(free).put("scale", 1).put("value", new byte[] {15})))
                .isEqualTo("1.5");
        assertThatThrownBy(() -> idOf(Decimal.schema(-999_999_999), new BigDecimal("1E+999999999")))
                .isInstanceOf(RecordException.class);
    }

    /** The id of a row with this column as the primary key. It is the same if the column itself is selected. */
    private static String idOf(Schema column, Object value) {
        Schema schema = SchemaBuilder.struct().field("id", column).build();
        Struct key = new Struct(schema).put("id", value);
        String id = ((Converted<BulkOperation>) read(Map.of(), key, Map.of()))
                .event()
                .key()
                .id();
        assertThat(((Converted<BulkOperation>) read(Map.of("document.id.from", "key.id"), key, Map.of()))
                        .event()
                        .key()
                        .id())
                .isEqualTo(id);
        return id;
    }

    @Test
    void anIgnoredKeyGivesConfluentsIds() {
        assertThat(id(Map.of("key.ignore", "true"), Map.of())).isEqualTo("Products+0+0");
    }

    @Test
    void topicsRenamedToOneNameDontShareTheirDocuments() {
        Map<String, String> config =
                Map.of("connection.url", "http://127.0.0.1:1", "version.from", "header.version", "key.ignore", "true");
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES);
        for (int times = 0; times < 2; times++) {
            assertThat(converter.convert(renamed("a"))).isInstanceOf(Converted.class);
        }
        assertThatThrownBy(() -> converter.convert(renamed("b")))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContaining("records of a-0 and b-0 have the same IDs");
    }

    private static SinkRecord renamed(String topic) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("version", "1");
        SinkRecord record = new SinkRecord(topic, 0, null, "k", null, Map.of(), 0, null, null, headers);
        return record.newRecord("all", 0, null, record.key(), null, record.value(), null, headers);
    }

    @Test
    void theActionHasRoutingAndPipelineAndADeleteHasNoPipeline() {
        Map<String, String> changes =
                Map.of("routing.from", "key", "pipeline", "enrich", "behavior.on.null.values", "delete");
        assertThat(lines(read(changes, "p1", Map.of())))
                .contains("\"version_type\":\"external\",\"routing\":\"p1\",\"pipeline\":\"enrich\"}}");
        assertThat(lines(read(changes, "p1", null))).endsWith("\"external_gte\",\"routing\":\"p1\"}}\n");
        assertThatThrownBy(() -> read(Map.of("routing.from", "value.shop"), "p1", Map.of()))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("routing.from");
    }

    @Test
    void theSameIdWithAnotherRoutingIsAnotherDocument() {
        Map<String, String> byShop = Map.of("document.id.from", "value.id", "routing.from", "value.shop");
        assertThat(document(byShop, Map.of("id", "1", "shop", "a")))
                .isEqualTo(document(byShop, Map.of("id", "1", "shop", "a")))
                .isNotEqualTo(document(byShop, Map.of("id", "1", "shop", "b")));
    }

    @Test
    void aSoftDeleteHasARoutingValueAndNoPipeline() {
        Map<String, String> soft = Map.of(
                "routing.from", "key",
                "pipeline", "enrich",
                "behavior.on.null.values", "delete",
                "delete.mode", "soft");
        assertThat(lines(read(soft, "p1", null)))
                .startsWith("{\"index\"")
                .endsWith("\"external_gte\",\"routing\":\"p1\"}}\n{\"deleted\":true}\n");
    }

    private static Map<String, String> with(Map<String, String> config, String key, String value) {
        Map<String, String> changed = new HashMap<>(config);
        changed.put(key, value);
        return changed;
    }

    private static Object document(Map<String, String> changes, Object value) {
        return ((Converted<BulkOperation>) read(changes, "k", value)).event().key();
    }

    private static String id(Map<String, String> changes, Object value) {
        return ((Converted<BulkOperation>) read(changes, "k", value))
                .event()
                .key()
                .id();
    }

    @Test
    void refusesTimestampOfAQueueForDataStream() {
        assertThatThrownBy(() -> withTimestamp(restamped("name"))).hasMessageContainingAll("@timestamp", "reapply");
        assertThat(withTimestamp(restamped("at"))).contains("\"@timestamp\":\"2026-11-30\"");
        assertThat(withTimestamp(restamped("@timestamp"))).contains("\"@timestamp\":\"2026-11-30\"");
    }

    private static String withTimestamp(SinkRecord record) {
        Map<String, String> config =
                Map.of("connection.url", "http://127.0.0.1:1", "write.method", "create", "document.id.from", "key");
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES);
        BulkOperation operation = ((Converted<BulkOperation>) converter.convert(record)).event();
        return new TimestampField(List.of("at")).addTo(operation, record).document();
    }

    private static SinkRecord restamped(String field) {
        return new RestampedRecord(
                new SinkRecord("products", 0, null, "p1", null, Map.of(field, "2026-11-30"), 0, 17L, null));
    }

    private static Conversion<BulkOperation> read(Map<String, String> changes, Object key, Object value) {
        Map<String, String> config =
                new HashMap<>(Map.of("connection.url", "http://127.0.0.1:1", "version.from", "header.version"));
        config.putAll(changes);
        ConnectHeaders headers = new ConnectHeaders();
        headers.addLong("version", 7);
        SinkRecord record = new SinkRecord("Products", 0, null, key, null, value, 0, null, null, headers);
        return new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES).convert(record);
    }

    private static String lines(Conversion<BulkOperation> reading) {
        BulkOperation operation = ((Converted<BulkOperation>) reading).event();
        byte[] lines = new byte[operation.bytes()];
        operation.copyTo(lines, 0);
        return new String(lines, StandardCharsets.UTF_8);
    }

    @Test
    void refusesBinaryKeyOnlyAsId() {
        String key = SinkRecords.longAsText(128);
        assertThatThrownBy(() -> read(Map.of(), key, Map.of())).hasMessageContaining("LongConverter");
        assertThat(lines(read(Map.of("document.id.from", "value.sku"), key, Map.of("sku", "pan"))))
                .contains("\"_id\":\"pan\"");
        assertThat(read(Map.of(), Map.of("id", "M\uFFFDller"), Map.of())).isInstanceOf(Converted.class);
    }

    @Test
    void refusesBytesAsTypeOfDelete() {
        Map<String, String> condition = Map.of("delete.when.from", "value.type", "delete.when.in", "D");
        assertThatThrownBy(() -> read(condition, "p1", Map.of("type", new byte[] {'D'})))
                .hasMessageContaining("value.type is of type byte[]");
    }

    @Test
    void routesByDamagedKey() {
        Map<String, String> options = Map.of("document.id.from", "value.sku", "routing.from", "key");

        assertThat(lines(read(options, "M\uFFFDller", Map.of("sku", "pan")))).contains("M\uFFFDller");
    }

    @Test
    void refusesToRouteByHeaderThatHasLostBytes() {
        Map<String, String> config = Map.of(
                "connection.url", "http://127.0.0.1:1", "version.from", "value.v", "routing.from", "header.shop");
        byte[] uuid = HexFormat.of().parseHex("3f9a7be2c4d14e8fa5b63c7d9e2f8a41");
        SinkRecord record = SinkRecords.topic("products")
                .key("p1")
                .header("shop", new String(uuid, StandardCharsets.UTF_8))
                .value(Map.of("v", 1));
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(config), TestConfigs.INDICES);

        assertThatThrownBy(() -> converter.convert(record)).hasMessageContaining("ByteArrayConverter");
    }

    @Test
    void readsIdAndVersionFromUnions() {
        assertThat(lines(read(
                        Map.of("version.from", "value.v"),
                        Unions.textOrNumber("A-7"),
                        Map.of("v", Unions.textOrNumber(3L)))))
                .contains("\"_id\":\"A-7\"", "\"version\":3");
    }

    @ParameterizedTest
    @CsvSource({
        "index.name.format, posts-%{region}, write ${value.region}",
        "topic.index.map, posts:posts-${value.region}, write them in index.name.format",
        "topic.index.map, posts:posts-{region}, write them in index.name.format"
    })
    void refusesMistakenNames(String option, String text, String advice) {
        Map<String, String> props =
                new HashMap<>(Map.of("connection.url", "http://localhost", "version.from", "header.version"));
        props.put(option, text);

        assertThatThrownBy(() -> new ElasticsearchSinkConfig(props))
                .hasMessageContainingAll(advice, "add literal-placeholders to accept.risks");
        props.put("accept.risks", "literal-placeholders");
        assertThat(LogCapture.during(() ->
                        ElasticsearchSinkOptions.INSTANCE.logWarnings(ElasticsearchSinkOptions.INSTANCE.parse(props))))
                .doesNotContain("WARN");
    }

    @Test
    void failsIfVersionMayMeanTimestampField() {
        Map<String, String> props =
                new HashMap<>(Map.of("connection.url", "http://localhost", "version.from", "timestamp"));
        SinkRecord post = SinkRecords.timestamped(7, SinkRecords.newTopic().product("a", 1, Map.of("timestamp", 5)));
        Runnable convert =
                () -> new DocumentConverter(new ElasticsearchSinkConfig(props), TestConfigs.INDICES).convert(post);

        assertThatThrownBy(convert::run).hasMessageContainingAll("version.from=value.timestamp", "shadowed-fields");

        props.put("accept.risks", "shadowed-fields");
        convert.run();
    }

    @Test
    void stopsAtShadowedField() {
        SinkRecord post = SinkRecords.topic("posts").product("a", 1, Map.of("topic", "cars"));

        assertThatThrownBy(() -> convertWith("index.name.format", "all-${topic}", post))
                .hasMessageContaining("write ${value.topic}");
        assertThat(convertWith("index.name.format", "all-${kafkaRecord.topic}", post)
                        .key()
                        .index())
                .isEqualTo("all-posts");
    }

    @Test
    void readsTypeOfDeletesFromDefaultHeader() {
        SinkRecord untyped =
                SinkRecords.topic("posts").key("a").header("version", "1").value(Map.of());
        assertThatThrownBy(() -> convertWith("delete.when.in", "Deleted", untyped))
                .hasMessageContaining("no type at header.eventType");

        untyped.headers().addString("eventType", "Deleted");

        assertThat(convertWith("delete.when.in", "Deleted", untyped).removes()).isTrue();
    }

    @Test
    void stopsAtFieldThatMayHaveBeenNull() {
        Schema schema = SchemaBuilder.struct()
                .field("stock", SchemaBuilder.int32().optional().defaultValue(7).build());
        SinkRecord record = new SinkRecord("posts", 0, null, "a", schema, new Struct(schema).put("stock", 7), 0);

        assertThatThrownBy(() -> convertWith("version.from", "offset", record))
                .hasMessageContaining("'stock' equals its schema's default");
    }

    private static BulkOperation convertWith(String option, String text, SinkRecord record) {
        Map<String, String> props =
                new HashMap<>(Map.of("connection.url", "http://localhost", "version.from", "header.version"));
        props.put(option, text);
        props.put("value.converter", "JsonConverter");
        DocumentConverter converter = new DocumentConverter(new ElasticsearchSinkConfig(props), TestConfigs.INDICES);
        return ((RecordConverter.Converted<BulkOperation>)
                        DefaultedRecord.markingFor(props, converter).convert(record))
                .event();
    }
}
