package io.effectivelyonce.endtoend.marketplace;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.KillableWorker;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Follows docs/guides/sagas.md, and then puts the example under load. The test has its own servers, because it kills
 * the worker and uses the example's files unchanged.
 */
@Execution(ExecutionMode.CONCURRENT)
class MarketplaceIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Checkout CHECKOUT = Checkout.find();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ORDERS = "marketplace-orders";
    private static final String WALLETS = "marketplace-wallets";
    private static final String TRANSFERS = "marketplace-transfers";
    private static final List<String> SINKS = List.of(ORDERS, WALLETS, TRANSFERS);
    private static final int REQUESTS_OF_GUIDE = 5;
    private static final String REPLIES = "outbox where aggregatetype like '%-replies'";

    private static LocalStack stack;
    private static ConnectWorker worker;
    private static PageShell shell;

    private final Requests requests = new Requests(new Random(Long.getLong("seed", 22)));
    private Database database;

    @BeforeAll
    static void startServers() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        Path folder = Folder.emptied(CHECKOUT.target().resolve("tests/marketplace"));
        stack = LocalStack.in(folder.resolve("servers"))
                .postgres()
                .kafka()
                .connect(settings -> KillableWorker.configure(settings, CHECKOUT))
                .start();
        worker = stack.connect();
        worker.start();
        shell = new PageShell(CommandLineTools.shell(stack).directory(folder.toFile()));
        // The folder stands for the root of the checkout, in which the test must leave no files.
        shell.paste("mkdir examples && cp -R %1$s/connect-configs . && cp -R %1$s/examples/marketplace examples"
                .formatted(KafkaScripts.quoted(CHECKOUT.root().toString())));
    }

    @AfterAll
    static void stopServers() {
        try (var _ = stack;
                var _ = shell) {
            stack = null;
        }
    }

    @Test
    void repliesOnceToEachRequestDespiteKillsAndReplay() throws Exception {
        try {
            shell.follow(PageConfig.text("guides/sagas.md"));
            database = stack.postgres().database("marketplace");
            database.run(requests.insertStockAndWallets());

            killWhileSinksDecide(0, 600);
            killBeforeResponsesAreRecorded(600, Requests.OF_EACH_KIND);
            await().atMost(LIMIT).until(() -> count(REPLIES) >= REQUESTS_OF_GUIDE + 2 * Requests.OF_EACH_KIND);
            awaitIdle();
            // The replay must not confirm the declined orders, although they would now succeed.
            database.run("update stock set quantity = quantity + 1000");
            for (String sink : SINKS) {
                CommandRun.on(worker, "replay " + sink + " --from beginning --execute")
                        .succeeded();
            }
            awaitIdle();
            database.run("update stock set quantity = quantity - 1000");

            assertOrders();
            assertPayouts();
            assertThat(SINKS)
                    .allSatisfy(sink ->
                            assertThat(topic("dead-letters." + sink).records()).isEmpty());
            CommandRun.on(worker, "status").succeeded();
            assertThat(CommandRun.on(worker, "verify --json").succeeded().accounts())
                    .hasSize(SINKS.size() + 1);
        } finally {
            shell.paste("examples/marketplace/stop.sh");
        }
        assertThat(worker.rest().connectors()).isEmpty();
    }

    private void killWhileSinksDecide(int from, int to) throws SQLException {
        database.run(requests.insert(from, to));
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> count("outbox where type = 'PayoutDeclined'") > 1);
        worker.kill();
        worker.start();
    }

    /** Locks the payouts so that the trigger waits. The service has then paid, and the worker loses its responses. */
    private void killBeforeResponsesAreRecorded(int from, int to) throws SQLException {
        worker.rest().stop(TRANSFERS);
        database.run(requests.insert(from, to));
        await().atMost(LIMIT).until(() -> count("payouts where status = 'pending'") > 100);
        String waiting =
                "pg_stat_activity where wait_event_type = 'Lock' and application_name like '%" + TRANSFERS + "%'";
        try (Connection gate = database.connection();
                Statement statement = gate.createStatement()) {
            gate.setAutoCommit(false);
            statement.execute("select from payouts where status = 'pending' for update");
            worker.rest().resume(TRANSFERS);
            await().atMost(LIMIT).until(() -> count(waiting) > 0);
            worker.kill();
            database.rows("select pg_terminate_backend(pid, 60000) from " + waiting);
        }
        worker.start();
    }

    /** Follows the flow of events, so that no step gets new records after it was checked. */
    private void awaitIdle() {
        await().atMost(LIMIT).until(() -> count("outbox where published_at is null") == 0);
        topic("marketplace.orders").awaitReadBy(ORDERS);
        topic("marketplace.payouts").awaitReadBy(WALLETS);
        topic("marketplace.transfers").awaitReadBy(TRANSFERS);
        topic("marketplace.payout-replies").awaitReadBy(WALLETS);
    }

    private void assertOrders() throws IOException, SQLException {
        Map<String, String> replies = replies("marketplace.order-replies", "orderId", "order-");
        List<Requests.Order> confirmed = new ArrayList<>(requests.orders());
        confirmed.removeIf(order -> order.wantsSofa() && "OrderDeclined".equals(replies.get(order.id())));

        assertThat(replies).hasSize(Requests.OF_EACH_KIND);
        assertThat(confirmed).hasSize(900).allMatch(order -> "OrderConfirmed".equals(replies.get(order.id())));
        assertThat(amounts("select sku || ' ' || quantity from stock"))
                .containsAllEntriesOf(requests.stockAfter(confirmed));
    }

    private void assertPayouts() throws IOException, SQLException {
        Requests.Wallets model = requests.wallets();
        List<String> paid = new ArrayList<>(model.replies().keySet());
        paid.removeIf(payout -> !model.replies().get(payout).equals("PayoutPaid"));
        List<String> transferred = shell.paste(
                        "curl -fsS $(<examples/marketplace/target/payment-service.url) | jq -r .reference | grep payout-")
                .lines()
                .toList();

        assertThat(replies("marketplace.payout-replies", "payoutId", "payout-")).isEqualTo(model.replies());
        assertThat(amounts("select id || ' ' || balance from wallets")).containsAllEntriesOf(model.balances());
        assertThat(transferred).hasSize(900).containsExactlyInAnyOrderElementsOf(paid);
    }

    /** Returns the reply type of each request whose ID has the prefix. The worker has exactly-once sources. */
    private static Map<String, String> replies(String topic, String field, String prefix) throws IOException {
        Map<String, String> types = new HashMap<>();
        for (ConsumerRecord<byte[], byte[]> reply : topic(topic).records()) {
            JsonNode payload = JSON.readTree(reply.value());
            String type = RawTopic.text(reply.headers().lastHeader("eventType").value());
            assertThat(types.put(payload.path(field).asText(), type))
                    .as("an earlier reply than %s", payload)
                    .isNull();
        }
        types.keySet().removeIf(request -> !request.startsWith(prefix));
        return types;
    }

    private Map<String, Long> amounts(String query) throws SQLException {
        return database.rows(query).stream()
                .map(row -> row.split(" ", -1))
                .collect(toMap(row -> row[0], row -> Long.parseLong(row[1])));
    }

    private long count(String rows) throws SQLException {
        return Long.parseLong(database.rows("select count(*) from " + rows).getFirst());
    }

    private static RawTopic topic(String name) {
        return new RawTopic(stack.kafka().bootstrapServers(), name);
    }
}
