package io.effectivelyonce.endtoend.manual.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.RunbookPage;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows the runbook's steps for a restore and for a major upgrade. Single events reach a JDBC sink through Debezium,
 * through outbox-source and from a producer, and a trigger records each of them.
 */
@ExtendWith(SharedPipeline.class)
class RestoreRunbookIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ROLE = "create role connect login replication password 'only-for-this-test'";
    private static final String TABLES = """
            create table polled (like outbox including all, seq bigint generated always as identity, published_at timestamptz);
            create index on polled (seq) where published_at is null;
            create table invoices (n int);
            create table audit (n int);
            create function audit() returns trigger language plpgsql as 'begin insert into audit values (new.n); return null; end';
            create trigger audit after insert on invoices for each row execute function audit();
            grant all on schema public to connect;
            grant all on all tables in schema public to connect""";

    private static final String PROCEDURE = "Restore a database";

    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;
    private final String name = "restore-" + UUID.randomUUID();
    private final String sink = name + "-sink";

    /** Each source has the name of its topic. */
    private final String debezium = name + "-debezium";

    private final String polling = name + "-polling";
    private final String produced = name + "-produced";
    private final Map<String, String> debeziumOptions = new HashMap<>(
            Map.of("topic.prefix", name, "heartbeat.interval.ms", "500", "status.update.interval.ms", "500"));
    private LocalStack servers;
    private PostgresServer old;
    private PostgresServer next;
    private TcpProxy address;
    private int events;

    RestoreRunbookIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @BeforeEach
    void startServers() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        servers = LocalStack.in(Folder.emptied(checkout.target().resolve("tests/restore-runbook")))
                .postgres()
                .postgres("next", settings -> {})
                .start();
        old = servers.postgres();
        next = servers.postgres("next");
        address = new TcpProxy(old.port());
        old.database("shop").run(ROLE, Files.readString(checkout.configs().resolve("sql/shop.sql")), TABLES);
        next.database("shop").run(ROLE);
        List.of(debezium, polling, produced)
                .forEach(topic -> pipeline.stack().kafka().createTopic(topic, 1));
    }

    @AfterEach
    void stopServers() {
        try (LocalStack stack = servers;
                TcpProxy proxy = address) {
            pipeline.rest().connectors().stream()
                    .filter(each -> each.startsWith(name))
                    .forEach(pipeline.rest()::delete);
        }
    }

    @Test
    @Tag("slow") // CI replaces the server in appliesEachEventOnceThroughRestore.
    void appliesEachEventOnceThroughUpgrade() throws Exception {
        startPipeline();
        assertExactUpgrade("custom");
    }

    @Test
    @Tag("slow")
    void restoresOtherSnapshotMode() throws Exception {
        debeziumOptions.put("snapshot.mode", "when_needed");
        startPipeline();
        assertExactUpgrade("when_needed");
    }

    private void assertExactUpgrade(String mode) throws Exception {
        ProgramOutput mistyped = paste(waitBlock().replace("outbox_slot", "mistyped"), old);
        assertThat(mistyped.code()).as(mistyped.text()).isNotZero();
        assertThat(snapshotMode()).isEqualTo(mode);
        sendEvents(old);

        follow(waitBlock(), old);
        List<String> steps = blocks("Upgrade or move PostgreSQL");
        lockOut(steps.get(0));
        restoreWhileEventsArrive(old.dump(old.database("shop")));
        follow(steps.get(1), next);
        follow(steps.get(2), next);
        // A new task must take no snapshot, although it has its former mode again.
        pipeline.rest().stop(debezium);
        pipeline.rest().resume(debezium);

        sendEvents(next);
        assertEachEventOnce(next);
        assertThat(snapshotMode()).isEqualTo(mode);
        assertThat(topic(debezium).records())
                .hasSameSizeAs(next.database("shop").rows("select id from outbox"));
    }

    @Test
    void appliesEachEventOnceThroughRestore() throws Exception {
        startPipeline();
        Path backup = old.dump(old.database("shop"));
        sendEvents(old);
        assertEachEventOnce(old);

        List<String> steps = blocks(PROCEDURE);
        follow(steps.get(0), old);
        lockOut(steps.get(1));
        restoreWhileEventsArrive(backup);
        follow(steps.get(2), next);
        sendEvents(next);
        follow(snapshotBlocks().get(0), next);
        ProgramOutput mistyped = paste(snapshotBlocks().get(1).replace("psql shop", "psql mistyped"), next);
        assertThat(mistyped.code()).as(mistyped.text()).isNotZero();
        assertThat(pipeline.rest().offsets(debezium).toString()).contains("lsn");
        follow(snapshotBlocks().get(1), next);

        sendEvents(next);
        assertEachEventOnce(next);
    }

    @Test
    void namesEventsLostWithBackupOlderThanTopic() throws Exception {
        registerSink("fail", produced);
        produce(produced);
        assertEachEventOnce(old);
        Path backup = old.dump(old.database("shop"));
        String added = polling;
        registerSink("fail", produced, added);
        produce(added);
        produce(added);
        topic(added).awaitReadBy(sink);
        pipeline.rest().stop(sink);
        Instant restored = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        moveWithoutRunbook(backup);
        pipeline.rest().resume(sink);
        produce(added);
        topic(added).awaitReadBy(sink);

        CommandRun verify = cli("verify " + sink + " --since beginning");

        assertThat(verify.exitCode()).as(verify.output()).isZero();
        assertThat(verify.output())
                .contains(
                        "2 not checked",
                        "records of " + added,
                        "has lost these events",
                        "#if-the-standby-was-older-than-the-sink");
        assertThat(Instant.parse(verify.output().replaceAll("(?s).*began at (\\S+Z).*", "$1")))
                .isBetween(restored, Instant.now());
        registerSink("apply", produced, added);
        CommandRun replay = cli("replay " + sink + " --from beginning --force --execute");
        assertThat(replay.exitCode()).as(replay.output()).isZero();
        assertEachEventOnce(next);
    }

    /** Repeats the upgrade without the runbook, and has to wait a minute until the connector's offset is overdue. */
    @Test
    void advisesSnapshotForOffsetBeyondLog() throws Exception {
        // The samples' mode would continue at the slot.
        debeziumOptions.put("snapshot.mode", "initial");
        for (int segment = 0; segment < 5; segment++) {
            old.database("shop").run("select pg_logical_emit_message(true, 'heartbeat', '')", "select pg_switch_wal()");
        }
        startPipeline();
        await().atMost(LIMIT)
                .until(() -> pipeline.rest().offsets(debezium).toString().contains("lsn_commit"));
        pipeline.rest().stop(debezium);
        moveWithoutRunbook(old.dump(old.database("shop")));
        next.database("shop").run("select pg_create_logical_replication_slot('outbox_slot', 'pgoutput')");
        pipeline.rest().resume(debezium);
        sendEvents(next);

        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(cli("status " + debezium).output())
                        .contains("beyond the end of the database's log", "#if-debezium-reads-the-database"));

        for (String block : snapshotBlocks()) {
            follow(block, next);
        }
        assertEachEventOnce(next);
        sendEvents(next);
        assertEachEventOnce(next);
    }

    private void lockOut(String block) throws Exception {
        produce(produced);
        follow(block, old);
        follow(block, next);
    }

    /** The old server still takes writes, and the connectors try the new one while it has its rows but no triggers. */
    private void restoreWhileEventsArrive(Path dump) throws Exception {
        address.leadNewConnectionsTo(next.port());
        next.runClient("pg_restore", "--section=pre-data", "--section=data", "--dbname=shop", dump.toString());
        next.clearLog();
        produce(produced);
        await().atMost(LIMIT).until(() -> Files.readString(next.log()).contains("too many connections for role"));
        produce(produced);
        next.runClient("pg_restore", "--section=post-data", "--dbname=shop", dump.toString());
    }

    private void moveWithoutRunbook(Path dump) throws IOException {
        next.runClient("pg_restore", "--dbname=shop", dump.toString());
        address.leadTo(next.port());
    }

    private void startPipeline() throws Exception {
        registerSource(debezium, "source-outbox", debeziumOptions);
        registerSource(polling, "polling/source-outbox", Map.of("table.name", "polled"));
        registerSink("fail", debezium, polling, produced);
        sendEvents(old);
        assertEachEventOnce(old);
    }

    private void registerSource(String source, String sample, Map<String, String> options) {
        Map<String, String> config = checkout.config(sample);
        config.replaceAll((option, value) -> value.replace("${env:POSTGRES_PORT}", Integer.toString(address.port()))
                .replace("${env:POSTGRES_USER}", "connect")
                .replace("${env:POSTGRES_PASSWORD}", "only-for-this-test"));
        config.putAll(options);
        config.put("transforms.outbox.route.topic.replacement", source);
        pipeline.rest().put(source, config);
    }

    private void registerSink(String tooOld, String... topics) {
        Map<String, String> config = new HashMap<>();
        config.put("connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector");
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("topics", String.join(",", topics));
        config.put("key.converter", "StringConverter");
        config.put("value.converter", "ExactJsonConverter");
        config.put("connection.url", old.jdbcUrl(address.port(), "shop"));
        config.put("connection.user", "connect");
        config.put("connection.password", "only-for-this-test");
        config.put("retry.backoff.ms", "100");
        config.put("retry.backoff.max.ms", "200");
        config.put("behavior.on.too.old", tooOld);
        config.put("statements", "invoice");
        config.put("dedupe.consumer", sink);
        config.put("statements.invoice.sql", "insert into invoices values (:n)");
        pipeline.rest().put(sink, SampleConverters.addedTo(config));
    }

    /** Sends one event on each of the three ways. */
    private void sendEvents(PostgresServer server) throws Exception {
        for (String outbox : List.of("outbox", "polled")) {
            events++;
            server.database("shop")
                    .run("insert into " + outbox + " (aggregatetype, aggregateid, type, version, payload)"
                            + " values ('order', 'o-1', 'Paid', %1$d, '{\"n\": %1$d}')".formatted(events));
        }
        produce(produced);
    }

    private void produce(String topic) throws Exception {
        events++;
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "o-2", "{\"n\": " + events + "}");
        record.headers().add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(record).get();
        }
    }

    private void assertEachEventOnce(PostgresServer server) throws SQLException {
        Database shop = server.database("shop");
        List<String> expected =
                IntStream.rangeClosed(1, events).mapToObj(Integer::toString).toList();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(shop.rows("select n from invoices order by n"))
                        .isEqualTo(expected));
        assertThat(shop.rows("select n from audit order by n")).isEqualTo(expected);
    }

    private String snapshotMode() {
        return pipeline.rest().config(debezium).path("snapshot.mode").asText();
    }

    private RawTopic topic(String topic) {
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), topic);
    }

    private CommandRun cli(String arguments) {
        return CommandRun.on(pipeline.stack().connect(), arguments);
    }

    private RunbookPage page() {
        return RunbookPage.named(checkout, PROCEDURE);
    }

    private List<String> blocks(String procedure) throws IOException {
        return RunbookPage.named(checkout, procedure).blocks("shell");
    }

    private static String waitBlock() throws IOException {
        return PageConfig.blocks("runbook/failover.md#Wait until Debezium has published everything", "shell")
                .get(0);
    }

    /** The first block orders the snapshot, and the second starts it. */
    private static List<String> snapshotBlocks() throws IOException {
        return PageConfig.blocks("runbook/failover.md#If Debezium reads the database", "shell");
    }

    private void follow(String block, PostgresServer server) throws Exception {
        ProgramOutput output = paste(block, server);
        assertThat(output.code()).as(block + output.text()).isZero();
    }

    private ProgramOutput paste(String block, PostgresServer server) throws Exception {
        return page().pasteWithoutFunctions(
                        block.replace("source-outbox", debezium),
                        Map.of(
                                "CONNECT", pipeline.stack().connect().url(),
                                "PATH", checkout.root().resolve("cli/src/main/sh") + ":" + System.getenv("PATH"),
                                "PGHOST", server.host(),
                                "PGPORT", Integer.toString(server.port()),
                                "PGUSER", server.user(),
                                "PGPASSWORD", server.password()));
    }
}
