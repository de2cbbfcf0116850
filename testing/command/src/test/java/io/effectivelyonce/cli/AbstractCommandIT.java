package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.SampleConverters;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Gives each test one name for its connector, topic and table. In commands and SQL, {@code NAME} stands for it. */
public abstract class AbstractCommandIT {
    public static final Duration LIMIT = Duration.ofSeconds(Long.getLong("command.limit", 120));
    protected static final String WORKERS_JARS =
            " --plugin-path=" + SecuredStack.ROOT.resolve("testing/local-stack/parts/worker-secured/target/lib");
    private static final AtomicInteger TESTS = new AtomicInteger();

    protected final String name = "orders" + TESTS.incrementAndGet();
    protected final Map<String, String> config = new HashMap<>();
    protected SecuredStack stack;
    private String workerConfig;

    /** Whether {@link #set} has chosen the value converter, whose options must not apply to the test's own choice. */
    private boolean hasSampleConverter;

    @RegisterExtension
    final BeforeEachCallback shared = context -> {
        stack = SecuredStack.sharedBy(context);
        workerConfig = stack.plainWorkerConfig();
        if (context.getTags().contains("slow")) {
            stack.startSecondWorker();
            logInToKafka();
        }
    };

    @AfterEach
    void deleteConnector() {
        if (connect().connectors().contains(name)) {
            connect().delete(name);
        }
    }

    @BeforeEach
    void createTopic() {
        stack.servers.kafka().createTopic(name, 1);
        set("name=NAME", "topics=NAME", "retry.backoff.ms=50", "retry.backoff.max.ms=200");
        set("consumer.override.isolation.level=read_committed");
    }

    /**
     * From now on, commands reach the broker with TLS and SASL. The handshakes double the cost of a command, so the
     * build does this only in some tests of each subcommand.
     */
    protected final void logInToKafka() {
        workerConfig = stack.securedWorkerConfig();
    }

    protected void set(String... options) {
        for (String option : options) {
            String[] parts = option.replace("NAME", name).split("=", 2);
            config.put(parts[0], parts[1]);
            if (parts[0].equals("value.converter") && hasSampleConverter) {
                config.remove("value.converter.schemas.enable");
                hasSampleConverter = false;
            }
            if (parts[0].equals("connector.class") && parts[1].contains("Sink")) {
                hasSampleConverter |= !config.containsKey("value.converter");
                config.putAll(SampleConverters.addedTo(config));
            }
        }
        if ("DedupeJdbcSink".equals(config.get("connector.class"))) {
            config.putIfAbsent("preserve.key.order", "false");
        }
    }

    protected void useDatabase(String prefix) {
        set(
                prefix + "url=" + stack.database.jdbcUrl(),
                prefix + "user=" + stack.servers.postgres().user(),
                prefix + "password=" + stack.secret("database"));
    }

    protected void jdbcSink() throws SQLException {
        sql("create table NAME (amount int constraint small check (amount < 100))");
        useDatabase("connection.");
        set(
                "connector.class=DedupeJdbcSink",
                "dedupe.consumer=NAME",
                "event.id.from=topic,partition,offset",
                "statements=pay",
                "statements.pay.sql=insert into NAME values (:amount)");
    }

    protected void httpSink(Service service) {
        useDatabase("delivery.connection.");
        set(
                "connector.class=IdempotentHttpSinkConnector",
                "http.api.url=" + service.url() + stack.secret("token"),
                "delivery.table=deliveries",
                "behavior.on.unknown=fail",
                "key.window.ms=86400000",
                "delivery.consumer=NAME",
                "event.id.from=header.id",
                "event.id.type=text",
                "connection.validate=false");
    }

    protected void searchSink() {
        set(
                "connector.class=VersionedElasticsearchSinkConnector",
                "connection.url=" + stack.servers.elasticsearch().url(),
                "index.name.format=NAME",
                "document.id.from=key",
                "version.from=value.v",
                "behavior.on.null.values=delete");
    }

    /** The search server's answer. */
    protected String get(String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create(stack.servers.elasticsearch().url() + "/" + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    protected void useQueue() {
        set(
                "errors.tolerance=all",
                "errors.deadletterqueue.topic.name=dead.NAME",
                "errors.deadletterqueue.topic.replication.factor=1",
                "errors.deadletterqueue.context.headers.enable=true");
    }

    protected ConnectRest connect() {
        return stack.servers.connect().rest();
    }

    /** Creates the sink's queue first, unless the test has done so. */
    protected void deploy() {
        String queue = config.getOrDefault("errors.deadletterqueue.topic.name", "");
        if (queue.startsWith("dead.")
                && !stack.admin
                        .listTopics()
                        .names()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .contains(queue)) {
            stack.servers.kafka().createTopic(queue, 1, Map.of("retention.ms", "-1"));
        }
        connect().put(name, config);
    }

    /** A new task has no memory of recent records, so it takes another event with an earlier id for a duplicate. */
    protected void replaceTask() {
        connect().stop(name);
        connect().resume(name);
    }

    /** A JDBC sink that starts late would take its tables for lost if no earlier test has filled them. */
    protected void allowLateStart() {
        if (!"none".equals(config.get("dedupe.mode"))) {
            set("dedupe.table.create=true");
        } else if (config.containsKey("version.from") && "true".equals(config.get("delete.enabled"))) {
            set("guard.table.create=true");
        }
    }

    /** Deploys the sink behind the records that another connector of this name has read, as in a switch. */
    protected void deployAt(long offset) throws Exception {
        allowLateStart();
        stack.admin
                .alterConsumerGroupOffsets(group(), Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
        deploy();
    }

    protected String configFile() {
        return stack.file(new ObjectMapper().valueToTree(config).toString());
    }

    protected void send(String key, String value) throws Exception {
        send(key, name + "-" + key, value);
    }

    protected void send(String key, String id, String value) throws Exception {
        ProducerRecord<String, String> record = new ProducerRecord<>(name, key, value);
        record.headers().add("id", id.getBytes(UTF_8));
        stack.producer.send(record).get();
    }

    protected void pay(int... amounts) throws Exception {
        for (int amount : amounts) {
            send("k" + amount, "{\"amount\":" + amount + "}");
        }
    }

    protected void sql(String statement) throws SQLException {
        stack.database.run(statement.replace("NAME", name));
    }

    protected List<String> amounts() throws SQLException {
        return stack.database.rows("select amount from " + name + " order by 1");
    }

    /** With {@code -Dcommand.unpacked=true}, every command runs from the archive. */
    protected Run run(String line) {
        return Boolean.getBoolean("command.unpacked")
                ? runUnpacked(line)
                : stack.run(line.replace("NAME", name), workerConfig);
    }

    protected Run runUnpacked(String line) {
        return stack.runUnpacked(line.replace("NAME", name));
    }

    /** The line with the options that its plan asks for. */
    protected String confirmed(String reapply) {
        String plan = run(reapply + " --execute")
                .exits(2)
                .prints("insert into " + name)
                .out();
        return reapply + " " + plan.substring(plan.indexOf("--applied-before")).strip();
    }

    /**
     * Waits for what a command prints. The pauses are long, because each command takes processor time from the servers
     * that it waits for.
     */
    public static ConditionFactory awaitCommand() {
        return await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(400));
    }

    protected void awaitStatus(String... texts) {
        awaitCommand()
                .untilAsserted(() ->
                        stack.run("status --verbose " + name, workerConfig).prints(texts));
    }

    protected String group() {
        return "connect-" + name;
    }

    Optional<OffsetAndMetadata> lastCommit() throws Exception {
        return Optional.ofNullable(stack.admin
                .listConsumerGroupOffsets(group())
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(name, 0)));
    }

    protected long committed() throws Exception {
        return lastCommit().map(OffsetAndMetadata::offset).orElse(-1L);
    }

    /** Waits until the sink has committed this offset in the test's topic. */
    protected void awaitOffset(long offset) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).until(() -> committed() == offset);
    }

    protected void awaitFailure() {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> connect().status(name).findValuesAsText("state").contains("FAILED"));
    }

    protected List<String> trace(String choice) {
        return run("trace NAME --json " + choice).exits(0).json().findValuesAsText("outcome");
    }
}
