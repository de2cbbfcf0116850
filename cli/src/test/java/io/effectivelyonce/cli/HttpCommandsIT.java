package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpCommandsIT extends AbstractCommandIT {
    private final List<String> received = new CopyOnWriteArrayList<>();
    /** 0 closes the connection without an answer. */
    private volatile int status = 200;

    private HttpServer service;

    @BeforeEach
    void startService() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (status > 0) {
                exchange.sendResponseHeaders(status, -1);
            }
            exchange.close();
        });
        service.start();
        useDatabase("delivery.connection.");
        set(
                "connector.class=IdempotentHttpSinkConnector",
                "http.api.url=http://127.0.0.1:" + service.getAddress().getPort() + "/" + stack.secret("token"),
                "delivery.table=deliveries",
                "delivery.consumer=NAME",
                "event.id.from=header.id",
                "event.id.type=text",
                "connection.validate=false");
    }

    @AfterEach
    void stopService() {
        service.stop(0);
    }

    @Test
    void requestsInDoubtAreListedAndDecided() throws Exception {
        set("idempotency.key.header=", "behavior.on.unknown=fail");
        status = 0;
        pay(1);
        deploy();
        awaitStatus("failed", "effectively-once unknown list");
        run("unknown decide NAME sent --id NAME-k1").exits(0);
        run("unknown list NAME").exits(1).prints(name + "-k1").hides("amount");
        assertThat(trace("--id NAME-k1")).containsExactly("unknown");
        run("reapply NAME --id NAME-k1 --execute").exits(1).prints("may have carried it out");
        run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);
        awaitStatus("idle");
        run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);

        pay(2);
        awaitStatus("failed");
        status = 200;
        run("unknown decide NAME not-done --id NAME-k2 --execute").exits(0);
        awaitStatus("idle");

        assertThat(received).containsExactly("{\"amount\":1}", "{\"amount\":2}", "{\"amount\":2}");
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
        String previewed = run("preview --json " + configFile())
                .exits(0)
                .prints(stack.secret("token"))
                .json()
                .at("/effects/0/body")
                .asText();
        assertThat(received).isEmpty();
        status = 422;
        deploy();
        awaitStatus("idle", "records were rejected");
        assertThat(received).contains(previewed);

        received.clear();
        status = 200;
        run("dead-letters dismiss NAME --id NAME-k1 --execute").exits(0);
        run("dead-letters redrive NAME --all --execute").exits(0);
        run("replay NAME --from beginning --execute").exits(0);
        awaitStatus("idle");
        assertThat(received).containsExactly(previewed);

        status = 409;
        pay(3);
        awaitStatus("stuck", "record " + name + ":0:2");
        connect().delete(name);
    }
}
