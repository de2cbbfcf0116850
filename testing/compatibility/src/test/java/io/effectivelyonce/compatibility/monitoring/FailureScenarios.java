package io.effectivelyonce.compatibility.monitoring;

import static org.awaitility.Awaitility.await;

import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.MailServer;
import io.effectivelyonce.compatibility.PostgresVersion;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.WorkerVersion;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** The sinks on one worker: one without problems, and one for each problem that raises an alert. */
final class FailureScenarios {
    private static final Duration START = Duration.ofMinutes(3);

    private final Servers servers;
    private final EventFlow flow;
    private final WorkerVersion line;
    private final String mailServer;
    private final ConnectRest rest;
    private final Map<String, Map<String, String>> connectors = new LinkedHashMap<>();

    /**
     * Creates the scenarios on the worker of one version.
     *
     * @param mailServer the address of a {@link MailServer}
     */
    FailureScenarios(Servers servers, EventFlow flow, WorkerVersion line, String mailServer) {
        this.servers = servers;
        this.flow = flow;
        this.line = line;
        this.mailServer = mailServer;
        this.rest = servers.worker(line).rest();
    }

    /** The name of a connector on this worker, and of its topic and database. */
    String name(String trouble) {
        return trouble + "_" + line.suffix();
    }

    /** The address that Prometheus scrapes. */
    String exporter() {
        return servers.worker(line).exporter();
    }

    /** The names of all connectors on this worker. */
    Set<String> names() {
        return connectors.keySet();
    }

    void start() throws Exception {
        toDatabase("quiet");
        toDatabase("troubled");
        toDatabase("late");
        toDatabase("abandoned");
        toDatabase("forgetful")
                .putAll(Map.of(
                        "dedupe.table.create", "true",
                        "dedupe.table.name", "claims",
                        "dedupe.table.layout", "daily",
                        "dedupe.retention.ms", Long.toString(Duration.ofDays(1).toMillis()),
                        "event.time.from", "uuidv7",
                        "behavior.on.too.old", "apply"));
        Map<String, String> recreated = toDatabase("recreated");
        recreated.putAll(Map.of(
                "dedupe.table.create",
                "true",
                "dedupe.table.name",
                "claims",
                "event.id.from",
                "topic,partition,offset",
                "event.id.type",
                "text"));
        toIndex("frozen");
        toIndex("broken").put("errors.tolerance", "none");
        toMailServer("doubtful");
        startASourceThatCannotMark();
        connectors.forEach(rest::put);
        connectors.keySet().forEach(name -> rest.awaitRunning(name, START));
        warmUp();
        leaveAnExpiredClaim(name("forgetful"));
    }

    /**
     * Sends one record through each sink. The first connection and a new index take long on a busy machine, and would
     * look like a stalled sink.
     */
    private void warmUp() throws Exception {
        for (String each : List.of("quiet", "troubled", "forgetful", "recreated", "late")) {
            flow.sendOrder(name(each), "first", uuidv7(Duration.ZERO));
        }
        flow.sendProduct(name("frozen"), "lamp", 1_000);
        flow.sendMail(name("doubtful"), "first-order", UUID.randomUUID().toString());
        for (String each : List.of("quiet", "troubled", "forgetful", "recreated", "frozen", "doubtful", "late")) {
            await().atMost(START).until(() -> applied(name(each)) > 0);
        }
    }

    /**
     * Creates a claim in a partition that is older than the retention but not dropped, because the claim itself is new.
     * The cleanup runs when a task starts.
     */
    private void leaveAnExpiredClaim(String sink) throws Exception {
        long before = applied(sink);
        flow.sendOrder(sink, "late", uuidv7(Duration.ofDays(3)));
        await().atMost(START).until(() -> applied(sink) > before);
        rest.stop(sink);
        rest.resume(sink);
    }

    /** Its outbox has an old row, whose mark the database refuses. */
    private void startASourceThatCannotMark() throws Exception {
        String name = name("backlog");
        Database shop = servers.database(PostgresVersion.V18, name);
        Map<String, String> config = flow.pollingSource(PostgresVersion.V18, shop, name);
        shop.run("""
                alter table outbox alter created_at set default now() - interval '1 hour', add check (published_at is null);
                insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', 'o', 'OrderPaid', 1, '{}')""");
        rest.put(name, config);
    }

    private long applied(String connector) throws IOException {
        return servers.worker(line)
                .metrics()
                .sum("*:type=plugins,connector=" + connector + ",outcome=applied,*", "records-total");
    }

    private Map<String, String> toDatabase(String trouble) throws Exception {
        Database database = servers.database(PostgresVersion.V18, name(trouble));
        database.run(flow.sql("business"));
        Map<String, String> config = flow.config("sink-business");
        config.put("connection.url", database.jdbcUrl());
        return add(trouble, config);
    }

    private Map<String, String> toIndex(String trouble) throws Exception {
        Map<String, String> config = flow.config("sink-products");
        config.put("index.name.format", name(trouble));
        return add(trouble, config);
    }

    /** Adds a sink without idempotency keys. */
    private void toMailServer(String trouble) throws IOException {
        Map<String, String> config = flow.emails(mailServer + "/" + name(trouble));
        config.remove("idempotency.key.header");
        config.remove("key.window.ms");
        config.put("accept.risks", "repeated-requests");
        add(trouble, config);
    }

    private Map<String, String> add(String trouble, Map<String, String> config) {
        servers.kafka().createTopic(name(trouble), 1);
        config.put("topics", name(trouble));
        config.put("tasks.max", "1");
        connectors.put(name(trouble), config);
        return config;
    }

    /** Sends some valid orders to the sink without problems. */
    void flowQuietly() throws Exception {
        for (int order = 0; order < 5; order++) {
            flow.sendOrder(name("quiet"), "order-" + order, UUID.randomUUID().toString());
        }
    }

    /**
     * Causes the problems: an invalid and an unreadable record, a replay, versions that start at 1 again, two changes
     * with one version, a task that stops at a record, and a request with an unknown result.
     */
    void begin() throws Exception {
        List<String> events =
                Stream.generate(UUID::randomUUID).limit(30).map(UUID::toString).toList();
        flow.send(name("troubled"), "nameless", "{}", Map.of("eventType", "OrderPaid"));
        // Only a sink without preserve.key.order leaves an unreadable record to Connect, which counts it as skipped.
        flow.send(name("frozen"), "unreadable", "no JSON", Map.of());
        flow.sendOrders(name("troubled"), events, 6);
        for (long version = 1; version <= 50; version++) {
            flow.sendProduct(name("frozen"), "lamp", version);
        }
        flow.send(name("frozen"), "lamp", "{}", Map.of("version", "50"));
        flow.send(name("broken"), "lamp", "{}", Map.of());
        flow.sendMail(name("doubtful"), MailServer.UNKNOWN, UUID.randomUUID().toString());
        flow.sendOrder(name("forgetful"), "too-old", uuidv7(Duration.ofDays(3)));
        reuseAnOffset(name("recreated"));
        rest.stop(name("abandoned"));
        removeUnreadRecords(name("late"));
    }

    private void removeUnreadRecords(String sink) throws Exception {
        rest.stop(sink);
        flow.sendOrders(
                sink,
                Stream.generate(UUID::randomUUID).limit(4).map(UUID::toString).toList(),
                1);
        try (Admin admin = servers.kafka().admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(sink, 0), RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
        }
        rest.resume(sink);
    }

    /** Sends a record to an offset that, by the tables, an earlier topic of that name had an hour ago. */
    private void reuseAnOffset(String sink) throws Exception {
        servers.database(PostgresVersion.V18, sink)
                .run(
                        "insert into claims (consumer, event_id) values ('business', '" + sink + "|0|1')",
                        "update processed_offsets set next_offset = 2, updated_at = now() - interval '1 hour' where topic = '"
                                + sink + "'");
        flow.sendOrder(sink, "mistaken", UUID.randomUUID().toString());
    }

    /** Creates and deletes a connector, which causes rebalances. */
    void rebalance() {
        Map<String, String> config = new HashMap<>(connectors.get(name("quiet")));
        config.put("topics", name("restless"));
        rest.put("restless", config);
        rest.delete("restless");
    }

    /** Makes the database refuse the writes of a sink as if its disk were full, and sends an order to that sink. */
    void fillTheDisk() throws Exception {
        servers.database(PostgresVersion.V18, name("troubled")).run("""
                create function full_disk() returns trigger language plpgsql as
                $$ begin raise exception 'full' using errcode = '53100'; end $$;
                create trigger full_disk before insert on invoices execute function full_disk()""");
        flow.sendOrder(name("troubled"), "last", UUID.randomUUID().toString());
    }

    /** An event id with a time in the past. */
    private static String uuidv7(Duration ago) {
        long random = UUID.randomUUID().getMostSignificantBits() & 0xFFF;
        return new UUID(
                        (System.currentTimeMillis() - ago.toMillis()) << 16 | 0x7000 | random,
                        UUID.randomUUID().getLeastSignificantBits())
                .toString();
    }
}
