package io.effectivelyonce.compatibility;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends events like those of the worked example with a plain producer, and runs its connectors on separate topics. */
public final class EventFlow implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(3);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path configs = Path.of(System.getProperty("project.root"), "connect-configs");
    private final Servers servers;
    private final KafkaProducer<String, String> producer;

    public EventFlow(Servers servers) {
        this.servers = servers;
        this.producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
    }

    /** A connector's configuration in connect-configs. The caller may change it. */
    public Map<String, String> config(String connector) throws IOException {
        JsonNode document = json.readTree(configs.resolve(connector + ".json").toFile());
        return json.convertValue(document.path("config"), new TypeReference<LinkedHashMap<String, String>>() {});
    }

    /** The SQL of a database in connect-configs. */
    public String sql(String database) throws IOException {
        return Files.readString(configs.resolve("sql").resolve(database + ".sql"));
    }

    /** Creates the shop's tables in the database, and returns the sample of the polling source for its outbox. */
    public Map<String, String> pollingSource(PostgresVersion line, Database shop, String topic)
            throws IOException, SQLException {
        shop.run(sql("shop"), Files.readString(configs.resolve("polling/outbox.sql")));
        Map<String, String> config = config("polling/source-outbox");
        config.put("connection.url", shop.jdbcUrl());
        config.put("connection.user", servers.postgres(line).user());
        config.put("connection.password", servers.postgres(line).password());
        config.put("transforms.outbox.route.topic.replacement", topic);
        return config;
    }

    void run(ConnectRest rest, String name, Map<String, String> config) {
        rest.put(name, config);
        rest.awaitRunning(name, START);
    }

    public void sendOrder(String topic, String order, String eventId) throws ExecutionException, InterruptedException {
        sendingOrder(topic, order, eventId).get();
    }

    /**
     * Sends an order for each event id, and repeats all of them. It doesn't wait in between, so that the orders arrive
     * within the window of an alert.
     */
    public void sendOrders(String topic, List<String> eventIds, int times)
            throws ExecutionException, InterruptedException {
        List<Future<?>> sent = new ArrayList<>();
        for (int delivery = 0; delivery < times; delivery++) {
            eventIds.forEach(id -> sent.add(sendingOrder(topic, "order-" + id, id)));
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    private Future<?> sendingOrder(String topic, String order, String eventId) {
        String value = """
                {"orderId": "%s", "customer": "ann", "totalCents": 500, "lines": [{"sku": "%s-sku", "quantity": 2}]}""".formatted(order, order);
        return sending(topic, order, value, Map.of("id", eventId, "eventType", "OrderPaid", "version", "1"));
    }

    public void sendProduct(String topic, String sku, long version) throws ExecutionException, InterruptedException {
        String value = """
                {"name": "Lamp", "priceCents": %d}""".formatted(version);
        send(topic, sku, value, Map.of("eventType", "ProductChanged", "version", Long.toString(version)));
    }

    /** The configuration of the e-mail sink without its delivery table, for a provider at this address. */
    public Map<String, String> emails(String url) throws IOException {
        Map<String, String> config = config("sink-emails");
        config.keySet().removeIf(option -> option.startsWith("delivery."));
        config.put("http.api.url", url);
        config.put("bearer.token", "of-a-test");
        return config;
    }

    public void sendMail(String topic, String order, String eventId) throws ExecutionException, InterruptedException {
        String value = """
                {"to": "ann", "orderId": "%s", "amountCents": 500}""".formatted(order);
        send(topic, order, value, Map.of("id", eventId, "eventType", "SendInvoice"));
    }

    /** Sends a record with these string headers. */
    public void send(String topic, String key, String value, Map<String, String> headers)
            throws ExecutionException, InterruptedException {
        sending(topic, key, value, headers).get();
    }

    private Future<?> sending(String topic, String key, String value, Map<String, String> headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, 0, key, value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
        return producer.send(record);
    }

    /** A document with its version; empty if it doesn't exist. */
    JsonNode document(String index, String id) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(servers.elasticsearch() + "/" + index + "/_doc/" + id))
                .timeout(START)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 200 ? json.readTree(response.body()) : json.createObjectNode();
    }

    @Override
    public void close() {
        producer.close();
    }
}
