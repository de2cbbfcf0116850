package io.effectivelyonce.benchmarks.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Gives backlogs and large rows to a real worker with a small heap. Each case fails if the worker ends. */
final class SmallWorker {
    private static final int HEAP_MEGABYTES = 256;
    private static final String PAUSE_LOGGER = "Backpressure";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";
    private static final int PARTITIONS = 100;
    private static final int RECORDS = 600;
    private static final String TEXT = "x".repeat(2_000);
    private static final String OUTBOX =
            "CREATE TABLE outbox (id varchar(36) PRIMARY KEY, aggregatetype text, aggregateid text,"
                    + " type text, payload %s, seq bigint NOT NULL, published_at timestamp(6) NULL)";

    private final LocalStack stack;
    private final ConnectRest rest;

    private SmallWorker(LocalStack stack) {
        this.stack = stack;
        this.rest = stack.connect().rest();
    }

    static void configure(WorkerSettings worker) {
        worker.jvm(
                "-Xms" + HEAP_MEGABYTES + "m",
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dorg.slf4j.simpleLogger.log.io.effectivelyonce.sink." + PAUSE_LOGGER + "=debug");
    }

    static Map<String, Callable<String>> all(Supplier<LocalStack> stack) {
        Map<String, Callable<String>> all = new LinkedHashMap<>();
        all.put("worker: 100 failing keys", () -> new SmallWorker(stack.get()).failKeys());
        all.put("worker: 60,000 rows without parent", () -> new SmallWorker(stack.get()).awaitParent());
        all.put(
                "worker: large outbox on postgres",
                () -> new SmallWorker(stack.get()).publish(stack.get().postgres(), "text"));
        all.put(
                "worker: large outbox on mysql",
                () -> new SmallWorker(stack.get()).publish(stack.get().mysql(), "longtext"));
        return all;
    }

    /** Each partition has one key, which fails until the records of a further topic have been sent. */
    private String failKeys() throws Exception {
        AtomicBoolean fails = new AtomicBoolean(true);
        Queue<String> accepted = new ConcurrentLinkedQueue<>();
        HttpServer service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        service.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                boolean isGood =
                        !fails.get() || exchange.getRequestURI().getPath().equals("/good");
                if (isGood) {
                    accepted.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                }
                exchange.sendResponseHeaders(isGood ? 204 : 409, -1);
            }
        });
        service.start();
        try {
            stack.kafka().createTopic("failing", PARTITIONS);
            stack.kafka().createTopic("good", 1);
            produce("failing", PARTITIONS, RECORDS, (partition, id) -> "key-" + partition);
            Map<String, String> sink = sink("http.IdempotentHttpSinkConnector", "failing,good");
            sink.put("http.api.url", "http://127.0.0.1:" + service.getAddress().getPort() + "/${topic}");
            sink.put("idempotency.key.header", "Idempotency-Key");
            sink.put("key.window.ms", "86400000");
            sink.put("behavior.on.too.old", "apply");
            sink.put("response.rules", "delay:409");
            sink.put("retry.backoff.max.ms", "1000");
            String held = holdBacklog("keys", sink, "failing");
            produce("good", 1, RECORDS, (partition, id) -> "good-" + id);
            await("keys", () -> accepted.size() >= RECORDS);
            fails.set(false);
            await("keys", () -> Set.copyOf(accepted).size() == (PARTITIONS + 1) * RECORDS);
            return held + ", sent the good records, and then all with " + accepted.size() + " requests";
        } finally {
            rest.delete("keys");
            service.stop(0);
        }
    }

    /** All rows refer to a parent whose record is produced once the task holds as many as it takes. */
    private String awaitParent() throws Exception {
        Database shop = stack.postgres().database("family");
        shop.run(
                "CREATE TABLE parents (id bigint PRIMARY KEY, version bigint, parent bigint, text text)",
                "CREATE TABLE children (id bigint PRIMARY KEY, version bigint, parent bigint REFERENCES parents, text text)");
        stack.kafka().createTopic("children", PARTITIONS);
        stack.kafka().createTopic("parents", 1);
        produce("children", PARTITIONS, RECORDS, (partition, id) -> "key-" + id);
        Map<String, String> sink = sink("jdbc.DedupeJdbcSinkConnector", "children,parents");
        sink.putAll(login(stack.postgres(), shop));
        sink.put("dedupe.mode", "none");
        sink.put("insert.mode", "upsert");
        sink.put("pk.mode", "record_value");
        sink.put("pk.fields", "id");
        sink.put("behavior.on.unmatched", "reject");
        sink.put("version.from", "value.version");
        sink.put("version.column", "version");
        sink.put("foreign.key.wait.ms", "600000");
        try {
            String held = holdBacklog("rows", sink, "children");
            produce("parents", 1, 1, (partition, id) -> "parent");
            await("rows", () -> count(shop, "children") == PARTITIONS * RECORDS);
            return held + ", and wrote all after their parent";
        } finally {
            rest.delete("rows");
        }
    }

    /** Publishes more large rows than the heap holds, and then meets a row that is larger than the heap. */
    private String publish(DatabaseServer server, String textType) throws Exception {
        Database shop = server.database("shop");
        shop.run(OUTBOX.formatted(textType), "CREATE INDEX unpublished ON outbox (published_at, seq)");
        for (int row = 0; row < 350; row++) {
            shop.run(insert(row, 900_000));
        }
        Map<String, String> source = login(server, shop);
        source.put("connector.class", "io.effectivelyonce.source.PollingOutboxSourceConnector");
        source.put("table.name", "outbox");
        source.put("order.column", "seq");
        source.put("transforms", "outbox");
        source.put("transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter");
        source.put("key.converter", STRINGS);
        source.put("value.converter", STRINGS);
        String name = "outbox-" + textType;
        source.put("transforms.outbox.route.topic.replacement", name);
        stack.kafka().createTopic(name, 1);
        rest.put(name, source);
        try {
            await(name, () -> count(shop, "outbox WHERE published_at IS NULL") == 0);
            shop.run(insert(350, 300_000_000));
            await(
                    "",
                    () -> rest.status(name).findValuesAsText("trace").toString().contains("batch.max.bytes"));
            return "published 350 rows of 900 kB, and stopped at one of 300 MB";
        } finally {
            rest.delete(name);
        }
    }

    private static String insert(int row, int bytes) {
        return "INSERT INTO outbox VALUES ('%1$d', 'order', '%1$d', 'Paid', repeat('x', %2$d), %1$d, NULL)"
                .formatted(row, bytes);
    }

    /** Starts a sink, and waits until it holds its share of the heap and has paused all partitions of the topic. */
    private String holdBacklog(String name, Map<String, String> sink, String topic) throws Exception {
        rest.put(name, sink);
        rest.awaitRunning(name, LIMIT);
        await(name, () -> pendingBytes(name) >= (HEAP_MEGABYTES << 20) / 8 && pausedPartitions(topic) == PARTITIONS);
        return "held " + (pendingBytes(name) >> 20) + " MB in a live heap of "
                + (stack.connect().metrics().liveHeap() >> 20) + " MB";
    }

    /** No metric counts the paused partitions, but the task logs each change. */
    private long pausedPartitions(String topic) throws IOException {
        Pattern partition = Pattern.compile(topic + "-\\d+");
        Map<String, Boolean> isPaused = new HashMap<>();
        try (Stream<String> log = Files.lines(stack.connect().log())) {
            log.filter(line -> line.contains(PAUSE_LOGGER))
                    .forEach(line -> partition
                            .matcher(line)
                            .results()
                            .forEach(found -> isPaused.put(found.group(), line.contains("Pausing"))));
        }
        return Collections.frequency(isPaused.values(), true);
    }

    private long pendingBytes(String name) throws IOException {
        return stack.connect().metrics().sum("kafka.connect:type=plugins,connector=" + name + ",*", "pending-bytes");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The cases count the records at their targets.
    private void produce(String topic, int partitions, int records, BiFunction<Integer, Integer, String> keys) {
        Map<String, Object> options =
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers(), "batch.size", 200_000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(options, new StringSerializer(), new StringSerializer())) {
            for (int id = 0; id < partitions * records; id++) {
                String value = "{\"id\":" + id + ",\"version\":1,\"parent\":0,\"text\":\"" + TEXT + "\"}";
                ProducerRecord<String, String> record =
                        new ProducerRecord<>(topic, id / records, keys.apply(id / records, id), value);
                record.headers().add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
                producer.send(record);
            }
        }
    }

    private static Map<String, String> sink(String connector, String topics) {
        Map<String, String> config = new HashMap<>();
        config.put("connector.class", "io.effectivelyonce." + connector);
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("topics", topics);
        config.put("key.converter", STRINGS);
        config.put("header.converter", STRINGS);
        config.put("value.converter", "io.effectivelyonce.sink.json.ExactJsonConverter");
        return config;
    }

    private static Map<String, String> login(DatabaseServer server, Database database) {
        return new HashMap<>(Map.of(
                "connection.url",
                database.jdbcUrl(),
                "connection.user",
                server.user(),
                "connection.password",
                server.password()));
    }

    private static int count(Database database, String rows) throws SQLException {
        return Integer.parseInt(database.rows("SELECT count(*) FROM " + rows).get(0));
    }

    /** @param connector the connector that must not fail meanwhile; empty for none */
    private void await(String connector, Callable<Boolean> isReached) throws Exception {
        Instant end = Instant.now().plus(LIMIT);
        while (!isReached.call()) {
            JsonNode trace = connector.isEmpty() ? null : rest.status(connector).findValue("trace");
            if (trace != null || Instant.now().isAfter(end)) {
                throw new IllegalStateException("Waited in vain, with the failure " + trace + "; see " + stack.logs());
            }
            Thread.sleep(500);
        }
    }
}
