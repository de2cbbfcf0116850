package io.effectivelyonce.cli.outbox;

import static io.effectivelyonce.cli.outbox.DeployedOutbox.Setup.GUIDE;
import static io.effectivelyonce.cli.outbox.DeployedOutbox.Setup.GUIDE_EXACTLY_ONCE;
import static io.effectivelyonce.cli.outbox.DeployedOutbox.Setup.POLLING_SAMPLE;
import static io.effectivelyonce.cli.outbox.DeployedOutbox.Setup.SAMPLE;
import static io.effectivelyonce.cli.outbox.DeployedOutbox.awaitAnswer;
import static io.effectivelyonce.cli.outbox.DeployedOutbox.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.outbox.DeployedOutbox.Setup;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.ManagedServer;
import io.effectivelyonce.reporting.Cases;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Stops outboxes in the ordinary ways and follows the fixes that {@code status} prints. It also runs healthy outboxes
 * that could look stopped. The cases run at the same time, because most of them wait for an offset to become old. Each
 * kind has one case here; {@code DebeziumObservationTest} has the variants, and those that depend on timing.
 */
@Tag("compatibility")
class StoppedOutboxIT {
    /** With the intervals of these tests, {@code status} regards an offset as old after this time. */
    private static final Duration OFFSET_LIMIT = Duration.ofSeconds(67);

    private static final String LIMITED_WAIT = "producer.override.max.block.ms=25000";
    private static final String RUNBOOK = "docs/runbook/dead-letters.md";
    private static final Path PARTS = SecuredStack.ROOT.resolve("testing/local-stack/parts");

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<DynamicTest> tests = new ArrayList<>();
    private final List<LocalStack> ownDatabases = new ArrayList<>();
    private LocalStack stack;
    private Admin admin;

    private interface Case {
        void run(DeployedOutbox outbox) throws Exception;
    }

    @BeforeEach
    void startServers() throws IOException {
        Path folder = Files.createTempDirectory(SecuredStack.ROOT.resolve("testing/command/target"), "outboxes");
        Path debezium = debeziumWithLoginPlugin(folder.resolve("debezium"));
        stack = LocalStack.in(folder.resolve("stack"))
                .postgres(postgres -> postgres.set("fsync", "off")
                        .set("max_connections", 300)
                        .set("max_wal_senders", 60)
                        .set("max_replication_slots", 60))
                .kafka()
                .connect(worker -> configure(worker.plugin(debezium)))
                .connect(worker -> configure(
                        worker.plugin(debezium).samplesWithTransactions(SecuredStack.ROOT.resolve("connect-configs"))))
                .start();
        admin = stack.kafka().admin();
    }

    private static Path debeziumWithLoginPlugin(Path folder) throws IOException {
        Files.createDirectory(folder);
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(PARTS.resolve("debezium-postgres/target/lib"))) {
            for (Path jar : jars) {
                Files.copy(jar, folder.resolve(jar.getFileName()));
            }
        }
        Files.copy(BuildLayout.find().debeziumResume().resolve("debezium-resume.jar"), folder.resolve("resume.jar"));
        String entry = TokenFileLogin.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve("login.jar")));
                InputStream plugin = TokenFileLogin.class.getResourceAsStream("/" + entry)) {
            jar.putNextEntry(new JarEntry(entry));
            plugin.transferTo(jar);
        }
        return folder;
    }

    private static void configure(WorkerSettings worker) {
        worker.set("session.timeout.ms", 60_000).set("offset.flush.interval.ms", 1_000);
        Stream.of("outbox-smt", "outbox-source").forEach(module -> worker.plugin(SecuredStack.archive(module, ".zip")));
    }

    @AfterEach
    void stopServers() {
        threads.shutdownNow();
        admin.close(Duration.ZERO);
        stack.servers().forEach(ManagedServer::kill);
        ownDatabases.forEach(own -> own.postgres().kill());
    }

    /** {@code -Doutbox.cases=REGEX} selects cases by their names. */
    @TestFactory
    List<DynamicTest> tellsStoppedFromHealthy() throws Exception {
        // The cases that wait for an old offset come first, so that the others run while they wait.
        if (Cases.areAllRun()) {
            startVariants();
        }
        start("reports an unmoved offset", this::reportsUnmovedOffset, GUIDE);
        start("accepts a quiet database", this::acceptsQuiet, SAMPLE);
        start("reports a missing partition", this::reportsMissingPartition, POLLING_SAMPLE);
        start("reports a shared slot", this::reportsSharedSlot, GUIDE);
        start("accepts a login plugin", this::acceptsLoginPlugin, GUIDE);
        start("explains a missing topic", this::explainsMissingTopic, GUIDE_EXACTLY_ONCE);
        start("explains sizes", this::explainsSizes, GUIDE);
        start("counts quarantined rows", this::countsQuarantinedRows, SAMPLE);
        return tests;
    }

    /** CI leaves these cases out, because another case or {@code DebeziumObservationTest} is of the same kind. */
    private void startVariants() throws Exception {
        start("reports a missing topic", this::reportsMissingTopic, SAMPLE);
        start("reports a missing partition", this::reportsMissingPartition, SAMPLE);
        start("accepts a backlog", this::acceptsBacklog, SAMPLE);
        start("accepts rare heartbeats", outbox -> acceptsQuiet(outbox, "heartbeat.interval.ms=3600000"), GUIDE);
        start("accepts a late start", this::acceptsLateStart, GUIDE);
        startOnOwnServer("reports a blocked snapshot", this::reportsBlockedSnapshot, GUIDE);
        startOnOwnServer("accepts a long snapshot", this::acceptsLongSnapshot, GUIDE);
        start("accepts a pause", this::acceptsPause, SAMPLE);
        startOnOwnServer("accepts a late slot", this::acceptsLateSlot, GUIDE);
        start("accepts no heartbeats", this::acceptsNoHeartbeats, GUIDE);
        start("reports a deleted topic", this::reportsDeletedTopic, GUIDE);
        start("reports a topic for which it waits", this::reportsAwaitedTopic, POLLING_SAMPLE);
        start("explains keys and names", this::explainsKeysAndNames, POLLING_SAMPLE);
        start("explains times and partitions", this::explainsTimesAndPartitions, SAMPLE);
        start("explains a refused operation", this::explainsRefusedOperation, SAMPLE);
        start("counts quarantined rows", this::countsQuarantinedRows, POLLING_SAMPLE);
    }

    private void start(String title, Case test, Setup... setups) throws Exception {
        start(title, test, stack::postgres, setups);
    }

    /** A long transaction, such as a snapshot, keeps every other connector of its server from creating a slot. */
    private void startOnOwnServer(String title, Case test, Setup... setups) throws Exception {
        Case withEqualSlotName = outbox -> {
            // Equal names on different servers must not count as a shared slot.
            outbox.set("slot.name=outbox");
            test.run(outbox);
        };
        start(title, withEqualSlotName, this::startPostgres, setups);
    }

    private PostgresServer startPostgres() {
        LocalStack own = LocalStack.in(stack.folder().resolve("database-" + ownDatabases.size()))
                .postgres(postgres -> postgres.set("fsync", "off"))
                .start();
        ownDatabases.add(own);
        return own.postgres();
    }

    private void start(String title, Case test, Supplier<PostgresServer> postgres, Setup... setups) throws Exception {
        for (Setup setup : setups) {
            String name = title.replace(' ', '_') + tests.size();
            if (name.matches(System.getProperty("outbox.cases", ".*"))) {
                DeployedOutbox outbox = new DeployedOutbox(stack, postgres.get(), setup, name);
                if (setup != GUIDE && title.matches("(reports|explains) .*")) {
                    // A failing task can leave a transaction open for a minute. In the worker's offsets topic, that
                    // would stop the Debezium connectors of all other cases, which read that topic to its end.
                    outbox.set("offsets.storage.topic=NAME.offsets");
                }
                Future<?> result = threads.submit(() -> {
                    test.run(outbox);
                    return null;
                });
                tests.add(DynamicTest.dynamicTest(title + " with " + setup, () -> join(result)));
            }
        }
    }

    /** Throws the case's own exception, by which JUnit tells a missing prerequisite from a failure. */
    private static void join(Future<?> result) throws Throwable {
        try {
            result.get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    private void reportsDeletedTopic(DeployedOutbox outbox) throws Exception {
        outbox.insert("parcel", 1, 0);
        outbox.start();
        outbox.awaitPublished("parcel");
        admin.deleteTopics(List.of(outbox.name + ".parcel")).all().get();
        patiently().until(() -> !admin.listTopics().names().get().contains(outbox.name + ".parcel"));
        outbox.database.run("delete from outbox where aggregatetype = 'parcel'");
        outbox.insert("parcel", 1, 0);
        createTopicAsAdvised(outbox, outbox.name + ".parcel doesn't exist");
    }

    private void reportsMissingTopic(DeployedOutbox outbox) throws Exception {
        createTopicsBeforehand(outbox);
        outbox.start();
        outbox.insert("parcel", 1, 0);
        createTopicAsAdvised(outbox, "offset");
    }

    private void reportsAwaitedTopic(DeployedOutbox outbox) throws Exception {
        createTopicsBeforehand(outbox);
        outbox.start();
        outbox.insert("parcel", 1, 0);
        outbox.awaitStatus(1, "stuck", outbox.name + ".parcel doesn't exist");

        stack.kafka().createTopic(outbox.name + ".parcel", 1);
        outbox.awaitPublishedOnce("parcel");
        awaitRepaired(outbox);
    }

    private void reportsMissingPartition(DeployedOutbox outbox) throws Exception {
        outbox.database.run("alter table outbox add part int default 0");
        outbox.start("transforms.outbox.table.fields.additional.placement=part:partition");
        outbox.database.run("alter table outbox alter part set default 1");
        outbox.insert("parcel", 1, 0);
        outbox.database.run("alter table outbox alter part set default 0");
        // Connect creates the topic when it reaches that row. Before then, status can report a slow first row as stuck.
        patiently().until(() -> admin.listTopics().names().get().contains(outbox.name + ".parcel"));
        if (outbox.setup == SAMPLE) {
            awaitOldOffset();
        }
        outbox.awaitStatus(1, "stuck", "partition that a row specifies");

        admin.createPartitions(Map.of(outbox.name + ".parcel", NewPartitions.increaseTo(2)))
                .all()
                .get();
        if (outbox.setup == SAMPLE) {
            restartAfterExpiredTransaction(outbox);
        }
        awaitRepaired(outbox);
    }

    /** The task fails if its transaction has expired while it waited. */
    private static void restartAfterExpiredTransaction(DeployedOutbox outbox) {
        patiently().pollInterval(Duration.ofSeconds(4)).untilAsserted(() -> {
            outbox.restart();
            outbox.run("status").exits(0);
        });
    }

    /** A task fails only if its connector limits the producer's wait for a topic. */
    private void explainsMissingTopic(DeployedOutbox outbox) throws Exception {
        createTopicsBeforehand(outbox);
        outbox.start(LIMITED_WAIT);
        outbox.insert("parcel", 1, 0);
        outbox.awaitFailure().prints(".parcel not present in metadata", "create the topic", "/tasks/0/restart");

        stack.kafka().createTopic(outbox.name + ".parcel", 1);
        outbox.restart();
        outbox.awaitPublishedOnce("parcel");
        awaitRepaired(outbox);
    }

    private void reportsBlockedSnapshot(DeployedOutbox outbox) throws Exception {
        createTopicsBeforehand(outbox);
        outbox.insert("parcel", 100, 0);
        outbox.deploy("max.batch.size=5", "max.queue.size=10");
        createTopicAsAdvised(outbox, "no offset");
    }

    private void createTopicsBeforehand(DeployedOutbox outbox) {
        outbox.remove("topic.creation.");
        stack.kafka().createTopic(outbox.name + ".order", 1);
        stack.kafka().createTopic("__debezium-heartbeat." + outbox.name, 1);
    }

    private void createTopicAsAdvised(DeployedOutbox outbox, String finding) throws Exception {
        outbox.insert("order", 3, 0);
        awaitOldOffset();
        JsonNode status = outbox.awaitJson(1, "stuck", "stalled");
        assertThat(status.path("why").asText()).contains(finding);
        assertThat(status.path("do").asText()).contains("create it before any restart", "SIGTERM");
        assertThat(status.path("stalled").asText()).contains("Connect reports no failure");
        stack.kafka().createTopic(outbox.name + ".parcel", 1);
        if (outbox.setup != GUIDE) {
            restartAfterExpiredTransaction(outbox);
        }
        outbox.awaitPublishedOnce("parcel");
        outbox.awaitPublishedOnce("order");
        outbox.awaitStatus(0, "running");
    }

    private void acceptsQuiet(DeployedOutbox outbox, String... options) throws Exception {
        outbox.startStreaming(options);
        awaitOldOffset();
        outbox.awaitJson(0, "running");
        patiently().untilAsserted(() -> outbox.statusWithoutWorkerConfig().exits(0));
    }

    private void acceptsNoHeartbeats(DeployedOutbox outbox) throws Exception {
        outbox.start("heartbeat.interval.ms=0");
        JsonNode status = outbox.awaitJson(0, "running");
        assertThat(status.path("why").asText()).contains("can't tell");
        assertThat(status.path("advice").asText()).contains("disk");
    }

    private void acceptsLoginPlugin(DeployedOutbox outbox) throws Exception {
        Path token = Files.writeString(
                stack.folder().resolve("token"), stack.postgres().password());
        outbox.remove("database.password");
        outbox.startStreaming(
                "driver.authenticationPluginClassName=" + TokenFileLogin.class.getName(), "driver.token.file=" + token);
        outbox.awaitJson(0, "running");
        awaitAnswer(() -> outbox.run("verify").exits(0).prints("2 published"));

        // The connector keeps its sessions, so only the CLI has the wrong identity.
        Files.writeString(token, "of-another-identity");
        outbox.awaitJson(1, "cannot-know");
        awaitAnswer(() -> outbox.run("verify").prints("cannot know", "password rejected"));
        Path ownLogin = Files.createFile(stack.folder().resolve("operator.properties"));
        outbox.run("status", "--command-config", ownLogin.toString()).exits(1).prints("could not be checked");
    }

    private void reportsSharedSlot(DeployedOutbox outbox) throws Exception {
        outbox.startStreaming();
        DeployedOutbox copy = new DeployedOutbox(outbox, outbox.name + "_copy");
        copy.deploy();
        copy.connect().awaitRunning(copy.name, DeployedOutbox.LIMIT);
        outbox.insert("order", 3, 0);
        outbox.awaitStatus(1, "shared: " + copy.name + " has the same slot.name");
        awaitAnswer(() -> copy.run("status", "--prometheus").exits(1).prints("kind=\"shared\"} 1"));

        copy.connect().stop(copy.name);
        outbox.awaitJson(0, "running");
        copy.deploy("slot.name=NAME");
        patiently().ignoreExceptions().untilAsserted(() -> copy.connect().resetOffsets(copy.name));
        copy.connect().resume(copy.name);
        awaitRepaired(copy);
        awaitRepaired(outbox);
    }

    private void acceptsLongSnapshot(DeployedOutbox outbox) throws Exception {
        outbox.insert("order", 3, 0);
        try (Connection other = outbox.database.connection()) {
            Sql.text(other, "select pg_advisory_lock(1)");
            outbox.deploy(
                    "snapshot.select.statement.overrides=public.outbox",
                    "snapshot.select.statement.overrides.public.outbox=select outbox.* from outbox, pg_advisory_lock(1)");
            awaitRow(outbox, "select 1 from pg_locks where locktype = 'advisory' and not granted");
            awaitOldOffset();
            outbox.awaitJson(0, "running");
        }
        awaitRepaired(outbox);
    }

    /**
     * The slot is created only when the open transaction has ended, so the task starts long after it has connected.
     * From then on, {@code status} accepts the task only until its limit. If the machine is too slow to ask in that
     * time, the case is repeated with a longer limit.
     */
    private void acceptsLateSlot(DeployedOutbox outbox) throws Exception {
        // By default, Debezium waits only 90 seconds for its slot.
        outbox.set("snapshot.delay.ms=3600000", "internal.create.slot.command.timeout=3600");
        for (int minutes = 0; ; minutes++) {
            // The limit includes two intervals between heartbeats.
            Duration limit = OFFSET_LIMIT.plusMinutes(minutes);
            outbox.set("heartbeat.interval.ms=" + (2_000 + 30_000 * minutes));
            Instant released = deployWithBlockedSlot(outbox, limit);
            outbox.connect().awaitRunning(outbox.name, DeployedOutbox.LIMIT);
            Run status = patiently()
                    .until(
                            () -> outbox.run("status", "--json"),
                            run -> run.out().matches("(?s).*\"(running|behind|stuck)\".*"));
            if (Instant.now().isBefore(released.plus(limit))) {
                assertThat(status.exits(0).json().at("/connectors/0/state").asText())
                        .isEqualTo("running");
                return;
            }
            outbox.connect().delete(outbox.name);
            outbox.set("slot.name=repeat_" + minutes);
        }
    }

    /** Keeps the connector from creating its slot for longer than the limit, and returns when that ended. */
    private static Instant deployWithBlockedSlot(DeployedOutbox outbox, Duration limit) throws SQLException {
        try (Connection other = outbox.database.connection()) {
            Sql.run(other, "begin; select txid_current()");
            String process = Sql.text(other, "select pg_backend_pid()").orElseThrow();
            outbox.deploy();
            awaitRow(outbox, "select 1 from pg_replication_slots where confirmed_flush_lsn is null");
            outbox.awaitStatus(1, "until the transaction of process " + process + " has ended");
            awaitBeyond(limit);
            outbox.awaitJson(1, "unassigned");
            return Instant.now();
        }
    }

    private static void awaitRow(DeployedOutbox outbox, String query) {
        patiently().until(() -> !outbox.database.rows(query).isEmpty());
    }

    /** The connector keeps committing the same offset, as it does when the database sends it nothing. */
    private void reportsUnmovedOffset(DeployedOutbox outbox) throws Exception {
        outbox.database.run("create table heartbeat as select '' as content");
        outbox.startStreaming(
                "heartbeat.action.query=select pg_logical_emit_message(true, 'heartbeat', (table heartbeat))");
        outbox.database.run("delete from heartbeat");
        awaitOldOffset();
        assertThat(outbox.awaitJson(1, "behind", "stalled").path("why").asText())
                .endsWith("behind the database");
        awaitAnswer(() -> outbox.run("status", "--prometheus").exits(1).prints("kind=\"stalled\"} 1"));

        outbox.database.run("insert into heartbeat values ('')");
        outbox.awaitStatus(0, "running");
    }

    private void acceptsPause(DeployedOutbox outbox) throws Exception {
        outbox.start();
        outbox.connect().pause(outbox.name);
        resumeBeyondLimit(outbox, "paused");
    }

    private void acceptsLateStart(DeployedOutbox outbox) throws Exception {
        outbox.start();
        outbox.connect().stop(outbox.name);
        resumeBeyondLimit(outbox, "stopped");
    }

    private void resumeBeyondLimit(DeployedOutbox outbox, String state) throws Exception {
        awaitOldOffset();
        outbox.awaitJson(state.equals("stopped") ? 0 : 1, state);
        outbox.connect().resume(outbox.name);
        awaitRepaired(outbox);
    }

    private void acceptsBacklog(DeployedOutbox outbox) throws Exception {
        outbox.startStreaming("max.batch.size=10", "max.queue.size=20", "producer.override.client.id=NAME");
        ClientQuotaEntity producer = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, outbox.name));
        List<ClientQuotaAlteration.Op> rate = List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(producer, rate)))
                .all()
                .get();
        outbox.insert("order", 5_000, 1_000);

        awaitOldOffset();
        assertThat(outbox.awaitJson(0, "behind").path("why").asText()).endsWith("behind the database, and is moving");
    }

    /** Lets the present offset and sessions become old, so that they no longer make the connector look healthy. */
    private static void awaitOldOffset() {
        awaitBeyond(OFFSET_LIMIT);
    }

    private static void awaitBeyond(Duration limit) {
        Instant end = Instant.now().plus(limit).plusSeconds(1);
        patiently().until(() -> Instant.now().isAfter(end));
    }

    private void explainsSizes(DeployedOutbox outbox) throws Exception {
        outbox.start("transforms.outbox.event.max.bytes=900000");
        outbox.insert("order", 1, 1_200_000);
        outbox.insert("order", 3, 0);
        outbox.awaitFailure().prints("raise the transform's event.max.bytes").hides("=quarantine");

        // The limits that this fix names are raised one by one, so that each of them refuses the row.
        outbox.deploy("transforms.outbox.event.max.bytes=1500000");
        outbox.awaitStatus(1, "bytes when serialized", "producer.override.max.request.size");
        outbox.deploy("producer.override.max.request.size=2000000");
        outbox.awaitStatus(1, "the server will accept", "raise max.message.bytes");
        outbox.awaitFailure().prints("/tasks/0/restart");
        configureTopic(outbox, Map.of("max.message.bytes", "2000000"));
        outbox.restart();
        awaitRepaired(outbox);
    }

    private void explainsKeysAndNames(DeployedOutbox outbox) throws Exception {
        stack.kafka().createTopic(outbox.name + ".order", 1, Map.of("cleanup.policy", "compact"));
        outbox.insert("order", "nullif(n, 3)", 5, 0);
        outbox.deploy(
                "transforms=outbox,rename",
                "transforms.rename.type=org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.rename.regex=.*order",
                "transforms.rename.replacement=our orders");
        outbox.awaitFailure()
                .prints("InvalidTopicException", "our orders", "correct the option that produces this name");

        outbox.deploy("transforms.rename.replacement=NAME.order");
        outbox.awaitStatus(1, "cleanup.policy=delete together with retention.ms=-1");
        outbox.awaitFailure().prints("/tasks/0/restart");
        configureTopic(outbox, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        outbox.restart();
        awaitRepaired(outbox);
    }

    private void explainsTimesAndPartitions(DeployedOutbox outbox) throws Exception {
        outbox.insert("order", 1, 0);
        outbox.database.run(
                "update outbox set created_at = now() + interval '1 day'; alter table outbox add part int default 1");
        outbox.deploy(
                LIMITED_WAIT,
                "transforms.outbox.table.field.event.timestamp=created_at",
                "transforms.outbox.table.fields.additional.placement=part:partition");
        outbox.awaitFailure().prints("Partition 1", "correct the option that chooses it");

        outbox.remove("transforms.outbox.table.fields.additional.placement");
        outbox.deploy();
        outbox.awaitStatus(1, "InvalidTimestampException", "message.timestamp.after.max.ms");
        configureTopic(outbox, Map.of("message.timestamp.after.max.ms", "172800000"));
        outbox.restart();
        awaitRepaired(outbox);
    }

    private void explainsRefusedOperation(DeployedOutbox outbox) throws Exception {
        outbox.database.run("alter publication outbox_publication set (publish = 'insert, update')");
        outbox.start("transforms.outbox.table.op.invalid.behavior=fatal");
        outbox.database.run("update outbox set type = 'Refunded'");
        outbox.awaitFailure().prints("table.op.invalid.behavior", "warn for an update");

        outbox.deploy("transforms.outbox.table.op.invalid.behavior=warn");
        awaitRepaired(outbox);
    }

    /** Without exactly-once support, a restart repeats the records that the failed task had sent. */
    private static void awaitRepaired(DeployedOutbox outbox) throws SQLException {
        outbox.insert("order", 1, 0);
        List<String> ids = outbox.awaitPublished("order");
        if (outbox.setup != GUIDE) {
            assertThat(ids).doesNotHaveDuplicates();
        }
        outbox.awaitStatus(0, outbox.name);
    }

    private void configureTopic(DeployedOutbox outbox, Map<String, String> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, outbox.name + ".order");
        admin.incrementalAlterConfigs(Map.of(topic, changes)).all().get();
    }

    private void countsQuarantinedRows(DeployedOutbox outbox) throws Exception {
        String topic = outbox.name + ".quarantine";
        stack.kafka().createTopic(topic, 2);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            long yesterday = Instant.now().minus(Duration.ofHours(25)).toEpochMilli();
            ProducerRecord<String, String> old = new ProducerRecord<>(topic, 0, yesterday, "k", "{}");
            old.headers().add("outbox.fault.reason", new byte[] {'x'});
            producer.send(old).get();
        }
        outbox.start(
                "transforms.outbox.behavior.on.invalid.row=quarantine", "transforms.outbox.quarantine.topic=" + topic);
        outbox.awaitStatus(0, outbox.name);
        String gauge = "effectively_once_quarantined_rows{connector=\"" + outbox.name + "\"} ";
        outbox.run("status", "--prometheus").prints(gauge + "0\n");

        outbox.insert("sales order", "n", 300, 0);
        outbox.insert("order", 300, 0);
        outbox.awaitStatus(1, "quarantined: rows sent to " + topic + " in the last 24 hours: 300;", RUNBOOK);
        outbox.run("status", "--prometheus").exits(1).prints("kind=\"quarantined\"} 1", gauge + "300\n");
        JsonNode status = outbox.run("status", "--json").exits(1).json().at("/connectors/0");
        assertThat(status.path("quarantined").asText()).contains("24 hours: 300;");
        assertThat(status.path("quarantined-rows").asInt()).isEqualTo(300);
        outbox.awaitPublishedOnce("order");
        awaitAnswer(() -> outbox.run("verify").exits(0).prints("300 quarantined"));

        runFromRunbook(topic, "kafka-get-offsets.sh --bootstrap-server .*?> quarantined.json");
        String repair = outbox.setup == POLLING_SAMPLE ? "update outbox set .*?;" : "begin;.*?commit;";
        if (outbox.setup != POLLING_SAMPLE) {
            outbox.database.run(DeployedOutbox.excerpt(RUNBOOK, "create table repaired .*?;"));
        }
        outbox.database.run(DeployedOutbox.excerpt(RUNBOOK, repair));
        assertThat(outbox.awaitPublished("order")).hasSize(601);

        runFromRunbook(topic, "kafka-delete-records.sh .*?quarantined.json");
        outbox.awaitStatus(0, outbox.name);
        awaitAnswer(() -> outbox.run("verify").exits(0));
        outbox.insert("sales order", 1, 0);
        outbox.awaitStatus(1, "24 hours: 1;");
    }

    private void runFromRunbook(String topic, String commandRegex) throws Exception {
        String tools = """
                set -eo pipefail
                tool() { "$JAVA" $OPTIONS -cp "$JARS/*" "org.apache.kafka.tools.$@"; }
                kafka-get-offsets.sh() { tool GetOffsetShell "$@"; }
                kafka-delete-records.sh() { tool DeleteRecordsCommand "$@"; }
                """;
        String command = DeployedOutbox.excerpt(RUNBOOK, commandRegex).replace("outbox.quarantine", topic);
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", tools + command)
                .directory(
                        Files.createDirectories(stack.folder().resolve(topic)).toFile())
                .redirectErrorStream(true);
        Map<String, String> variables = shell.environment();
        variables.put("JAVA", System.getProperty("java.home") + "/bin/java");
        variables.put("OPTIONS", SecuredStack.SHORT_LIVED);
        variables.put("JARS", PARTS.resolve("broker/target/lib").toString());
        variables.put("KAFKA", stack.kafka().bootstrapServers());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Prerequisites.require(!output.contains("jq: command not found"), "jq is not installed");
        assertThat(process.waitFor()).as(output).isZero();
    }
}
