package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectClientTest {
    /** A worker gives this answer only for a moment, so no test can ask a real one for it. */
    @Test
    void aConnectorThatIsJustBeingDeletedIsLeftOut() throws IOException {
        byte[] answer = """
                {"deleted": {"info": {"name": "deleted", "config": null, "tasks": []}, "status": {}},
                 "orders": {"info": {"name": "orders", "config": {"name": "orders"}, "tasks": []}, "status": {}}}""".getBytes(UTF_8);
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/connectors", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        worker.start();
        try {
            ConnectClient client = new ConnectClient(new ConnectHttp(
                    "http://127.0.0.1:" + worker.getAddress().getPort(),
                    Optional.empty(),
                    new WorkerConfig(Optional.empty(), Map.of(), List.of()),
                    Optional.empty()));

            assertThat(client.connectors()).map(Connector::name).containsExactly("orders");
        } finally {
            worker.stop(0);
        }
    }
}
