package io.effectivelyonce.endtoend.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.endtoend.support.EveryPlugin;
import io.effectivelyonce.endtoend.support.EveryPlugin.Deployment;
import io.effectivelyonce.endtoend.support.RawTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The samples of the HTTP sink in {@link UpgradeIT}, with a service that gives no response until the upgrade ends. */
final class UpgradedRequests implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PAYMENT = """
            {"orderId": "o-1", "to": "zoë & tom", "customer": "cus_1", "paymentMethod": "pm_1", "amountCents": 4200,
             "lines": [{"sku": "<b>", "quantity": 2, "priceCents": 2100}], "rate": 0.10}""";

    private record Request(String path, String key, String webhookId, String body) {}

    private final Pipeline pipeline;
    private final EveryPlugin plugins;
    private final String topic;
    private final HttpServer service;
    private final List<Deployment> sinks;
    private final Set<Request> unanswered = ConcurrentHashMap.newKeySet();
    private final Set<Request> answered = ConcurrentHashMap.newKeySet();
    private volatile boolean responds;

    UpgradedRequests(Pipeline pipeline, EveryPlugin plugins, String name) throws IOException {
        this.pipeline = pipeline;
        this.plugins = plugins;
        this.topic = name + "-requests";
        this.service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", this::handle);
        service.start();
        // Without a table no body is stored, so today's version has to build the same one.
        Deployment keysOnly = sink("keys", "sink-emails");
        keysOnly.config().keySet().removeIf(option -> option.startsWith("delivery."));
        this.sinks = List.of(
                sink("emails", "sink-emails"),
                sink("stripe", "receivers/stripe"),
                sink("webhook", "receivers/webhook"),
                keysOnly);
    }

    private Deployment sink(String label, String sample) {
        String name = topic + "-" + label;
        Map<String, String> config = pipeline.checkout().config(sample);
        config.putAll(plugins.sinkConnection("delivery.connection."));
        config.remove("delivery.table.create");
        config.put("topics", topic);
        config.put("http.api.url", "http://127.0.0.1:" + service.getAddress().getPort() + "/" + label);
        config.put("delivery.consumer", name);
        config.put("errors.deadletterqueue.topic.name", "dead-letters." + name);
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        config.put("retry.backoff.max.ms", "1000");
        config.putIfAbsent("key.window.ms", "300000"); // this service remembers the ids of webhooks
        config.remove("behavior.on.unknown");
        config.replace("when.in", "OrderPaid");
        config.replace("bearer.token", "token");
        config.replace("webhook.secrets", "whsec_" + "A".repeat(32));
        return new Deployment("idempotent-http-sink", name, config);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = new Request(
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    exchange.getRequestHeaders().getFirst("webhook-id"),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (responds) {
                answered.add(request);
                exchange.sendResponseHeaders(200, -1);
            } else {
                unanswered.add(request);
            }
        }
    }

    List<Deployment> sinks() {
        return sinks;
    }

    /** Creates the topic, and publishes one event. */
    void publish() {
        pipeline.stack().kafka().createTopic(topic, 1);
        ProducerRecord<String, String> event = new ProducerRecord<>(topic, "o-1", PAYMENT);
        event.headers()
                .add("id", UUID.randomUUID().toString().getBytes(UTF_8))
                .add("eventType", "OrderPaid".getBytes(UTF_8))
                .add("version", "7".getBytes(UTF_8));
        try (Publisher publisher = new Publisher(pipeline.stack().kafka().bootstrapServers())) {
            publisher.publish(List.of(event));
        }
    }

    void awaitDoubtOfEachSink() {
        await().atMost(LIMIT).until(() -> unanswered.size() == sinks.size());
    }

    /** Lets the service respond, and checks that it gets exactly the requests that the release has sent. */
    void assertSameRequests() throws SQLException {
        responds = true;
        RawTopic events = new RawTopic(pipeline.stack().kafka().bootstrapServers(), topic);
        sinks.forEach(sink -> events.awaitReadBy(sink.name()));

        assertThat(answered).hasSameSizeAs(sinks).containsExactlyInAnyOrderElementsOf(unanswered);
        assertThat(answered).allMatch(request -> request.key() != null || request.webhookId() != null, "has a key");
        assertThat(plugins.database()
                        .rows("select status from deliveries where consumer like '" + topic + "%' and attempt > 0"))
                .containsExactly("sent", "sent", "sent");
    }

    @Override
    public void close() {
        service.stop(0);
    }
}
