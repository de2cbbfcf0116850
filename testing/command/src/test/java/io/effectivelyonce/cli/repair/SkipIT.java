package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** {@code skip} gives each record before the skipped one the outcome that the worker's task would give it. */
class SkipIT extends AbstractCommandIT {

    @Test
    void passesRecordsBeforeTheClaims() throws Exception {
        jdbcSink();
        set("behavior.on.too.old=reject");
        pay(1, 2);
        send("broken", "no JSON");
        pay(3);
        deployAt(3);
        awaitOffset(4);
        run("replay NAME --from beginning --force --execute").exits(0);
        awaitFailure();
        run("skip NAME --record NAME:0:2 --force --execute")
                .exits(1)
                .prints(name + ":0:0", "it is outside the deduplication window");

        connect().stop(name);
        set("behavior.on.too.old=skip");
        deploy();
        run("skip NAME --record NAME:0:2 --execute")
                .exits(0)
                .prints("verdict: safe", "they are outside the deduplication window");

        awaitOffset(4);
        assertThat(amounts()).containsExactly("3");
    }

    @Test
    void writesWhatARestoreHasLost() throws Exception {
        jdbcSink();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=restored_NAME");
        pay(1);
        deploy();
        awaitOffset(1);
        pay(2);
        send("skipped", "no JSON");
        Instant beforeThird = Instant.now();
        pay(3);
        awaitFailure();
        run("skip NAME --record NAME:0:2 --execute").exits(0);
        awaitOffset(4);
        send("broken", "no JSON");
        awaitFailure();
        sql("delete from NAME where amount > 1");
        sql("delete from restored_NAME where event_id <> 'NAME-k1'");
        sql("update processed_offsets set next_offset = 1 where consumer = 'NAME' and topic = 'NAME'");

        run("replay NAME --from " + beforeThird).prints("the database has only reached " + name + ":0:1");
        run("skip NAME --record NAME:0:4 --execute").exits(1).prints("the earlier record " + name + ":0:2");
        connect().stop(name);
        run("skip NAME --record NAME:0:2 --force --execute").exits(0);
        awaitFailure();
        run("skip NAME --record NAME:0:4 --execute").exits(0);

        assertThat(amounts()).containsExactly("1", "2", "3");
    }

    /** A restore has put the offset in the database before that record. */
    @Test
    void leavesOutUnreadableRecordThatTheWorkerHasDropped() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=restored_NAME");
        Path converter = readConverterFromFile();
        pay(1);
        send("dropped", "no JSON");
        pay(2);
        deploy();
        awaitOffset(3);
        connect().stop(name);
        sql("delete from NAME where amount = 2; delete from restored_NAME where event_id = 'NAME-k2'");
        sql("update processed_offsets set next_offset = 1 where consumer = 'NAME' and topic = 'NAME'");
        pay(3, 4);

        runWithOtherConverter("skip NAME --record NAME:0:3 --force", converter)
                .exits(1)
                .prints("this machine can't read it");
        run("skip NAME --record NAME:0:3 --execute").exits(0);

        awaitOffset(5);
        assertThat(amounts()).containsExactly("1", "2", "4");
    }

    @Test
    void passesOtherEventWithAppliedIdOnlyBySkip() throws Exception {
        jdbcSink();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=claims_NAME");
        pay(1);
        send("k1", "{\"amount\":2}");
        deploy();
        awaitFailure();
        connect().stop(name);
        connect().requestResume(name);
        awaitFailure();

        run("skip NAME --record NAME:0:1 --execute").exits(0);
        pay(2);

        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void leavesEarlierDeadLetterOpen() throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=claims_NAME");
        pay(700);
        deploy();
        awaitOffset(1);
        connect().stop(name);
        pay(2, 3);
        sql("alter table NAME drop constraint small");
        sql("update processed_offsets set next_offset = 0 where consumer = 'NAME' and topic = 'NAME'");

        run("skip NAME --record NAME:0:2 --execute")
                .exits(0)
                .prints("remain open dead letters")
                .hides("tried again");

        assertThat(amounts()).containsExactly("2");
        run("dead-letters redrive NAME --all --out-of-order --execute").exits(0);
        assertThat(amounts()).containsExactly("2", "700");
    }

    @Test
    void appliesSkippedFirstRecordWithoutForce() throws Exception {
        jdbcSink();
        send("broken", "no JSON");
        pay(2);
        deploy();
        awaitFailure();
        run("skip NAME --record NAME:0:0 --execute").exits(0);
        awaitOffset(2);

        run("reapply NAME --record NAME:0:0 --out-of-order --execute --value-file " + stack.file("{\"amount\":1}"))
                .exits(0);

        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void sendsNoRequestThatWasRejectedBefore() throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            set("response.rules=reject:422");
            pay(1);
            deploy();
            awaitFailure();
            run("skip NAME --record NAME:0:0 --execute").exits(0);
            service.status = 200;
            connect().stop(name);
            send("broken", "no JSON");
            run("replay NAME --from beginning --force --execute").exits(0);
            awaitFailure();

            String refusal = run("skip NAME --record NAME:0:1 --force --execute")
                    .exits(1)
                    .prints("it was rejected before")
                    .err();
            run(refusal.substring(refusal.lastIndexOf("skip ")).strip() + " --force --execute")
                    .exits(0);
            awaitFailure();
            run("skip NAME --record NAME:0:1 --execute").exits(0);

            awaitOffset(2);
            assertThat(service.received).hasSize(1);
        }
    }

    @Test
    void resendsRejectedRequestIfTheWorkerWould() throws Exception {
        try (Service service = new Service(422)) {
            httpSink(service);
            set("delivery.resend.rejected=true", "response.rules=reject:422");
            pay(1);
            deploy();
            awaitFailure();
            service.status = 200;
            connect().stop(name);
            send("broken", "no JSON");

            run("skip NAME --record NAME:0:1 --execute").exits(0);

            assertThat(service.received).hasSize(2);
        }
    }

    private Path readConverterFromFile() {
        String file = stack.file("class=" + config.get("value.converter"));
        config.put("value.converter", "${file:" + file + ":class}");
        return Path.of(file);
    }

    /** The worker resolves the reference only when it starts the task, so only the command gets the other class. */
    private Run runWithOtherConverter(String line, Path converter) throws IOException {
        String original = Files.readString(converter);
        Files.writeString(converter, "class=org.apache.kafka.connect.converters.IntegerConverter");
        Run result = run(line);
        Files.writeString(converter, original);
        return result;
    }

    @Test
    void refusesRecordThatOnlyThisMachineCannotRead() throws Exception {
        jdbcSink();
        Path converter = readConverterFromFile();
        pay(1);
        send("broken", "no JSON");
        deploy();
        awaitFailure();

        runWithOtherConverter("skip NAME", converter)
                .exits(1)
                .prints("can't read " + name + ":0:0 because of SerializationException, but the task has failed with");
        run("skip NAME").exits(0).prints("--record " + name + ":0:1");
    }

    @Test
    void restartsFailedTaskWithoutMovingAnOffset() throws Exception {
        jdbcSink();
        pay(1);
        deploy();
        awaitOffset(1);
        pay(700);
        awaitFailure();
        sql("alter table NAME drop constraint small");
        run("replay NAME --from 0s --execute").exits(0).prints("Resumed");
        awaitOffset(2);

        sql("alter table NAME add constraint small check (amount < 800)");
        pay(900);
        awaitFailure();
        sql("alter table NAME drop constraint small");
        run("skip NAME --record NAME:0:0 --execute").exits(0).prints("Resumed");
        awaitOffset(3);
    }
}
