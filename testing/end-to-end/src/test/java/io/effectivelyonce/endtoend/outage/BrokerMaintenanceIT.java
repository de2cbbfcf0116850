package io.effectivelyonce.endtoend.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.kafka.KafkaBroker;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs two sample workers, both kinds of source and a sink on three brokers, which are restarted and fail while events
 * are written. No timeout of the samples is changed, and a task is restarted only in the case that the manual names.
 */
@Tag("slow")
class BrokerMaintenanceIT {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final String TOPIC = "outbox.event.order";
    private static final String WORKERS_GROUP = "effectively-once";
    private static final String DEBEZIUM = "source-outbox";
    private static final String POLLING = "source-polling";
    private static final String SINK = "sink-business";
    private static final List<String> CONNECTORS = List.of(DEBEZIUM, POLLING, SINK);
    private static final String PAY = """
            insert into outbox (aggregatetype, aggregateid, type, version, payload)
            select 'order', id, 'OrderPaid', 1,
                jsonb_build_object('orderId', id, 'customer', 'ann', 'totalCents', 100, 'lines', '[]'::jsonb)
            from gen_random_uuid() id""";

    private final Checkout checkout = Checkout.find();
    private final ScheduledExecutorService shopping = Executors.newSingleThreadScheduledExecutor();
    private LocalStack stack;
    private Admin admin;
    private Database business;

    /** Each source has an outbox of its own, so that the other source can't make up for a lost event. */
    private final List<Database> shops = new ArrayList<>();

    @BeforeEach
    void startSamples() throws IOException, SQLException {
        stack = LocalStack.in(Folder.emptied(checkout.target().resolve("tests/broker-maintenance")))
                .postgres()
                .threeBrokers()
                .connect(this::equip)
                .connect(this::equip)
                .start();
        admin = stack.kafka().admin();
        stack.kafka().createTopic(TOPIC, 4);
        business = stack.postgres().database("business");
        business.run(checkout.sql("business"));
        createShop("shop");
        createShop("polled").run(Files.readString(checkout.configs().resolve("polling/outbox.sql")));

        Map<String, String> polling = checkout.config("polling/source-outbox");
        polling.replaceAll((option, value) -> value.replace("/shop", "/polled"));
        rest().put(POLLING, polling);
        rest().put(DEBEZIUM, checkout.config(DEBEZIUM));
        rest().put(SINK, checkout.config(SINK));
        CONNECTORS.forEach(connector -> rest().awaitRunning(connector, LIMIT));
    }

    private void equip(WorkerSettings worker) {
        worker.unchangedProperties(checkout.configs().resolve("worker.properties"))
                .unchangedProperties(checkout.configs().resolve("worker-transactions.properties"))
                .debeziumPostgres()
                .plugin(checkout.bundle());
    }

    private Database createShop(String name) throws SQLException {
        Database shop = stack.postgres().database(name);
        shop.run(checkout.sql("shop"));
        shops.add(shop);
        return shop;
    }

    @AfterEach
    void stopServers() {
        shopping.shutdownNow();
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
    }

    @Test
    void samplesSurviveBrokerFailures() throws Exception {
        // So many events keep a transaction of each source open for much of the time.
        Future<?> orders = shopping.scheduleWithFixedDelay(this::pay, 0, 50, TimeUnit.MILLISECONDS);
        awaitInvoices();

        restartEachBroker();
        boolean hasPassedSilentBroker = silenceLeader();
        stayBelowMinInSyncReplicas();

        assertThat(orders).as("the writing of orders").isNotDone();
        shopping.shutdown();
        assertThat(shopping.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        awaitInvoices();
        assertThat(invoices()).doesNotHaveDuplicates().hasSameElementsAs(paidOrders());
        CONNECTORS.forEach(connector -> rest().awaitRunning(connector, LIMIT));
        Prerequisites.requireIdleMachine(
                hasPassedSilentBroker,
                "no event was lost or doubled, but the workers started their tasks again while a broker was silent, and"
                        + " the events waited for that broker; repeat the test on an idle machine");
    }

    private void restartEachBroker() throws Exception {
        for (KafkaBroker broker : stack.brokers()) {
            broker.restart();
            awaitReplicasInSync();
            awaitInvoices();
        }
    }

    /**
     * The silent broker also coordinates the workers' group, so the workers' heartbeats hang too.
     *
     * @return whether events had their effect while the broker was silent
     */
    private boolean silenceLeader() throws Exception {
        patiently().ignoreException(ExecutionException.class).until(() -> {
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            return partitions(Set.of(TOPIC)).stream()
                    .allMatch(each -> each.replicas().get(0).equals(each.leader()));
        });
        int coordinator = admin.describeClassicGroups(List.of(WORKERS_GROUP))
                .all()
                .get()
                .get(WORKERS_GROUP)
                .coordinator()
                .id();
        assertThat(partitions(Set.of(TOPIC))).anyMatch(each -> each.leader().id() == coordinator);
        KafkaBroker leader = stack.brokers().stream()
                .filter(broker -> broker.id() == coordinator)
                .findFirst()
                .orElseThrow();

        boolean hasPassed = awaitInvoicesWithout(leader);
        awaitReplicasInSync();
        awaitInvoices();
        return hasPassed;
    }

    /**
     * The manual promises that running tasks continue, but not that a task starts beside a silent broker. A worker that
     * gets too little processor time drops out of its group, and then starts its tasks again.
     *
     * @return false if the events have waited behind such a start
     */
    private boolean awaitInvoicesWithout(KafkaBroker silent) throws IOException, SQLException {
        long starts = taskStarts();
        silent.freeze();
        try {
            // The first events may have passed the broker before it fell silent, but not the next ones.
            awaitInvoices();
            awaitInvoices();
            return true;
        } catch (ConditionTimeoutException e) {
            if (taskStarts() == starts) {
                throw e;
            }
            return false;
        } finally {
            silent.thaw();
        }
    }

    private long taskStarts() throws IOException {
        long starts = 0;
        for (ConnectWorker worker : stack.workers()) {
            try (Stream<String> lines = Files.lines(worker.log())) {
                starts += lines.filter(line -> line.contains("Creating task ")).count();
            }
        }
        assertThat(starts).as("starts of tasks in the workers' logs").isPositive();
        return starts;
    }

    private void stayBelowMinInSyncReplicas() throws Exception {
        List<KafkaBroker> failing = stack.brokers().subList(1, 3);
        Instant end = Instant.now().plus(OUTAGE);
        failing.forEach(KafkaBroker::kill);
        patiently().until(() -> Instant.now().isAfter(end.minus(OUTAGE.dividedBy(2))));
        CommandRun status = CommandRun.on(stack.connect(), "status --json");
        patiently().until(() -> Instant.now().isAfter(end));
        assertThat(invoices()).hasSizeLessThan(paidOrders().size());

        failing.parallelStream().forEach(KafkaBroker::start);
        awaitReplicasInSync();
        awaitInvoices();
        assertBlamesBrokers(status);
    }

    /** Debezium can still count as running, and the sink as idle, because no record has reached Kafka. */
    private static void assertBlamesBrokers(CommandRun status) {
        assertThat(status.exitCode()).as(status.output()).isNotZero();
        JsonNode connectors = status.json().path("connectors");
        assertThat(connectors).hasSameSizeAs(CONNECTORS);
        for (JsonNode connector : connectors) {
            String fix = connector.path("do").asText();
            if (connector.path("connector").asText().equals(POLLING)) {
                assertThat(fix).as(status.output()).startsWith("check the brokers");
            } else if (connector.path("state").asText().equals("cannot-know")) {
                assertThat(connector.path("why").asText()).containsAnyOf("brokers", "has a leader");
            }
            assertThat(fix.split("\\. ", 2)[0]).as(status.output()).doesNotContain("database", "security");
        }
    }

    private void pay() {
        try {
            for (Database shop : shops) {
                shop.run(PAY);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Pays a further order in each shop, and waits until each order that has been paid so far has an invoice. */
    private void awaitInvoices() throws SQLException {
        pay();
        List<String> paid = paidOrders();
        patiently().untilAsserted(() -> {
            restartAfterTimedOutStart();
            Set<String> invoiced = Set.copyOf(invoices());
            assertThat(paid.stream().filter(order -> !invoiced.contains(order)).count())
                    .as(() -> "orders without an invoice, with the connectors "
                            + CONNECTORS.stream().map(rest()::status).toList())
                    .isZero();
        });
    }

    /**
     * A worker that doesn't find its group's new coordinator within three seconds starts its tasks again. Connect then
     * fails a task if the silent broker is asked for its dead letter queue, its offsets' topic or the config topic.
     */
    private void restartAfterTimedOutStart() {
        for (String connector : CONNECTORS) {
            String status = rest().status(connector).toString();
            if (status.contains("Could not initialize dead letter queue")
                    || status.contains("Timeout expired while trying to create topic")
                    || status.contains("before performing zombie fencing")) {
                rest().restartFailed(connector);
            }
        }
    }

    private List<String> paidOrders() throws SQLException {
        List<String> orders = new ArrayList<>();
        for (Database shop : shops) {
            orders.addAll(shop.rows("select aggregateid from outbox"));
        }
        return orders;
    }

    private List<String> invoices() throws SQLException {
        return business.rows("select order_id from invoices");
    }

    private void awaitReplicasInSync() {
        ListTopicsOptions all = new ListTopicsOptions().listInternal(true);
        patiently()
                .ignoreException(ExecutionException.class)
                .until(() -> partitions(admin.listTopics(all).names().get()).stream()
                        .allMatch(each -> each.isr().size() == 3));
    }

    private List<TopicPartitionInfo> partitions(Set<String> topics) throws ExecutionException, InterruptedException {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private static ConditionFactory patiently() {
        return await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1));
    }

    private ConnectRest rest() {
        return stack.connect().rest();
    }
}
