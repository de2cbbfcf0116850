package io.effectivelyonce.elasticsearch.index;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.FakeClusterClient;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class IndexRegistryTest {
    private static final String MISSING = "{\"error\":{\"type\":\"index_not_found_exception\"},\"status\":404}";
    private static final String DONE = "{\"acknowledged\":true}";
    private static final Schema PRODUCT =
            SchemaBuilder.struct().field("stock", Schema.INT32_SCHEMA).build();

    private final FakeClusterClient server = new FakeClusterClient();
    private final IndexRegistry indices = registry(true);

    @Test
    void aReadyIndexIsNotCheckedAgainSoon() throws InterruptedException {
        server.then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit()).isEmpty();
        assertThat(admit()).isEmpty();
        assertThat(server.questions()).hasSize(1);
    }

    @Test
    void rereadsOnlyAliasesForSchemas() throws InterruptedException {
        String mapped = index("\"properties\":{\"stock\":{\"type\":\"long\"}},\"_meta\":" + mark("header.version"));
        server.then(200, mapped).then(200, mapped).then(200, mapped).then(200, mapped);
        indices.ensureReady("products", List.of(PRODUCT));
        indices.ensureReady("schemaless-alias", List.of());

        await().pollInSameThread().until(() -> {
            indices.ensureReady("alias", List.of(PRODUCT));
            return server.questions().size() == 4;
        });
        indices.ensureReady("products", List.of(PRODUCT));
        indices.ensureReady("schemaless-alias", List.of());

        assertThat(server.questions())
                .containsExactly("GET /products ", "GET /schemaless-alias ", "GET /alias ", "GET /alias ");
    }

    @Test
    void rereadsManyIndicesLessOften() throws InterruptedException {
        String mapped = "{\"mappings\":{\"properties\":{\"stock\":{\"type\":\"long\"}}}}";
        String many = IntStream.range(0, 3_000)
                .mapToObj(number -> "\"logs-" + number + "\":" + mapped)
                .collect(Collectors.joining(",", "{", "}"));
        String one = "{\"logs\":" + mapped + "}";
        server.then(200, many).then(200, one).then(200, one).then(200, many);
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(Map.of(
                "connection.url",
                "http://127.0.0.1:1",
                "write.method",
                "create",
                "document.id.from",
                "key",
                "accept.risks",
                "rollover-duplicates"));
        IndexRegistry logs = new IndexRegistry(server, config.indexRules(), "connection.username", true);
        logs.ensureReady("many", List.of(PRODUCT));

        await().pollInSameThread().until(() -> {
            logs.ensureReady("one", List.of(PRODUCT));
            return server.questions().size() == 3;
        });
        logs.ensureReady("many", List.of(PRODUCT));

        assertThat(server.questions()).containsExactly("GET /many ", "GET /one ", "GET /one ");
    }

    @Test
    void missingPartsAreCreatedAndCheckedAgain() throws InterruptedException {
        server.then(404, MISSING)
                .then(200, DONE)
                .then(200, index("\"_meta\":{\"owner\":1}"))
                .then(200, DONE)
                .then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit()).isEmpty();
        assertThat(server.questions().get(1))
                .contains("\"index.gc_deletes\":\"3600000ms\"", "\"version.from\":\"header.version\",\"lives\":");
        assertThat(server.questions().get(3))
                .isEqualTo(
                        "PUT /products/_mapping {\"_meta\":{\"owner\":1,\"effectively-once\":{\"version.from\":\"header.version\",\"lives\":[\"x\"],\"index\":\"products\"}}}");
    }

    @Test
    void severalWorkersCreateAMissingIndexOnlyOnce() throws Exception {
        int senders = 8;
        AtomicInteger made = new AtomicInteger();
        CyclicBarrier together = new CyclicBarrier(senders);
        IndexRegistry shared = registry(true, (method, path, json) -> {
            if (method.equals("PUT")) { // to create it, since it is marked then
                made.incrementAndGet();
                return FakeClusterClient.response(200, DONE);
            }
            String now = made.get() == 0 ? MISSING : index("\"_meta\":" + mark("header.version"));
            return FakeClusterClient.response(made.get() == 0 ? 404 : 200, now);
        });
        ExecutorService threads = Executors.newFixedThreadPool(senders);
        try {
            List<Future<Optional<NotReady>>> admitted = threads.invokeAll(Collections.nCopies(senders, () -> {
                together.await();
                return shared.ensureReady("products", List.of());
            }));
            for (Future<Optional<NotReady>> each : admitted) {
                assertThat(each.get()).isEmpty();
            }
            assertThat(made).hasValue(1);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aMarkerWrittenByAnotherConnectorAtTheSameTimeIsRespected() {
        server.then(200, index("\"_meta\":{}")).then(200, DONE).then(200, index("\"_meta\":" + mark("offset")));
        assertThatThrownBy(this::admit)
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("'offset'")
                .hasMessageContaining("behavior.on.version.source.change");
    }

    @Test
    void failsIfMetaMayNotBeWritten() {
        server.then(200, index("\"_meta\":{}")).then(403, "{\"error\":{\"type\":\"security_exception\"}}");
        assertThatThrownBy(this::admit)
                .isInstanceOf(ConnectException.class)
                .hasMessageContainingAll("manage", "unguarded-indices");
    }

    @Test
    void failsIfOnlyOptionsMayNotBeWritten() {
        server.then(200, index("\"_meta\":" + mark("header.version")))
                .then(200, index("\"_meta\":" + mark("header.version")))
                .then(403, "{\"error\":{\"type\":\"security_exception\"}}");
        OptionEntries options = new OptionEntries(
                Optional.of(new StoredOptions(ElasticsearchSinkOptions.INSTANCE::traits, Map.of("name", "products"))));
        IndexRegistry storing = new IndexRegistry(server, rules(true, false, options), "connection.api.key", true);

        assertThatThrownBy(() -> storing.ensureReady("products", List.of()))
                .isInstanceOf(ConnectException.class)
                .hasMessageContainingAll("manage", "unguarded-indices");
    }

    @Test
    void skipsRefusedMetaOnceIfAccepted() throws InterruptedException {
        server.then(200, index("\"_meta\":{}"))
                .then(403, "{\"error\":{\"type\":\"security_exception\"}}")
                .then(200, index("\"_meta\":{}"));
        IndexRegistry accepting = new IndexRegistry(server, rules(true, true), "connection.api.key", true);
        assertThat(accepting.ensureReady("products", List.of())).isEmpty();
        assertThat(server.questions()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            503 | {}
            429 | {"error":{"type":"circuit_breaking_exception"}}
            403 | {"error":{"type":"cluster_block_exception"}}
            403 | {"error":{"type":"index_create_block_exception"}}
            400 | {"error":{"type":"validation_exception"}}
            400 | {"error":{"type":"illegal_argument_exception","reason":"Validation Failed: 1: this action would add [2] shards"}}
            """)
    void afterAnOutageTheIndexIsCheckedAgain(int status, String body) throws InterruptedException {
        server.then(404, MISSING).then(status, body).thenNone().then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit())
                .hasValueSatisfying(wait -> assertThat(wait.failsAfter()).isEmpty());
        assertThat(admit()).hasValueSatisfying(wait -> assertThat(wait.reason()).contains("connection refused"));
        assertThat(admit()).isEmpty();
    }

    @Test
    void missingPrivilegesAreAConfigurationErrorThatNamesThem() throws InterruptedException {
        server.then(403, "{\"error\":{\"type\":\"security_exception\"}}");
        assertThat(admit()).hasValueSatisfying(wait -> {
            assertThat(wait.failsAfter()).contains(Duration.ZERO);
            assertThat(wait.reason()).contains("view_index_metadata", "connection.api.key");
        });
        server.then(404, MISSING).then(403, "{\"error\":{\"type\":\"security_exception\"}}");
        assertThat(admit()).hasValueSatisfying(wait -> assertThat(wait.reason()).contains("create_index"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"products-1":{"settings":{"index":{"lifecycle":{"rollover_alias":"products"}}}}} | rolls over
            {"products-1":{"settings":{"index":{"plugins":{"index_state_management":{"rollover_alias":"products"}}}}}} | rolls over
            {"a":{"settings":{"index":{}}},"b":{"settings":{"index":{}}}} | alias of 2 indices
            {".ds-products-1":{"data_stream":"products","settings":{"index":{}}}} | data stream
            {"products":{"settings":{"index":{"mode":"time_series"}}}} | time_series mode
            """)
    void aNameUnderWhichVersionsDoNotProtectIsRefused(String answer, String why) {
        server.then(200, answer);
        assertThatThrownBy(this::admit).isInstanceOf(ConnectException.class).hasMessageContaining(why);
    }

    @Test
    void reportsWhyIndexCannotBeCreated() throws InterruptedException {
        server.then(404, MISSING)
                .then(
                        400,
                        "{\"error\":{\"type\":\"illegal_argument_exception\",\"reason\":\"matches with template [x] that creates"
                                + " data streams only\"}}");
        assertThat(admit()).hasValueSatisfying(wait -> {
            assertThat(wait.failsAfter()).contains(Duration.ZERO);
            assertThat(wait.reason()).contains("data streams only", "index.name.format");
        });
    }

    @ParameterizedTest
    @CsvSource({"404, no page", "302, login", "404, {}"})
    void aResponseOfAProxySaysNothingAboutTheIndex(int status, String body) throws InterruptedException {
        server.then(status, body).then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit()).hasValueSatisfying(wait -> assertThat(wait.reason()).contains("connection.url"));
        assertThat(admit()).isEmpty();
        assertThat(server.questions()).allMatch(question -> question.startsWith("GET"));
    }

    @Test
    void credentialsRefusedByAStartingClusterAreRetriedForAWhile() throws InterruptedException {
        server.then(401, "{\"error\":{\"type\":\"security_exception\"}}");
        assertThat(admit())
                .hasValueSatisfying(wait -> assertThat(wait.failsAfter()).contains(NotReady.UNTIL_USERS_ARE_KNOWN));
    }

    @Test
    void anAliasThatAStartingServerDoesNotKnowYetIsNoError() throws InterruptedException {
        server.then(404, MISSING)
                .then(
                        400,
                        "{\"error\":{\"type\":\"invalid_index_name_exception\",\"reason\":\"Invalid index name [products], already"
                                + " exists as alias\"}}")
                .then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit()).isEmpty();
    }

    @Test
    void rechecksIndexAfterRefusedWrite() throws InterruptedException {
        String marked = index("\"_meta\":" + mark("header.version"));
        server.then(200, marked);
        assertThat(admit()).isEmpty();
        indices.recheck("products");
        server.then(200, index("\"properties\":{}")).then(200, DONE).then(200, marked);

        assertThat(admit()).isEmpty();
        assertThat(server.questions()).hasSize(4);
    }

    @Test
    void marksReplacedIndexBeforeStopping() throws InterruptedException {
        String created = index("").replace("\"x\"", "\"y\"");
        server.then(200, index("\"_meta\":" + mark("header.version")));
        admit();
        indices.recheck("products");

        server.then(200, created).then(503, "{}").then(200, created).then(200, DONE);

        assertThat(admit())
                .hasValueSatisfying(wait -> assertThat(wait.failsAfter()).isEmpty());
        assertThatThrownBy(this::admit).hasMessageContaining("was deleted while the sink was running");
        assertThat(server.questions().get(4)).contains("PUT /products/_mapping", "\"incomplete\":true");
    }

    @Test
    void acceptsCopyOfIndex() throws InterruptedException {
        String marked = index("\"_meta\":" + mark("header.version"));
        server.then(200, marked).then(200, marked.replace("\"x\"", "\"y\""));
        admit();
        indices.recheck("products");

        assertThat(admit()).isEmpty();
    }

    @Test
    void anIndexThatIsCreatedAgainGetsTheFieldsOfTheSchemaAgain() throws InterruptedException {
        String marked = index("\"_meta\":" + mark("header.version"));
        for (int time = 0; time < 2; time++) {
            server.then(404, MISSING)
                    .then(200, DONE)
                    .then(200, marked)
                    .then(200, DONE)
                    .then(200, marked);
            assertThat(indices.ensureReady("products", List.of(PRODUCT))).isEmpty();
            assertThat(server.questions().get(5 * time + 3)).contains("\"stock\":{\"type\":\"long\"}");
            indices.recheck("products");
        }
    }

    @Test
    void fieldsThatMayNotBeAddedAreNotRequestedForEachBatch() throws InterruptedException {
        String marked = index("\"_meta\":" + mark("header.version"));
        server.then(200, marked).then(403, "{}").then(200, marked);
        assertThat(indices.ensureReady("products", List.of(PRODUCT))).isEmpty();
        assertThat(indices.ensureReady("products", List.of(PRODUCT))).isEmpty();
        assertThat(server.questions()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"dynamic\":\"false\"", "\"dynamic_templates\":[{\"a\":{}}]"})
    void aTemplatesRuleForNewFieldsIsNotOverridden(String mapping) throws InterruptedException {
        server.then(200, index("\"_meta\":" + mark("header.version") + "," + mapping));
        assertThat(indices.ensureReady("products", List.of(PRODUCT))).isEmpty();
        assertThat(server.questions()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"dynamic_templates\":[{\"a\":{\"match_mapping_type\":\"string\"}}]", "\"date_detection\":false"
            })
    void addsOnlyNumbersBesideRuleForText(String mapping) throws InterruptedException {
        String marked = index("\"_meta\":" + mark("header.version") + "," + mapping);
        server.then(200, marked).then(200, DONE).then(200, marked);

        indices.ensureReady(
                "products",
                List.of(SchemaBuilder.struct()
                        .field("name", Schema.STRING_SCHEMA)
                        .field("stock", Schema.INT32_SCHEMA)
                        .build()));

        assertThat(server.questions().get(1)).endsWith("{\"properties\":{\"stock\":{\"type\":\"long\"}}}");
    }

    @Test
    void aServerlessProjectGetsAnIndexWithoutTheSettingThatItRefuses() throws InterruptedException {
        server.then(404, MISSING)
                .then(
                        400,
                        "{\"error\":{\"type\":\"illegal_argument_exception\",\"reason\":\"Settings [index.gc_deletes] are not"
                                + " available when running in serverless mode\"}}")
                .then(200, DONE)
                .then(200, index("\"_meta\":" + mark("header.version")));
        assertThat(admit()).isEmpty();
        assertThat(server.questions().get(2)).startsWith("PUT /products").doesNotContain("gc_deletes");
    }

    @Test
    void aMissingIndexMayBeLeftToTheServer() throws InterruptedException {
        server.then(404, MISSING).then(404, MISSING);
        IndexRegistry left = registry(false);
        assertThat(left.ensureReady("products", List.of())).isEmpty();
        assertThat(left.ensureReady("products", List.of())).isEmpty();
        assertThat(server.questions()).hasSize(2);
    }

    @Test
    void missingPrivilegesAreListedIfTheServerReportsThem() throws InterruptedException {
        server.then(
                        200,
                        "{\"has_all_requested\":false,\"index\":{\"products\":{\"write\":true,\"create_index\":false,"
                                + "\"view_index_metadata\":true}}}")
                .then(405, "{}");
        IndexValidator check = new IndexValidator(server, rules(true), "connection.api.key");
        assertThat(check.missingPrivileges(List.of("products")))
                .hasValueSatisfying(why ->
                        assertThat(why).contains("lacks privileges: create_index on 'products'. The role needs"));
        assertThat(check.missingPrivileges(List.of("products"))).isEmpty();
    }

    @Test
    void readsTemplatesOnceForAllMissingIndices() throws InterruptedException {
        server.then(404, "{}").then(200, """
                {"index_templates":[{"index_template":{"index_patterns":["logs-*"],"data_stream":{}}}]}""").then(404, "{}");
        IndexValidator check = new IndexValidator(server, rules(true), "connection.api.key");

        assertThat(check.problems("products")).isEmpty();
        assertThat(check.problems("logs-shop")).containsOnlyKeys(IndexOptions.INDEX);
        assertThat(server.questions()).hasSize(3);
    }

    @Test
    void restoresOverwrittenOffsetMark() throws InterruptedException {
        String ofOtherTask = """
                "_meta":{"effectively-once":{"version.from":"header.version","offsets":{"a-1":{}}}}""";
        AtomicReference<String> meta = new AtomicReference<>(ofOtherTask);
        IndexRegistry registry = registry(true, (method, path, json) -> {
            if (method.equals("PUT")) {
                meta.set(json.substring(1, json.length() - 1));
            }
            return FakeClusterClient.response(200, index(meta.get()));
        });
        SinkRecord record = SinkRecords.timestamped(1L, SinkRecords.topic("a").value("x"));
        registry.firstRanges().read(record);
        registry.firstRanges().writes("products", record, false);
        assertThat(registry.ensureReady("products", List.of())).isEmpty();

        meta.set(ofOtherTask);
        registry.recheck("products");

        assertThat(registry.ensureReady("products", List.of())).isEmpty();
        assertThat(meta.get()).contains("a-0", "a-1");
    }

    @ParameterizedTest
    @CsvSource({"a-0, false", "a-1, true"})
    void takesNoPartitionWithCheckpointForAdded(String withCheckpoint, boolean isAdded) throws InterruptedException {
        String filled = index("""
                "_meta":{"effectively-once":{"version.from":"header.version","offsets":{"a-1":{}},"read":{"%s":{}}}}""".formatted(withCheckpoint));
        IndexRegistry registry = registry(true, (method, path, json) -> FakeClusterClient.response(200, filled));
        SinkRecord record = SinkRecords.timestamped(1L, SinkRecords.topic("a").value("x"));
        PendingRecords<String> records = new PendingRecords<>("event");
        records.assign(new TopicPartition("a", 0));
        registry.firstRanges().read(record);
        registry.firstRanges().writes("products", record, false);

        registry.ensureReady("products", List.of());

        assertThat(registry.firstRanges().isFirstOfAddedPartition("products", records.deliver(record)))
                .isEqualTo(isAdded);
    }

    @Test
    void warnsOfOffsetsOfSeveralTopics() {
        String shared = index("""
                "_meta":{"effectively-once":{"version.from":"header.version","offsets":{"b-0":{}}}}""");
        IndexRegistry registry = registry(true, (method, path, json) -> FakeClusterClient.response(200, shared));
        SinkRecord record = SinkRecords.timestamped(1L, SinkRecords.topic("a").value("x"));
        registry.firstRanges().read(record);
        registry.firstRanges().writes("products", record, true);

        try (LogCapture log = new LogCapture()) {
            assertThatNoException().isThrownBy(() -> registry.ensureReady("products", List.of()));
            assertThat(log.text()).containsOnlyOnce("records of the topics [a, b]");
        }
    }

    private Optional<NotReady> admit() throws InterruptedException {
        return indices.ensureReady("products", List.of());
    }

    private IndexRegistry registry(boolean creates) {
        return registry(creates, server);
    }

    private static IndexRegistry registry(boolean creates, ClusterClient asked) {
        return new IndexRegistry(asked, rules(creates), "connection.api.key", true);
    }

    private static IndexRequirements rules(boolean creates) {
        return rules(creates, false);
    }

    private static IndexRequirements rules(boolean creates, boolean acceptsUnguarded) {
        return rules(creates, acceptsUnguarded, OptionEntries.NONE);
    }

    private static IndexRequirements rules(boolean creates, boolean acceptsUnguarded, OptionEntries options) {
        return new IndexRequirements(
                "header.version",
                "version.from",
                false,
                IndexRequirements.Deletes.NONE,
                Optional.of(Duration.ofHours(1)),
                creates ? Optional.of(new CreateIndexRequest(Map.of(), Map.of())) : Optional.empty(),
                DerivedFields.ALL,
                WriteTarget.SINGLE_INDEX,
                false,
                false,
                acceptsUnguarded,
                false,
                false,
                options);
    }

    private static String mark(String source) {
        return "{\"effectively-once\":{\"version.from\":\"" + source + "\"}}";
    }

    private static String index(String mapping) {
        return "{\"products\":{\"mappings\":{" + mapping + "},\"settings\":{\"index\":{\"uuid\":\"x\"}}}}";
    }
}
