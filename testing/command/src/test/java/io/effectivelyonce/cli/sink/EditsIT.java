package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Previews edits of sinks that run. {@code OptionEditsTest} has the cases of each option. */
class EditsIT extends AbstractCommandIT {
    private static final String TRANSFORMS = "org.apache.kafka.connect.transforms.";

    @Test
    void namesEditsOfDatabaseSink() throws Exception {
        jdbcSink();
        useQueue();
        pay(1, 2);
        deploy();
        awaitOffset(2);

        preview("event.id.from=key,header.id")
                .exits(1)
                .prints("changed: event.id.from from 'topic,partition,offset' to 'key,header.id'", "applied again");
        assertHarmless(
                "statements.pay.sql=insert into NAME values (:amount::int + 1)",
                "when.in=Paid",
                "tasks.max=3",
                "dedupe.consumer=NAME",
                "event.id.from=topic, partition, offset",
                "consumer.override.group.id=connect-NAME",
                "value.converter=io.effectivelyonce.sink.json.ExactJsonConverter",
                "errors.deadletterqueue.topic.name=other.NAME",
                "connection.url=" + stack.database.jdbcUrl().replace("127.0.0.1", "localhost"));
        assertNamed(changed(router()), "transforms, by which " + name + ":0:0 gets another event ID");
        sql("create schema NAME_empty");
        assertNamed(changed("connection.currentSchema=NAME_empty"), "has none of the sink's latest events");
        assertNamed(changed("key.converter=no.such.Converter"), "key.converter: this edit can't be checked");

        stack.admin
                .deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertNamed(changed(router()), "can't be checked", "--value-file");
        run("preview --value-file " + stack.file("{\"amount\":1}") + " " + fileWith(router()))
                .prints("gets another event ID");
        assertNamed(changed("connection.currentSchema=NAME_empty"), "can't be checked", "make this edit by hand");

        pay(701);
        awaitOffset(3);
        assertNamed(changed("errors.deadletterqueue.topic.name=other.NAME"), "the old DLQ's dead letters");

        send("bad", "{}");
        preview("tasks.max=2").exits(1).prints("outcome: invalid", "choose another with --record");
        run("preview --record NAME:0:2 " + fileWith("tasks.max=2")).exits(0);
    }

    @Test
    void passesUncheckedAddressAfterEditByHand() throws Exception {
        jdbcSink();
        set("when.in=Paid", "accept.risks=untyped-records");
        pay(1);
        deploy();
        awaitOffset(1);
        String address = "connection.url=" + stack.database.jdbcUrl().replace("127.0.0.1", "localhost");
        assertNamed(changed(address), "can't be checked", "make this edit by hand");

        set(address);
        deploy();

        assertHarmless(address);
    }

    @Test
    void namesServerThatLacksLatestEvents() throws Exception {
        jdbcSink();
        useQueue();
        set("dedupe.table.name=NAME_claims");
        try (TcpProxy oldServer = new TcpProxy(stack.servers.postgres().port())) {
            String direct = "connection.url=" + stack.database.jdbcUrl();
            set("connection.url=" + stack.servers.postgres().jdbcUrl(oldServer.port(), stack.database.name()));
            pay(1, 2);
            deploy();
            awaitOffset(2);
            sql("create schema NAME_backup; create table NAME_backup.NAME_claims (like NAME_claims including all);"
                    + " insert into NAME_backup.NAME_claims select * from NAME_claims");
            String backup = "connection.currentSchema=NAME_backup";
            assertHarmless(direct, backup);

            pay(3, 700);
            awaitOffset(4);
            assertNamed(changed(direct, backup), "lacks 1 of the sink's latest events");
            assertHarmless(direct);

            oldServer.disconnect();
            assertNamed(changed(direct, backup), "can't be checked", "the old server doesn't respond");
            assertHarmless(direct);
        }
    }

    @Test
    void passesFailoverIfPartitionHasOnlyFilteredRecords() throws Exception {
        jdbcSink();
        String filtered = name + ".filtered";
        stack.servers.kafka().createTopic(filtered, 1);
        stack.producer
                .send(new ProducerRecord<>(filtered, "{\"type\":\"Placed\"}"))
                .get();
        send("k", "{\"type\":\"Paid\",\"amount\":1}");
        commit(group(), filtered, 1);
        try (TcpProxy oldServer = new TcpProxy(stack.servers.postgres().port())) {
            set("topics=NAME,NAME.filtered", "when.from=value.type", "when.in=Paid", "accept.risks=untyped-records");
            set("connection.url=" + stack.servers.postgres().jdbcUrl(oldServer.port(), stack.database.name()));
            deploy();
            awaitOffset(1);

            oldServer.disconnect();
            assertHarmless("connection.url=" + stack.database.jdbcUrl());
        }
    }

    @Test
    void passesFailoverOfIndexAfterDelete() throws Exception {
        searchSink();
        String direct = config.get("connection.url");
        try (TcpProxy oldServer = new TcpProxy(URI.create(direct).getPort())) {
            set("version.from=offset", "connection.url=http://127.0.0.1:" + oldServer.port());
            send("b", "{\"v\":1}");
            send("a", "{\"v\":1}");
            send("a", null);
            deploy();
            awaitOffset(3);

            oldServer.disconnect();
            assertHarmless("connection.url=" + direct);

            connect().stop(name);
            send("a", "{\"v\":2}");
            commit(group(), name, 4);
            assertNamed(changed("connection.url=" + direct), "the old server doesn't respond");
        }
    }

    @Test
    void namesEmptyQueueWithOpenSkip() throws Exception {
        jdbcSink();
        useQueue();
        set("errors.tolerance=none");
        pay(100);
        deploy();
        awaitFailure();
        run("skip NAME --record NAME:0:0 --execute").exits(0);
        awaitOffset(1);

        assertNamed(changed("errors.deadletterqueue.topic.name=other.NAME"), "skips");
        assertNamed(changed("errors.deadletterqueue.topic.name="), "skips");

        sql("alter table NAME drop constraint small");
        run("reapply NAME --record NAME:0:0 --execute").exits(0);
        assertHarmless("errors.deadletterqueue.topic.name=other.NAME");
    }

    @Test
    void doubtsOtherBrokersThatOwnLoginReplaces() throws Exception {
        jdbcSink();
        pay(1);
        deploy();
        awaitOffset(1);
        String brokers = stack.servers.kafka().bootstrapServers();
        String login = " --command-config " + stack.file(Map.of("bootstrap.servers", brokers));
        String override = "consumer.override.bootstrap.servers=";

        run("preview " + fileWith(override + stack.servers.kafka().saslServers()) + login)
                .prints("changed: consumer.override.bootstrap.servers: this edit can't be checked");
        run("preview " + fileWith("tasks.max=2") + login).hides("changed:");
        assertHarmless(override + brokers);
    }

    @Test
    void tellsRenamedSinkFromSecondConsumer() throws Exception {
        jdbcSink();
        pay(1, 2);
        deploy();
        awaitOffset(2);

        preview("name=renamed").exits(1).prints("refused: ", "previous.name=" + name);
        preview("name=renamed", "previous.name=NAME", "tasks.max=2")
                .exits(1)
                .prints("changed: name from '" + name + "' to 'renamed'", "reads up to 2 records of " + name + " again")
                .prints("#rename-a-connector")
                .hides("refused: ");
        assertHarmless(
                "name=fees", "dedupe.consumer=fees", "statements.pay.sql=insert into NAME values (:amount::int / 10)");
        sql("create table NAME_copy (like NAME)");
        assertHarmless(
                "name=second", "dedupe.consumer=second", "statements.pay.sql=insert into NAME_copy values (:amount)");
    }

    @Test
    void printsPreviousNameOfSinkThatWasRenamedEarlier() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            pay(1);
            deploy();
            awaitOffset(1);
            set("connection.validate=true");
            String renamed = fileWith("name=renamed");
            run("preview " + renamed).exits(1).prints("refused: ", "previous.name=" + name);
            run("preview --upgrade " + renamed).exits(1).prints("Remaining:").hides("Add:");

            connect().delete(name);
            awaitCommand()
                    .untilAsserted(() -> run("preview --upgrade " + renamed)
                            .exits(1)
                            .prints("\"previous.name\": \"" + name + "\"")
                            .hides("Remaining:"));
            run("preview --upgrade " + fileWith("name=renamed", "previous.name=second"))
                    .exits(1)
                    .prints("after the upgrade", "previous.name=" + name + ";second");
            set("name=renamed", "previous.name=NAME");
            run("preview --upgrade " + configFile()).exits(0);
        }
    }

    @Test
    void namesEditsOfSearchSink() throws Exception {
        searchSink();
        set("version.from=offset");
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);

        assertNamed(changed("version.from=value.v"), "dropped as stale");
        assertNamed(changed("topic.index.map=NAME:other"), "stay behind in the old index");
        assertNamed(changed("topics=NAME.v2"), "topics, whose offsets are the versions");
        assertNamed(
                changed(
                        "transforms=key",
                        "transforms.key.type=" + TRANSFORMS + "ValueToKey",
                        "transforms.key.fields=v"),
                "gets another document ID");
        assertHarmless(
                "index.name.format=${topic}",
                "connection.url=" + config.get("connection.url").replace("127.0.0.1", "localhost"));
        assertHarmless(router());

        addAlias(name + ".live");
        assertHarmless("index.name.format=NAME.live");
        assertNamed(changed("index.name.format=NAME.live", "version.from=value.v"), "dropped as stale");
    }

    @Test
    void passesRepairOfNewSink() throws Exception {
        searchSink();
        useQueue();
        set("value.converter=org.apache.kafka.connect.json.JsonConverter");
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);

        assertHarmless("value.converter.schemas.enable=false");
    }

    @Test
    void doubtsNewFormatOfProducer() throws Exception {
        searchSink();
        useQueue();
        send("a", "{\"v\":1}");
        for (int i = 0; i < 20; i++) {
            send("a", "{\"order\":{\"v\":2}}");
        }
        deploy();
        awaitOffset(21);

        assertNamed(
                changed(
                        "transforms=order",
                        "transforms.order.type=" + TRANSFORMS + "ExtractField$Value",
                        "transforms.order.field=order"),
                "can't be checked");
    }

    @Test
    void endsLinesWhenOffsetsAreSet() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            set("idempotency.key.header=Idempotency-Key");
            String added = name + ".added";
            stack.servers.kafka().createTopic(added, 1);
            sendInTransaction(added);
            pay(1, 2);
            deploy();
            awaitOffset(2);
            connect().stop(name);

            assertNamed(changed("idempotency.key.prefix=shop-"), "the service can no longer deduplicate");
            assertHarmless("name=audit", "delivery.consumer=audit", "request.body={}");
            assertNamed(changed("topics=NAME,NAME.added"), "immediately applies past events", added);
            assertNamed(changed("topics=", "topics.regex=NAME(\\.added)?"), "topics.regex", added);
            assertHarmless("topics=", "topics.regex=NAME");
            // A sink that has read the record stays in front of the transaction's marker.
            commit(group(), added, 1);
            assertHarmless("topics=NAME,NAME.added");

            String otherGroup = "consumer.override.group.id=NAME.group";
            assertNamed(changed(otherGroup), "reads up to 2 records of " + name + " again");
            commit(name + ".group", name, 2);
            assertHarmless(otherGroup);

            assertHarmless("topics=NAME.added");
            pay(3);
            assertNamed(changed("topics=NAME.added"), "never reads the events that still wait: 1 record of " + name);
            assertNamed(
                    changed("consumer.override.group.id=NAME.late", "consumer.override.auto.offset.reset=latest"),
                    "skips 1 record of " + name);
        }
    }

    @Test
    void namesEditsOfMailSink() throws Exception {
        try (Service unused = new Service(200)) {
            httpSink(unused);
            config.remove("http.api.url");
            config.remove("key.window.ms");
            // The sink filters the record, so it never needs a mail server.
            set(
                    "connector.class=SmtpSinkConnector",
                    "when.in=Shipped",
                    "accept.risks=untyped-records",
                    "smtp.host=127.0.0.1",
                    "smtp.port=" + URI.create(unused.url()).getPort(),
                    "mail.from=shop@example.com",
                    "mail.to=ann@example.com",
                    "mail.subject=Shipped",
                    "template.text=Thanks",
                    "behavior.on.unknown=skip");
            pay(1);
            deploy();
            awaitOffset(1);

            assertNamed(changed("delivery.consumer=letters"), "delivery.consumer from '" + name + "' to 'letters'");
            assertNamed(
                    changed("name=renamed", "previous.name=NAME", "mail.subject=On its way"), "#rename-a-connector");
            assertHarmless("mail.subject=On its way", "delivery.table=public.deliveries");
            assertHarmless("name=survey", "delivery.consumer=survey", "template.text=How was it?");
            assertHarmless("name=receipts", "delivery.consumer=receipts", "when.in=Paid");
        }
    }

    @Test
    void distrustsReplayAcrossOtherVersions() throws Exception {
        useDatabase("connection.");
        sql("create table NAME (id text primary key, amount int, version bigint)");
        set("connector.class=DedupeJdbcSink", "dedupe.mode=none", "insert.mode=upsert");
        set("pk.mode=record_key", "pk.fields=id", "version.from=offset", "version.column=version");
        send("a", "{\"amount\":1}");
        send("a", "{\"amount\":2}");
        deploy();
        awaitOffset(2);
        set("version.from= offset ", "batch.size=7");
        deploy();
        run("replay NAME --from beginning").exits(0).prints("verdict: safe").hides("changed:");
        assertNamed(changed("version.from=value.amount"), "#change-the-version");

        connect().stop(name);
        sql("update NAME set version = -1");
        set("version.from=value.amount", "previous.version.from=offset");
        deploy();
        connect().resume(name);
        Instant afterEdit = Instant.now();
        send("a", "{\"amount\":3}");
        awaitOffset(3);

        run("replay NAME --from beginning --execute")
                .exits(1)
                .prints("verdict: cannot-know", "bring back an old state", "version.from has changed since")
                .prints("changed: at ", "version.from from 'offset' to 'value.amount'");
        run("replay NAME --from " + afterEdit).exits(0).prints("verdict: safe").hides("changed:");
        assertThat(amounts()).containsExactly("3");

        String otherWorkers =
                stack.file(Files.readString(Path.of(stack.plainWorkerConfig())) + "\nconfig.storage.topic=" + name);
        assertThat(run("replay NAME --from beginning --json --worker-config " + otherWorkers)
                        .prints("verdict assumes")
                        .json()
                        .has("changed"))
                .isFalse();
    }

    private void addAlias(String alias) throws Exception {
        URI uri = URI.create(stack.servers.elasticsearch().url() + "/" + name + "/_alias/" + alias);
        HttpRequest request =
                HttpRequest.newBuilder(uri).PUT(BodyPublishers.noBody()).build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(200);
    }

    private static String[] router() {
        return new String[] {
            "transforms=route",
            "transforms.route.type=" + TRANSFORMS + "RegexRouter",
            "transforms.route.regex=.*",
            "transforms.route.replacement=routed"
        };
    }

    private Run preview(String... edits) {
        return run("preview " + fileWith(edits));
    }

    private List<String> changed(String... edits) {
        JsonNode changed = run("preview --json " + fileWith(edits)).json().path("changed");
        assertThat(changed.isArray()).isTrue();
        return changed.valueStream().map(JsonNode::asText).toList();
    }

    private String fileWith(String... edits) {
        Map<String, String> deployed = new HashMap<>(config);
        set(edits);
        String file = configFile();
        config.clear();
        config.putAll(deployed);
        return file + WORKERS_JARS;
    }

    private void assertHarmless(String... edits) {
        assertThat(changed(edits)).isEmpty();
    }

    private static void assertNamed(List<String> changed, String... texts) {
        assertThat(changed).singleElement().asString().contains(texts);
    }

    private void commit(String group, String topic, long offset) throws Exception {
        stack.admin
                .alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private void sendInTransaction(String topic) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", stack.servers.kafka().bootstrapServers(), "transactional.id", name);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            ProducerRecord<String, String> record = new ProducerRecord<>(topic, "old", "{\"amount\":9}");
            record.headers().add("id", topic.getBytes(UTF_8));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record).get();
            producer.commitTransaction();
        }
    }
}
