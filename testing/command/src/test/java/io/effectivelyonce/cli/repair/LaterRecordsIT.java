package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.Service;
import io.effectivelyonce.cli.verify.AbstractVerifyIT;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands say of records whose order, or whose equal versions, decide what the target holds. */
class LaterRecordsIT extends AbstractVerifyIT {
    private static final String DELETE = "\"type\":\"Deleted\"";

    @Test
    void namesRecordOfUnknownOrder() throws Exception {
        addPartition();
        jdbcSink();
        useQueue();
        sql("alter table NAME add id text; insert into NAME values (0, 'a')");
        set("statements.pay.sql=update NAME set amount = :amount where id = :key", "statements.pay.rows=any");
        sendTo(1, "a", "{\"amount\":5}");
        sendTo(0, "a", "{\"amount\":700}");
        deploy();
        awaitOffset(1);
        awaitStatus("idle");
        sql("alter table NAME drop constraint small");

        run("dead-letters redrive NAME --all --execute")
                .exits(1)
                .prints("the record " + name + ":1:0 of another partition", "order is unknown", "add --out-of-order")
                .hides("dismiss");
        run("dead-letters redrive NAME --all --execute --out-of-order").exits(0);

        assertThat(amounts()).containsExactly("700");
        connect().stop(name);
        set("dedupe.consumer=NAME-rebuilt");
        deploy();
        run("replay NAME --from beginning").exits(1).prints("be applied").hides("undo");
    }

    @Test
    void writesStatementsLateOnlyWithFlag() throws Exception {
        jdbcSink();
        useQueue();
        set("key.converter=org.apache.kafka.connect.json.JsonConverter", "key.converter.schemas.enable=false");
        send("1", "{\"amount\":701}");
        send("2", "{\"amount\":702}");
        send("3", "{\"amount\":3}");
        send("1 ", "{\"amount\":4}");
        send("1", "{\"amount\":5}");
        deploy();
        awaitOffset(5);
        sql("alter table NAME drop constraint small");

        run("dead-letters redrive NAME --all --execute")
                .exits(1)
                .prints(name + ":0:3 has the same key, row or address, as does " + name + ":0:4")
                .prints(name + ":0:2 is applied before it", "2 of 2", "add --out-of-order")
                .hides("--force");
        run("replay NAME --from beginning --execute").exits(1).prints("add --out-of-order");
        assertThat(amounts()).containsExactly("3", "4", "5");

        run("replay NAME --from beginning --out-of-order --execute").exits(0);
        awaitCommand().untilAsserted(() -> assertThat(amounts()).containsExactly("3", "4", "5", "701", "702"));
        awaitOffset(5);

        sql("delete from processed_events where consumer = 'NAME'");
        run("reapply NAME --record NAME:0:2 --out-of-order --execute").exits(1).prints("add --force");
        run("replay NAME --from beginning --out-of-order --execute").exits(1).prints("add --force");
    }

    @Test
    void writesRowLateUnlessItsKeyHasGoneOn() throws Exception {
        sql("create table NAME (id int primary key, amount int constraint small check (amount < 100))");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "dedupe.consumer=NAME", "event.id.from=topic,partition,offset");
        set("table.name.format=NAME", "insert.mode=insert", "pk.mode=record_value", "pk.fields=id");
        set("behavior.on.unmatched=ignore");
        send("ann", "{\"id\":1,\"amount\":701}");
        send("bob", "{\"id\":2,\"amount\":702}");
        send("ann", "{\"id\":3,\"amount\":3}");
        deploy();
        awaitOffset(3);
        sql("alter table NAME drop constraint small");

        run("dead-letters redrive NAME --key ann --execute").exits(1).prints(name + ":0:2 has the same key");
        run("dead-letters redrive NAME --key bob --execute").exits(0).prints("Later events have been applied since");

        assertThat(amounts()).containsExactly("3", "702");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void namesColumnsThatStalePartialRecordWouldLose(String dedupeMode) throws Exception {
        sql(
                "create table NAME (id int primary key, v int, title text, price int constraint small check (price < 100), stored_version bigint)");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "dedupe.consumer=NAME", "event.id.from=topic,partition,offset");
        set("table.name.format=NAME", "insert.mode=upsert", "pk.mode=record_value", "pk.fields=id");
        set(
                "version.from=value.v",
                "version.column=stored_version",
                "behavior.on.unmatched=ignore",
                "dedupe.mode=" + dedupeMode);
        send("1", "{\"id\":1,\"v\":3,\"title\":\"a\",\"price\":1}");
        deploy();
        awaitOffset(1);
        send("1", "{\"id\":1,\"v\":4,\"title\":\"b\",\"price\":700}");
        awaitOffset(2);
        send("1", "{\"id\":1,\"v\":5,\"title\":\"c\"}");
        awaitOffset(3);
        String correction = " --record NAME:0:1 --execute --value-file "
                + stack.file("{\"id\":1,\"v\":4,\"title\":\"b\",\"price\":7}");

        for (String command : List.of(
                "dead-letters redrive NAME" + correction,
                "reapply NAME" + correction,
                "replay NAME --from beginning --execute")) {
            run(command)
                    .exits(1)
                    .prints(
                            "no newer record in the topics writes these columns: price.",
                            "the source's current values");
        }

        send("1", "{\"id\":1,\"v\":6,\"price\":7}");
        awaitOffset(4);
        run("dead-letters redrive NAME" + correction).exits(0).prints("superseded");
        assertThat(stack.database.rows("select title || price from " + name)).containsExactly("c7");

        send("2", "{\"id\":2,\"v\":4,\"price\":700}");
        awaitOffset(5);
        // The row is from a record that the topic no longer has.
        sql("insert into NAME values (2, 9, 'd', 1, 9)");
        String lastRecord = " --record NAME:0:4 --execute --value-file " + stack.file("{\"id\":2,\"v\":4,\"price\":7}");
        for (String command : List.of(
                "dead-letters redrive NAME" + lastRecord,
                "reapply NAME" + lastRecord,
                "replay NAME --from beginning --execute")) {
            run(command).exits(1).prints("writes these columns: price, v.");
        }
        run("dead-letters dismiss NAME --record NAME:0:4 --execute").exits(0);
        run("dead-letters list NAME").exits(0);
    }

    @Test
    void postsLateUnlessItsKeyOrAddressHasGoneOn() throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            useQueue();
            set("http.api.url=" + service.url() + "${value.path}", "response.rules=reject:422");
            send("ann", "first", "{\"path\":\"a\"}");
            send("bob", "{\"path\":\"b\"}");
            send("cem", "{\"path\":\"c\"}");
            deploy();
            awaitOffset(3);
            service.status = 200;
            send("ann", "{\"path\":\"x\"}");
            send("dan", "{\"path\":\"b\"}");
            awaitOffset(5);

            run("dead-letters redrive NAME --all --execute").exits(1).prints(name + ":0:3", name + ":0:4", "2 of 3");
            run("dead-letters redrive NAME --key cem --execute").exits(0);

            assertThat(service.received).hasSize(6);
        }
    }

    @ParameterizedTest
    @CsvSource({"POST, 0", "PUT, 1"})
    void ignoresFixedAddressOnlyForPostWithKey(String method, int exitCode) throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            useQueue();
            set("request.method=" + method, "response.rules=reject:422");
            send("ann", "first", "{}");
            send("bob", "{}");
            send(null, "keyless", "{}");
            deploy();
            awaitOffset(3);
            service.status = 200;
            send("ann", "{}");
            awaitOffset(4);

            run("dead-letters redrive NAME --key ann").exits(1).prints("the later record " + name + ":0:3");
            run("dead-letters redrive NAME --id keyless").exits(1).prints("the later record " + name + ":0:3");
            run("dead-letters redrive NAME --key bob --execute").exits(exitCode);
        }
    }

    @Test
    void countsRecordsOfDeletedConnectorWithSameConsumer() throws Exception {
        jdbcSink();
        useQueue();
        pay(700);
        deploy();
        awaitOffset(1);
        sql("alter table NAME drop constraint small");
        run("dead-letters redrive NAME --all").exits(0).hides("Later events");
        String second = name + "-second";
        stack.servers.kafka().createTopic(second, 1);
        stack.producer.send(new ProducerRecord<>(second, "k", "{\"amount\":2}")).get();
        Map<String, String> other = new HashMap<>(config);
        other.putAll(Map.of("name", second, "topics", second));
        connect().put(second, other);
        try {
            awaitCommand().untilAsserted(() -> assertThat(amounts()).containsExactly("2"));
        } finally {
            connect().delete(second);
        }

        run("dead-letters redrive NAME --all").exits(1).prints("the topic " + second, "add --out-of-order");
    }

    @Test
    void findsDeleteInAnotherPartitionAndMode() throws Exception {
        addPartition();
        deletingSink();
        sendTo(0, "a", "{\"v\":1}");
        sendTo(1, "a", "{\"v\":2," + DELETE + "}");
        deploy();
        awaitOffset(1);
        awaitStatus("idle");
        run("verify NAME").exits(0);

        set("delete.mode=soft");
        deploy();

        run("verify NAME").exits(1).prints("--record " + name + ":1:0").hides("--record " + name + ":0:0");
        run("reapply NAME --record NAME:0:0 --execute").exits(0).prints("it is left out", "effectively-once-deletes");

        run("reapply NAME --record NAME:1:0 --execute").exits(0);
        run("verify NAME").exits(0);
    }

    @Test
    void restoresLostMarkOfSoftDelete() throws Exception {
        deletingSink();
        set("delete.mode=soft");
        send("a", "{\"v\":1}");
        send("a", "{\"v\":3," + DELETE + "}");
        deploy();
        awaitOffset(2);
        connect().stop(name);
        inIndex("DELETE", "", "");
        inIndex("PUT", "", "{}");
        connect().resume(name);

        run("verify NAME").exits(1).prints(name + ":0:1");
        run("reapply NAME --key a --execute").exits(0);
        send("a", "{\"v\":2}");
        awaitOffset(3);

        assertThat(get(name + "/_source/a")).isEqualTo("{\"deleted\":true}");
        run("verify NAME --acknowledge NAME:0:2").exits(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hard", "soft"})
    void repairsLostDeleteWithVersionOfDocument(String mode) throws Exception {
        deletingSink();
        set("delete.mode=" + mode);
        inIndex("PUT", "", "{\"mappings\":{\"_source\":{\"excludes\":[\"secret\"]}}}");
        send("a", "{\"v\":7,\"secret\":1}");
        deploy();
        awaitOffset(1);
        replaceTask();
        send("a", "{\"v\":7," + DELETE + "}");
        awaitOffset(2);

        assertThat(trace("--key a")).containsExactly("superseded", "applied");

        inIndex("POST", "/_bulk", """
{"index":{"_id":"a","version":7,"version_type":"external_gte"}}
{"v":7}
""");
        assertThat(trace("--key a")).containsExactly("applied", "not-applied");
        run("verify NAME").exits(1).prints(name + ":0:1");
        run("reapply NAME --record NAME:0:1 --execute").exits(0);
        run("verify NAME").exits(0);
    }

    @Test
    void trustsSoftDeleteWhoseFieldIsNotStored() throws Exception {
        deletingSink();
        set("delete.mode=soft");
        inIndex("PUT", "", "{\"mappings\":{\"_source\":{\"excludes\":[\"del*\"]}}}");
        send("a", "{\"v\":7," + DELETE + "}");
        deploy();
        awaitOffset(1);

        assertThat(trace("--key a")).containsExactly("applied");
    }

    @Test
    void writesEqualVersionsThatTheIndexAccepts() throws Exception {
        deletingSink();
        useQueue();
        set("version.type=external_gte");
        inIndex("PUT", "", "{\"mappings\":{\"dynamic\":\"strict\",\"properties\":{\"v\":{\"type\":\"long\"}}}}");
        send("recreated", "{\"v\":1," + DELETE + "}");
        send("recreated", "{\"v\":1}");
        send("extended", "{\"v\":1}");
        deploy();
        awaitOffset(3);
        send("extended", "{\"v\":1,\"colour\":\"red\"}");
        awaitOffset(4);
        inIndex("PUT", "/_mapping", "{\"dynamic\":true}");

        run("dead-letters redrive NAME --all --execute").exits(0).prints("1 of 1");

        assertThat(get(name + "/_source/extended")).contains("red");
        assertThat(trace("--key recreated --key extended"))
                .containsExactly("superseded", "applied", "superseded", "applied");
        run("verify NAME").exits(0);
    }

    @Test
    void distrustsAbsentDocumentBehindAlias() throws Exception {
        searchSink();
        config.keySet().removeIf(option -> option.equals("version.from") || option.startsWith("behavior."));
        set("write.method=create", "accept.risks=rollover-duplicates");
        inIndex("PUT", "-000001", "{\"aliases\":{\"" + name + "\":{}}}");
        send("a", "{}");
        deploy();
        awaitOffset(1);
        run("replay NAME --from beginning").exits(0).prints("verdict: safe");

        inIndex("POST", "/_rollover", "");

        run("replay NAME --from beginning")
                .exits(1)
                .prints("be applied a second time", "is an alias", "choose a later --from")
                .hides("repair a restored index");
        run("reapply NAME --key a --execute").exits(1).prints("may have been applied");
        run("verify NAME").prints("cannot-know").hides("effectively-once replay");
    }

    private void deletingSink() {
        searchSink();
        set("delete.when.from=value.type", "delete.when.in=Deleted", "accept.risks=untyped-records");
    }

    private void addPartition() throws Exception {
        stack.admin
                .createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                .all()
                .get();
    }

    private void sendTo(int partition, String key, String value) throws Exception {
        stack.producer.send(new ProducerRecord<>(name, partition, key, value)).get();
    }
}
