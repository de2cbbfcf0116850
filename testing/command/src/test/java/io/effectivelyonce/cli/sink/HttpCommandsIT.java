package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HttpCommandsIT extends AbstractCommandIT {
    private Service service;

    @BeforeEach
    void startService() throws IOException {
        service = new Service(200);
        httpSink(service);
    }

    @AfterEach
    void stopService() {
        service.close();
    }

    @Test
    void requestsInDoubtAreListedAndDecided() throws Exception {
        set("idempotency.key.header=", "behavior.on.unknown=fail");
        service.status = Service.NO_ANSWER;
        pay(1);
        deploy();
        awaitStatus("failed", "effectively-once unknown list");
        run("unknown decide NAME sent --id NAME-k1").exits(0);
        runUnpacked("unknown list NAME").exits(1).prints(name + "-k1").hides("amount");
        assertThat(trace("--id NAME-k1")).containsExactly("unknown");
        run("reapply NAME --id NAME-k1 --execute").exits(1).prints("may have processed it");
        run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);
        awaitStatus("idle");
        run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);

        pay(2);
        awaitStatus("failed");
        service.status = 200;
        run("unknown decide NAME not-done --id NAME-k2 --execute").exits(0);
        awaitStatus("idle");

        assertThat(service.received).containsExactly("{\"amount\":1}", "{\"amount\":2}", "{\"amount\":2}");
        run("unknown list").exits(0);
    }

    @Test
    void previewAndRedriveGiveTheRequestOfTheWorker() throws Exception {
        useQueue();
        set(
                "idempotency.key.header=Idempotency-Key",
                "response.rules=reject:422",
                "transforms=place",
                "transforms.place.type=org.apache.kafka.connect.transforms.InsertField$Value",
                "transforms.place.offset.field=offset",
                "transforms.place.topic.field=topic",
                "transforms.place.predicate=empty",
                "transforms.place.negate=true",
                "predicates=empty",
                "predicates.empty.type=org.apache.kafka.connect.transforms.predicates.RecordIsTombstone");
        pay(1, 2);
        String previewed = runUnpacked("preview --json " + configFile())
                .exits(0)
                .prints(stack.secret("token"))
                .json()
                .at("/effects/0/body")
                .asText();
        assertThat(service.received).isEmpty();
        service.status = 422;
        deploy();
        awaitStatus("idle", "records were rejected");
        assertThat(service.received).contains(previewed);

        service.received.clear();
        service.status = 200;
        run("replay NAME --from beginning")
                .exits(0)
                .prints("rejected again without being sent")
                .hides("tried again");
        run("dead-letters dismiss NAME --id NAME-k1 --execute" + WORKERS_JARS).exits(0);
        run("dead-letters redrive NAME --all --execute" + WORKERS_JARS).exits(0);
        run("status NAME").exits(0);
        run("replay NAME --from beginning --execute").exits(0);
        awaitStatus("idle");
        assertThat(service.received).containsExactly(previewed);

        service.status = 409;
        pay(3);
        awaitStatus("stuck", "record " + name + ":0:2");
    }
}
