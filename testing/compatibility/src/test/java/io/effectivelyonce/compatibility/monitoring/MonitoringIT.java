package io.effectivelyonce.compatibility.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.MailServer;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.compatibility.VersionMatrix;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.prometheus.PrometheusServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the alerts and the dashboard with a real Prometheus and real workers. One worker publishes the metrics of
 * plugins itself, and on the other one the plugins register their own MBeans. The rules are those of connect-configs,
 * with seconds instead of minutes. {@link RulesIT} tests them with minutes.
 */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class MonitoringIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /**
     * The alerts that a machine raises if it stalls for some seconds, which count as minutes here. They must end again.
     */
    private static final Set<String> OF_A_SLOW_MACHINE = Set.of(
            "ConnectWorkerDown",
            "ConnectRebalancing",
            "ServerWaiting",
            "SinkStalled",
            "UnreadRecordsExpire",
            "SinkStoppedTooLong");

    /** The metrics of {@code status --prometheus}, which the command's tests check. */
    private static final String OF_THE_COMMAND = "effectively_once_";

    /** The metrics of postgres_exporter, which {@link SourceMonitoringIT} checks. */
    private static final String OF_SLOTS = "pg_";

    /** The metrics of Debezium, which {@link ComposeShopIT} checks. */
    private static final String OF_DEBEZIUM = "debezium_";

    /** An alert, and the sink or address that raised it. */
    private record Raised(String alert, String about) {}

    private final Servers servers;
    private final EventFlow flow;
    private final List<FailureScenarios> troubles = new ArrayList<>();
    private final Instant begin = Instant.now();

    /** Bound but not listening, so that its address refuses connections like a worker that is down. */
    private final Socket unused = new Socket();

    private final List<ScrapeRelay> relays = new ArrayList<>();

    private MailServer mails;
    private PrometheusServer server;
    private PrometheusApi prometheus;

    MonitoringIT(Servers servers) {
        this.servers = servers;
        this.flow = new EventFlow(servers);
    }

    @BeforeAll
    void prometheusScrapesEveryWorker() throws Exception {
        Optional<DebianPackage> debian = DebianPackage.named("prometheus");
        Prerequisites.require(debian.isPresent(), "Prometheus could not be installed with Debian's tools");
        mails = MailServer.start();
        for (WorkerVersion line : VersionMatrix.workers()) {
            troubles.add(new FailureScenarios(servers, flow, line, mails.url()));
        }
        for (FailureScenarios each : troubles) {
            each.start();
        }
        unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        List<String> targets = new ArrayList<>(List.of(unusedAddress()));
        for (FailureScenarios each : troubles) {
            relays.add(new ScrapeRelay(each.exporter()));
        }
        targets.addAll(workers());
        Path folder = Files.createTempDirectory(
                Path.of(System.getProperty("project.root"), "testing/compatibility/target"), "monitoring-");
        server = PrometheusServer.start(debian.get(), folder, MonitoringFiles.quickened(folder, targets));
        prometheus = new PrometheusApi(server.url());
        // counts from before the first scrape don't count as an increase
        Set<String> sinks =
                troubles.stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet());
        await().atMost(LIMIT).until(() -> seen().containsAll(sinks));
    }

    private String unusedAddress() {
        return "127.0.0.1:" + unused.getLocalPort();
    }

    private Set<String> seen() {
        return prometheus.seriesSince(begin, "kafka_connect_plugins_watermark_lag").stream()
                .map(sink -> sink.get("connector"))
                .collect(Collectors.toSet());
    }

    @AfterAll
    void stop() throws IOException {
        unused.close();
        flow.close();
        if (mails != null) {
            mails.close();
        }
        if (server != null) {
            server.close();
        }
        relays.forEach(ScrapeRelay::close);
    }

    @Test
    @Order(1)
    void everyProblemRaisesItsAlertAndNoOther() throws Exception {
        for (FailureScenarios each : troubles) {
            each.flowQuietly();
            each.begin();
        }
        Set<Raised> expected = new TreeSet<>(Comparator.comparing(Raised::toString));
        expected.add(new Raised("ConnectWorkerDown", unusedAddress()));
        for (FailureScenarios each : troubles) {
            expected.add(new Raised("ConnectTaskFailed", each.name("broken")));
            expected.add(new Raised("DeadLetters", each.name("troubled")));
            expected.add(new Raised("KeyHeldTooLong", each.name("troubled")));
            expected.add(new Raised("DuplicatesJump", each.name("troubled")));
            expected.add(new Raised("UnknownRequests", each.name("doubtful")));
            expected.add(new Raised("DeadLetters", each.name("frozen")));
            expected.add(new Raised("NearlyEverythingStale", each.name("frozen")));
            expected.add(new Raised("ConflictingVersions", each.name("frozen")));
            expected.add(new Raised("ClaimsShorterThanReplay", each.name("forgetful")));
            expected.add(new Raised("ExpiredClaimsStay", each.name("forgetful")));
            expected.add(new Raised("TooOldRecords", each.name("forgetful")));
            expected.add(new Raised("OutboxBacklog", each.name("backlog")));
            expected.add(new Raised("ServerWaiting", each.name("backlog")));
            expected.add(new Raised("ReusedOffsets", each.name("recreated")));
            expected.add(new Raised("RecordsLost", each.name("late")));
            expected.add(new Raised("SinkStoppedTooLong", each.name("abandoned")));
        }
        theseAreRaisedAndNoOther(expected);

        for (FailureScenarios each : troubles) {
            each.fillTheDisk();
            expected.add(new Raised("ServerWaiting", each.name("troubled")));
            expected.add(new Raised("SinkStalled", each.name("troubled")));
            expected.add(new Raised("UnreadRecordsExpire", each.name("troubled")));
        }
        theseAreRaisedAndNoOther(expected);
    }

    private void theseAreRaisedAndNoOther(Set<Raised> expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(raisedSince(begin)).containsAll(expected));
        assertThat(raisedSince(begin))
                .filteredOn(each -> expected.contains(each) || !OF_A_SLOW_MACHINE.contains(each.alert()))
                .containsExactlyInAnyOrderElementsOf(expected);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(raisedSince(Instant.now())).allMatch(expected::contains));
    }

    /**
     * All alerts that have fired since then, except for ConnectRebalancesOften. The creation of the connectors causes
     * many rebalances within the minute that counts as an hour here.
     */
    private Set<Raised> raisedSince(Instant since) {
        return prometheus
                .seriesSince(since, "ALERTS{alertstate=\"firing\", alertname!=\"ConnectRebalancesOften\"}")
                .stream()
                .map(alert -> new Raised(
                        alert.get("alertname"), alert.getOrDefault("connector", alert.getOrDefault("instance", ""))))
                .collect(Collectors.toSet());
    }

    @Test
    @Order(2)
    void everyQueryOfTheDashboardReturnsDataOnEveryWorker() throws Exception {
        List<PanelQuery> queries = PanelQuery.all().stream()
                .filter(query -> !query.expression().contains(OF_THE_COMMAND))
                .filter(query -> !query.expression().contains(OF_SLOTS))
                .filter(query -> !query.isPlaceholder())
                .toList();
        assertThat(queries).hasSizeGreaterThan(20);
        List<String> empty = new ArrayList<>();
        for (WorkerVersion line : VersionMatrix.workers()) {
            for (PanelQuery query : queries) {
                PanelQuery filled = query.of(".*_" + line.suffix());
                if (prometheus.seriesSince(begin, filled.expression()).isEmpty()) {
                    empty.add(filled.toString());
                }
            }
        }
        assertThat(empty).isEmpty();
    }

    @Test
    @Order(5)
    void frequentRebalancesRaiseTheirAlert() {
        await().atMost(LIMIT).until(() -> {
            troubles.forEach(FailureScenarios::rebalance);
            return workersWith("ConnectRebalancesOften", begin).equals(workers());
        });
    }

    @Test
    @Order(6)
    void workersThatCannotJoinTheirGroupRaiseTheirAlert() {
        // on a slow machine the alert may have fired before
        await().atMost(LIMIT)
                .until(() -> workersWith("ConnectRebalancing", Instant.now()).isEmpty());

        Instant frozen = Instant.now();
        servers.kafka().freeze();
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(workersWith("ConnectRebalancing", frozen))
                            .isEqualTo(workers()));
        } finally {
            servers.kafka().thaw();
        }
    }

    /**
     * {@link RulesIT} lets every alert fire, also those that read only the metrics of {@code status}.
     * {@link SourceMonitoringIT} raises those of sources and slots.
     */
    @Test
    @Order(7)
    void everyAlertThatReadsAWorkersMetricsHasFired() throws Exception {
        List<String> ofWorkers = RulesIT.expressions().entrySet().stream()
                .filter(alert -> alert.getValue().contains("kafka_") || !readsStatus(alert.getValue()))
                .filter(alert ->
                        !alert.getValue().contains(OF_SLOTS) && !alert.getKey().equals("SourceStopped"))
                .map(Map.Entry::getKey)
                .toList();

        assertThat(prometheus.seriesSince(begin, "ALERTS{alertstate=\"firing\"}"))
                .extracting(alert -> alert.get("alertname"))
                .containsAll(ofWorkers);
    }

    private static boolean readsStatus(String expression) {
        return expression.contains(OF_THE_COMMAND) || expression.contains("effectively_once:needs_attention");
    }

    private Set<String> workers() {
        return relays.stream().map(ScrapeRelay::address).collect(Collectors.toSet());
    }

    /** The addresses of the workers that have raised the alert since then. */
    private Set<String> workersWith(String alert, Instant since) {
        return prometheus.seriesSince(since, "ALERTS{alertstate=\"firing\", alertname=\"" + alert + "\"}").stream()
                .map(raised -> raised.get("instance"))
                .collect(Collectors.toSet());
    }

    @Test
    @Order(3)
    void everyMetricInTheTestsOfTheRulesIsScraped() throws Exception {
        Set<String> metrics = RuleTests.read().metrics();
        metrics.addAll(new AlertCases().metrics());
        List.of(OF_THE_COMMAND, OF_SLOTS, OF_DEBEZIUM)
                .forEach(prefix -> metrics.removeIf(name -> name.startsWith(prefix)));

        assertThat(prometheus.names()).containsAll(metrics);
    }

    @Test
    @Order(4)
    void allWorkersPublishTheSameMetrics() {
        List<Set<String>> names = new ArrayList<>();
        for (WorkerVersion line : VersionMatrix.workers()) {
            names.add(prometheus
                    .seriesSince(
                            begin, "{__name__=~\"kafka_connect_plugins_.*\", connector=~\".*_" + line.suffix() + "\"}")
                    .stream()
                    .map(MonitoringIT::shape)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
        assertThat(names.get(0)).hasSizeGreaterThan(20);
        assertThat(names).allSatisfy(each -> assertThat(each).isEqualTo(names.get(0)));
    }

    /**
     * A series without the parts that differ between workers, which are the names of connectors and the sinks that had
     * to retry.
     */
    private static String shape(Map<String, String> series) {
        String name = series.get("__name__");
        return name + " " + series.keySet() + " "
                + (name.endsWith("_retries_total")
                        ? ""
                        : series.get("connector").replaceFirst("_.*", ""));
    }
}
