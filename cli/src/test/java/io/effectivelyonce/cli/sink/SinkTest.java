package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SinkTest {
    private static final String OWN = new DedupeJdbcSinkConnector().version();

    /** This version is lower also if the tests run before the jars are built, when the sink's own has no number. */
    private static final String LOWER = OWN + "-alpha";

    @Test
    void refusesSinkThatRunsInOtherVersion() {
        assertThatThrownBy(() -> requireVersion(LOWER, "[" + LOWER + "]"))
                .hasMessageContaining("sink version " + LOWER);
        assertThatThrownBy(() -> requireVersion("99.0.0", "")).hasMessageContaining("sink version 99.0.0");
    }

    @Test
    void acceptsOtherVersionThatIsOnlyInstalled() {
        assertThatNoException().isThrownBy(() -> requireVersion(LOWER, ""));
        assertThatNoException().isThrownBy(() -> requireVersion("99.0.0", OWN));
    }

    @Test
    void findsClaimsInDefaultTable() {
        assertThat(claimsAddress(""))
                .isEqualTo(claimsAddress("processed_events"))
                .isNotEqualTo(claimsAddress("other"));
    }

    private static TableAddress claimsAddress(String table) {
        Map<String, String> config =
                Map.of("name", "orders", "connector.class", "DedupeJdbcSink", "dedupe.table.name", table);
        try (Cluster cluster = new Cluster(new ClusterOptions(), Run.silentReport())) {
            return cluster.requireSink(new Connector(config, Optional.empty())).claimsAddress();
        }
    }

    /** The worker has the CLI's version of the sink, and another one. */
    private static void requireVersion(String other, String pinned) throws IOException {
        String type = DedupeJdbcSinkConnector.class.getName();
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answer(worker, "/connectors", """
                {"orders": {"status": {}, "info": {"config":
                  {"name": "orders", "connector.class": "%s", "connector.plugin.version": "%s"}}}}""".formatted(type, pinned));
        answer(worker, "/connector-plugins", """
                [{"class": "%s", "version": "%s"}, {"class": "%s", "version": "%s"}]""".formatted(type, OWN, type, other));
        worker.start();
        ClusterOptions options = new ClusterOptions();
        options.connect = Optional.of("http://127.0.0.1:" + worker.getAddress().getPort());
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        try (Report report = new Report(nowhere, nowhere, false);
                Cluster cluster = new Cluster(options, report)) {
            cluster.deployedSink("orders").requireWorkersVersion();
        } finally {
            worker.stop(0);
        }
    }

    private static void answer(HttpServer worker, String path, String json) {
        byte[] body = json.getBytes(UTF_8);
        worker.createContext(path, exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }
}
