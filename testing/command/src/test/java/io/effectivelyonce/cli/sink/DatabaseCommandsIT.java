package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DatabaseCommandsIT extends AbstractOffsetsIT {
    /** The task finds the earlier records by seeking on a real broker. */
    @Test
    void failsAfterTablesAreDroppedDuringStop() throws Exception {
        jdbcSink();
        set("dedupe.table.name=NAME_events", "offsets.table.name=NAME_offsets");
        pay(1, 2);
        deploy();
        awaitOffset(2);
        connect().stop(name);
        sql("drop table NAME_events, NAME_offsets");
        pay(3);

        for (int starts = 0; starts < 2; starts++) {
            connect().requestResume(name);
            awaitFailure();
            assertThat(connect().status(name).at("/tasks/0/trace").asText())
                    .contains(name + "_events is missing or empty", "\ndedupe.table.create=true\n");
            run("status NAME").exits(1).prints("    dedupe.table.create=true");
            connect().stop(name);
            assertThat(committed()).isEqualTo(2);
        }
        assertThat(amounts()).containsExactly("1", "2");

        set("dedupe.table.create=true");
        deploy();
        connect().requestResume(name);
        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2", "3");
    }

    @Test
    @Tag("slow")
    void settlesDeadLettersOnce() throws Exception {
        jdbcSink();
        useQueue();
        pay(1, 7001, 7002);
        send("broken", "private\u001b[2J");
        deploy();
        awaitStatus("idle");
        assertThat(run("dead-letters list NAME --all --json")
                        .exits(1)
                        .hides("private")
                        .json()
                        .path("reasons")
                        .findValuesAsText("open"))
                .containsExactly("2", "1");
        run("dead-letters list NAME").prints("Add --values", "--value-file");
        runUnpacked("dead-letters list NAME --values").prints("private\\u001b").hides("\u001b");
        run("dead-letters redrive NAME --key k7001 --execute").exits(1).prints("rejected");
        assertThat(trace("--key k7001")).containsExactly("rejected");
        sql("alter table NAME drop constraint small");
        run("dead-letters redrive NAME --all").exits(0);
        run("dead-letters dismiss NAME --all").exits(0).prints("a replay skips it");
        assertThat(amounts()).containsExactly("1");

        run("dead-letters redrive NAME --key k7001 --execute").exits(0).prints("applied");
        run("dead-letters redrive NAME --key k7001 --execute").prints("No such dead letter");
        run("dead-letters redrive NAME --record NAME:0:3 --execute --value-file " + stack.file("{\"amount\":4}"))
                .exits(0);
        run("dead-letters dismiss NAME --key k7002 --execute").exits(0);
        run("replay NAME --from 1h --execute").exits(0).prints("verdict: safe");
        awaitStatus("idle");

        assertThat(amounts()).containsExactly("1", "4", "7001");
        assertThat(trace("--key k7001 --key k7002 --key broken")).containsExactly("applied", "dismissed", "applied");
        run("dead-letters list NAME").exits(0);
        run("preview NAME --record NAME:0:4").exits(3).prints("there is no record");
    }

    @Test
    @Tag("slow")
    void traceShowsOneEffectForRecordsWithOneId() throws Exception {
        jdbcSink();
        set("event.id.from=key,topic");
        pay(1, 1, 2);
        deploy();
        awaitStatus("idle");

        assertThat(amounts()).containsExactly("1", "2");
        assertThat(trace("--key k1 --key k2")).containsExactly("applied", "duplicate", "applied");
    }

    @Test
    @Tag("slow")
    void skipPassesOnlyTheRecordThatStoppedTheTask() throws Exception {
        jdbcSink();
        pay(1);
        send("broken", "private");
        pay(2, 700, 3);
        deploy();
        awaitStatus("failed", "effectively-once skip");
        runUnpacked("trace NAME --key broken")
                .exits(0)
                .prints("it fails its task")
                .hides("private");
        run("skip NAME --execute").exits(2).prints(name + ":0:1").hides("private");
        run("skip NAME --record NAME:0:1 --execute").exits(0);
        awaitStatus("failed", "offset 3");
        run("skip NAME").prints(name + ":0:3");
        run("skip NAME --record NAME:0:4 --execute").exits(1).prints("correct --record");
        run("skip NAME --record NAME:0:3 --execute").exits(0);

        run("skip NAME --record NAME:0:3 --execute").exits(0);
        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "2", "3");
        assertThat(trace("--key k700")).containsExactly("not-applied");
    }

    @Test
    void aReplayWithoutClaimsIsRefusedUnlessItIsForced() throws Exception {
        jdbcSink();
        set("dedupe.mode=none");
        stack.producer
                .send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 7_200_000, "k1", "{\"amount\":1}"))
                .get();
        pay(2);
        deploy();
        awaitStatus("idle");
        assertThat(trace("--key k1")).containsExactly("cannot-know");
        run("replay NAME --from beginning --execute").exits(1).prints("unsafe", "dedupe.mode is none");
        run("replay NAME --from beginning --force").exits(0);

        run("replay NAME --from 1h --force --execute").exits(0);
        awaitStatus("idle");

        assertThat(amounts()).containsExactly("1", "2", "2");
    }

    @Test
    void advisesNoReplayAfterSwitch() throws Exception {
        jdbcSink();
        pay(1, 2);
        deployAt(1);
        awaitOffset(2);

        run("verify NAME --since beginning")
                .exits(0)
                .prints("before its stored event IDs", "must not apply again")
                .hides("replay");
    }

    @Test
    void trustsNoRowWithoutVersion() throws Exception {
        sql("create table NAME (id int primary key, amount int constraint small check (amount < 100), version bigint)");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "insert.mode=upsert", "pk.mode=record_key", "pk.fields=id");
        set("dedupe.consumer=NAME");
        set("dedupe.mode=none", "delete.enabled=true", "dedupe.consumer=NAME-old");
        send("1", "{\"amount\":701}");
        send("1", "{\"amount\":1}");
        send("2", "{\"amount\":702}");
        send("2", null);
        send("3", "{\"amount\":703}");
        send("no number", "{\"amount\":4}");
        deploy();
        awaitOffset(6);
        connect().delete(name);
        awaitCommand()
                .until(() -> stack.admin
                        .describeConsumerGroups(List.of(group()))
                        .all()
                        .get()
                        .get(group())
                        .members()
                        .isEmpty());
        Instant switched = Instant.now();
        set("version.from=offset", "version.column=version", "dedupe.consumer=NAME");
        deploy();
        send("5", "{\"amount\":705}");
        send("5", "{\"amount\":5}");
        send("6", "{\"amount\":706}");
        send("6", null);
        awaitOffset(10);
        sql("alter table NAME drop constraint small");

        for (String undoing : List.of("NAME:0:0", "NAME:0:2")) {
            run("dead-letters redrive NAME --execute --record " + undoing)
                    .exits(1)
                    .prints("may undo a later event");
        }
        assertThat(run("replay NAME --from beginning --json").exits(1).json().get("records"))
                .filteredOn(row -> row.path("why").asText().startsWith("no version protects its row"))
                .extracting(row -> row.get("records").asInt())
                .containsExactly(2);

        run("replay NAME --from " + switched).exits(0).prints("verdict: safe");
        run("dead-letters redrive NAME --execute --record NAME:0:4 --record NAME:0:6 --record NAME:0:8")
                .exits(0);
        assertThat(amounts()).containsExactly("1", "5", "703");
    }

    @Test
    void skipsWithOffsetsAsKeys() throws Exception {
        sql("create table NAME (t text, p int, o bigint, amount int, primary key (t, p, o))");
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "dedupe.mode=none");
        set("insert.mode=upsert", "pk.mode=kafka", "pk.fields=t,p,o");
        pay(1);
        deploy();
        awaitOffset(1);
        connect().stop(name);
        awaitCommand().until(() -> connect().status(name).path("tasks").isEmpty());
        pay(2);

        run("skip NAME --record NAME:0:1").exits(0).prints("Reused offsets", "verdict: safe");
    }

    private void upsertByOffset() throws Exception {
        sql("create table NAME (id int primary key, amount int constraint small check (amount < 100), version bigint)");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "insert.mode=upsert", "pk.mode=record_key", "pk.fields=id");
        set("dedupe.consumer=NAME");
        set("dedupe.mode=none", "delete.enabled=true", "version.from=offset", "version.column=version");
    }

    /** The earlier sink has rejected a row and then deleted it, and Kafka has removed both records. */
    @Test
    void distrustsAbsentRowOfEarlierSink() throws Exception {
        upsertByOffset();
        send("1", "{\"amount\":1}");
        send("1", null);
        send("2", "{\"amount\":2}");
        deployAt(2);
        awaitOffset(3);
        removeBefore(name, 2);
        ProducerRecord<String, String> deadLetter = new ProducerRecord<>("dead." + name, "1", "{\"amount\":1}");
        List.of(
                        "topic=" + name,
                        "partition=0",
                        "offset=0",
                        "connector.name=" + name,
                        "stage=TASK_PUT",
                        "exception.class.name=java.sql.SQLException")
                .stream()
                .map(header -> header.split("="))
                .forEach(
                        header -> deadLetter.headers().add("__connect.errors." + header[0], header[1].getBytes(UTF_8)));
        stack.producer.send(deadLetter).get();

        run("dead-letters redrive NAME --all --execute").exits(1).prints("may undo a later event");

        assertThat(amounts()).containsExactly("2");
    }

    @Test
    void trustsAbsentRowsOfOwnSink() throws Exception {
        upsertByOffset();
        send("1", "{\"amount\":701}");
        send("2", "{\"amount\":2}");
        send("3", "{\"amount\":3}");
        send("3", null);
        deploy();
        awaitOffset(4);
        sql("alter table NAME drop constraint small");
        removeBefore(name, 2);

        run("dead-letters redrive NAME --all --execute").exits(0);
        assertThat(amounts()).containsExactly("2", "701");

        sql("delete from deleted_rows where table_name like '%NAME%'");
        run("replay NAME --from beginning").exits(0).prints("verdict: safe");
    }

    @Test
    void refusesReplayBeforeSinkBegan() throws Exception {
        jdbcSink();
        pay(1, 2);
        deployAt(1);
        awaitOffset(2);
        run("replay NAME --from beginning --execute").exits(1).prints("verdict: unsafe", "fail the task");

        set("behavior.on.too.old=skip");
        connect().stop(name);
        deploy();
        run("replay NAME --from beginning --execute")
                .exits(0)
                .prints("verdict: safe", "as they are outside the deduplication window");
        connect().resume(name);
        awaitOffset(2);

        assertThat(amounts()).containsExactly("2");
    }

    @Test
    @Tag("slow")
    void aSinkThatHasNotCommittedSinceAReplayIsMoving() throws Exception {
        jdbcSink();
        stack.producer
                .send(new ProducerRecord<>(name, 0, System.currentTimeMillis() - 7_200_000, "k1", "{\"amount\":1}"))
                .get();
        deploy();
        awaitStatus("idle");
        connect().stop(name);
        // the broker keeps the record back, as a long commit interval would keep back the commit
        set(
                "consumer.override.fetch.min.bytes=1000000",
                "consumer.override.fetch.max.wait.ms=300000",
                "consumer.override.request.timeout.ms=310000");
        deploy();

        run("replay NAME --from beginning --execute").exits(0);
        connect().awaitRunning(name, LIMIT);
        // With this interval the next commit is not due during the test, however long that takes.
        String rareCommits = stack.file(
                Files.readString(Path.of(stack.securedWorkerConfig())) + "\noffset.flush.interval.ms=900000");
        run("status NAME --verbose --worker-config " + rareCommits)
                .exits(0)
                .prints("moving", "offsets were just moved");
        set("connection.user=nobody");
        run("status " + configFile()).exits(1).prints("stuck");
    }

    @Test
    void aReplayIsRefusedIfItWouldRepeatWhatWasAppliedAfterItsCheck() throws Exception {
        jdbcSink();
        set("dedupe.mode=none", "when.from=key", "when.in=k2");
        pay(1);
        deploy();
        awaitStatus("idle");
        TcpProxy.Filter paysBeforeTheStop = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                if (new String(bytes, 0, length, UTF_8).startsWith("PUT /connectors/" + name + "/stop")) {
                    assertThatNoException().isThrownBy(() -> pay(2));
                    awaitStatus("idle");
                }
                return true;
            }
        };
        try (TcpProxy worker = TcpProxy.through(
                stack.trust.getSocketFactory(),
                URI.create(stack.connectUrl()).getPort(),
                client -> paysBeforeTheStop)) {
            run("replay NAME --from beginning --execute --connect http://127.0.0.1:" + worker.port())
                    .exits(1)
                    .prints("verdict: safe", "verdict: unsafe", "offsets were not moved");
        }
        awaitStatus("idle");
        assertThat(amounts()).containsExactly("2");
    }

    @Test
    void previewNamesAllEditsOfTable() throws Exception {
        sql("create table NAME (id text, amount int)");
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "insert.mode=upsert", "pk.mode=record_key", "pk.fields=id");
        set("dedupe.consumer=NAME");
        set("dedupe.mode=none", "version.from=offset", "version.column=kafka_offset", "errors.tolerance=all");
        pay(1);

        run("preview " + configFile()).exits(1).prints("no unique index", "kafka_offset", "errors.tolerance=none");

        set("errors.tolerance=none");
        run("preview " + configFile()).exits(1).prints("outcome: invalid", "no unique index");

        sql("alter table NAME add primary key (id), add column kafka_offset bigint");
        run("preview " + configFile()).exits(0).prints("outcome: accepted").hides("refused");
    }

    @Test
    void previewOnlyWarnsOfLockedTable() throws Exception {
        jdbcSink();
        set("when.from=key", "when.in=other"); // the preview of a statement would wait for the lock too
        pay(1);

        try (Connection other = stack.database.connection();
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("lock table " + name);

            run("preview " + configFile())
                    .exits(0)
                    .prints("can't be checked from this machine", "55P03")
                    .hides("refused:");
        }
    }

    @Test
    void previewsStatementWithoutDatabase() throws Exception {
        jdbcSink();
        pay(1);
        config.put("connection.url", config.get("connection.url").replace("/command", "/absent"));

        run("preview " + configFile())
                .exits(0)
                .prints("can't be checked from this machine", "amount = 1")
                .hides("refused:");
    }

    @Test
    @Tag("slow")
    void previewsStatementBehindTransform() throws Exception {
        jdbcSink();
        set(
                "transforms=route",
                "transforms.route.type=io.debezium.transforms.ByLogicalTableRouter",
                "transforms.route.topic.regex=other",
                "transforms.route.topic.replacement=all");
        String preview = "preview " + configFile() + " --value-file ";

        run(preview + stack.file("{\"amount\":42}")).exits(0).prints("amount = 42", "is sent as one COPY");
        run(preview + stack.file("{}")).exits(1).prints("invalid");
        assertThat(amounts()).isEmpty();
    }
}
