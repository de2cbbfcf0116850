package io.effectivelyonce.benchmarks.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.localstack.LocalStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The two sources and three sinks of connect-configs on real servers, and the unpacked command that asks about them.
 */
final class SamplePipeline implements AutoCloseable {
    static final String TRACED_KEY = "order-17";
    static final String TRACED_ID = new UUID(17, 1).toString();
    private static final Pattern FULL_COLLECTION = Pattern.compile("Pause Full.*->(\\d+)M");
    private static final String ORDERS = "outbox.event.order";
    private static final int PARTITIONS = 4;
    private static final Duration START = Duration.ofMinutes(2);
    private static final List<String> CONNECTORS =
            List.of("source-outbox", "source-email-outbox", "sink-business", "sink-products", "sink-emails");
    private static final String PAID =
            "{\"eventId\":\"%s\",\"orderId\":\"%s\",\"customer\":\"ada\",\"totalCents\":1250,"
                    + "\"lines\":[{\"sku\":\"tea\",\"quantity\":2,\"priceCents\":625}]}";

    record Answer(int exitCode, String text, OptionalDouble liveMegabytes) {}

    private final Path root;
    private final Path folder;
    private final HttpServer mail = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, String> mailApi =
            Map.of("MAIL_API_URL", "http://127.0.0.1:" + mail.getAddress().getPort(), "MAIL_API_KEY", "unchecked");
    private final LocalStack stack;
    private int applied;
    private int copied;

    SamplePipeline(Path root, Path folder) throws IOException {
        this.root = root;
        this.folder = folder;
        mail.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        mail.start();
        this.stack = LocalStack.in(folder)
                .postgres()
                .kafka()
                .elasticsearch()
                .connect(worker -> {
                    mailApi.forEach(worker::env);
                    worker.properties(sample("worker.properties"))
                            .properties(sample("worker-transactions.properties"))
                            .debeziumPostgres()
                            .plugin(BundleArchive.in(root));
                })
                .start();
    }

    /** Returns when an event has passed each connector. */
    void start() throws IOException, SQLException, InterruptedException {
        for (String database : List.of("shop", "business")) {
            stack.postgres().database(database).run(Files.readString(sample("sql/" + database + ".sql")));
        }
        stack.postgres()
                .database("shop")
                .run(event("order", PAID.formatted("", "first")), event("product", "{\"name\":\"tea\"}"));
        List.of(ORDERS, "outbox.event.product", "outbox.event.email")
                .forEach(topic -> stack.kafka().createTopic(topic, PARTITIONS));
        List.of("business", "products", "emails")
                .forEach(sink -> stack.kafka().createTopic("dead-letters." + sink, 1, Map.of("retention.ms", "-1")));
        for (String connector : CONNECTORS) {
            stack.connect().rest().put(Files.readString(sample(connector + ".json")));
        }
        CONNECTORS.forEach(connector -> stack.connect().rest().awaitRunning(connector, START));
        Instant end = Instant.now().plus(START);
        for (Answer status = ask("status");
                !status.text().matches("(?s)(.* idle ){3}.*") || status.text().contains("why:");
                status = ask("status")) {
            if (Instant.now().isAfter(end)) {
                throw new IllegalStateException("The pipeline has not become idle: " + status);
            }
        }
    }

    private static String event(String aggregate, String payload) {
        return "insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('" + aggregate
                + "', 'first', 'OrderPaid', 1, '" + payload + "')";
    }

    /**
     * Adds events with their claims and offsets. The sink is stopped, because it would take the processors for minutes.
     */
    void applyOrdersUpTo(int count) throws InterruptedException, ExecutionException, SQLException {
        stack.connect().rest().stop("sink-business");

        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", stack.kafka().bootstrapServers(), "batch.size", 1 << 17, "linger.ms", 100),
                new StringSerializer(),
                new StringSerializer())) {
            Future<?> last = CompletableFuture.completedFuture(null);
            for (int number = applied; number < count; number++) {
                String key = "order-" + number;
                String id = new UUID(number, 1).toString();
                ProducerRecord<String, String> record = new ProducerRecord<>(ORDERS, key, PAID.formatted(id, key));
                record.headers()
                        .add("id", id.getBytes(UTF_8))
                        .add("eventType", "OrderPaid".getBytes(UTF_8))
                        .add("version", "1".getBytes(UTF_8));
                last = producer.send(record);
            }
            last.get();
        }
        stack.postgres()
                .database("business")
                .run(
                        "insert into processed_events (consumer, event_id) select 'business', (lpad(to_hex(n), 16, '0') || lpad('1', 16, '0'))::uuid from generate_series(%d, %d) n"
                                .formatted(applied, count - 1),
                        "analyze processed_events");
        applied = count;
        commitTheEnd();
    }

    private void commitTheEnd() throws InterruptedException, ExecutionException {
        try (Admin admin = stack.kafka().admin()) {
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            for (int number = 0; number < PARTITIONS; number++) {
                TopicPartition partition = new TopicPartition(ORDERS, number);
                long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset();
                ends.put(partition, new OffsetAndMetadata(end));
            }
            admin.alterConsumerGroupOffsets("connect-sink-business", ends).all().get();
        }
    }

    /** The file of a sink for which a search by id has to convert each value. */
    String sinkWithIdsInValues() throws IOException {
        return Files.writeString(
                        folder.resolve("ids-in-values.json"),
                        Files.readString(sample("sink-business.json")).replace("header.id", "value.eventId"))
                .toString();
    }

    /** Fills the shop's orders and their copy alike. */
    void copyOrdersUpTo(int count) throws SQLException {
        String fill = "insert into orders select 'order-' || n, 'ada', 'paid', 1250, 1 from generate_series(%d, %d) n"
                .formatted(copied + 1, count);
        stack.postgres().database("shop").run(fill, "analyze orders");
        stack.postgres()
                .database("business")
                .run(
                        "create table if not exists orders (id text primary key, customer text, status text, total_cents bigint,"
                                + " version bigint, kafka_offset bigint)",
                        fill,
                        "analyze orders");
        copied = count;
    }

    /**
     * With the most that a full collection has left. The heap begins small and grows in small steps, so that there is
     * one whenever more is kept. That costs a little time.
     */
    Answer askAndWatchHeap(String... arguments) throws IOException, InterruptedException {
        Path log = Files.createTempFile(folder, "gc", ".log");
        Answer answer = run("-Xms28m -Xmn24m -XX:MinHeapFreeRatio=20 -Xlog:gc:file=" + log, arguments);
        return new Answer(
                answer.exitCode(),
                answer.text(),
                FULL_COLLECTION
                        .matcher(Files.readString(log))
                        .results()
                        .mapToDouble(each -> Double.parseDouble(each.group(1)))
                        .max());
    }

    Answer ask(String... arguments) throws IOException, InterruptedException {
        return run("", arguments);
    }

    /** Asks without the script's archive of classes. */
    Answer askWithoutArchive(String... arguments) throws IOException, InterruptedException {
        return run("-Xshare:auto", arguments);
    }

    private Answer run(String javaOptions, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, root.resolve("cli/target/unpacked/bin/effectively-once").toString());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(mailApi);
        builder.environment()
                .putAll(Map.of(
                        "JAVA_OPTS", "-Xmx256m " + javaOptions,
                        "EFFECTIVELY_ONCE_CACHE", folder.resolve("cache").toString(),
                        "EFFECTIVELY_ONCE_CONNECT", stack.connect().url(),
                        "EFFECTIVELY_ONCE_WORKER_CONFIG",
                                folder.resolve("connect-1/worker.properties").toString(),
                        "POSTGRES_HOST", stack.postgres().host(),
                        "POSTGRES_PORT", Integer.toString(stack.postgres().port()),
                        "POSTGRES_SSLMODE", "disable",
                        "POSTGRES_USER", stack.postgres().user(),
                        "POSTGRES_PASSWORD", stack.postgres().password(),
                        "ELASTICSEARCH_URL", stack.elasticsearch().url()));
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Answer(process.waitFor(), text, OptionalDouble.empty());
    }

    Path sample(String file) {
        return root.resolve("connect-configs").resolve(file);
    }

    @Override
    public void close() {
        stack.close();
        mail.stop(0);
    }
}
