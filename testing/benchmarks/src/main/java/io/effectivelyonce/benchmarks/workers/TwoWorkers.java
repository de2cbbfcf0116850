package io.effectivelyonce.benchmarks.workers;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;

/** Runs both kinds of source and a sink of the samples on two sample workers, with all of the samples' timeouts. */
final class TwoWorkers implements AutoCloseable {
    static final String DEBEZIUM = "source-outbox";
    static final String POLLING = "source-polling";
    private static final String SINK = "sink-business";
    private static final List<String> CONNECTORS = List.of(DEBEZIUM, POLLING, SINK);

    /** With so many tasks, each worker has one of the sink, whose consumer group notices a kill last. */
    private static final int SINK_TASKS = 4;

    /** This is longer than the five minutes for which an abandoned transaction can hold up a sink. */
    private static final Duration LIMIT = Duration.ofMinutes(8);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Kafka gets this time for what a worker has sent just before it was frozen. */
    private static final Duration IN_FLIGHT = Duration.ofMillis(300);

    private static final int BURST = 200;

    private final Path root;
    private final LocalStack stack;
    private final Admin admin;
    private PaidOrders orders;

    TwoWorkers(Path root, Path folder) {
        this.root = root;
        this.stack = LocalStack.in(folder)
                .postgres()
                .kafka()
                .connect(this::equip)
                .connect(this::equip)
                .start();
        this.admin = stack.kafka().admin();
    }

    private void equip(WorkerSettings worker) {
        worker.unchangedProperties(sample("worker.properties"))
                .unchangedProperties(sample("worker-transactions.properties"))
                .debeziumPostgres()
                .plugin(BundleArchive.in(root));
    }

    /** Returns when orders flow through both sources. */
    void start() throws Exception {
        stack.kafka().createTopic("outbox.event.order", SINK_TASKS);
        Database business = database("business", "sql/business.sql");
        List<Database> shops =
                List.of(database("shop", "sql/shop.sql"), database("polled", "sql/shop.sql", "polling/outbox.sql"));
        Map<String, String> polling = config("polling/source-outbox");
        polling.replaceAll((option, value) -> value.replace("/shop", "/polled"));
        rest().put(POLLING, polling);
        rest().put(DEBEZIUM, config(DEBEZIUM));
        Map<String, String> sink = config(SINK);
        sink.put("tasks.max", Integer.toString(SINK_TASKS));
        rest().put(SINK, sink);
        orders = new PaidOrders(shops, business);
        awaitFlow();
    }

    private Database database(String name, String... scripts) throws IOException, SQLException {
        Database database = stack.postgres().database(name);
        for (String script : scripts) {
            database.run(Files.readString(sample(script)));
        }
        return database;
    }

    private Map<String, String> config(String name) throws IOException {
        ObjectMapper json = new ObjectMapper();
        return json.convertValue(
                json.readTree(sample(name + ".json").toFile()).path("config"),
                new TypeReference<LinkedHashMap<String, String>>() {});
    }

    List<ConnectWorker> workers() {
        return stack.workers();
    }

    ConnectWorker workerOf(String source) {
        String id = rest().status(source).at("/tasks/0/worker_id").asText();
        return workers().stream()
                .filter(worker -> worker.url().endsWith("/" + id))
                .findFirst()
                .orElseThrow();
    }

    /** Freezes the source's worker until that catches the source inside a transaction, and then kills the worker. */
    ConnectWorker killInTransaction(String source) throws Exception {
        ConnectWorker worker = workerOf(source);
        // On an idle machine, the transaction of a single event ends before a signal can arrive.
        orders.payAtOnce(BURST);
        await("an open transaction of " + source, Duration.ofMillis(10), () -> {
            if (!isInTransaction(source)) {
                return false;
            }
            worker.freeze();
            Thread.sleep(IN_FLIGHT.toMillis());
            if (isInTransaction(source)) {
                return true;
            }
            worker.thaw();
            return false;
        });
        orders.payAtOnce(1);
        worker.kill();
        return worker;
    }

    private boolean isInTransaction(String source) throws ExecutionException, InterruptedException {
        return admin.listTransactions().all().get().stream()
                .anyMatch(each -> each.transactionalId().contains(source) && each.state() == TransactionState.ONGOING);
    }

    /** Starts the worker, and returns when tasks have moved back to it and the orders flow again. */
    void bringBack(ConnectWorker worker) throws Exception {
        worker.start();
        awaitFlow();
    }

    /** Connect's states can be those from before the fault, so they count only once orders have flowed with them. */
    private void awaitFlow() throws Exception {
        List<JsonNode> before;
        do {
            await("tasks on both workers", PAUSE, this::areTasksSpread);
            before = tasks();
            Instant time = Instant.now().plus(PAUSE.multipliedBy(3));
            await(
                    "one invoice for each order",
                    PAUSE,
                    () -> Instant.now().isAfter(time.plus(PAUSE)) && orders.areInvoicedUntil(time));
        } while (!tasks().equals(before) || !areTasksSpread());
    }

    private boolean areTasksSpread() throws ExecutionException, InterruptedException {
        List<JsonNode> tasks = tasks();
        if (tasks.size() < SINK_TASKS + 2
                || !tasks.stream().allMatch(task -> task.path("state").asText().equals("RUNNING"))
                || tasks.stream().map(task -> task.path("worker_id")).distinct().count() < 2) {
            return false;
        }
        String name = "connect-" + SINK;
        if (admin.listGroups().all().get().stream()
                .noneMatch(group -> group.groupId().equals(name))) {
            return false;
        }
        ConsumerGroupDescription group =
                admin.describeConsumerGroups(List.of(name)).all().get().get(name);
        return group.groupState() == GroupState.STABLE && group.members().size() == SINK_TASKS;
    }

    private List<JsonNode> tasks() {
        return CONNECTORS.stream()
                .flatMap(connector -> rest().status(connector).path("tasks").valueStream())
                .toList();
    }

    private void await(String what, Duration pause, Callable<Boolean> condition) throws Exception {
        Instant end = Instant.now().plus(LIMIT);
        while (!condition.call()) {
            if (Instant.now().isAfter(end)) {
                throw new IllegalStateException(
                        "The benchmark has waited in vain for " + what + "; see the logs in " + stack.logs());
            }
            Thread.sleep(pause.toMillis());
        }
    }

    double maxDelaySince(Instant time) throws SQLException {
        return orders.maxDelaySince(time);
    }

    private ConnectRest rest() {
        return stack.connect().rest();
    }

    private Path sample(String file) {
        return root.resolve("connect-configs").resolve(file);
    }

    @Override
    public void close() {
        if (orders != null) {
            orders.close();
        }
        admin.close(Duration.ZERO);
        stack.close();
    }
}
