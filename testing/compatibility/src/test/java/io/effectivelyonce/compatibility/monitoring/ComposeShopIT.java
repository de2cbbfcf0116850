package io.effectivelyonce.compatibility.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.prometheus.PrometheusServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests what a user sees of the shop that Compose runs: the demo's counts, and the dashboard's first screen. The
 * servers are real, but not in containers. Each state of the dashboard adds a problem to those before it.
 */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeShopIT {
    private static final String WORKERS = "Workers that don't answer";
    private static final String WAITING = "Tasks that wait for their server";
    private static final String REJECTED = "Rejected in the last hour";
    private static final String PROBLEMS = "What is wrong";
    private static final String ALERTS = "Firing alerts";
    private static final String ORDER = """
            {"orderId": "order-1", "customer": %s, "totalCents": 500, "lines": []}""";

    private SampleShop shop;
    private ScrapeRelay relay;
    private PrometheusServer server;
    private PrometheusApi prometheus;
    private FirstScreen screen;

    @BeforeAll
    void startShop(Servers servers) throws Exception {
        Optional<DebianPackage> debian = DebianPackage.named("prometheus");
        Prerequisites.require(debian.isPresent(), "Prometheus could not be installed with Debian's tools");
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        Path folder = Files.createTempDirectory(
                Path.of(System.getProperty("project.root"), "testing/compatibility/target"), "shop-");
        shop = new SampleShop(servers, folder);
        shop.deploy();
        relay = new ScrapeRelay(shop.exporter());
        server = PrometheusServer.start(
                debian.get(), folder, MonitoringFiles.withoutDelays(folder, List.of(relay.address())));
        prometheus = new PrometheusApi(server.url());
        screen = new FirstScreen(prometheus);
    }

    @AfterAll
    void stopShop() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {server, relay, shop}) {
            if (started != null) {
                started.close();
            }
        }
    }

    @Test
    @Order(1)
    void demoCountsOneInvoiceAndOneMail() throws Exception {
        assertThat(demo(0))
                .containsPattern("\ninvoices +1 +1\nmails +1 +1\ninvoices without deduplication \\(control\\) +2 +2\n");
    }

    @Test
    @Order(2)
    void demoFailsAtSecondInvoice() throws Exception {
        shop.database("business").run("""
                create function twice() returns trigger language plpgsql as $$ begin
                  insert into invoices (order_id, customer, amount_cents) values (new.order_id, new.customer, 0);
                  return null;
                end $$;
                create trigger twice after insert on invoices for each row when (new.amount_cents > 0) execute function twice()""");

        assertThat(demo(1)).containsPattern("\ninvoices +1 +2\nmails +1 +1\n");
    }

    @Test
    @Order(3)
    void showsThatAllIsWell() throws IOException {
        eventually(() -> {
            assertThat(screen.tiles().values()).hasSize(6).containsOnly("green 0");
            assertThat(screen.rows(PROBLEMS)).containsExactly("- | nothing | -");
            assertThat(screen.rows(ALERTS)).containsExactly("none | - | -");
            assertThat(prometheus.now("debezium_connected == 1")).hasSize(2);
        });
        // Prometheus refuses a query of a collapsed row that has a mistake.
        assertThat(PanelQuery.all())
                .hasSizeGreaterThan(40)
                .allSatisfy(query -> prometheus.now(query.of(".*").expression()));
    }

    @Test
    @Order(4)
    void countsUnreadableRecord() throws Exception {
        shop.sendOrder("no JSON");

        eventually(() -> {
            assertThat(screen.tiles()).containsEntry(REJECTED, "orange 2");
            assertThat(screen.rows(PROBLEMS))
                    .containsExactlyInAnyOrder(
                            "sink-business | has rejected records in the last hour | the sink has found them invalid",
                            "sink-naive | has rejected records in the last hour"
                                    + " | a converter or a transform can't read them");
            assertThat(screen.rows(ALERTS))
                    .contains("DeadLetters | sink-business | warning", "DeadLetters | sink-naive | warning");
        });
    }

    @Test
    @Order(5)
    void countsRejectedRecord() throws Exception {
        shop.sendOrder(ORDER.formatted("null"));

        eventually(() -> {
            assertThat(screen.tiles()).containsEntry(REJECTED, "orange 4");
            assertThat(screen.rows(PROBLEMS))
                    .containsAll(ofBothSinks(
                            "has rejected records in the last hour | the server has refused them with 23502"));
        });
    }

    @Test
    @Order(6)
    void namesConnectorsWithoutDatabase() throws Exception {
        shop.postgres().stop();
        shop.sendOrder(ORDER.formatted("\"ada\""));

        eventually(() -> {
            assertThat(screen.tiles()).containsEntry(WAITING, "orange 4").containsEntry(WORKERS, "green 0");
            assertThat(screen.rows(PROBLEMS))
                    .containsAll(ofBothSinks("waits for its server | the server can't be reached"))
                    .contains(
                            "Debezium with topic.prefix shop | publishes nothing | it isn't connected to its database");
            assertThat(screen.rows(ALERTS))
                    .contains("ServerWaiting | sink-business | warning", "ServerWaiting | source-outbox | warning");
        });
    }

    @Test
    @Order(7)
    void showsNothingGreenWithoutWorker() {
        relay.failScrapes();

        eventually(() -> {
            assertThat(screen.tiles()).containsEntry(WORKERS, "red 1");
            assertThat(screen.tiles().values()).containsOnly("red 1", "red No data");
            assertThat(screen.rows(PROBLEMS))
                    .contains("the worker " + relay.address()
                            + " | doesn't answer | the worker or its JMX exporter is down");
            assertThat(screen.rows(ALERTS)).contains("ConnectWorkerDown | " + relay.address() + " | critical");
        });
    }

    private static List<String> ofBothSinks(String cells) {
        return Stream.of("sink-business", "sink-naive")
                .map(sink -> sink + " | " + cells)
                .toList();
    }

    private static void eventually(ThrowingRunnable assertions) {
        Waiting.await().pollInterval(Duration.ofMillis(500)).untilAsserted(assertions);
    }

    /** Runs the demo, which has its own time limit, and returns its output. */
    private String demo(int exitCode) throws IOException, InterruptedException {
        Prerequisites.require(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "psql"))),
                "psql is not installed");
        Process demo = shop.demo().redirectErrorStream(true).start();
        String output = new String(demo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(demo.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
