package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.cli.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The CLI's task knows what the connector's task knows, and only a write to the real target settles a dead letter. */
class RepairTaskIT extends AbstractOffsetsIT {

    @Test
    void createsNoClaimsTableInPlaceOfALostOne() throws Exception {
        jdbcSink();
        set("dedupe.table.name=claims_NAME");
        rejectPayment();
        sql("drop table claims_NAME");

        run("dead-letters redrive NAME --all --force --execute").exits(3).prints("claims_" + name);

        assertThat(stack.database.rows("select to_regclass('claims_" + name + "') is null"))
                .containsExactly("t");
        assertThat(amounts()).containsExactly("1");
    }

    @Test
    void createsNoTableOfDeletedRowsInPlaceOfALostOne() throws Exception {
        sql(
                "create table NAME (id text primary key, amount int constraint small check (amount < 100), version bigint)");
        useDatabase("connection.");
        set(
                "connector.class=DedupeJdbcSink",
                "dedupe.mode=none",
                "table.name.format=NAME",
                "insert.mode=upsert",
                "pk.mode=record_key",
                "pk.fields=id",
                "delete.enabled=true",
                "version.from=offset",
                "version.column=version",
                "guard.table.name=deleted_NAME");
        rejectPayment();
        sql("drop table deleted_NAME");

        run("dead-letters redrive NAME --all --force --execute").exits(3).prints("deleted_" + name);

        assertThat(stack.database.rows("select to_regclass('deleted_" + name + "') is null"))
                .containsExactly("t");
    }

    @Test
    void claimsUnderTheSinksOwnName() throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            set("response.rules=reject:422");
            useQueue();
            ProducerRecord<String, String> alert = new ProducerRecord<>(name, "k", "{}");
            alert.headers().add("id", name.getBytes(UTF_8));
            alert.headers().add("__connect.errors.connector.name", "payments".getBytes(UTF_8));
            stack.producer.send(alert).get();
            deploy();
            awaitOffset(1);
            service.status = 200;

            run("dead-letters redrive NAME --all --execute").exits(0);

            assertThat(stack.database.rows(
                            "select consumer || ' ' || status from deliveries where attempt > 0 and event_id = '" + name
                                    + "'"))
                    .containsExactly(name + " sent");
        }
    }

    @Test
    void refusesCorrectionOfRequestInDoubt() throws Exception {
        try (Service service = new Service(500)) {
            httpSink(service);
            set("idempotency.key.header=Idempotency-Key", "record.max.attempts=2");
            useQueue();
            pay(1);
            deploy();
            awaitOffset(1);
            service.status = 200;
            String redrive =
                    "dead-letters redrive NAME --key k1 --force --execute --value-file " + stack.file("{\"amount\":2}");

            String refusal = run(redrive).exits(1).prints("stored body").err();
            run(refusal.substring(refusal.indexOf("unknown decide")).strip()).exits(0);
            run(redrive).exits(0).prints("key: k1");

            assertThat(service.received).last().isEqualTo("{\"amount\":2}");
        }
    }

    @Test
    void keepsDeadLetterOpenAfterRehearsalInAnotherSchema() throws Exception {
        jdbcSink();
        set("dedupe.mode=none");
        rejectPayment();
        sql("create schema copy_NAME; create table copy_NAME.NAME (amount int)");
        set("connection.currentSchema=copy_NAME");

        String redrive = "dead-letters redrive " + configFile() + " --all --force --execute";
        run(redrive).exits(1).prints("--same-target", "--rehearse");
        run(redrive + " --rehearse").exits(0).prints("This is a test run");
        run("dead-letters dismiss " + configFile() + " --all --rehearse --execute")
                .exits(0);

        assertThat(stack.database.rows("select amount from copy_" + name + "." + name))
                .containsExactly("700");
        run("dead-letters list NAME").exits(1).prints("open: 1");

        config.remove("connection.currentSchema");
        run("dead-letters redrive " + configFile() + " --all --force --rehearse --execute")
                .exits(1)
                .prints("not a test run");
        run("dead-letters redrive " + configFile() + " --all --force --execute")
                .exits(0)
                .hides("This is a test run", "key:");
        run("dead-letters list NAME").exits(0);
    }

    @Test
    void asksWhatAnotherIndexOrHostIs() throws Exception {
        searchSink();
        useQueue();
        send("k", "{\"v\": 1}");
        send("k", "{\"v\": \"none\"}");
        deploy();
        awaitOffset(2);

        set("index.name.format=copy-NAME");
        run("dead-letters dismiss " + configFile() + " --all --rehearse --execute")
                .exits(0);
        run("dead-letters list NAME").exits(1);

        set("index.name.format=${topic}");
        run("dead-letters dismiss " + configFile() + " --all --rehearse --execute")
                .exits(1)
                .prints("not a test run");

        set("index.name.format=NAME");
        useOtherHostName("connection.url");
        String dismiss = "dead-letters dismiss " + configFile() + " --all --execute";
        run(dismiss).exits(1).prints("points to a different target");
        run(dismiss + " --same-target").exits(0).hides("This is a test run");
        run("dead-letters list NAME").exits(0);
    }

    @Test
    void refusesRehearsalWithRealServiceOrTable() throws Exception {
        try (Service service = new Service(422);
                Service stub = new Service(200)) {
            rejectRequest(service);
            String realService = config.get("http.api.url");
            sql("create table copy_NAME (like deliveries including all)");

            set("http.api.url=" + stub.url());
            run(rehearsal()).exits(1).prints("the table of event IDs of the running");
            set("http.api.url=" + realService, "delivery.table=copy_NAME");
            run(rehearsal()).exits(1).prints("the target of the running");
            set("http.api.url=" + stub.url());
            run(rehearsal()).exits(0);

            assertThat(service.received).hasSize(1);
            assertThat(stub.received).hasSize(1);
            run("dead-letters list NAME").exits(1).prints("open: 1");
        }
    }

    private String rehearsal() {
        return "dead-letters redrive " + configFile() + " --all --force --rehearse --execute";
    }

    private void rejectRequest(Service service) throws Exception {
        httpSink(service);
        set("response.rules=reject:422");
        useQueue();
        pay(1);
        deploy();
        awaitOffset(1);
    }

    private void useOtherHostName(String option) {
        assertThat(config.get(option)).contains("127.0.0.1");
        config.put(option, config.get(option).replace("127.0.0.1", "localhost"));
    }

    @Test
    void keepsDeadLetterOpenAfterRehearsalOnAStub() throws Exception {
        try (Service service = new Service(422);
                Service stub = new Service(200)) {
            set(
                    "connector.class=IdempotentHttpSinkConnector",
                    "http.api.url=" + service.url(),
                    "event.id.from=header.id",
                    "event.id.type=text",
                    "idempotency.key.header=Idempotency-Key",
                    "key.window.ms=86400000",
                    "behavior.on.too.old=apply",
                    "response.rules=reject:422",
                    "connection.validate=false");
            useQueue();
            pay(1);
            deploy();
            awaitOffset(1);
            set("http.api.url=" + stub.url());

            run("dead-letters redrive " + configFile() + " --all --rehearse --execute")
                    .exits(0);

            assertThat(stub.received).hasSize(1);
            run("dead-letters list NAME").exits(1).prints("open: 1");

            run("dead-letters redrive " + configFile() + " --all --execute --same-target")
                    .exits(0)
                    .hides("This is a test run");
            run("dead-letters list NAME").exits(0);
        }
    }

    /** The operator's file spells out the address that the running connector takes from a secret. */
    @Test
    void closesDeadLetterIfRunningAddressIsSecret() throws Exception {
        try (Service service = new Service(422)) {
            Path secret = Path.of(stack.file("url=" + service.url()));
            set(
                    "connector.class=IdempotentHttpSinkConnector",
                    "http.api.url=${file:" + secret + ":url}",
                    "event.id.from=header.id",
                    "event.id.type=text",
                    "idempotency.key.header=Idempotency-Key",
                    "key.window.ms=86400000",
                    "behavior.on.too.old=apply",
                    "response.rules=reject:422",
                    "connection.validate=false");
            useQueue();
            pay(1);
            deploy();
            awaitOffset(1);
            service.status = 200;
            Files.writeString(secret, "");
            set("http.api.url=" + service.url());

            String redrive = "dead-letters redrive " + configFile() + " --all --execute";
            run(redrive).exits(1).prints("--same-target");
            run(redrive + " --same-target").exits(0);

            run("dead-letters list " + configFile()).exits(0);
        }
    }

    /** The second sink has the first one's consumer name and queue, and its tables are in another schema. */
    @Test
    void tellsSchemasApartAndNamesTheOtherSinkOfAQueue() throws Exception {
        jdbcSink();
        set("dedupe.consumer=NAME");
        rejectPayment();
        String second = name + "-second";
        sql("create schema second_NAME; create table second_NAME.NAME (amount int)");
        Map<String, String> other = new HashMap<>(config);
        other.putAll(Map.of("name", second, "previous.name", name, "connection.currentSchema", "second_" + name));
        connect().put(second, other);
        try {
            removeBefore("dead." + name, 1);

            run("status NAME")
                    .prints("also has the dead letters of " + second, "differ in currentSchema")
                    .hides("give the newer one");

            other.put("connection.currentSchema", "second_" + name + ",public");
            connect().put(second, other);

            run("status NAME").exits(1).prints("give the newer one");
        } finally {
            connect().delete(second);
        }
    }

    /** Leaves one applied payment, and a dead letter whose cause is repaired. */
    private void rejectPayment() throws Exception {
        useQueue();
        pay(1, 700);
        deploy();
        awaitOffset(2);
        sql("alter table NAME drop constraint small");
    }
}
