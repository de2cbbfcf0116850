package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusIT extends AbstractCommandIT {
    @Test
    @Tag("slow")
    void tellsTheReasonsOfARunningSinkApart() throws Exception {
        jdbcSink();
        sql("create role NAME superuser login password '" + SecuredStack.PASSWORD
                + "'; alter role NAME set lock_timeout = 100");
        try (TcpProxy proxy = new TcpProxy(stack.servers.postgres().port())) {
            set(
                    "connection.url=jdbc:postgresql://127.0.0.1:" + proxy.port() + "/command",
                    "connection.user=NAME",
                    "connection.password=" + stack.secret("token"),
                    "when.from=key",
                    "when.in=k2,k3");
            deploy();
            awaitStatus("idle", "nothing was ever written");
            pay(1);
            awaitStatus("every record was filtered");
            pay(2);
            awaitCommand().untilAsserted(() -> run("status NAME").exits(0).prints("idle"));
            try (Connection other = stack.database.connection()) {
                other.createStatement().execute("begin; lock table " + name);
                pay(3);
                awaitStatus("stuck", "a lock", "pg_stat_activity");
                assertThat(trace("--key k1 --key k2 --key k3")).containsExactly("filtered", "applied", "not-read-yet");
                proxy.disconnect();
                awaitStatus("the server is down or can't be reached: 127.0.0.1:" + proxy.port());
                run("trace NAME --key k3").exits(3).prints("cannot-know");
            }
            sql("alter role NAME nologin");
            proxy.restore();
            awaitStatus("rejects the credentials", "(error code 28000)");
            assertThat(stack.runUnpacked("status --json " + name)
                            .exits(1)
                            .json()
                            .at("/connectors/0/lag")
                            .asInt())
                    .isEqualTo(1);
            sql("alter role NAME login");
            awaitStatus("idle");
        }
    }

    @Test
    void advisesRestartForPartitionWithoutTask() throws Exception {
        jdbcSink();
        set("consumer.override.metadata.max.age.ms=3600000");
        pay(1);
        deploy();
        awaitOffset(1);
        stack.admin
                .createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                .all()
                .get();
        long overdue = System.currentTimeMillis() - Duration.ofMinutes(10).toMillis();
        stack.producer
                .send(new ProducerRecord<>(name, 1, overdue, "k2", "{\"amount\":2}"))
                .get();

        awaitStatus("no task reads the partition of record " + name + ":1:0", "/tasks/ID/restart");
        connect().restart(name);

        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void acceptsTopicThatSourceHasYetToCreate() throws Exception {
        jdbcSink();
        // The empty topic NAME would resemble the topics of other tests.
        set("topics=NAME.empty");
        run("status " + configFile()).exits(1).prints("stuck", name + ".empty doesn't exist");

        set("consumer.override.allow.auto.create.topics=false");
        run("status " + configFile()).exits(0).prints("idle", "no row for the topic " + name + ".empty yet");
    }

    @Test
    void previewRefusesGuessedType() throws Exception {
        jdbcSink();
        run("status " + configFile()).exits(0).hides("warning:");

        sql("alter table NAME add price numeric");
        set("statements.pay.sql=update NAME set price = price * (1 - :discount / 100)", "statements.pay.rows=any");
        pay(1);
        run("preview " + configFile()).exits(1).prints("guess the type of :discount", "::numeric");
    }

    /** MySQL would count each such connection towards max_connect_errors. */
    @Test
    void opensNoConnectionToMySqlWithoutPassword() throws Exception {
        jdbcSink();
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            set(
                    "connection.url=jdbc:mysql://127.0.0.1:" + server.socket().getLocalPort() + "/shop",
                    "connection.password=" + stack.secret("absent"));

            run("status " + configFile()).exits(0).prints("idle");

            assertThat(server.accept()).isNull();
        }
    }

    @Test
    void doubtsEmptyTopicWithSimilarName() throws Exception {
        jdbcSink();
        pay(1);
        stack.servers.kafka().createTopic(name + ".invoices", 1);
        stack.producer.send(new ProducerRecord<>(name + ".invoices", "{}")).get();
        stack.admin
                .alterConsumerGroupOffsets(group(), Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(1)))
                .all()
                .get();
        String guess = "did you mean " + name + ".invoices?";
        set("consumer.override.allow.auto.create.topics=false", "topics=NAME,NAME.empty,NAME.invoice");
        run("status " + configFile()).exits(1).prints("doesn't exist", guess);

        set("topics=NAME,NAME.invoice,NAME.invoices");
        run("status " + configFile()).hides("did you mean", "stuck");

        stack.servers.kafka().createTopic(name + ".invoice", 1);
        for (String topics : List.of("NAME.invoice", "NAME,NAME.empty,NAME.invoice")) {
            set("topics=" + topics);
            run("status " + configFile()).exits(1).prints("nothing was ever written to " + name + ".invoice", guess);
        }
    }

    @Test
    void namesUnreadableDecisionsOfSinkWithoutQueue() throws Exception {
        logInToKafka();
        jdbcSink();
        pay(100);
        deploy();
        awaitFailure();
        run("skip NAME --record NAME:0:0 --execute").exits(0);
        pay(1);
        awaitOffset(2);
        ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, group() + ".resolved", PatternType.LITERAL);
        AccessControlEntry deny =
                new AccessControlEntry("User:" + SecuredStack.USER, "*", AclOperation.ALL, AclPermissionType.DENY);
        stack.admin.createAcls(List.of(new AclBinding(topic, deny))).all().get();
        awaitCommand().untilAsserted(() -> run("decisions NAME").prints("grant Describe and Read"));

        run("decisions NAME").exits(1).prints("cannot-know").hides("No decision");
        assertThat(run("status NAME").exits(0).out()).contains("not-checked: its skipped records");
        assertThat(run("verify NAME").out()).contains(name + ": its skipped records");
    }

    @Test
    void leadsFromOldBackupToReplay() throws Exception {
        jdbcSink();
        set("dedupe.table.name=NAME_claims", "offsets.table.name=NAME_offsets");
        deploy();
        pay(1, 2);
        awaitOffset(2);

        // The missing claims table makes the task wait at once, although its row is younger than a minute.
        sql("drop table NAME_offsets, NAME_claims; truncate NAME");
        pay(3);
        awaitStatus("stuck", "own table or rows are gone", "don't restart", "restore them", "replay the records");

        run("replay NAME --from beginning --force --execute").exits(0);
        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2", "3");
        awaitStatus("idle");
    }

    /** Connect says the same of a task whose worker has left, for which {@link WorkerTroubleIT} needs two workers. */
    @Test
    void findsRunningSinkWithoutMember() throws Exception {
        jdbcSink();
        try (TcpProxy closed = new TcpProxy(stack.servers.postgres().port())) {
            closed.disconnect();
            set("consumer.override.bootstrap.servers=127.0.0.1:" + closed.port());
            // Otherwise the consumer would start over with this address hundreds of times a second.
            set("consumer.override.metadata.recovery.strategy=none");
            deploy();
            connect().awaitRunning(name, LIMIT);
            String status = "status NAME --prometheus --command-config "
                    + stack.file("bootstrap.servers=" + stack.servers.kafka().bootstrapServers());

            run(status).exits(1).prints("state=\"unassigned\"} 1", "kind=\"stalled\"} 1");

            connect().pause(name);
            run(status).prints("state=\"paused\"} 1").hides("needs_attention");
        }
    }

    @Test
    void doesNotCallFullDatabaseDown() throws Exception {
        jdbcSink();
        deploy();
        pay(1);
        awaitOffset(1);
        sql("create function NAME() returns trigger language plpgsql as 'begin raise disk_full; end';"
                + " create trigger full_disk before insert on NAME execute function NAME()");
        pay(2);

        awaitStatus(
                "stuck", "can't write to 127.0.0.1:" + stack.servers.postgres().port(), "a full disk");
    }

    @Test
    void namesThrottledRecord() throws Exception {
        try (Service service = new Service(429)) {
            httpSink(service);
            deploy();
            pay(1);

            awaitStatus("the server is throttling the sink", "never gets past " + name + ":0:0");
        }
    }

    @Test
    @Tag("slow")
    void outlastsAFirstHandshakeThatTimesOutButReportsAClosedPortSoon() throws Exception {
        jdbcSink();
        // The broker is silent from the first connection on, for longer than a client waits for a handshake.
        AtomicReference<Instant> recovery = new AtomicReference<>();
        try (TcpProxy slow = new TcpProxy(
                URI.create("//" + stack.servers.kafka().saslServers()).getPort(), client -> {
                    recovery.compareAndSet(null, Instant.now().plusSeconds(11));
                    await().atMost(LIMIT).until(() -> Instant.now().isAfter(recovery.get()));
                    return new TcpProxy.Filter() {};
                })) {
            String status = "status " + configFile() + " --bootstrap-server 127.0.0.1:" + slow.port();
            run(status).exits(0);

            slow.disconnect();
            assertThat(run(status).exits(3).err()).hasLineCount(1).contains("can't be reached");
        }
    }

    @Test
    void onlyAdvisesIfEveryRecordIsFiltered() throws Exception {
        jdbcSink();
        set("when.from=key", "when.in=k100");
        pay(100, 1);
        deploy();
        awaitFailure();
        run("status NAME").exits(1).prints("POST /connectors/" + name + "/tasks/0/restart");

        run("skip NAME --record NAME:0:0 --execute").exits(0);
        awaitOffset(2);

        run("status NAME").exits(1).prints("skipped records without a final outcome");
        run("dead-letters dismiss NAME --record NAME:0:0 --execute").exits(0);
        awaitStatus("every record was filtered");
        run("status NAME").exits(0).prints("every record was filtered", "when.from");
    }

    @Test
    void namesConvertersBeforeSkip() throws Exception {
        jdbcSink();
        set("key.converter=org.apache.kafka.connect.json.JsonConverter");
        pay(1);
        deploy();
        awaitFailure();
        run("status NAME").exits(1).prints("do: check that its key.converter", "Only if they read the other records");

        set("key.converter=org.apache.kafka.connect.storage.StringConverter");
        deploy();

        awaitOffset(1);
    }

    @Test
    void trustsConnectByTheAuthorityInAFile() {
        run("status nobody --worker-config " + stack.file("") + " --ca-file " + stack.certificates.authorityPem())
                .prints("there is no connector");
    }

    @Test
    void suggestsTheTopicThatWasMeant() throws Exception {
        jdbcSink();
        stack.servers.kafka().createTopic("shipments", 1);
        set("topics=shipmnts");

        run("status " + configFile()).exits(1).prints("did you mean shipments?");
    }

    @Test
    void asksTheServerItselfIfNoTaskHasLeftANote() throws Exception {
        jdbcSink();
        stack.producer
                .send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 60_000, "k", "{}"))
                .get();
        run("status " + configFile()).exits(1).prints("behind");

        set("connection.user=nobody");
        run("status " + configFile()).exits(1).prints("stuck", "checked from this machine");

        try (TcpProxy closed = new TcpProxy(stack.servers.postgres().port())) {
            closed.disconnect();
            set("connection.url=jdbc:postgresql://127.0.0.1:" + closed.port() + "/command");
            run("status " + configFile()).exits(1).prints("cannot-know", "127.0.0.1:" + closed.port());
        }
    }

    /** A file stands for a task that has restarted, because it has no commit and no metadata either. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acceptsWrittenRecordsBeforeFirstCommit(boolean writesIndex) throws Exception {
        if (writesIndex) {
            searchSink();
        } else {
            jdbcSink();
        }
        long overdue = System.currentTimeMillis() - 60_000;
        stack.producer
                .send(new ProducerRecord<>(name, 0, overdue, "a", "{\"amount\":1,\"v\":1}"))
                .get();
        deploy();
        awaitOffset(1);
        connect().delete(name);
        set("consumer.override.group.id=NAME-restarted");

        run("status --verbose " + configFile()).exits(0).prints("moving", "its records are written");

        stack.producer
                .send(new ProducerRecord<>(name, 0, overdue, "b", "{\"amount\":2,\"v\":1}"))
                .get();
        run("status " + configFile()).exits(1).prints("behind");
    }

    @Test
    void acceptsStoppedSourceOnlyWithItsSlot() throws Exception {
        debezium();
        set("topic.prefix=NAME", "plugin.name=pgoutput", "slot.name=NAME", "table.include.list=public.NAME");
        set("publication.name=NAME", "publication.autocreate.mode=filtered");
        sql("create table NAME (id int primary key)");
        deploy();
        String slot = "select 1 from pg_replication_slots where slot_name = '" + name + "' and ";
        await().atMost(LIMIT)
                .until(() -> !stack.database
                        .rows(slot + "confirmed_flush_lsn is not null")
                        .isEmpty());
        connect().stop(name);
        await().atMost(LIMIT).until(() -> stack.database.rows(slot + "active").isEmpty());

        run("status NAME").exits(0).prints("stopped", "of log for it", "/resume");

        stack.database.rows("select pg_drop_replication_slot('" + name + "')");
        run("status NAME").exits(1).prints("stopped", "is missing");
    }

    @Test
    void raisesNoAlertBeforeFirstEvent() throws Exception {
        jdbcSink();
        config.remove("topics");
        set("topics.regex=NAME-later-.*");

        run("status --prometheus " + configFile()).prints("state=\"stuck\"} 1").hides("needs_attention");
    }

    @Test
    void raisesNoAlertForIdleMirror() {
        String brokers = stack.servers.kafka().bootstrapServers();
        set(
                "connector.class=org.apache.kafka.connect.mirror.MirrorSourceConnector",
                "source.cluster.alias=old",
                "source.cluster.bootstrap.servers=" + brokers,
                "target.cluster.bootstrap.servers=" + brokers,
                "offset-syncs.topic.replication.factor=1",
                "sync.topic.acls.enabled=false",
                "topics=NAME-absent");
        deploy();
        awaitStatus("the connector has no task");

        run("status NAME --prometheus").prints("state=\"unassigned\"} 1").hides("needs_attention");
    }

    @Test
    void advisesStatementThatPublishesTable() throws Exception {
        debezium();
        set("plugin.name=pgoutput", "publication.name=NAME", "table.include.list=public.NAME", "slot.name=NAME");
        run("status " + configFile()).exits(1).prints("matches no table").hides("TABLE");

        sql("create table NAME (id int)");
        run("status " + configFile()).exits(1).prints("give public." + name + " a primary key");
        sql("alter table NAME add primary key (id)");
        runAdvisedSql("publication " + name + " doesn't exist");

        sql("alter publication NAME drop table NAME");
        runAdvisedSql("is not in publication");
    }

    @Test
    void leavesNoSessionBehindLock() throws Exception {
        debezium();
        set("plugin.name=pgoutput", "publication.name=NAME", "table.include.list=public.NAME", "slot.name=NAME");
        sql("create table NAME (id int primary key); create publication NAME for table NAME");
        String blocked = "select pid from pg_stat_activity where application_name = 'effectively-once'"
                + " and wait_event_type = 'Lock'";
        try (Connection other = stack.database.connection()) {
            // A lock on the table itself would hold up this check only on newer servers.
            Sql.run(other, "begin; lock table pg_publication_rel");

            run("status " + configFile()).exits(1).prints("cannot-know");

            await().atMost(LIMIT).until(() -> stack.database.rows(blocked).isEmpty());
        }
    }

    @Test
    void advisesPublishingViaPartitionRoot() throws Exception {
        sql("create table NAME (id int primary key) partition by range (id)");
        sql("create table NAME_all partition of NAME default");
        debezium();
        set("plugin.name=pgoutput", "publication.name=NAME", "table.include.list=public.NAME", "slot.name=NAME");
        runAdvisedSql("doesn't exist");

        sql("alter publication NAME set (publish_via_partition_root = false)");
        set("table.include.list=public.NAME,public.NAME_.*");
        run("status " + configFile()).exits(0);
        set("table.include.list=public.NAME");
        runAdvisedSql("under the names of its partitions");

        sql("drop publication NAME; create publication NAME");
        runAdvisedSql("is not in publication");
    }

    @Test
    void quotesNamesInAdvisedSql() throws Exception {
        sql("create table \"NAME \"\"a\"\"; drop 'b'\" (id int primary key)");
        debezium();
        set(
                "plugin.name=pgoutput",
                "publication.name=NAME \"EU\";",
                "table.include.list=public.NAME .*",
                "slot.name=NAME");

        runAdvisedSql("doesn't exist");
    }

    private void runAdvisedSql(String finding) throws SQLException {
        Run found = run("status --json " + configFile()).exits(1).prints(finding);
        sql(found.json().at("/connectors/0/do").asText().replaceFirst(".*?run (.*?)(\\. The changes .*)?$", "$1"));
        run("status " + configFile()).exits(0);
    }

    @Test
    void findsATableThatDebeziumMayNotReadWhileItNeedsASnapshot() throws Exception {
        sql("create schema NAME; create table NAME.outbox (id int); create role NAME login password '"
                + SecuredStack.PASSWORD + "'");
        debezium();
        set("database.user=NAME", "database.password=" + stack.secret("token"));
        set("slot.name=NAME", "table.include.list=NAME.outbox", "snapshot.mode=no_data");
        run("status " + configFile()).exits(0);

        set("snapshot.mode=initial");
        String grant = "GRANT SELECT ON NAME.outbox TO NAME; GRANT USAGE ON SCHEMA NAME TO NAME".replace("NAME", name);
        run("status " + configFile()).exits(1).prints("stuck", grant);
        try (Connection streaming = stack.database.connection()) {
            // a temporary slot is active as long as its session
            Sql.text(streaming, "select pg_create_physical_replication_slot(?, false, true)", name);
            run("status " + configFile()).exits(0);

            sql("create table NAME.signals (id text)");
            set("signal.data.collection=NAME.signals", "table.include.list=NAME.outbox,NAME.signals");
            run("status " + configFile()).exits(0).prints(grant).hides("signals TO");
            sql(grant);
            run("status " + configFile()).exits(0).hides("GRANT");
            set("table.include.list=NAME.outbox");
        }

        set("slot.name=unused");
        run("status " + configFile()).exits(0);
    }

    @Test
    void seesSnapshotOfAnotherRole() throws Exception {
        sql("create role NAME login password '" + SecuredStack.PASSWORD + "'");
        sql("select pg_create_physical_replication_slot('NAME')");
        debezium();
        set("database.user=NAME", "database.password=" + SecuredStack.PASSWORD, "slot.name=NAME");
        Connector source = new Connector(config, Optional.empty());
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        try (Connection snapshot = stack.database.connection()) {
            Sql.run(snapshot, "set application_name = 'Debezium General'");
            await().atMost(LIMIT).until(() -> DebeziumHealth.absentTask(source, worker), Optional::isPresent);

            Sql.run(snapshot, "begin isolation level repeatable read; select 1");

            assertThat(DebeziumHealth.absentTask(source, worker)).isEmpty();
        } finally {
            sql("select pg_drop_replication_slot('NAME')");
        }
    }

    @Test
    void aWrongAddressNameOrPasswordGetsOneLine() throws Exception {
        logInToKafka();
        jdbcSink();
        try (TcpProxy closed = new TcpProxy(stack.servers.postgres().port())) {
            closed.disconnect();
            Map.of(
                            "status --connect http://127.0.0.1:" + closed.port(),
                            "check --connect",
                            "status nobody",
                            "there is no connector",
                            "status --password-file " + stack.file("wrong"),
                            "check --user",
                            "status --worker-config " + stack.file(""),
                            "--ca-file",
                            "status " + configFile() + " --worker-config " + stack.securedWorkerConfig("wrong"),
                            "check sasl")
                    .forEach((line, fix) ->
                            assertThat(run(line).exits(3).err()).hasLineCount(1).contains(fix));
        }
        assertThat(run("replay NAME --from yesterday").exits(2).err()).hasLineCount(1);
        run("dead-letters redrive --help").exits(0).prints("Examples:");
    }

    @Test
    void showsTheAdviceOnAPolledOutbox() throws Exception {
        polledOutbox();
        assertThat(run("status " + configFile())
                        .exits(0)
                        .prints("idle", "There is advice")
                        .out())
                .hasLineCount(4);
        run("status --json " + configFile()).exits(0).prints("CONCURRENTLY").hides("IDENTITY");
        runUnpacked("status --verbose " + configFile())
                .exits(0)
                .prints("CONCURRENTLY")
                .hides("IDENTITY");
    }

    @Test
    void showsRowsWithOtherStatusOrMark() throws Exception {
        polledOutbox();
        sql(
                "alter table NAME add status text; insert into NAME (id, created_at, status) values (gen_random_uuid(), now(), 'processing')");
        set("pending.condition=status = 'pending'", "published.assignments=status = 'sent'");

        run("status " + configFile()).exits(0).prints("not-pending: ");
        run("verify " + configFile()).prints("1 not-pending").hides("Everything");

        sql("update NAME set status = 'pending', published_at = now()");
        run("status " + configFile()).exits(1);
        run("verify " + configFile()).exits(1).prints("pending rows whose published column is set");
    }

    @Test
    void reportsRefusedLoginAsStuck() throws Exception {
        try (TcpProxy proxy = new TcpProxy(stack.servers.postgres().port())) {
            polledOutbox();
            set("connection.url=jdbc:postgresql://127.0.0.1:" + proxy.port() + "/command");
            String polling = configFile();
            debezium();
            set("database.port=" + proxy.port());
            String both = "status " + polling + " " + configFile();
            run(both).exits(0).prints("idle", "running");

            set("database.password=" + stack.secret("token"));
            run("status " + configFile()).exits(1).prints("stuck", "rejects the credentials");
            set("database.password=" + stack.secret("absent"));
            run("status " + configFile()).exits(1).prints("cannot-know", "has no value here");

            proxy.disconnect();
            assertThat(run(both + " --json")
                            .exits(1)
                            .prints("127.0.0.1:" + proxy.port() + " is down or can't be reached from this machine")
                            .json()
                            .findValuesAsText("state"))
                    .containsExactly("cannot-know", "cannot-know");
        }
    }

    @Test
    void aConnectorThatKafkaRefusesDoesNotHideTheOthers() throws Exception {
        logInToKafka();
        jdbcSink();
        String accepted = configFile();
        set("consumer.override.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required "
                + SecuredStack.PASSWORD + ";");
        Run status = run("status --json " + configFile() + " " + accepted).exits(3);
        assertThat(status.json().findValuesAsText("state")).containsExactly("cannot-know", "idle");
        assertThat(status.err()).hasLineCount(1).contains("sasl.*");
    }

    private void debezium() {
        useDatabase("database.");
        set(
                "connector.class=io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname=127.0.0.1",
                "database.port=" + stack.servers.postgres().port(),
                "database.dbname=command");
    }

    private void polledOutbox() throws SQLException {
        sql("create table NAME (id uuid primary key, aggregatetype text, aggregateid text, type text, payload jsonb,"
                + " created_at timestamptz not null, published_at timestamptz)");
        useDatabase("connection.");
        set(
                "connector.class=PollingOutboxSourceConnector",
                "table.name=NAME",
                "order.column=created_at",
                "transforms=outbox",
                "transforms.outbox.type=io.effectivelyonce.outbox.OutboxEventRouter");
    }
}
