package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.environment.CliJvm;
import io.effectivelyonce.endtoend.environment.Mail;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.KillableWorker;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs examples/spring-orders by the commands of its README, with its connectors unchanged. */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SpringOrdersIT") // The tests use the same application and worker.
class SpringOrdersIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final List<String> SINKS = List.of("orders-ledger", "orders-search", "orders-receipts");
    private static final int RACING_REQUESTS = 20;
    private static final int ORDERS_PER_STAGE = 10;

    private static Pipeline pipeline;
    private static KillableWorker cluster;
    private static SpringOrders application;
    private static Database orders;
    private static Database ledger;

    @BeforeAll
    static void runTheCommandOfTheReadme(Pipeline shared, KillableWorker killable) throws Exception {
        CommandLineTools.require("psql", "curl");
        pipeline = shared;
        cluster = killable;
        cluster.worker().start();
        application = new SpringOrders(shell(), cluster.worker().log().resolveSibling("spring-orders.log"));
        application.awaitRunning();
        orders = pipeline.stack().postgres().database("orders");
        ledger = pipeline.stack().postgres().database("ledger");
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            try (SpringOrders running = application) {
                cluster.worker().kill();
            }
        }
    }

    @Test
    void theCommandPrintsWhatTheReadmeShows() throws IOException {
        String readme = Files.readString(SpringOrders.FOLDER.resolve("README.md"));
        String shown = readme.split("```text\n", -1)[1].split("```", -1)[0];

        assertThat(withoutIdsAndPorts(application.output())).containsIgnoringWhitespaces(withoutIdsAndPorts(shown));
    }

    @Test
    void raisesVersionForEachChange() throws Exception {
        String order = application.create("bob@example.com");

        assertThat(application.addLine(order, "5.00").join()).isEqualTo(200);
        assertThat(application.pay(order, "5.00").join()).isEqualTo(200);

        assertThat(events(order, "version || ' ' || type"))
                .containsExactly("1 OrderCreated", "2 LineAdded", "3 PaymentReceived", "4 OrderPaid");
    }

    @Test
    void ordersEventsOfRacingRequests() throws Exception {
        String order = application.create("cy@example.com");
        List<CompletableFuture<Integer>> responses = new ArrayList<>();

        for (int i = 0; i < RACING_REQUESTS; i++) {
            responses.add(application.addLine(order, "1.00"));
        }

        assertThat(responses).extracting(CompletableFuture::join).containsOnly(200);
        assertThat(events(order, "version || ' ' || jsonb_array_length(payload #> '{order,lines}')"))
                .isEqualTo(IntStream.rangeClosed(0, RACING_REQUESTS)
                        .mapToObj(lines -> (lines + 1) + " " + lines)
                        .toList());
    }

    @Test
    void aTransactionThatFailsAfterItsEventsLeavesNoneOfThem() throws Exception {
        String order = application.create("dee@example.com");
        assertThat(application.addLine(order, "13.13").join()).isEqualTo(200);
        // JPA updates the order only at the commit, when both events are in the outbox.
        orders.run("alter table orders add check (paid <> 13.13)");

        assertThat(application.pay(order, "13.13").join()).isEqualTo(500);

        assertThat(events(order, "type")).containsExactly("OrderCreated", "LineAdded");
    }

    @Test
    @Tag("slow") // ChaosIT kills a worker and replays in CI.
    void appliesEventsOnceThroughKillAndReplay() throws Exception {
        List<String> paid = new ArrayList<>(placeOrders());
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(10)).until(() -> !mails().isEmpty());
        cluster.worker().kill();
        paid.addAll(placeOrders());
        // The source publishes every row again, as it does with those that a killed worker has sent but not marked.
        orders.run("update outbox set published_at = null");
        cluster.worker().start();
        awaitDelivery();
        assertEffects(paid);

        ConnectRest rest = cluster.worker().rest();
        SINKS.forEach(rest::stop);
        SINKS.forEach(rest::resetOffsets);
        SINKS.forEach(rest::resume);
        awaitDelivery();

        assertEffects(paid);
    }

    @Test
    void theScriptThatTestsTheConnectorsPasses() throws Exception {
        ProgramOutput output = testConnectors(SpringOrders.FOLDER.resolve("connectors"));

        assertThat(output.code()).as(output.text()).isZero();
        assertThat(output.text()).contains("The connectors passed.");
    }

    /** Every record still has its expected outcome, so only the comparison of the rows can notice this mistake. */
    @Test
    @Tag("slow") // ConnectorTesterIT has failing tests in CI.
    void theScriptThatTestsTheConnectorsNoticesAWrongBalance(@TempDir Path copy) throws Exception {
        Files.createDirectory(copy.resolve("test"));
        for (String file : List.of("ledger.sql", "orders-ledger.json", "test/test.sh", "test/ledger.jsonl")) {
            String text = Files.readString(SpringOrders.FOLDER.resolve("connectors/" + file));
            Files.writeString(copy.resolve(file), text.replace("balances.owed + excluded.owed", "excluded.owed"));
        }

        ProgramOutput output = testConnectors(copy);

        assertThat(output.code()).as(output.text()).isEqualTo(1);
        assertThat(output.text()).contains("> ada@example.com|-30.00");
    }

    private static ProgramOutput testConnectors(Path connectors) throws IOException, InterruptedException {
        ProcessBuilder shell =
                shell().command("bash", connectors.resolve("test/test.sh").toString());
        Path cli = Checkout.find().cliScripts();
        shell.environment().merge("PATH", cli.toString(), (others, own) -> own + File.pathSeparator + others);
        shell.environment().put("JAVA_OPTS", CliJvm.options());
        return ProgramOutput.of(shell, LIMIT);
    }

    /** Each order has two lines and is paid in full. One further line of the same customer stays unpaid. */
    private static List<String> placeOrders() throws IOException {
        List<String> paid = new ArrayList<>();
        for (int i = 0; i < ORDERS_PER_STAGE; i++) {
            String order = application.create("eve@example.com");
            assertThat(application.addLine(order, "19.90").join()).isEqualTo(200);
            assertThat(application.addLine(order, "0.15").join()).isEqualTo(200);
            assertThat(application.pay(order, "20.05").join()).isEqualTo(200);
            paid.add(order);
        }
        assertThat(application
                        .addLine(application.create("eve@example.com"), "7.25")
                        .join())
                .isEqualTo(200);
        return paid;
    }

    private static void awaitDelivery() {
        await().atMost(LIMIT)
                .until(() -> orders.rows("select 1 from outbox where published_at is null")
                        .isEmpty());
        SINKS.forEach(topic("spring.order")::awaitReadBy);
    }

    private static void assertEffects(List<String> paid) throws Exception {
        assertThat(ledger.rows("select count(*), sum(amount) from entries where customer = 'eve@example.com'"))
                .containsExactly((3 * paid.size() + 2) + " 14.50");
        assertThat(ledger.rows("select owed from balances where customer = 'eve@example.com'"))
                .containsExactly("14.50");
        assertThat(mails())
                .containsExactlyInAnyOrderElementsOf(
                        paid.stream().map(order -> "Your order " + order).toList());
        for (String order : paid) {
            JsonNode document = pipeline.search().request("GET", "/spring-orders/_doc/" + order);
            assertThat(document.path("_version").asInt()).isEqualTo(5);
            assertThat(document.at("/_source/status").asText()).isEqualTo("paid");
            assertThat(document.at("/_source/total").decimalValue()).isEqualByComparingTo("20.05");
        }
        SINKS.forEach(
                sink -> assertThat(topic("dead-letters." + sink).records()).isEmpty());
    }

    private static List<String> mails() {
        return cluster.mail().accepted().stream()
                .filter(mail -> mail.to().equals("eve@example.com"))
                .map(Mail::subject)
                .toList();
    }

    /** An expression for each event of the order, in the order in which the source publishes them. */
    private static List<String> events(String order, String expression) throws SQLException {
        return orders.rows("select " + expression + " from outbox where aggregateid = '" + order + "' order by seq");
    }

    private static RawTopic topic(String name) {
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), name);
    }

    private static ProcessBuilder shell() throws IOException {
        ProcessBuilder shell = CommandLineTools.shell(pipeline);
        shell.environment()
                .putAll(Map.of(
                        "CONNECT", cluster.worker().url(),
                        "MAIL_API_URL", cluster.mail().url()));
        return shell;
    }

    private static String withoutIdsAndPorts(String output) {
        return output.replaceAll("[0-9a-f-]{36}", "ID").replaceAll("127\\.0\\.0\\.1:\\d+", "ADDRESS");
    }
}
