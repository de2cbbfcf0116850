package io.effectivelyonce.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.cli.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** {@code WorkerTroubleIT} restarts real workers, but can't choose the moment of the rebalance at which it asks. */
class RebalanceStatusTest {
    private static final String CONNECTORS = """
            {"files": {"info": {"name": "files", "type": "source", "tasks": [{"connector": "files", "task": 0}],
                                "config": {"name": "files", "connector.class": "FileStreamSource"}},
                       "status": {"connector": {"state": "RUNNING"}, "tasks": [{"id": 0, "state": "%s"}]}}}""";

    @Test
    void waitsForTaskThatMovesToAnotherWorker() throws IOException {
        AtomicInteger answers = new AtomicInteger();
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/connectors", exchange -> {
            try (exchange) {
                String state = answers.getAndIncrement() == 0 ? "UNASSIGNED" : "RUNNING";
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(CONNECTORS.formatted(state).getBytes(UTF_8));
            }
        });
        worker.start();
        try {
            Run.of(
                            "status",
                            "--connect",
                            "http://127.0.0.1:" + worker.getAddress().getPort())
                    .exits(0)
                    .prints("files")
                    .hides("unassigned");
            assertThat(answers).hasValueGreaterThan(1);
        } finally {
            worker.stop(0);
        }
    }
}
