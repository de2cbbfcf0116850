package io.effectivelyonce.compatibility.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.compatibility.Archive;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.prometheus.PrometheusServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.ManagedServer;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Takes servers away from a real pipeline, and tests the alerts and the dashboard's first screen. Prometheus scrapes
 * the workers and the cron job. The outbox stays empty, so no alert can rely on a record.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class OutageAlertsIT {
    private static final Path ROOT = Path.of(System.getProperty("project.root"));
    private static final Path CONFIGS = ROOT.resolve("connect-configs");
    private static final MySqlVersion MYSQL = MySqlVersion.MYSQL_8_4;
    private static final List<String> CONNECTORS = List.of("source-postgres", "source-mysql", "sink-business");
    private static final String PROBLEMS = "What is wrong";
    private static final String ALERTS = "Firing alerts";
    private static final String WITHOUT_KAFKA = "Cut off from Kafka";

    private Path folder;
    private Path secrets;
    private LocalStack stack;
    private ConnectWorker worker;
    private StatusJob job;
    private PrometheusServer server;
    private PrometheusApi prometheus;
    private FirstScreen screen;

    @BeforeAll
    void startPipeline() throws Exception {
        Prerequisites.require(MYSQL.isAvailable(), MYSQL.missing());
        folder = Files.createTempDirectory(ROOT.resolve("testing/compatibility/target"), "outages-");
        job = new StatusJob(debian(StatusJob.PACKAGE), folder);
        job.start();
        stack = LocalStack.in(folder.resolve("stack"))
                .postgres()
                .mysql(MYSQL)
                .kafka()
                .connect(OutageAlertsIT::configure)
                .connect(OutageAlertsIT::configure)
                .start();
        worker = stack.workers().get(0);
        secrets = Files.writeString(
                folder.resolve("secrets.properties"),
                "POSTGRES_PASSWORD=" + stack.postgres().password() + "\nMYSQL_PASSWORD="
                        + stack.mysql().password());
        for (String name : List.of("shop", "business")) {
            stack.postgres().database(name).run(Files.readString(CONFIGS.resolve("sql/" + name + ".sql")));
        }
        stack.mysql().database("shop").run(Files.readString(CONFIGS.resolve("mysql/shop.sql")));
        stack.kafka().createTopic("dead-letters.business", 1, Map.of("retention.ms", "-1"));
        deploy("source-postgres", "source-outbox.json");
        deploy("source-mysql", "mysql/source-outbox.json");
        deploy("sink-business", "sink-business.json");
        CONNECTORS.forEach(name -> worker.rest().awaitRunning(name, Waiting.LIMIT));
    }

    private void deploy(String name, String sample) throws IOException {
        worker.rest().put(name, config(name, sample));
    }

    /** Returns a sample whose password is in a file. A source has its name as its {@code topic.prefix}. */
    private Map<String, String> config(String name, String sample) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Map<String, String> config = json.convertValue(
                json.readTree(CONFIGS.resolve(sample).toFile()).path("config"),
                new TypeReference<LinkedHashMap<String, String>>() {});
        config.replaceAll((option, value) ->
                option.endsWith(".password") ? value.replace("${env:", "${file:" + secrets + ":") : value);
        config.replace("topic.prefix", name);
        return config;
    }

    private static void configure(WorkerSettings worker) {
        worker.samplesWithTransactions(CONFIGS)
                .set("config.providers", "env,file")
                .set("config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider")
                .debeziumPostgres()
                .plugin("debezium-mysql")
                .plugin(Archive.zipOf("bundle").file())
                .exporter(CONFIGS.resolve("monitoring/jmx-exporter.yml"))
                .longTimeouts();
    }

    @AfterAll
    void stopPipeline() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {server, job, stack}) {
            if (started != null) {
                started.close();
            }
        }
    }

    /** This test has the users' waits, because they are what lets a restart pass. */
    @Test
    @Order(1)
    void raisesNothingForRollingRestart() throws Exception {
        Instant begin = Instant.now();
        monitor(stack.workers(), Files.readString(MonitoringFiles.alerts()));
        awaitAllWell();

        for (ConnectWorker each : stack.workers()) {
            each.stop();
            job.run(worker);
            each.start();
        }

        awaitAllWell();
        assertThat(prometheus.seriesSince(begin, "ALERTS{alertstate='pending'}"))
                .isNotEmpty();
        assertThat(prometheus.seriesSince(begin, "ALERTS{alertstate='firing'}")).isEmpty();
    }

    @Test
    @Order(2)
    void namesConnectorsWithoutSecret() throws Exception {
        monitorOneWorker();
        worker.stop();
        Path hidden = Files.move(secrets, folder.resolve("hidden"));
        try {
            worker.start();

            eventuallyWithJob(() -> {
                assertThat(screen.tiles()).containsEntry("Failed tasks", "red 3");
                for (String name : CONNECTORS) {
                    assertThat(screen.rows(ALERTS)).contains("ConnectTaskFailed | " + name + " | critical");
                    assertThat(screen.rows(PROBLEMS))
                            .contains(name + " | has failed | effectively-once status says why");
                }
                assertThat(screen.rows(PROBLEMS)).noneMatch(row -> row.contains("jmx-exporter.yml"));
            });
            assertThat(prometheus.now("{job=~'.+'}").toString()).doesNotContain(secrets.toString());
        } finally {
            Files.move(hidden, secrets);
            CONNECTORS.forEach(worker.rest()::restartFailed);
        }
        awaitAllWell();
    }

    @Test
    @Order(3)
    void namesDebeziumWithoutPostgres() throws Exception {
        assertNamesDebezium("source-postgres", stack.postgres());
    }

    @Test
    @Order(4)
    void namesDebeziumWithoutMySql() throws Exception {
        Instant begin = Instant.now();
        assertNamesDebezium("source-mysql", stack.mysql());
        assertThat(prometheus.seriesSince(begin, "debezium_disconnects_total > 0"))
                .isNotEmpty();
    }

    private void assertNamesDebezium(String source, ManagedServer database) throws IOException {
        monitorOneWorker();
        ThrowingRunnable isNamed = () -> {
            assertThat(screen.rows(ALERTS)).contains("ServerWaiting | " + source + " | warning");
            assertThat(screen.rows(PROBLEMS))
                    .filteredOn(row -> row.startsWith("Debezium"))
                    .containsExactly("Debezium with topic.prefix " + source
                            + " | publishes nothing | it isn't connected to its database");
        };
        database.stop();
        try {
            eventuallyWithJob(isNamed);
            // Debezium's attempts to connect must not interrupt the alert, because they would restart its wait.
            Waiting.awaitDuring(Duration.ofSeconds(25))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(isNamed);
        } finally {
            database.start();
        }
        awaitAllWell();
    }

    @Test
    @Order(5)
    void raisesNothingForFinishedSnapshot() throws Exception {
        monitorOneWorker();
        Map<String, String> samples =
                Map.of("snapshot_postgres", "source-outbox.json", "snapshot_mysql", "mysql/source-outbox.json");
        try {
            for (String name : samples.keySet()) {
                Map<String, String> config = config(name, samples.get(name));
                config.put("snapshot.mode", "initial_only");
                config.replace("slot.name", name);
                config.replace("database.server.id", "5402");
                config.replace("schema.history.internal.kafka.topic", name);
                worker.rest().put(name, config);
            }

            Waiting.await()
                    .atMost(Duration.ofMinutes(6))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        assertThat(prometheus.now("effectively_once:debezium_task"))
                                .hasSize(4);
                        assertThat(prometheus.now("debezium_connected == 0 unless debezium_snapshot_running == 1"))
                                .hasSize(2);
                        assertThat(prometheus.now("effectively_once:waiting == 1"))
                                .isEmpty();
                        assertThat(screen.tiles()).containsEntry("Tasks that wait for their server", "green 0");
                        assertThat(screen.rows(PROBLEMS)).noneMatch(row -> row.startsWith("Debezium"));
                    });
        } finally {
            samples.keySet().forEach(worker.rest()::delete);
        }
        awaitAllWell();
    }

    @Test
    @Order(6)
    void namesKafka() throws Exception {
        monitorOneWorker();
        String subject = "the worker " + worker.exporter();
        String alert = "ConnectRebalancing | " + worker.exporter() + " | warning";

        ThrowingRunnable isNamed = () -> {
            assertThat(screen.tiles()).containsEntry(WITHOUT_KAFKA, "red 1");
            assertThat(screen.rows(PROBLEMS))
                    .contains(subject
                            + " | is cut off from Kafka | Kafka is down, or another worker blocks the rebalance")
                    .noneMatch(row -> row.contains("jmx-exporter.yml") || row.contains("its database"));
            assertThat(screen.rows(ALERTS)).contains(alert);
        };

        stack.kafka().kill();

        eventually(isNamed);
        job.run(worker);
        // After some minutes the worker stops its connectors, and their metrics disappear.
        Waiting.await()
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> prometheus.now("kafka_connect_connector_status").isEmpty());
        eventually(isNamed);

        worker.kill();
        // The start waits for a worker that is ready, which this one never becomes.
        CompletableFuture<Void> start = CompletableFuture.runAsync(worker::start);
        try {
            eventually(() -> {
                assertThat(screen.tiles()).containsEntry(WITHOUT_KAFKA, "red 1");
                assertThat(screen.rows(PROBLEMS))
                        .contains(
                                subject + " | hasn't started | it waits for Kafka, or jmx-exporter.yml is not in use");
                assertThat(screen.rows(ALERTS)).contains(alert);
            });
        } finally {
            worker.kill();
        }
        assertThat(start).failsWithin(Waiting.LIMIT);
    }

    /** Leaves one worker, and lets the alerts wait seconds instead of minutes. They look back as far as for users. */
    private void monitorOneWorker() throws IOException {
        ConnectWorker second = stack.workers().get(1);
        if (second.isRunning()) {
            second.stop();
            monitor(List.of(worker), Files.readString(MonitoringFiles.alerts()).replaceAll("(for: [0-9]+)m", "$1s"));
            awaitAllWell();
        }
    }

    private void monitor(List<ConnectWorker> workers, String rules) throws IOException {
        if (server != null) {
            server.close();
        }
        Path own = Files.createTempDirectory(folder, "prometheus-");
        List<String> targets = workers.stream().map(ConnectWorker::exporter).toList();
        server = PrometheusServer.start(
                debian("prometheus"), own, MonitoringFiles.withCronJob(own, targets, job.address(), rules));
        prometheus = new PrometheusApi(server.url());
        screen = new FirstScreen(prometheus);
    }

    /** Waits until no alert is even pending, so that none would fire later. */
    private void awaitAllWell() {
        eventuallyWithJob(() -> {
            assertThat(prometheus.now("effectively_once_state")).hasSameSizeAs(CONNECTORS);
            assertThat(prometheus.now("effectively_once:debezium_task")).hasSize(2);
            assertThat(screen.rows(PROBLEMS)).containsExactly("- | nothing | -");
            assertThat(screen.tiles().values()).containsOnly("green 0");
            assertThat(prometheus.now("ALERTS")).isEmpty();
        });
    }

    /** Runs the cron job again and again, until Prometheus shows the expected result after a run. */
    private void eventuallyWithJob(ThrowingRunnable assertions) {
        Waiting.await().atMost(Duration.ofMinutes(4)).untilAsserted(() -> {
            job.run(worker);
            Throwable failure = catchThrowable(() -> Waiting.await()
                    .atMost(Duration.ofSeconds(15))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(assertions));
            assertThat(failure).isNull();
        });
    }

    private static void eventually(ThrowingRunnable assertions) {
        Waiting.await().pollInterval(Duration.ofSeconds(1)).untilAsserted(assertions);
    }

    private static DebianPackage debian(String name) {
        Optional<DebianPackage> debian = DebianPackage.named(name);
        Prerequisites.require(debian.isPresent(), name + " could not be installed with Debian's tools");
        return debian.get();
    }
}
