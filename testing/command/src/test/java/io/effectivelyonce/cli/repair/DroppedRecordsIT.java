package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractOffsetsIT;
import io.effectivelyonce.cli.Service;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Follows the runbook for a sink whose dead letters are gone. */
class DroppedRecordsIT extends AbstractOffsetsIT {
    private static final String REPLAY = "replay NAME --from beginning";

    /** Another sink has written the first record. This one looks for ids in a header that no record has. */
    @Test
    void getsRecordsBackAfterSwitch() throws Exception {
        sql("create table NAME (amount int); insert into NAME values (1)");
        useDatabase("connection.");
        set("connector.class=DedupeJdbcSink", "insert.mode=insert");
        useLostQueue();
        set("dedupe.consumer=NAME");
        for (int amount = 1; amount <= 3; amount++) {
            stack.producer
                    .send(new ProducerRecord<>(name, "{\"amount\":" + amount + "}"))
                    .get();
        }
        commit(1);
        allowLateStart();
        run("preview " + configFile()).exits(1).prints("outcome: invalid");
        deploy();
        awaitOffset(3);

        awaitStatus("none applied");
        assertThat(amounts()).containsExactly("1");

        useQueue();
        set("event.id.from=topic,partition,offset", "behavior.on.too.old=skip");
        deploy();
        run(REPLAY).exits(1).prints("verdict: cannot-know", "would: be applied").hides("unsafe");
        run(REPLAY + " --force --execute").exits(0);

        awaitCommand().untilAsserted(() -> assertThat(amounts()).containsExactly("1", "2", "3"));
        awaitOffset(3);
    }

    @Test
    void sendsOnlyDroppedRequestAgain() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            set("request.body=[\"${amount}\"]");
            useLostQueue();
            pay(1);
            send("k2", "{\"cents\":2}");
            deploy();
            awaitOffset(2);

            useQueue();
            config.remove("request.body");
            deploy();
            run(REPLAY).exits(1).prints("verdict: cannot-know", "would: be applied");
            run(REPLAY + " --force --execute").exits(0);

            awaitCommand()
                    .untilAsserted(() -> assertThat(service.received).hasSize(2).endsWith("{\"cents\":2}"));
        }
    }

    /** The test later gives the sink another queue, so these dead letters are lost to it. */
    private void useLostQueue() {
        useQueue();
        set("errors.deadletterqueue.topic.name=lost.NAME");
    }
}
