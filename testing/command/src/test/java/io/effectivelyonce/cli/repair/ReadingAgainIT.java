package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No command makes a sink without a delivery table send a mail twice, unless it is forced. */
class ReadingAgainIT extends AbstractCommandIT {

    private Service service;

    @BeforeEach
    void startService() throws IOException {
        service = new Service(200);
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
    }

    @AfterEach
    void stopService() {
        service.close();
    }

    @Test
    void keysDoNotMakeAReplaySafeAndADismissedMailIsNotSent() throws Exception {
        useQueue();
        pay(1);
        deploy();
        awaitOffset(1);
        run("replay NAME --from 1h --execute").exits(1).prints("verdict: cannot-know", "idempotency keys have expired");
        service.status = 422;
        pay(2);
        awaitOffset(2);
        service.status = 200;
        run("dead-letters dismiss NAME --all --execute").exits(0).prints("this sink stores no event IDs");
        run("replay NAME --from 1h --execute").exits(1).prints("verdict: unsafe", "although they were dismissed");

        connect().pause(name);
        run("replay NAME --from 1h --force --execute").exits(0).prints("stays paused");
        assertThat(connect().status(name).at("/connector/state").asText()).isEqualTo("PAUSED");
        assertThat(service.received).hasSize(2);
        connect().resume(name);
        awaitOffset(2);
        assertThat(service.received).hasSize(4);
        run("trace NAME --key k2").prints("cannot-know", "replayed by");
    }

    @Test
    void aTableThatIsAddedLaterSaysNothingOfEarlierMails() throws Exception {
        pay(1);
        deploy();
        awaitOffset(1);
        connect().stop(name);
        httpSink(service);
        // Without this option, the sink takes an empty table for a lost one.
        set("delivery.table.create=true");
        deploy();
        connect().resume(name);
        pay(2);
        awaitOffset(2);

        assertThat(trace("--key k1 --key k2")).containsExactly("cannot-know", "applied");
        run("reapply NAME --key k1 --execute").exits(1).prints("cannot-know", "it may have been applied");
        run("replay NAME --from beginning --out-of-order --execute")
                .exits(1)
                .prints("cannot-know", "duplicates their side effects", "add --force");
        assertThat(service.received).containsOnlyOnce("{\"amount\":1}");
    }

    @Test
    void skipAndAnExpiredGroupAreCheckedOverWhatWillBeRead() throws Exception {
        set("idempotency.key.header=", "behavior.on.unknown=resend", "accept.risks=repeated-requests");
        service.status = 422;
        pay(1, 2, 3);
        deploy();
        awaitFailure();
        String record = run("skip NAME --json")
                .exits(1)
                .prints("--force")
                .json()
                .path("record")
                .asText();
        run("skip NAME --execute --record " + record).exits(1).prints("without committing");

        connect().stop(name);
        connect().resetOffsets(name);
        run("replay NAME --from 1s --execute").exits(1).prints("verdict: cannot-know", "auto.offset.reset");
        assertThat(connect().status(name).at("/connector/state").asText()).isEqualTo("STOPPED");
    }

    @Test
    void aSinkThatBeganAtTheEndGetsNoOlderRecordFromSkip() throws Exception {
        set("consumer.override.auto.offset.reset=latest");
        send("old", "no JSON");
        pay(1, 2);
        deploy();
        connect().awaitRunning(name, LIMIT);
        run("skip NAME --record NAME:0:0 --execute").exits(1).prints("may never read this record");
        // only a record that comes after the task has found the end stops it
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            boolean failed = connect().status(name).findValuesAsText("state").contains("FAILED");
            if (!failed) {
                send("new", "no JSON");
            }
            return failed;
        });

        String plan = run("skip NAME").hides(name + ":0:0").out();
        run(plan.substring(plan.lastIndexOf("skip ")).strip()).exits(0);
        pay(3);

        await().atMost(LIMIT).until(() -> !service.received.isEmpty());
        assertThat(service.received).containsExactly("{\"amount\":3}");
    }

    @Test
    void aDeadLetterThatWasProbablyDeliveredIsUnknownAndNeedsForce() throws Exception {
        useQueue();
        service.status = Service.NO_ANSWER;
        pay(1);
        deploy();
        await().atMost(LIMIT).until(() -> !service.received.isEmpty());
        service.status = 422;
        awaitOffset(1);
        service.status = 200;

        assertThat(trace("--key k1")).containsExactly("unknown");
        run("dead-letters redrive NAME --all --execute").exits(1).prints("may have processed it");
        run("dead-letters redrive NAME --all --force --execute").exits(0);
        assertThat(trace("--key k1")).containsExactly("applied");
    }
}
