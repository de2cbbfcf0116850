package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dead letters of a queue that gives each record the time of its arrival. */
class QueueTimestampsIT extends AbstractCommandIT {
    @BeforeEach
    void createQueue() {
        stack.servers.kafka().createTopic("dead." + name, 1, Map.of("message.timestamp.type", "LogAppendTime"));
        useQueue();
    }

    private void sendDaysAgo(int days, String value) throws Exception {
        long timestamp = Instant.now().minus(Duration.ofDays(days)).toEpochMilli();
        stack.producer
                .send(new ProducerRecord<>(name, 0, timestamp, "k", value))
                .get();
    }

    /** The first two records are rejected, and the constraint that has refused them is dropped. */
    private void rejectTwoOfThree() throws Exception {
        sendDaysAgo(3, "{\"id\":1,\"amount\":701}");
        sendDaysAgo(3, "{\"id\":2,\"amount\":702}");
        sendDaysAgo(2, "{\"id\":1,\"amount\":1}");
        deploy();
        awaitOffset(3);
        sql("alter table NAME drop constraint small");
    }

    private void upsertByTimestamp() throws Exception {
        sql("create table NAME (id int primary key, amount int constraint small check (amount < 100), version bigint)");
        useDatabase("connection.");
        set(
                "connector.class=DedupeJdbcSink",
                "dedupe.consumer=NAME",
                "dedupe.mode=none",
                "insert.mode=upsert",
                "pk.mode=record_value",
                "behavior.on.unmatched=reject",
                "pk.fields=id",
                "table.name.format=NAME",
                "version.from=timestamp",
                "version.column=version");
    }

    @Test
    void takesNoVersionFromQueue() throws Exception {
        upsertByTimestamp();
        rejectTwoOfThree();

        run("dead-letters redrive NAME --all --force --execute")
                .exits(1)
                .prints("2 of 2 dead letters", "reapply " + name + " --record " + name + ":0:0 --execute");
        run("dead-letters redrive NAME --record NAME:0:0 --execute --value-file "
                        + stack.file("{\"id\":1,\"amount\":7}"))
                .exits(1)
                .prints("nothing was changed");
        assertThat(amounts()).containsExactly("1");

        run("reapply NAME --record NAME:0:0 --record NAME:0:1 --execute").exits(0);
        assertThat(amounts()).containsExactly("1", "702");
        run("dead-letters list NAME").exits(0);

        AlterConfigOp keep =
                new AlterConfigOp(new ConfigEntry("message.timestamp.type", "CreateTime"), AlterConfigOp.OpType.SET);
        ConfigResource queue = new ConfigResource(ConfigResource.Type.TOPIC, "dead." + name);
        stack.admin.incrementalAlterConfigs(Map.of(queue, List.of(keep))).all().get();
        sql("alter table NAME add constraint small check (amount <> 703)");
        awaitCommand()
                .until(() -> stack.admin
                        .describeConfigs(List.of(queue))
                        .all()
                        .get()
                        .get(queue)
                        .get("message.timestamp.type")
                        .value()
                        .equals("CreateTime"));
        sendDaysAgo(1, "{\"id\":3,\"amount\":703}");
        awaitOffset(4);
        sql("alter table NAME drop constraint small");
        run("dead-letters redrive NAME --all --execute").exits(0);
        assertThat(amounts()).containsExactly("1", "702", "703");
    }

    @Test
    void dismissesSupersededDocument() throws Exception {
        searchSink();
        set("version.from=timestamp");
        send("other", "{\"amount\":1}");
        deploy();
        awaitOffset(1);
        sendDaysAgo(3, "{\"amount\":\"many\"}");
        awaitOffset(2);
        sendDaysAgo(2, "{\"amount\":2}");
        awaitOffset(3);

        run("dead-letters redrive NAME --all --execute").exits(1).prints("nothing was changed");
        run("reapply NAME --record NAME:0:1 --execute").prints("superseded");
        run("dead-letters dismiss NAME --all --execute").exits(0);

        run("dead-letters list NAME").exits(0);
        assertThat(get(name + "/_source/k")).isEqualTo("{\"amount\":2}");
    }

    @Test
    void redrivesIntoIndexWithoutTimestamp() throws Exception {
        put(name, "{\"mappings\": {\"dynamic\": \"strict\"}}");
        searchSink();
        config.keySet().removeAll(List.of("version.from", "behavior.on.null.values"));
        set("write.method=create");
        sendDaysAgo(3, "{\"amount\":1}");
        deploy();
        awaitOffset(1);
        put(name + "/_mapping", "{\"properties\": {\"amount\": {\"type\": \"long\"}}}");

        run("dead-letters redrive NAME --all --execute").exits(0);

        assertThat(get(name + "/_source/k")).isEqualTo("{\"amount\":1}");
    }

    private void put(String path, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(stack.servers.elasticsearch().url() + "/" + path))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"acknowledged\":true");
    }

    @Test
    void takesNoDayFromQueue() throws Exception {
        jdbcSink();
        set(
                "event.id.type=text",
                "event.time.from=timestamp",
                "dedupe.retention.ms=864000000",
                "dedupe.table.layout=daily",
                "dedupe.table.name=NAME_claims",
                "dedupe.consumer=NAME");
        rejectTwoOfThree();

        run("dead-letters redrive NAME --all --execute").exits(1).prints("nothing was changed");
        redrive("dead." + name, this::assertAdvisesReapply);
        run("reapply NAME --record NAME:0:0 --out-of-order --execute").exits(0);
        run("dead-letters dismiss NAME --all --execute").exits(0).hides("can't be stored");
        run("dead-letters list NAME").exits(0);

        run("replay NAME --from beginning --execute").exits(0);
        pay(2);
        awaitOffset(4);
        assertThat(amounts()).containsExactly("1", "2", "701");
    }

    /** The first record lacks its key column, so both connectors reject it before they ask for its timestamp. */
    @Test
    void takesNoVersionThroughSecondQueue() throws Exception {
        upsertByTimestamp();
        sendDaysAgo(3, "{\"old_id\":1,\"amount\":7}");
        sendDaysAgo(2, "{\"id\":1,\"amount\":1}");
        deploy();
        awaitOffset(2);
        redrive(
                "dead." + name,
                connector -> assertThat(connect().offsets(connector).findValuesAsText("kafka_offset"))
                        .containsExactly("1"));
        set(
                "transforms=rename",
                "transforms.rename.type=org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.rename.renames=old_id:id");
        deploy();

        redrive("dead." + name + ".again", this::assertAdvisesReapply);
        run("reapply NAME --record NAME:0:0 --execute" + WORKERS_JARS).exits(0);

        assertThat(amounts()).containsExactly("1");
        run("dead-letters list NAME").exits(0);
    }

    private void assertAdvisesReapply(String connector) {
        assertThat(connect().status(connector).toString()).contains("reapply SINK --record " + name + ":0:0");
    }

    /** Lets a second connector read the queue, and deletes that connector once the check has passed. */
    private void redrive(String queue, Consumer<String> check) {
        String connector = "redrive-" + queue;
        Map<String, String> second = new HashMap<>(config);
        second.putAll(Map.of(
                "name",
                connector,
                "topics",
                queue,
                "redrive.dead.letters",
                "true",
                "errors.deadletterqueue.topic.name",
                queue + ".again"));
        connect().put(connector, second);
        try {
            awaitCommand().ignoreExceptions().untilAsserted(() -> check.accept(connector));
        } finally {
            connect().delete(connector);
        }
    }

    @Test
    void takesNoRecreatedTopicFromQueue() throws Exception {
        jdbcSink();
        set("dedupe.consumer=NAME", "behavior.on.too.old=reject");
        sendDaysAgo(3, "{\"amount\":1}");
        sql("insert into NAME values (1)");
        deployAt(1);
        pay(2);
        awaitOffset(2);
        sql("update processed_offsets set updated_at = updated_at - interval '1 day' where consumer = 'NAME'"
                + " and topic like '%(claims begin)'");
        run("replay NAME --from beginning --execute").exits(0).prints("outside the deduplication window");
        awaitCommand().untilAsserted(() -> run("dead-letters list NAME").prints("open: 1"));

        run("dead-letters redrive NAME --all --execute").exits(1).prints("may have been applied");

        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void redrivesIfTimestampIsUnused() throws Exception {
        jdbcSink();
        rejectTwoOfThree();

        run("dead-letters redrive NAME --all --out-of-order --execute").exits(0);

        assertThat(amounts()).containsExactly("1", "701", "702");
    }

    @Test
    void takesNoAgeFromQueue() throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            config.keySet().removeIf(option -> option.startsWith("delivery."));
            config.remove("behavior.on.unknown");
            set(
                    "event.id.from=topic,partition,offset",
                    "idempotency.key.header=Idempotency-Key",
                    "key.window.ms=86400000",
                    "behavior.on.too.old=apply",
                    "response.rules=reject:422");
            sendDaysAgo(3, "{\"amount\":1}");
            deploy();
            awaitOffset(1);
            service.status = 200;

            run("dead-letters redrive NAME --all --execute").exits(1).prints("age is unknown", "reapply");
            run("reapply NAME --record NAME:0:0 --execute").exits(1).prints("longer ago than key.window.ms");
            assertThat(service.received).hasSize(1);

            run("dead-letters redrive NAME --all --force --execute").exits(0);
            assertThat(service.received).hasSize(2);
        }
    }
}
