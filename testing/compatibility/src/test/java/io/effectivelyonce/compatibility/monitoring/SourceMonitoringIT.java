package io.effectivelyonce.compatibility.monitoring;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.PostgresVersion;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.prometheus.PrometheusServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pauses and deletes a real Debezium connector, while Prometheus scrapes its worker's JMX exporter and
 * postgres_exporter. The rules are those of connect-configs without their waiting times, which {@link RulesIT} tests.
 */
@ExtendWith(SharedServers.class)
@Tag("slow") // CI has the alerts in RulesIT, and Debezium's real metrics in ComposeShopIT.
class SourceMonitoringIT {
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** The name of the connector, its slot and its database. */
    private static final String NAME = "watched_outbox";

    private final Servers servers;
    private final PostgresServer postgres;
    private final ConnectWorker worker;
    private final Instant begin = Instant.now();

    SourceMonitoringIT(Servers servers) {
        this.servers = servers;
        this.postgres = servers.postgres(PostgresVersion.V18);
        this.worker = servers.worker(WorkerVersion.V4_4);
    }

    @Test
    void alertsOnPausedConnectorAndItsSlot(@TempDir Path folder) throws Exception {
        Database shop = postgres.database(NAME);
        // The exporter refuses the single iteration with which the test servers hash passwords.
        shop.run("set scram_iterations = 4096", "create role monitor login password 'secret' in role pg_monitor");
        // Each scrape costs the worker much time, so Prometheus starts only when the connector runs.
        startDebezium(shop);
        await().pollInterval(PAUSE)
                .until(() -> shop.rows("select slot_name from pg_replication_slots where active")
                        .contains(NAME));
        String uri = "postgresql://monitor:secret@127.0.0.1:" + postgres.port() + "/postgres?sslmode=disable";
        try (PostgresExporter exporter = new PostgresExporter(debian(PostgresExporter.PACKAGE), folder, uri);
                ScrapeRelay ofWorker = new ScrapeRelay(worker.exporter());
                ScrapeRelay ofPostgres = new ScrapeRelay(exporter.address());
                PrometheusServer server = PrometheusServer.start(
                        debian("prometheus"),
                        folder,
                        MonitoringFiles.immediate(folder, List.of(ofWorker.address(), ofPostgres.address())))) {
            exporter.start();
            PrometheusApi prometheus = new PrometheusApi(server.url());
            await().pollInterval(PAUSE)
                    .until(() -> has(prometheus, "pg_replication_slots_active{slot_name='" + NAME + "'} == 1")
                            && has(
                                    prometheus,
                                    "kafka_connect_connector_status{status='running', connector='" + NAME + "'}"));
            assertThat(has(prometheus, "ALERTS{alertname='SourceStopped', connector='" + NAME + "'}"))
                    .isFalse();

            worker.rest().pause(NAME);
            shop.run("select pg_logical_emit_message(true, 'heartbeat', repeat('x', " + MonitoringFiles.SLOT_LIMIT
                    + "))");
            awaitAlert(prometheus, "SourceStopped", "connector");
            awaitAlert(prometheus, "ReplicationSlotBehind", "slot_name");

            worker.rest().delete(NAME);
            awaitAlert(prometheus, "ReplicationSlotInactive", "slot_name");
            assertThat(PanelQuery.all())
                    .filteredOn(query -> query.panel().matches("Sources by state|.*[Rr]eplication slots.*"))
                    .hasSize(3)
                    .allSatisfy(query -> assertThat(prometheus.seriesSince(begin, query.expression()))
                            .anyMatch(series -> series.containsValue(NAME)));

            String unseen = "(" + RulesIT.expressions().get("ReplicationSlotInactive") + ") == -1";
            await().pollInterval(PAUSE).untilAsserted(() -> {
                assertThat(prometheus.now(unseen)).isEmpty();
                assertThat(prometheus.now("pg_up == 1")).hasSize(1);
            });
            exporter.stop();
            await().pollInterval(PAUSE)
                    .until(() -> prometheus.now(unseen).toString().contains(NAME));
            shop.run("select pg_drop_replication_slot('" + NAME + "')");
        }
    }

    private static DebianPackage debian(String name) {
        Optional<DebianPackage> debian = DebianPackage.named(name);
        Prerequisites.require(debian.isPresent(), name + " could not be installed with Debian's tools");
        return debian.get();
    }

    private void startDebezium(Database shop) throws IOException, SQLException {
        try (EventFlow flow = new EventFlow(servers)) {
            shop.run(flow.sql("shop"));
            Map<String, String> config = flow.config("source-outbox");
            config.put("database.hostname", "127.0.0.1");
            config.put("database.port", Integer.toString(postgres.port()));
            config.put("database.user", postgres.user());
            config.put("database.password", postgres.password());
            List.of("database.dbname", "topic.prefix", "slot.name").forEach(key -> config.put(key, NAME));
            worker.rest().put(NAME, config);
            worker.rest().awaitRunning(NAME, Waiting.LIMIT);
        }
    }

    private void awaitAlert(PrometheusApi prometheus, String alert, String label) {
        String firing = "ALERTS{alertstate='firing', alertname='" + alert + "', " + label + "='" + NAME + "'}";
        await().pollInterval(PAUSE).alias(alert).until(() -> has(prometheus, firing));
    }

    private boolean has(PrometheusApi prometheus, String expression) {
        return !prometheus.seriesSince(begin, expression).isEmpty();
    }
}
