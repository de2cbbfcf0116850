package io.effectivelyonce.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.localstack.database.Database;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants faults between an outbox and a sink. {@code verify} must find each, and its fix must work. */
class VerifyIT extends AbstractVerifyIT {
    private static final long END_OF_TOPIC = -1;

    @Test
    void findsDeletedClaimAndLostDeadLetter() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=NAME_claims", "dedupe.consumer=NAME");
        set("when.from=key", "when.in=k1,k2,k3,k100,k101");
        pay(1, 2, 1, 50, 100, 101);
        deploy();
        awaitOffset(6);
        run("dead-letters dismiss NAME --key k101 --execute").exits(0);
        connect().stop(name);
        pay(3);
        verify("NAME", 0, "applied=2 duplicate=1 filtered=1 rejected=1 dismissed=1 waiting=1");

        sql("delete from NAME_claims where event_id = 'NAME-k2'; delete from NAME where amount = 2");
        // The whole queue is emptied, because a slow worker may have written a dead letter twice.
        removeBefore("dead." + name, END_OF_TOPIC);
        Run found = verify("NAME", 1, "applied=1 duplicate=1 filtered=1 dismissed=1 waiting=1 missing=2")
                .hides("amount");
        run("verify NAME --values")
                .exits(1)
                .prints("{\"amount\":2}", "4 correct, 2 wrong, 1 not checked", "2 cannot-know", "1 not-read-yet")
                .hides("missing", "waiting");

        sql("alter table NAME drop constraint small");
        follow(found, "", 1);
        assertThat(amounts()).as("before somebody has looked at the target").containsExactly("1");
        follow(found, " --force", 0);
        verify("NAME", 0, "applied=3 duplicate=1 filtered=1 dismissed=1 waiting=1");
        assertThat(amounts()).containsExactly("1", "2", "100");

        sql("delete from NAME_claims where event_id = 'NAME-k2'");
        found = verify("NAME", 1, "applied=2 duplicate=1 filtered=1 dismissed=1 waiting=1 missing=1")
                .prints("check the target", "dead-letters dismiss " + name + " --record " + name + ":0:1");
        follow(found, "", 1);
        run("trace NAME --key k2").prints("first: check the target");
        run("dead-letters dismiss NAME --record NAME:0:1 --execute").exits(0);
        verify("NAME", 0, "applied=2 duplicate=1 filtered=1 dismissed=2 waiting=1");
        assertThat(amounts()).containsExactly("1", "2", "100");
    }

    @Test
    void aSkippedRecordIsMissingAndRemovedOnesCannotBeRepaired() throws Exception {
        jdbcSink();
        pay(1, 100, 2);
        deploy();
        awaitStatus("failed");
        run("skip NAME --record NAME:0:1 --execute").exits(0);
        awaitOffset(3);
        Run found = verify("NAME", 1, "applied=2 missing=1").prints("skipped");
        sql("alter table NAME drop constraint small");
        follow(found, " --out-of-order", 0);
        verify("NAME", 0, "applied=3").prints("IDs from offsets");

        connect().stop(name);
        pay(3, 4, 5);
        removeBefore(name, 5);
        connect().resume(name);
        awaitOffset(6);
        verify("NAME", 1, "applied=1 missing=2").prints(name + ":0:3 to 4", "no command can repair this");
    }

    @Test
    void aDeletedDocumentIsMissing() throws Exception {
        searchSink();
        set("behavior.on.null.values=ignore");
        send("a", "{\"v\":1}");
        send("a", "{\"v\":2}");
        send("b", "{\"v\":1}");
        deploy();
        awaitOffset(3);
        verify("NAME", 0, "applied=2 superseded=1");

        deleteDocument("b");
        Run found = verify("NAME", 1, "applied=1 superseded=1 missing=1").prints("index.gc_deletes", "lower it");

        inIndex("PUT", "/_settings", "{\"index.gc_deletes\":\"0s\"}");
        follow(found, "", 0);
        awaitOffset(3);
        verify("NAME", 0, "applied=2 superseded=1");
        assertThat(get(name + "/_source/b")).isEqualTo("{\"v\":1}");

        inIndex("POST", "/_update/a", "{\"doc\":{\"title\":\"edited\"}}");
        send("a", "{\"v\":3,\"title\":\"new\"}");
        awaitOffset(4);
        verify("NAME", 1, "applied=1 duplicate=1 superseded=2").prints("conflicting", "the document was edited");
    }

    @Test
    void offersReapplyForOneMissingDocument() throws Exception {
        searchSink();
        send("a", "{\"v\":1}");
        send("b", "{\"v\":1}");
        deploy();
        awaitOffset(2);
        inIndex("PUT", "/_settings", "{\"index.gc_deletes\":\"0s\"}");
        deleteDocument("b");
        String reapply = "reapply " + name + " --record " + name + ":0:1";
        String line = "\n  or: if only single documents are missing, run: effectively-once " + reapply + "\n";

        run("verify NAME").exits(1).prints("restored index", "--from beginning" + line);
        run("trace NAME --key b").prints(line);
        run(reapply + " --execute").exits(0);

        verify("NAME", 0, "applied=2");
    }

    @Test
    void findsDeleteInTopicIfItsEntryIsLost() throws Exception {
        searchSink();
        set("version.from=offset");
        send("a", "{}");
        deploy();
        awaitOffset(1);
        send("a", null);
        awaitOffset(2);
        String entry =
                run("trace NAME --key a").out().replaceFirst("(?s).*(effectively-once-deletes/_doc/\\w+).*", "$1");
        inServer("DELETE", "/" + entry, "");

        verify("NAME", 0, "applied=1 superseded=1").hides("reapply");
        run("reapply NAME --record NAME:0:0 --execute").exits(1).prints("--out-of-order");
        assertThat(get(name + "/_doc/a")).contains("\"found\":false");
    }

    @Test
    void comparesExtremeDocuments() throws Exception {
        searchSink();
        useQueue();
        set("value.converter=io.effectivelyonce.sink.json.ExactJsonConverter");
        inIndex("PUT", "", "{\"mappings\":{\"dynamic\":false,\"properties\":{\"n\":{\"type\":\"float\"}}}}");
        send("huge", "{\"v\":1,\"note\":10e2147483647}");
        send("deep", "{\"v\":1,\"note\":" + "[".repeat(998) + "]".repeat(998) + "}");
        send("refused", "{\"v\":1,\"n\":10e2147483647}");
        deploy();
        awaitOffset(3);

        run("dead-letters redrive NAME --key refused --execute --value-file " + stack.file("{\"v\":1,\"n\":1}"))
                .exits(0);

        run("dead-letters list NAME").exits(0);
        verify("NAME", 0, "applied=3");
    }

    @Test
    void passesEditedDocumentWithoutKey() throws Exception {
        searchSink();
        config.keySet().removeAll(List.of("version.from", "document.id.from", "behavior.on.null.values"));
        set("key.ignore=true");
        pay(1, 2);
        deploy();
        awaitOffset(2);

        inIndex("POST", "/_update/" + name + "%2B0%2B1", "{\"doc\":{\"seen\":true}}");

        run("verify NAME").exits(0).prints("documents that are newer");
    }

    @Test
    void aNewerDocumentIsCorrectOnlyIfANewerRecordExplainsIt() throws Exception {
        searchSink();
        set("version.from=offset");
        send("a", "{\"v\":1}");
        send("a", "{\"v\":2}");
        deploy();
        awaitOffset(2);
        verify("NAME", 0, "applied=1 superseded=1").prints("Everything");

        inIndex("POST", "/_update/a", "{\"doc\":{\"v\":77}}");

        run("verify NAME")
                .exits(1)
                .prints("1 correct, 1 wrong", name + ":0:1", "the document was edited", "Reused offsets");
    }

    @Test
    void failsIfAllRecordsAreStaleWithoutProof() throws Exception {
        searchSink();
        set("behavior.on.null.values=ignore");
        stack.producer
                .send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 7_200_000, "a", "{\"v\":2}"))
                .get();
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(2);

        run("verify NAME").exits(0).prints("2 correct, 0 wrong, 0 not checked");
        run("verify NAME --since 1h").exits(1).prints("Kafka has no earlier duplicate");

        removeBefore(name, 1);
        run("verify NAME --since 1h").exits(1).prints("It has applied no record of the period");

        send("b", "{\"v\":1}");
        awaitOffset(3);
        run("verify NAME --since 1h").exits(0).prints("1 correct, 0 wrong, 1 not checked", "a late event or an edit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "statement", "index"})
    void findsRestartedAndSharedVersions(String target) throws Exception {
        versionedSink(target);
        long friday = Instant.now().minus(Duration.ofDays(3)).toEpochMilli();
        stack.producer
                .send(new ProducerRecord<>(name, 0, friday, "a", change(499, 1)))
                .get();
        stack.producer
                .send(new ProducerRecord<>(name, 0, friday, "a", change(500, 2)))
                .get();
        deploy();
        awaitOffset(2);
        if (!target.equals("index")) {
            sql("update NAME_claims set processed_at = processed_at - interval '3 days'");
        }

        // The producer repeats an old event, and then its versions begin again.
        send("a", change(499, 1));
        awaitOffset(3);
        run("verify NAME --since 26h").exits(0);
        send("a", change(1, 3));
        awaitOffset(4);
        run("verify NAME --since 26h").exits(1).prints("Kafka has no earlier duplicate");

        // Beside an applied record, the stale record counts as a late event.
        send("b", change(1, 4));
        awaitOffset(5);
        run("verify NAME --since 26h").exits(0);

        replaceTask();
        send("a", change(500, 5));
        awaitOffset(6);
        run("verify NAME --since 26h").exits(1).prints("1 conflicting", name + ":0:5");
        assertThat(trace("--record NAME:0:5")).containsExactly("conflicting");
    }

    @Test
    void readsRowVersionsThatNoRecordExplains() throws Exception {
        versionedSink("table");
        sql("insert into NAME values ('a', 0, 500)");
        send("a", change(1, 1));
        send("a", change(2, 2));
        deploy();
        awaitOffset(2);

        run("verify NAME").exits(1).prints("Kafka has no earlier duplicate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "statement", "index"})
    void acceptsLateAndRepeatedVersionsAfterReplay(String target) throws Exception {
        versionedSink(target);
        send("a", change(2, 20));
        send("a", change(1, 10));
        send("a", change(2, 20));
        deploy();
        awaitOffset(3);
        run("replay NAME --from beginning --execute").exits(0);
        awaitOffset(3);

        run("verify NAME").exits(0).prints("3 correct, 0 wrong");
    }

    @Test
    void acceptsRowThatSinkChangesDuringCheck() throws Exception {
        versionedSink("table");
        send("a", change(1, 1));
        deploy();
        awaitOffset(1);
        connect().stop(name);
        send("a", change(2, 2));

        // This is what verify sees if the sink writes the second record between the lookups of claims and of rows.
        sql("update NAME set version = 2");

        run("verify NAME").prints("1 correct, 0 wrong").hides("Kafka has no earlier duplicate");
    }

    @Test
    void ignoresTimestampOfOneVersionOnlyUnderOneId() throws Exception {
        versionedSink("table");
        sql("alter table NAME add at text, add event text, add v int");
        set("event.id.from=value.event", "event.id.type=text", "fields.whitelist=");
        String event = "{\"event\":\"%s\",\"v\":1,\"at\":\"2027-01-09T%s:00Z\"}";
        send("a", event.formatted("first", "09:00"));
        send("a", event.formatted("first", "09:01"));
        deploy();
        awaitOffset(2);
        run("verify NAME").exits(0);

        replaceTask();
        send("a", event.formatted("second", "14:00"));
        awaitOffset(3);
        run("verify NAME").exits(1).prints("1 conflicting", name + ":0:2");
    }

    @Test
    void findsSharedVersionsWithoutClaims() throws Exception {
        versionedSink("table");
        set("dedupe.mode=none");
        send("a", change(1, 1));
        send("a", change(1, 1));
        deploy();
        awaitOffset(2);
        replaceTask();
        send("a", change(1, 2));
        awaitOffset(3);

        run("verify NAME").exits(1).prints("1 conflicting", name + ":0:2");
    }

    @ParameterizedTest
    @CsvSource({"offset, value.v, -1", "value.amount, offset, null"})
    void findsUpdatesDroppedByOldVersions(String before, String after, String cleared) throws Exception {
        stopAfterThreeChanges(before);
        Instant changed = resumeWith(after);
        send("a", change(1, 50));
        send("b", change(1, 60));
        awaitOffset(5);

        assertThat(amounts()).containsExactly("42", "60");
        run("verify NAME").exits(1).prints("dropped as stale", name + ":0:3");
        run("verify NAME --since " + changed).exits(1).prints("dropped as stale", name + ":0:3");

        sql("update NAME set version = " + cleared);
        run("verify NAME --since " + changed).exits(1).prints("cleared only later", name + ":0:3");
        send("a", change(2, 50));
        send("b", change(2, 60));
        awaitOffset(7);
        assertThat(amounts()).containsExactly("50", "60");
        run("verify NAME --since " + changed).exits(0);
    }

    @Test
    void passesPeriodAfterClearedVersions() throws Exception {
        stopAfterThreeChanges("offset");
        sql("update NAME set version = null");
        resumeWith("value.v");
        send("a", change(2, 50));
        awaitOffset(4);
        Instant beforeLateEvent = Instant.now();
        send("a", change(1, 49));
        send("b", change(1, 60));
        awaitOffset(6);

        assertThat(amounts()).containsExactly("50", "60");
        String advice = run("verify NAME")
                .exits(1)
                .prints("can't be compared")
                .hides("as stale")
                .out();
        run("verify NAME " + advice.replaceFirst("(?s).*(--since)\\s+(\\S+Z).*", "$1 $2"))
                .exits(0);
        run("verify NAME --since " + beforeLateEvent).exits(0);
    }

    @ParameterizedTest
    @CsvSource({"table, hard", "index, hard", "index, soft"})
    void reportsKeyThatIsCreatedAgainWithLowerVersion(String target, String deleteMode) throws Exception {
        versionedSink(target);
        set("delete.when.from=value.amount", "delete.when.in=0", "delete.mode=" + deleteMode);
        if (target.equals("table")) {
            set("delete.enabled=true");
        }
        // The delete has the version of the last update, which is then published twice.
        send("a", change(4, 40));
        send("a", change(4, 0));
        send("a", change(4, 40));
        deploy();
        awaitOffset(3);
        run("verify NAME").exits(0);

        Instant afterDelete = Instant.now();
        send("a", change(1, 10));
        send("b", change(1, 10));
        awaitOffset(5);
        String acknowledgement = "--acknowledge " + name + ":0:3";
        run("verify NAME").exits(1).prints(":0:3 has version 1", "with version 4 at", acknowledgement);
        run("verify NAME --since " + afterDelete).exits(1).prints(acknowledgement);

        send("a", change(5, 10));
        awaitOffset(6);
        run("verify NAME " + acknowledgement).exits(0);
    }

    private void stopAfterThreeChanges(String versionFrom) throws Exception {
        versionedSink("table");
        set("version.from=" + versionFrom);
        for (int amount = 40; amount <= 42; amount++) {
            send("a", "{\"amount\":" + amount + "}");
        }
        deploy();
        awaitOffset(3);
        connect().stop(name);
    }

    private Instant resumeWith(String versionFrom) {
        set("previous.version.from=" + config.get("version.from"), "version.from=" + versionFrom);
        // Otherwise a sink with offsets as versions stops at the first update that it would drop.
        set("behavior.on.too.old=skip");
        deploy();
        connect().resume(name);
        return Instant.now();
    }

    private void versionedSink(String target) throws SQLException {
        if (target.equals("index")) {
            searchSink();
            set("behavior.on.null.values=ignore");
            return;
        }
        useDatabase("connection.");
        sql("create table NAME (id text primary key, amount int, version bigint)");
        set("connector.class=DedupeJdbcSink", "event.id.from=topic,partition,offset", "dedupe.table.name=NAME_claims");
        set("dedupe.consumer=NAME");
        if (target.equals("table")) {
            set("insert.mode=upsert", "pk.mode=record_key", "pk.fields=id", "fields.whitelist=amount");
            set("version.from=value.v", "version.column=version");
        } else {
            set(
                    "statements=save",
                    "statements.save.sql=insert into NAME (id, amount, version) values (:key, :amount, :v)"
                            + " on conflict (id) do update set amount = excluded.amount, version = excluded.version"
                            + " where NAME.version < excluded.version");
        }
    }

    private static String change(int version, int amount) {
        return "{\"v\":" + version + ",\"amount\":" + amount + "}";
    }

    @Test
    void reportsLostDeliveryRows() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            pay(1);
            deploy();
            awaitOffset(1);
            pay(2);
            awaitOffset(2);
            verify("NAME", 0, "applied=2");

            sql("delete from deliveries where consumer = 'NAME'");
            pay(3);
            awaitOffset(3);

            Run found = verify("NAME", 1, "applied=1 missing=1 cannot-know=1")
                    .prints("rows were lost", "has lost its older rows")
                    .hides("stored event ID");
            follow(found, "", 1);
            assertThat(service.received).hasSize(3);
        }
    }

    @Test
    void acceptsSinkThatBeganAtTopicEnd() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            set("consumer.override.auto.offset.reset=latest");
            pay(1);
            commit(1);
            deploy();
            pay(2);
            awaitOffset(2);

            verify("NAME", 0, "applied=1 cannot-know=1").prints("began later").hides("reapply");
        }
    }

    @Test
    void namesRemovedRowsAndTopicWithoutSink() throws Exception {
        outbox();
        String other = name + "b";
        stack.servers.kafka().createTopic(other, 1);
        connect().put(source(), pollingSource());
        for (String topic : List.of(name, other, other, other, name)) {
            sql("insert into NAME (aggregateid, aggregatetype) values ('a', '" + topic + "')");
            await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        }
        assertThat(conclusion(run("verify " + source()).exits(0)))
                .contains("the topic " + other + ", which no known sink reads");

        removeBefore(other, 2);
        verify(source(), 1, "applied=3 cannot-know=2")
                .prints("Kafka has removed")
                .hides("clear the row's published column");

        connect().stop(source());
        stack.admin.deleteTopics(List.of(other)).all().get();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> stack.admin
                        .createTopics(List.of(new NewTopic(other, 1, (short) 1)))
                        .all()
                        .get());
        awaitCommand()
                .untilAsserted(() -> verify(source(), 1, "applied=2 cannot-know=3")
                        .prints("an earlier topic of that name")
                        .hides("clear the row's published column"));
    }

    @Test
    void whatLeavesNoEvidenceAndAnEmptyRangeAreNotGreen() throws Exception {
        jdbcSink();
        set("dedupe.mode=none");
        verify(configFile(), 1, "").prints("Nothing was checked");

        stack.producer
                .send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 7_200_000, "old", "{\"amount\":1}"))
                .get();
        pay(2, 3, 4);
        commit(4);
        verify(configFile() + " --since 1h", 1, "cannot-know=3");

        long began = System.nanoTime();
        verify(configFile() + " --rate 2", 1, "cannot-know=4");
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(1_900));
    }

    @Test
    void namesConnectorInProgress() throws Exception {
        jdbcSink();
        // At this rate, the first batch of 2,000 records takes longer than a command stays silent.
        IntStream.range(0, 2_000)
                .forEach(i -> stack.producer
                        .send(new ProducerRecord<>(name, "k", "{\"amount\":1}"))
                        .isDone());
        pay(1);

        run("verify --rate 500 " + configFile()).prints(name + ": Reading: ");
    }

    @Test
    void knowsThatStandaloneWorkerHasNoHistory() throws Exception {
        jdbcSink();
        pay(1);
        deploy();
        awaitOffset(1);
        // The history matters only for a record that was passed without an effect, after the claims have begun.
        connect().stop(name);
        pay(2);
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> commit(2));
        String standalone = Files.readString(Path.of(stack.plainWorkerConfig()))
                .replace("config.storage.topic", "offset.storage.file.filename");

        run("verify NAME --worker-config " + stack.file(standalone)).prints("a standalone worker has none");
    }

    @Test
    void findsMarkedRowMissingFromKafka() throws Exception {
        outbox();
        sql("insert into NAME (aggregateid) select 'a' from generate_series(1, 1500)");
        sql(
                "insert into NAME (aggregateid, published_at, created_at) values ('relayed', now() - interval '2 hours', now() - interval '2 hours')");
        sql(
                "insert into NAME (aggregateid, published_at, created_at) values ('old', now() - interval '2 days', now() - interval '2 days')");
        connect().put(source(), pollingSource());
        await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        connect().stop(source());
        sql("insert into NAME (aggregateid) values ('new')");
        verify(source(), 1, "applied=1500 waiting=1 cannot-know=1")
                .prints(idOf("relayed"), "an earlier relay", "--since");
        verify(source() + " --since 1h", 0, "applied=1500 waiting=1");

        sql(
                "insert into NAME (aggregateid, published_at, created_at) values ('forgotten', now(), now() - interval '2 days')");
        verify(source() + " --since 1h", 1, "applied=1500 waiting=1 missing=1")
                .prints(idOf("forgotten"), "clear the row's published column", "too late for the order");

        sql("update NAME set published_at = null where aggregateid = 'forgotten'");
        connect().resume(source());
        await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        verify(source() + " --since 1h", 0, "applied=1502");

        connect().stop(source());
        sql("alter table NAME drop constraint NAME_pkey, add number serial primary key, alter id drop not null");
        sql("insert into NAME (id, published_at) values (null, now()), (null, now())");
        verify(source() + " --since 1h", 1, "applied=1502 cannot-know=2").prints("no event ID");
    }

    @Test
    void findsMarkedRowWithIdInCapitals() throws Exception {
        outbox();
        sql("alter table NAME alter id type text, alter id set default upper(gen_random_uuid()::text)");
        sql("insert into NAME (aggregateid) values ('a')");
        connect().put(source(), pollingSource());
        await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        sql("insert into NAME (aggregateid, published_at) values ('forgotten', now())");

        verify(source(), 1, "applied=1 missing=1").hides("rows are gone");
    }

    @Test
    void passesLargeNewOutboxWithoutIndexOnIds() throws Exception {
        outbox();
        sql("alter table NAME drop constraint NAME_pkey, add number serial primary key");
        sql("insert into NAME (aggregateid) values ('a')");
        connect().put(source(), pollingSource());
        await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        // The command takes the table's size from this estimate.
        sql("update pg_class set reltuples = 200000 where relname = 'NAME'");

        verify(source(), 0, "applied=1");
    }

    @Test
    void findsBytesThatDebeziumsConverterLoses() throws Exception {
        outbox();
        sql("alter table NAME add body bytea");
        String id = UUID.nameUUIDFromBytes(new byte[0]).toString();
        sql("insert into NAME (id) values ('" + id + "')");
        send("k", id, "{}");
        config.putAll(router(debezium()));
        verify(configFile(), 0, "applied=1");

        set("transforms.outbox.table.field.event.payload=body");
        run("verify " + configFile()).exits(1).prints("Column body", "in value.converter loses");

        set("value.converter=io.debezium.converters.BinaryDataConverter");
        verify(configFile(), 0, "applied=1");

        set("transforms.outbox.table.fields.additional.placement=body:header", "header.converter=StringConverter");
        run("verify " + configFile()).exits(1).prints("in header.converter loses");

        set("binary.handling.mode=base64");
        verify(configFile(), 0, "applied=1");
    }

    /** An ORM has inserted version 3 before version 2. */
    @ParameterizedTest
    @ValueSource(strings = {"polling", "debezium"})
    void findsFallingVersionsButNoRepeatedRows(String relay) throws Exception {
        outbox();
        sql("alter table NAME add version bigint; insert into NAME (aggregateid, version) values ('old', 1)");
        Map<String, String> source = relay.equals("polling") ? pollingSource() : router(debezium());
        source.put("transforms.outbox.table.field.event.version", "version");
        connect().put(source(), source);
        awaitRecords(1);
        sql("insert into NAME (aggregateid, version) values ('old', 2), ('other', 1)");
        awaitRecords(3);
        // Polling publishes a row again when it is reset, and Debezium when it is inserted again.
        sql("""
                create table NAME_again as select * from NAME where version = 1 and aggregateid = 'old';
                delete from NAME where id in (select id from NAME_again);
                update NAME_again set published_at = null; insert into NAME select * from NAME_again""");
        awaitRecords(4);
        run("verify " + source()).exits(0).hides("Versions decrease");

        sql("insert into NAME (aggregateid, version) values ('ticket', 1), ('ticket', 3), ('ticket', 2)");
        awaitRecords(7);

        run("verify " + source())
                .exits(1)
                .prints(name + ":0:6 has version 2", "after version 3", "--acknowledge " + name + ":0:6");
        run("verify " + source() + " --acknowledge NAME:0:6").exits(0);
    }

    /** Whichever partition is read first, it has the later version of one key. */
    @Test
    void comparesVersionsOnlyWithinAPartition() throws Exception {
        outbox();
        sql("alter table NAME add version bigint; insert into NAME (aggregateid, version) values ('old', 1)");
        Map<String, String> source = pollingSource();
        source.put("transforms.outbox.table.field.event.version", "version");
        connect().put(source(), source);
        awaitRecords(1);
        stack.admin
                .createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                .all()
                .get();

        sendVersion(0, "a", 1);
        sendVersion(1, "b", 1);
        sendVersion(1, "a", 2);
        sendVersion(0, "b", 2);

        run("verify " + source()).exits(0).hides("Versions decrease");
        sendVersion(1, "a", 1);
        run("verify " + source()).exits(1).prints("Versions decrease in 1 event");
    }

    private void sendVersion(int partition, String key, int version) throws Exception {
        String id = UUID.randomUUID().toString();
        sql("insert into NAME (id, aggregateid, version, published_at) values ('%s', '%s', %d, now())"
                .formatted(id, key, version));
        ProducerRecord<String, String> record = new ProducerRecord<>(name, partition, key, "{}");
        record.headers()
                .add("id", id.getBytes(UTF_8))
                .add("version", Integer.toString(version).getBytes(UTF_8));
        stack.producer.send(record).get();
    }

    private void awaitRecords(long count) {
        TopicPartition partition = new TopicPartition(name, 0);
        await().atMost(LIMIT)
                .until(() -> stack.admin
                                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                                .partitionResult(partition)
                                .get()
                                .offset()
                        == count);
    }

    @Test
    void checksOutboxThatOnlyPredicateChooses() throws Exception {
        outbox();
        sql("create table NAME_lines (number int primary key)");
        String id = UUID.nameUUIDFromBytes(new byte[0]).toString();
        sql("insert into NAME (id) values ('" + id + "')");
        send("k", id, "{}");
        config.putAll(router(debezium()));
        set("table.include.list=public.NAME,public.NAME_lines", "transforms.outbox.predicate=isOutbox");

        verify(configFile(), 0, "applied=1");

        set("transforms.outbox.route.by.field=unknown");
        run("verify " + configFile())
                .prints("its rows, because", "set transforms.outbox.table.include.list")
                .hides("cannot know");

        set("transforms.outbox.route.by.field=aggregatetype", "transforms.outbox.table.include.list=public.NAME");
        verify(configFile(), 0, "applied=1");
    }

    @Test
    void aRowThatDebeziumHasPassedByIsMissingAndThePipelineIsOneTable() throws Exception {
        logInToKafka();
        outbox();
        sql("insert into NAME (aggregateid, created_at) values ('relayed', now() - interval '2 hours')");
        Map<String, String> source = router(debezium());
        source.putAll(Map.of("snapshot.mode", "no_data", "transforms.outbox.event.id.header", "event"));
        connect().put(source(), source);
        await().atMost(LIMIT)
                .until(() -> !connect().offsets(source()).path("offsets").isEmpty());
        sql("insert into NAME (aggregateid) values ('first')");
        verify(source(), 1, "applied=1 cannot-know=1")
                .prints("an earlier relay")
                .hides("insert it again");
        sql("delete from NAME where aggregateid = 'relayed'");
        sql("alter publication NAME drop table NAME");
        sql("insert into NAME (aggregateid) values ('unseen')");
        sql("alter publication NAME add table NAME");

        verify(source(), 1, "applied=1 missing=1")
                .prints(
                        idOf("unseen"),
                        "only if the event was not applied",
                        "insert it again",
                        "too late for the order");

        sql(
                "with gone as (delete from NAME where aggregateid = 'unseen' returning *) insert into NAME select * from gone");
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "event.id.from=header.event", "statements=none");
        set("dedupe.consumer=NAME");
        set("statements.none.sql=update NAME set type = 'seen' where false", "statements.none.rows=any");
        deploy();
        awaitOffset(2);
        assertThat(run("verify").exits(0).out())
                .containsPattern(source() + " +2 +2 +0(?s:.*)" + name + " +2 +2 +0")
                .endsWith("Everything is accounted for.\n");
        assertThat(conclusion(run("verify NAME").exits(0)))
                .endsWith("No problems were found.\nLeft out of this check:\n  1 connector that you didn't specify")
                .doesNotContain("Everything");
        assertThat(conclusion(run("verify --since " + Instant.now()).exits(0)))
                .as("a quiet period")
                .contains("0 wrong");

        sql("delete from NAME");
        assertThat(conclusion(run("verify").exits(1))).contains("the rows that were deleted");
    }

    @Test
    void onlyThePeriodOfALargeOutboxIsReadAndALocalTimeLosesNoRow() throws Exception {
        outbox();
        sql("""
                alter table NAME drop created_at;
                insert into NAME (id) select (lpad(to_hex(1700000000000 + n), 12, '0') || '70008000000000000000')::uuid
                from generate_series(1, 150000) n; analyze NAME""");
        config.putAll(router(debezium()));
        String read = "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where idx_scan > 2 and relname = '"
                + name + "'";

        verify(configFile(), 0, "");

        assertThat(await().atMost(LIMIT)
                        .until(() -> stack.database.rows(read), rows -> !rows.isEmpty())
                        .get(0))
                .hasSizeLessThan(4);

        sql("truncate NAME; alter table NAME add created_at timestamp default timezone('America/Los_Angeles', now())");
        sql("insert into NAME (id) values ('" + UUID.nameUUIDFromBytes(new byte[0]) + "')");
        send("k", UUID.nameUUIDFromBytes(new byte[0]).toString(), "{}");
        verify(configFile() + " --since 1h", 0, "applied=1");
    }

    @Test
    void showsUnsettledRecordsBeforePeriod() throws Exception {
        jdbcSink();
        payOnFriday(100, 101, 102, 1);
        deploy();
        awaitFailure();
        verify("NAME", 1, "waiting=4").prints("\"state\":\"failed\"");

        run("skip NAME --record NAME:0:0 --execute").exits(0);
        awaitStatus("offset 1");
        connect().stop(name);
        // a skip by REST leaves no decision
        connect().alterOffsets(name, """
                {"offsets": [{"partition": {"kafka_topic": "%s", "kafka_partition": 0}, "offset": {"kafka_offset": 2}}]}""".formatted(name));
        useQueue();
        deploy();
        connect().resume(name);
        awaitOffset(4);
        verify("NAME", 1, "applied=1 rejected=1 missing=2");
        run("status NAME").exits(1).prints("skipped records without a final outcome: 1");

        run("dead-letters dismiss NAME --record NAME:0:1 --record NAME:0:2 --execute")
                .exits(0);
        removeBefore(name, 1);
        run("verify NAME").exits(1).prints("after it was skipped");
        run("acknowledge NAME --execute").exits(0);
        run("verify NAME").exits(0);
        assertThat(run("status NAME").exits(0).out().lines()).noneMatch(line -> line.startsWith(" "));
    }

    @Test
    void acceptsDuplicatesThatDifferInMetadata() throws Exception {
        jdbcSink();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=NAME_claims");
        sendOfType("Paid", "{\"amount\":1,\"__op\":\"c\"}");
        send("k", "{\"amount\":1,\"__op\":\"c\"}");
        sendOfType("Paid", "{\"amount\":1,\"__op\":\"r\"}");
        deploy();
        awaitOffset(3);
        verify("NAME", 0, "applied=1 duplicate=2");

        replaceTask();
        sendOfType("Refunded", "{\"amount\":1,\"__op\":\"c\"}");
        awaitOffset(4);
        verify("NAME", 1, "applied=1 duplicate=3").prints("1 conflicting");
    }

    private void sendOfType(String type, String value) throws Exception {
        ProducerRecord<String, String> record = new ProducerRecord<>(name, "k", value);
        record.headers().add("id", (name + "-k").getBytes(UTF_8)).add("eventType", type.getBytes(UTF_8));
        stack.producer.send(record).get();
    }

    @Test
    void reportsConflictingDuplicate() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=key", "event.id.type=text", "dedupe.table.name=NAME_claims");
        send("repaired", "{\"amount\":700}");
        deploy();
        awaitOffset(1);
        send("repaired", "{\"amount\":7}");
        send("repaired", "{ \"amount\": 7 }");
        awaitOffset(3);
        verify("NAME", 0, "applied=1 duplicate=1 superseded=1");
        assertThat(trace("--key repaired")).containsExactly("superseded", "applied", "duplicate");
        run("reapply NAME --key repaired --values").prints("amount = 7").hides("amount = 700");
        run("reapply NAME --record NAME:0:0").exits(1).prints("a repaired record");

        send("order", "{\"amount\":1}");
        send("order", "{\"amount\":2}");
        awaitOffset(5);
        assertThat(trace("--key order")).containsExactly("applied", "rejected");
        run("dead-letters list NAME").exits(1).prints("open: 1");
        run("dead-letters dismiss NAME --record NAME:0:4 --execute").exits(0);
        run("verify NAME").exits(0);

        send("cart", "{\"amount\":1}");
        awaitOffset(6);
        replaceTask();
        send("cart", "{\"amount\":2}");
        awaitOffset(7);
        run("verify NAME").exits(1).prints("1 conflicting", "has another value");
    }

    @Test
    void reportsSkippedConflict() throws Exception {
        jdbcSink();
        set("event.id.from=key", "event.id.type=text", "dedupe.table.name=NAME_claims");
        send("a", change(1, 1));
        deploy();
        awaitOffset(1);
        send("a", change(1, 2));
        awaitFailure();

        run("skip NAME --record NAME:0:1 --execute").exits(0);

        run("verify NAME").exits(1).prints("1 correct, 1 wrong");
    }

    @Test
    void acceptsEmptyOutboxAndFindsMisspeltTopic() throws Exception {
        outbox();
        Map<String, String> source = pollingSource();
        source.put("transforms.outbox.route.topic.replacement", name + ".event.${routedByValue}");
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "dedupe.consumer=NAME", "event.id.from=header.id", "statements=none");
        set("statements.none.sql=update NAME set type = 'seen' where false", "statements.none.rows=any");
        set("topics=NAME.event.invoice");
        checkWithAllCommands(/* isFault= */ true, "topic " + name + ".event.invoice doesn't exist");

        connect().put(source(), source);
        connect().awaitRunning(source(), LIMIT);
        checkWithAllCommands(/* isFault= */ false, "");
        run("verify " + source()).exits(0);

        set("topics=NAME.evnt.invoice");
        checkWithAllCommands(/* isFault= */ true, "doesn't exist");
        set("topics=NAME.event.invoices");
        stack.servers.kafka().createTopic(name + ".event.invoice", 1);
        checkWithAllCommands(/* isFault= */ true, "did you mean " + name + ".event.invoice?");
    }

    private void checkWithAllCommands(boolean isFault, String... texts) {
        run("status " + configFile()).exits(isFault ? 1 : 0).prints(texts);
        run("verify " + configFile()).exits(isFault ? 1 : 0).prints(texts);
        run("preview " + configFile()).exits(isFault ? 3 : 0).prints(texts);
    }

    @Test
    void aWidenedFilterIsNoFaultButASharedConsumerOrGroupIs() throws Exception {
        jdbcSink();
        set("when.from=key", "when.in=k1", "dedupe.consumer=NAME");
        pay(1, 2);
        deploy();
        awaitOffset(2);
        set("when.in=k1,k2");
        deploy();
        verify("NAME", 0, "applied=1 filtered=1");
        assertThat(trace("--key k2")).containsExactly("filtered");
        String withoutConfigTopic =
                Files.readString(Path.of(stack.plainWorkerConfig())).replace("config.storage.topic", "unused");
        stack.run("verify " + name, stack.file(withoutConfigTopic))
                .exits(1)
                .prints("1 cannot-know", "an earlier configuration", "--worker-config");

        Map<String, String> second = new HashMap<>(config);
        second.putAll(Map.of("name", source(), "previous.name", name));
        connect().put(source(), second);
        awaitCommand()
                .untilAsserted(() -> run("status NAME")
                        .exits(1)
                        .prints(source() + " reads the same topic under the same consumer name"));
        run("verify NAME").exits(1).prints("the same consumer name");
        second.putAll(Map.of("dedupe.consumer", source(), "consumer.override.group.id", group()));
        connect().put(source(), second);
        awaitCommand()
                .untilAsserted(() -> run("status NAME").exits(1).prints(source() + " has the same consumer group"));
    }

    @Test
    void aRehearsalOnACopyOfTheDatabaseLeavesTheDeadLetterOpen() throws Exception {
        jdbcSink();
        useQueue();
        pay(700);
        deploy();
        awaitOffset(1);
        sql("alter table NAME drop constraint small");
        Database copy = stack.servers.postgres().database(name);
        copy.run("create table " + name + " (amount int)");
        set("connection.url=" + copy.jdbcUrl());

        run("dead-letters redrive " + configFile() + " --all --rehearse --execute")
                .exits(0)
                .prints("This is a test run");
        run("dead-letters redrive NAME --all --execute").exits(0).hides("rejected");

        assertThat(amounts()).containsExactly("700");
    }

    @Test
    void advisesSafelyOnRejectedPayment() throws Exception {
        jdbcSink();
        useQueue();
        sql("alter table NAME add customer text primary key, add latest int; insert into NAME values (0, 'ann')");
        set(
                "statements.pay.sql=update NAME set amount = amount + :amount, latest = :amount where customer = :customer");
        set("statements.pay.rows=any");
        send("ann", "{\"customer\":\"ann\",\"amount\":700}");
        send("ann", "{\"customer\":\"ann\",\"amount\":5}");
        deploy();
        awaitOffset(2);
        sql("alter table NAME drop constraint small");

        Run found = verify("NAME", 0, "applied=1 rejected=1");
        run("dead-letters redrive NAME --all --execute")
                .exits(1)
                .prints("is still needed, as a payment is, add --out-of-order");
        follow(found, " --out-of-order", 0);

        assertThat(amounts()).containsExactly("705");
        verify("NAME", 0, "applied=2");
    }

    @Test
    void aPipelineIsGreenAfterCompactionAndTheRemovedRecordsAreNamed() throws Exception {
        outbox();
        String topic = name + "c";
        stack.servers
                .kafka()
                .createTopic(
                        topic,
                        1,
                        Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        connect().put(source(), pollingSource());
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "topics=" + topic, "event.id.from=header.id", "statements=none");
        set("dedupe.consumer=NAME");
        set("statements.none.sql=update NAME set type = 'seen' where false", "statements.none.rows=any");
        deploy();
        for (int row = 1; row <= 3; row++) {
            sql("insert into NAME (aggregateid, aggregatetype) values ('a', '" + topic + "')");
            long published = row;
            await().atMost(LIMIT)
                    .until(() -> connect()
                            .offsets(name)
                            .findValuesAsText("kafka_offset")
                            .contains(Long.toString(published)));
        }

        awaitCommand()
                .untilAsserted(() -> verify(source() + " NAME", 0, "applied=2 cannot-know=1")
                        .prints("compaction may have removed")
                        .hides("clear the row's published column", "Everything"));
        run("status " + source() + " NAME").exits(0);
    }

    @Test
    void comparesDroppedRecordsWithThoseBeforeThePeriod() throws Exception {
        claimOnFriday();
        send("k", "{\"amount\":1}");
        send("k", "{\"amount\":1}");
        awaitOffset(3);
        verify("NAME --since 26h", 0, "duplicate=2").prints("2 correct");
        run("replay NAME --from beginning --execute").exits(0);
        awaitOffset(3);
        verify("NAME --since 26h", 0, "duplicate=2");

        Instant later = Instant.now();
        send("k", "{\"amount\":2}");
        send("k", "{\"amount\":1}");
        awaitOffset(5);
        verify("NAME --since " + later, 1, "duplicate=2").prints("1 conflicting, 1 duplicate", name + ":0:3");
        assertThat(trace("--record NAME:0:3")).containsExactly("conflicting");
        assertThat(trace("--record NAME:0:0")).containsExactly("applied");
        assertThat(trace("--id k --since " + later)).containsExactly("conflicting", "duplicate");
    }

    @Test
    void failsIfAllRecordsAreDroppedWithoutProof() throws Exception {
        claimOnFriday();
        replaceTask();
        removeBefore(name, 1);
        send("k", "{\"amount\":2}");
        send("k", "{\"amount\":2}");
        awaitOffset(3);
        verify("NAME --since 26h", 1, "duplicate=2").prints("It has applied no record of the period");
        verify("NAME --since beginning", 1, "duplicate=2");

        pay(3);
        awaitOffset(4);
        verify("NAME --since 26h", 0, "applied=1 duplicate=2").prints("2 not checked");
    }

    @Test
    void ignoresFilteredRecordsWithTheIdOfAnEvent() throws Exception {
        set("when.from=value.amount", "when.in=1");
        claimOnFriday();
        send("k", "{\"amount\":2}");
        awaitOffset(2);
        verify("NAME", 0, "filtered=1");

        send("other", "{\"amount\":2}");
        send("other", "{\"amount\":1}");
        awaitOffset(4);
        run("verify NAME --since beginning").exits(0);
        assertThat(trace("--record NAME:0:1 --record NAME:0:3")).containsExactly("filtered", "applied");
    }

    @Test
    void listsAllMissingRowsDespiteAnInsertedHeader() throws Exception {
        outbox();
        Map<String, String> source = pollingSource();
        source.putAll(Map.of(
                "transforms", "outbox,extra",
                "transforms.extra.type", "org.apache.kafka.connect.transforms.InsertHeader",
                "transforms.extra.header", "origin",
                "transforms.extra.value.literal", "shop"));
        connect().put(source(), source);
        sql("insert into NAME (aggregateid) values ('a')");
        await().atMost(LIMIT).until(this::unmarked, List::isEmpty);
        verify(source(), 0, "applied=1");

        sql("insert into NAME (published_at) select now() from generate_series(1, 12)");
        assertThat(verify(source(), 1, "applied=1 missing=12").json().get("examples"))
                .hasSize(12);
        run("verify " + source()).exits(1).prints("And 9 more; --verbose lists all");
        assertThat(run("verify --verbose " + source()).out().lines())
                .filteredOn(line -> line.startsWith("  do:"))
                .hasSize(12);
    }

    @Test
    void leavesOutAnOutboxWithAnUnknownTransform() throws Exception {
        jdbcSink();
        pay(1);
        deploy();
        awaitOffset(1);
        config.clear();
        config.putAll(pollingSource());
        set(
                "name=" + source(),
                "transforms=outbox,extra",
                "transforms.extra.type=org.apache.kafka.connect.transforms.Filter");

        run("verify NAME " + configFile())
                .exits(0)
                .prints("\n  " + source() + ": its rows, because the transform extra");
    }

    /** Starts a sink whose event ids are the keys, and which has applied the amount 1 for the key k three days ago. */
    private void claimOnFriday() throws Exception {
        jdbcSink();
        set("event.id.from=key", "event.id.type=text", "dedupe.table.name=NAME_claims");
        payOnFriday(1);
        deploy();
        awaitOffset(1);
        sql("update NAME_claims set processed_at = processed_at - interval '3 days'");
    }

    private void payOnFriday(int... amounts) throws Exception {
        long friday = Instant.now().minus(Duration.ofDays(3)).toEpochMilli();
        for (int amount : amounts) {
            stack.producer
                    .send(new ProducerRecord<>(name, 0, friday, "k", "{\"amount\":" + amount + "}"))
                    .get();
        }
    }

    private void follow(Run found, String options, int exitCode) {
        for (JsonNode example : found.json().get("examples")) {
            run(example.get("do").asText().replace("effectively-once ", "") + " --execute" + options)
                    .exits(exitCode);
        }
    }

    private void outbox() throws SQLException {
        sql("create table NAME (id uuid primary key default gen_random_uuid(), aggregatetype text default 'NAME',"
                + " aggregateid text, type text default 'Paid', payload jsonb default '{}',"
                + " created_at timestamptz not null default clock_timestamp(), published_at timestamptz)");
    }

    private Map<String, String> pollingSource() {
        return router(new HashMap<>(Map.of(
                "connector.class",
                "PollingOutboxSourceConnector",
                "connection.url",
                stack.database.jdbcUrl(),
                "connection.user",
                stack.servers.postgres().user(),
                "connection.password",
                stack.secret("database"),
                "table.name",
                name,
                "order.column",
                "created_at",
                "errors.retry.timeout",
                "-1",
                "poll.interval.ms",
                "50")));
    }

    private static Map<String, String> router(Map<String, String> source) {
        source.putAll(Map.of(
                "transforms", "outbox",
                "transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter",
                "transforms.outbox.route.topic.replacement", "${routedByValue}",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter"));
        return source;
    }

    private List<String> unmarked() throws SQLException {
        return stack.database.rows("select id from " + name + " where published_at is null");
    }

    private String idOf(String aggregate) throws SQLException {
        return stack.database
                .rows("select id from " + name + " where aggregateid = '" + aggregate + "'")
                .get(0);
    }
}
