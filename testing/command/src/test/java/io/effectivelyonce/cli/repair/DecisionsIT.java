package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators decide is kept, and never outranks what the database shows. */
class DecisionsIT extends AbstractCommandIT {

    private static final String APPLIED = "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d01";
    private static final String DISMISSED = "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d02";
    private static final String CORRECTED = "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d03";

    @Test
    void keepsDecisionsOfPreviousName() throws Exception {
        jdbcSink();
        useQueue();
        pay(2000);
        deploy();
        awaitOffset(1);
        run("dead-letters dismiss NAME --record NAME:0:0 --execute --note cancelled")
                .exits(0);

        set("name=NAME-renamed");
        run("decisions " + configFile()).exits(0).hides("cancelled");
        set("previous.name=NAME");
        run("decisions " + configFile()).exits(0).prints("dismissed", "note: cancelled");
        set("name=NAME-third", "previous.name=NAME;NAME-renamed");
        run("trace " + configFile() + " --record NAME:0:0").prints("dismissed");
    }

    @Test
    void explainsBatchingInPreviewButNotInDryRun() throws Exception {
        jdbcSink();
        useQueue();
        pay(2000);
        deploy();
        awaitOffset(1);
        String batching = "share a transaction";

        run("preview NAME --record NAME:0:0").prints(batching);
        run("dead-letters redrive NAME --all --value-file " + stack.file("{\"amount\":20}"))
                .exits(0)
                .prints("insert into " + name)
                .hides(batching);
    }

    @Test
    void namesRiskOfKnownKey() throws Exception {
        try (Service service = new Service(422)) {
            service.body = "Idempotency-Key is already used";
            httpSink(service);
            useQueue();
            set("idempotency.key.header=Idempotency-Key", "delivery.resend.rejected=true");
            pay(1);
            deploy();
            awaitOffset(1);
            service.received.clear();
            service.status = 200;

            run("dead-letters redrive NAME --all --execute").exits(1).prints("as its dead letter says");
            run("replay NAME --from beginning").exits(1).prints("cannot-know", "probably delivered");
            assertThat(service.received).isEmpty();

            run("dead-letters redrive NAME --all --force --execute").exits(0);
            assertThat(service.received).hasSize(1);
            run("dead-letters list NAME").exits(0);
        }
    }

    @Test
    void settlesAllCopiesOfEvent() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=NAME_claims");
        pay(1, 701, 702, 703, 704, 1, 701, 702, 703, 704);
        deploy();
        awaitOffset(10);
        String correct =
                "dead-letters redrive NAME --out-of-order --execute --value-file " + stack.file("{\"amount\":7}");
        run(correct + " --all").exits(2).prints("use --record");

        run(correct + " --key k701").exits(0);
        run(correct + " --record NAME:0:7").exits(0);
        run("dead-letters dismiss NAME --record NAME:0:3 --execute").exits(0);
        sql("alter table NAME drop constraint small");
        run("dead-letters redrive NAME --all --out-of-order --execute").exits(0);

        assertThat(amounts()).containsExactly("1", "7", "7", "704");
        assertThat(trace("--key k701 --key k703")).containsExactly("applied", "dismissed", "duplicate", "dismissed");
        run("verify NAME").exits(0);
        run("replay NAME --from beginning").exits(0);
        // Without the sink's password, only the decisions show that a dead letter is closed.
        set("connection.password=" + stack.secret("absent"));
        String login = stack.file("bootstrap.servers=" + stack.servers.kafka().bootstrapServers());
        run("status --json " + configFile() + " --command-config " + login).prints("\"open-dead-letters\":0");
    }

    @Test
    void keepsDecisionsThroughRebuild() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id");
        send("k", APPLIED, "{\"amount\":1}");
        send("k", DISMISSED.toUpperCase(Locale.ROOT), "{\"amount\":2000}");
        send("k", CORRECTED, "{\"amount\":3000}");
        deploy();
        awaitOffset(3);
        run("dead-letters redrive NAME --execute --id " + UUID.randomUUID()).exits(1);
        run("dead-letters dismiss NAME --execute --by ann --note cancelled --id " + DISMISSED.toUpperCase(Locale.ROOT))
                .exits(0);
        run("dead-letters redrive NAME --all --execute --value-file " + stack.file("{\"amount\":\"many\"}"))
                .exits(1);
        String reason = run("trace NAME --json --id " + CORRECTED)
                .prints("rejected")
                .hides("23514", "many")
                .json()
                .findValuesAsText("why")
                .get(0);
        assertThat(run("dead-letters list NAME --json").json().findValuesAsText("why"))
                .containsExactly(reason);
        run("dead-letters redrive NAME --all --execute --value-file " + stack.file("{\"amount\":30}"))
                .exits(0)
                .prints("amount = 30");
        // Only a process of its own shows the log.
        runUnpacked("status NAME --verbose").prints("idle").hides("same event ID");

        run("reapply NAME --key k --out-of-order").exits(0).prints("left out: it was dismissed by ann");
        run(confirmed("reapply NAME --key k --out-of-order")).exits(0);
        assertThat(amounts()).containsExactly("1", "1", "30", "30");

        rebuild();
        assertThat(trace("--key k")).containsExactly("applied", "rejected", "rejected");
        run("dead-letters redrive NAME --all --execute").exits(1).prints("risk: it was dismissed by ann");
        run("dead-letters dismiss NAME --record NAME:0:1 --execute --by bob --note again")
                .exits(0);
        run("dead-letters redrive NAME --all --execute").exits(0);
        assertThat(amounts()).containsExactly("1", "30");

        expire(name, "dead." + name);
        run("trace NAME --id " + DISMISSED.toUpperCase(Locale.ROOT)).exits(0).prints("dismissed by bob", "again");
        assertThat(trace("--id " + DISMISSED + " --id " + CORRECTED)).containsExactly("dismissed", "applied");
        assertThat(run("decisions NAME --json").exits(0).hides("30}").json().findValuesAsText("decision"))
                .containsExactly(
                        "dismissed", "rejected", "corrected", "reapplied", "reapplied", "dismissed", "redriven");
        run("decisions NAME --values").prints("note: cancelled", "{\"amount\":30}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statements=set;statements.set.sql=insert into NAME (id, state) values (:id, :state) on conflict (id) do update set state = excluded.state",
                "table.name.format=NAME;insert.mode=upsert;pk.mode=record_value;pk.fields=id;behavior.on.unmatched=reject"
            })
    void writesNoDeadLetterOverLaterEventWithoutFlag(String mode) throws Exception {
        sql("create table NAME (id int primary key, state text constraint known check (state <> 'packed'))");
        useDatabase("connection.");
        useQueue();
        set("connector.class=DedupeJdbcSink", "event.id.from=topic,partition,offset");
        set("dedupe.consumer=NAME");
        set(mode.split(";"));
        for (String state : List.of("paid", "packed", "shipped")) {
            send(state, "{\"id\":1,\"state\":\"" + state + "\"}");
        }
        send("other", "{\"id\":2,\"state\":\"packed\"}");
        deploy();
        awaitOffset(4);
        sql("alter table NAME drop constraint known");

        run("dead-letters redrive NAME --all --execute").exits(1).prints("the later record " + name + ":0:2", "1 of 2");
        run("replay NAME --from beginning --execute").exits(1).prints("unsafe", "the later record " + name + ":0:2");
        run("dead-letters redrive NAME --key other --execute").exits(0);

        assertThat(stack.database.rows("select state from " + name + " order by id"))
                .containsExactly("shipped", "packed");
    }

    @Test
    void readsOldDecisionsAndReportsUnreadableOnes() throws Exception {
        logInToKafka();
        jdbcSink();
        useQueue();
        set("event.id.from=header.id");
        send("k", DISMISSED, "{\"amount\":2000}");
        deploy();
        awaitOffset(1);
        String topic = "dead." + name + ".resolved";
        CRC32 content = new CRC32();
        content.update("k{\"amount\":2000}".getBytes(UTF_8));
        sql("insert into processed_events (consumer, event_id) values ('NAME', '" + DISMISSED + "')");
        stack.servers.kafka().createTopic(topic, 1);
        stack.producer
                .send(new ProducerRecord<>(
                        topic, name + ":0:0:" + Long.toHexString(content.getValue()) + ":" + name, "dismissed"))
                .get();
        assertThat(trace("--key k")).containsExactly("dismissed");
        run("dead-letters list NAME").exits(0);

        stack.admin
                .createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:" + SecuredStack.USER, "*", AclOperation.ALL, AclPermissionType.DENY))))
                .all()
                .get();
        awaitCommand().untilAsserted(() -> run("trace NAME --key k").prints("cannot-know", "grant Describe and Read"));
        run("dead-letters redrive NAME --all --execute").exits(1).prints(topic);
    }

    @Test
    void theFirstRecordOfANewDatabaseIsTracedSkippedAndDismissed() throws Exception {
        jdbcSink();
        set("dedupe.table.name=NAME_claims", "offsets.table.name=NAME_offsets");
        send("broken", "{\"amount\":");
        pay(2);
        deploy();
        awaitFailure();

        run("trace NAME --key broken --key k2").exits(0).prints("failed", "line 1, column 11", "not-read-yet");
        run("skip NAME --record NAME:0:0 --execute --note garbage").exits(0);
        awaitOffset(2);

        assertThat(amounts()).containsExactly("2");
        run("trace NAME --key broken").prints("not-applied", "skipped by", "garbage", "dead-letters dismiss");
        run("dead-letters dismiss NAME --record NAME:0:0 --execute").exits(0);
        assertThat(trace("--key broken")).containsExactly("dismissed");
    }

    @Test
    void thePlanForManyDeadLettersIsASummary() throws Exception {
        jdbcSink();
        useQueue();
        for (int i = 0; i < 100; i++) {
            send("k" + i, "no JSON");
        }
        deploy();
        awaitOffset(100);

        assertThat(run("dead-letters dismiss NAME --all")
                        .prints("and 80 more")
                        .out()
                        .lines())
                .hasSizeLessThan(30);
        assertThat(run("dead-letters redrive NAME --all --json").json().path("events"))
                .hasSize(100);
    }

    @Test
    void scriptPassesOptionsAndWrapsText() throws Exception {
        jdbcSink();
        useQueue();
        send("köln", "{\"amount\":700}");
        deploy();
        awaitOffset(1);
        ProcessBuilder dismiss = stack.unpacked("dead-letters dismiss " + name + " --execute");
        // the shell writes the key's bytes, because this JVM may have no locale either
        dismiss.command().addAll(0, List.of("sh", "-c", "exec \"$@\" --key \"$(printf 'k\\303\\266ln')\"", "sh"));
        dismiss.environment().put("KAFKA_OPTS", "-javaagent:missing.jar -Duser.name=ann");
        ProcessBuilder list = stack.unpacked("dead-letters list " + name);
        list.environment().put("COLUMNS", "80");

        assertThat(list.start().inputReader(UTF_8).lines())
                .anyMatch(line -> line.contains("23514"))
                .allMatch(line -> line.length() <= 80);
        assertThat(dismiss.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor())
                .isZero();
        run("decisions NAME").prints("by: ann");
    }

    @Test
    void aSinkThatCannotBeReadHereHidesNoOtherAnswer() throws Exception {
        jdbcSink();
        // the worker ignores this option too, so the command's own transform will do
        set(
                "transforms=card",
                "transforms.card.type=org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.card.blacklist=card");
        pay(1);
        deploy();
        awaitOffset(1);
        set("name=other", "transforms.card.type=com.example.Missing");

        assertThat(trace(configFile() + " --key k1")).containsExactlyInAnyOrder("applied", "cannot-know");
    }

    @Test
    void aTransformOfKafkaWritesOnlyInTheWorkersVersion(@TempDir Path root) throws Exception {
        jdbcSink();
        useQueue();
        set(
                "transforms=rename",
                "transforms.rename.type=org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.rename.renames=cents:amount");
        send("k", "{\"cents\":700}");
        send("l", "{\"cents\":701}");
        deploy();
        awaitOffset(2);
        sql("alter table NAME drop constraint small");

        for (String command :
                List.of("dead-letters redrive NAME --all", "dead-letters dismiss NAME --all", "reapply NAME --key k")) {
            run(command + " --execute")
                    .exits(1)
                    .prints("ReplaceField$Value of Kafka", "workers' version is 4.", "KAFKA_HOME");
        }
        assertThat(trace("--key k")).containsExactly("rejected");

        run("dead-letters redrive NAME --key k --execute" + WORKERS_JARS).exits(0);
        Process cli = installedAsPageSays(root, "dead-letters redrive " + name + " --key l --execute");
        String output = new String(cli.getInputStream().readAllBytes(), UTF_8);
        assertThat(cli.waitFor()).as(output).isZero();
        assertThat(amounts()).containsExactly("700", "701");
    }

    /** Starts the CLI with the installation page's variables for Kafka. The worker's file is in another folder. */
    private Process installedAsPageSays(Path root, String line) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("opt/kafka")).resolve("libs"),
                SecuredStack.ROOT.resolve("testing/local-stack/parts/worker-secured/target/lib"));
        ProcessBuilder cli = stack.unpacked(line).redirectErrorStream(true);
        Pattern.compile("(?m)^export (KAFKA_HOME)=(\\S+)$")
                .matcher(Files.readString(SecuredStack.ROOT.resolve("docs/getting-started/install.md")))
                .results()
                .forEach(export -> cli.environment().put(export.group(1), root + export.group(2)));
        return cli.start();
    }

    /** As the runbook says. */
    private void rebuild() throws SQLException {
        connect().stop(name);
        sql("truncate NAME");
        connect().resetOffsets(name);
        set("dedupe.consumer=NAME-2");
        deploy();
        connect().resume(name);
        awaitOffset(3);
    }

    private void expire(String... topics) throws Exception {
        for (String topic : topics) {
            stack.admin
                    .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
        }
    }
}
