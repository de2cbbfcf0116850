package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.probe.ProbeConnector;
import io.effectivelyonce.compatibility.probe.ProbeConverter;
import io.effectivelyonce.compatibility.probe.ProbePlugin;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What outbox-source needs of a worker although no Javadoc promises it, with and without exactly-once support. */
@Tag("compatibility")
@ParameterizedClass
@MethodSource("io.effectivelyonce.compatibility.VersionMatrix#workersOrDefault")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SourceOnWorkersIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path ROOT = Path.of(System.getProperty("project.root"));
    private static final Path CONFIGS = ROOT.resolve("connect-configs");

    private static Path folder;
    private static LocalStack stack;

    /** The database of a source that publishes one event at the start, and is silent during the other tests. */
    private static Database quiet;

    @Parameter
    WorkerVersion version;

    /**
     * The broker's week lasts ten seconds. The worker's hour, after which it writes a new key with its own
     * transactional id, lasts two.
     */
    @BeforeParameterizedClassInvocation
    static void start(WorkerVersion version) throws Exception {
        folder = Files.createTempDirectory(ROOT.resolve("testing/compatibility/target"), "source-");
        Path probe = ProbePlugin.in(folder.resolve("probe"));
        stack = LocalStack.in(folder.resolve("stack"))
                .postgres()
                .kafka(kafka -> kafka.set("transactional.id.expiration.ms", 10_000)
                        .set("transaction.remove.expired.transaction.cleanup.interval.ms", 500))
                .connect(
                        worker -> equip(worker, version, probe, "transactional").set("inter.worker.key.ttl.ms", 2000))
                .connect(worker -> equip(worker, version, probe, "plain")
                        .set("exactly.once.source.support", "disabled")
                        .set("producer.acks", 0))
                .start();
        quiet = shop("quiet");
        rest(true).put("quiet", sample(quiet));
        publish(quiet, "before");
    }

    private static WorkerSettings equip(WorkerSettings worker, WorkerVersion version, Path probe, String cluster) {
        return worker.part(version.part())
                .samplesWithTransactions(CONFIGS)
                .plugin(Archive.zipOf("outbox-source").file())
                .plugin(Archive.zipOf("outbox-smt").file())
                .plugin(probe)
                .set("session.timeout.ms", 30_000)
                .set("producer.transaction.timeout.ms", 120_000)
                .set("offset.flush.interval.ms", 200)
                .set("group.id", cluster)
                .set("config.storage.topic", cluster + "-configs")
                .set("offset.storage.topic", cluster + "-offsets")
                .set("status.storage.topic", cluster + "-status");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
            stack.close();
        }
    }

    @Test
    void commitsEachBatchWithExactlyOnce() throws Exception {
        List<String> calls = callsForTwoBatches(true, all -> Collections.frequency(all, "poll") >= 3);

        assertThat(calls).noneMatch(call -> call.endsWith("on another thread")).endsWith("commit", "stop");
        assertThat(calls)
                .filteredOn(call -> call.matches("poll|commit|offset .*"))
                .startsWith("poll", "offset first", "offset second", "commit", "poll", "commit", "poll");
        assertThat(calls.subList(0, calls.indexOf("commit"))).contains("sent first", "dropped unwanted", "sent second");
    }

    @Test
    void commitsOnStopWithoutExactlyOnce() throws Exception {
        List<String> calls = callsForTwoBatches(
                false,
                all -> all.containsAll(
                        List.of("sent second on another thread", "commit on another thread", "dropped unwanted-too")));

        assertThat(calls)
                .filteredOn(call -> call.startsWith("offset"))
                .containsExactly("offset first", "offset second");
        assertThat(calls.subList(0, calls.lastIndexOf("poll"))).doesNotContain("commit");
        assertThat(calls).filteredOn(call -> call.startsWith("stop")).containsExactly("stop");
    }

    /** A filter drops the middle of the first batch, and all of the second. */
    private List<String> callsForTwoBatches(boolean exactlyOnce, Predicate<List<String>> done) throws IOException {
        String name = "calls-" + exactlyOnce;
        Map<String, String> config = probe(name, "first,unwanted,second;unwanted-too");
        config.putAll(Map.of(
                "transforms", "filter",
                "transforms.filter.type", "org.apache.kafka.connect.transforms.Filter",
                "transforms.filter.predicate", "unwanted",
                "predicates", "unwanted",
                "predicates.unwanted.type", "org.apache.kafka.connect.transforms.predicates.TopicNameMatches",
                "predicates.unwanted.pattern", "unwanted.*"));
        rest(exactlyOnce).put(name, config);
        await().atMost(LIMIT).until(() -> done.test(calls(name)));
        rest(exactlyOnce).delete(name);
        await().atMost(LIMIT).until(() -> calls(name).stream().anyMatch(call -> call.startsWith("stop")));
        List<String> calls = calls(name);
        // a rebalance may have started the task again
        return calls.subList(0, calls.contains("stop") ? calls.indexOf("stop") + 1 : calls.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failsWhenRetriesRunOut(boolean exactlyOnce) throws Exception {
        String name = "retries-" + exactlyOnce;
        Map<String, String> config = probe(name, "unconverted");
        config.put("value.converter", ProbeConverter.class.getName());
        rest(exactlyOnce).put(name, config);
        await().atMost(LIMIT)
                .until(() -> calls(name).contains("stop") || Collections.frequency(calls(name), "poll") > 1);
        List<String> calls = calls(name);
        rest(exactlyOnce).delete(name);

        assertThat(calls.contains("has pluginMetrics")).isEqualTo(version.compareTo(WorkerVersion.V4_1) >= 0);
        if (calls.contains("has pluginMetrics")) {
            assertThat(calls).containsOnlyOnce("poll").doesNotContain("dropped unconverted");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void publishesOnceAfterTransactionalIdExpires() throws Exception {
        try (Admin admin = stack.kafka().admin()) {
            await().atMost(LIMIT)
                    .until(() -> admin.listTransactions().all().get().stream()
                            .noneMatch(known -> known.transactionalId().contains("quiet")));
        }

        publish(quiet, "after");

        assertThat(keysUntil(quiet, "after")).containsExactly("before", "after");
        rest(true).delete("quiet");
    }

    @Test
    void needsOverrideWithoutAcknowledgements() throws Exception {
        Database shop = shop("unacknowledged");
        Map<String, String> config = sample(shop);
        config.remove("exactly.once.support");
        String acks = config.remove("producer.override.acks");
        insert(shop, "a");
        rest(false).put(shop.name(), config);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(rest(false).status(shop.name()).toString())
                        .contains("FAILED", "set producer.override.acks=all"));
        assertThat(shop.rows("select count(published_at) from outbox")).containsExactly("0");

        config.put("producer.override.acks", acks);
        rest(false).put(shop.name(), config);
        publish(shop, "b");

        assertThat(keysUntil(shop, "b")).endsWith("a", "b");
        rest(false).delete(shop.name());
    }

    /** This test is the last one, because it changes the broker's protocol. */
    @Test
    @Order(Integer.MAX_VALUE)
    void namesSourceOnOldTransactionProtocol() throws Exception {
        for (boolean exactlyOnce : List.of(true, false)) {
            Database shop = shop("advised_" + exactlyOnce);
            rest(exactlyOnce).put("advised", sample(shop));
            publish(shop, "a");
        }

        setTransactionVersion(0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        assertThat(status(true)).contains("Kafka 3's transaction protocol", "transaction.version=2");
        assertThat(status(false)).doesNotContain("transaction");

        setTransactionVersion(2, FeatureUpdate.UpgradeType.UPGRADE);
        String upgraded = status(true);
        if (version.compareTo(WorkerVersion.V4_1) < 0) {
            assertThat(upgraded).contains("upgrade them to Kafka 4").doesNotContain("transaction.version");
        } else {
            assertThat(upgraded).doesNotContain("transaction");
        }
    }

    private static void setTransactionVersion(int level, FeatureUpdate.UpgradeType type) throws Exception {
        String feature = "transaction.version";
        try (Admin admin = stack.kafka().admin()) {
            admin.updateFeatures(Map.of(feature, new FeatureUpdate((short) level, type)), new UpdateFeaturesOptions())
                    .all()
                    .get();
            await().atMost(LIMIT)
                    .until(() -> admin.describeFeatures()
                                    .featureMetadata()
                                    .get()
                                    .finalizedFeatures()
                                    .containsKey(feature)
                            == (level > 0));
        }
    }

    private static String status(boolean exactlyOnce) {
        ConnectWorker worker = stack.workers().get(exactlyOnce ? 0 : 1);
        String line = "status advised --verbose --connect " + worker.url() + " --worker-config "
                + worker.commandEnvironment().get("EFFECTIVELY_ONCE_WORKER_CONFIG");
        // On a busy machine the broker can miss the CLI's short time limit, and the CLI then leaves out its check.
        String output = await().atMost(LIMIT)
                .until(
                        () -> {
                            PackagedCommand.Answer answer = PackagedCommand.SHARED.run(line);
                            return answer.out() + answer.err();
                        },
                        printed -> !printed.contains("doesn't respond"));
        assertThat(output).contains("idle");
        return output.replaceAll("\\s+", " ");
    }

    private static ConnectRest rest(boolean exactlyOnce) {
        return stack.workers().get(exactlyOnce ? 0 : 1).rest();
    }

    private static Map<String, String> probe(String name, String batches) {
        return new HashMap<>(Map.of(
                "connector.class",
                ProbeConnector.class.getName(),
                "calls",
                folder.resolve(name).toString(),
                "batches",
                batches,
                "producer.override.acks",
                "all",
                "topic.creation.default.partitions",
                "1",
                "topic.creation.default.replication.factor",
                "1"));
    }

    private static List<String> calls(String name) throws IOException {
        return Files.exists(folder.resolve(name)) ? Files.readAllLines(folder.resolve(name)) : List.of();
    }

    private static Database shop(String name) throws Exception {
        Database shop = stack.postgres().database(name);
        shop.run(
                Files.readString(CONFIGS.resolve("sql/shop.sql")),
                Files.readString(CONFIGS.resolve("polling/outbox.sql")));
        stack.kafka().createTopic(name, 1);
        return shop;
    }

    private static Map<String, String> sample(Database shop) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Map<String, String> config = json.convertValue(
                json.readTree(CONFIGS.resolve("polling/source-outbox.json").toFile())
                        .path("config"),
                new TypeReference<HashMap<String, String>>() {});
        config.put("connection.url", shop.jdbcUrl());
        // The CLI runs in this JVM, which lacks the worker's variables.
        config.put("connection.user", stack.postgres().user());
        config.put("connection.password", stack.postgres().password());
        config.put("transforms.outbox.route.topic.replacement", shop.name());
        return config;
    }

    private static void insert(Database shop, String key) throws Exception {
        shop.run("insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', '" + key
                + "', 'Paid', 1, '{}')");
    }

    private static void publish(Database shop, String key) throws Exception {
        insert(shop, key);
        await().atMost(LIMIT)
                .until(() -> shop.rows("select id from outbox where published_at is null")
                        .isEmpty());
    }

    private static List<String> keysUntil(Database shop, String last) {
        List<String> keys = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", stack.kafka().bootstrapServers(),
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(shop.name(), 0)));
            await().pollInSameThread().atMost(LIMIT).until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> keys.add(record.key()));
                return keys.contains(last);
            });
        }
        return keys;
    }
}
