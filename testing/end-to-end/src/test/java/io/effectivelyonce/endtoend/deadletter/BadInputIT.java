package io.effectivelyonce.endtoend.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.audit.Fact;
import io.effectivelyonce.endtoend.audit.FieldFacts;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.EventHeaders;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what happens to invalid records, and to the other records of the same batch. */
@ExtendWith(SharedPipeline.class)
class BadInputIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String REASON = "__connect.errors.exception.message";
    private static final String LARGE = "4194304";

    private final Checkout checkout = Checkout.find();
    private final String name = "bad-input-" + UUID.randomUUID();
    private final Pipeline pipeline;
    private final Map<String, String> config = new HashMap<>();
    private KafkaProducer<String, String> producer;
    private TopicWatch watch;

    BadInputIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @BeforeEach
    void createTopic() {
        String kafka = pipeline.stack().kafka().bootstrapServers();
        pipeline.stack().kafka().createTopic(name, 1, Map.of("max.message.bytes", LARGE));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka, "max.request.size", LARGE),
                new StringSerializer(),
                new StringSerializer());
        watch = new TopicWatch(kafka);
    }

    @AfterEach
    void deleteConnector() {
        producer.close();
        watch.close();
        pipeline.rest().delete(name);
    }

    @Test
    void anEventWithoutAnIdIsDeadLetteredAndTheOthersAreApplied() throws Exception {
        register(Connector.SINK_BUSINESS);

        send(paid("before"), "OrderPaid", UUID.randomUUID().toString());
        send(paid("nameless"), "OrderPaid", null);
        send(paid("after"), "OrderPaid", UUID.randomUUID().toString());

        assertThat(onlyDeadLetter().value()).contains("nameless");
        assertThat(reason(onlyDeadLetter())).contains("header.id");
        awaitInvoices("before", "after");
        assertThat(invoiced()).doesNotContain(order("nameless"));
    }

    @Test
    void aPayloadThatIsNotJsonIsDeadLetteredAndTheOthersAreApplied() throws Exception {
        register(Connector.SINK_BUSINESS);

        send(paid("before"), "OrderPaid", UUID.randomUUID().toString());
        send("{\"orderId\": ", "OrderPaid", UUID.randomUUID().toString());
        send(paid("after"), "OrderPaid", UUID.randomUUID().toString());

        assertThat(onlyDeadLetter().value()).isEqualTo("{\"orderId\": ");
        assertThat(reason(onlyDeadLetter())).isNotBlank();
        awaitInvoices("before", "after");
    }

    @Test
    void aDocumentWithoutAVersionIsDeadLetteredAndTheOthersAreIndexed() throws Exception {
        config.put("index.name.format", "products");
        register(Connector.SINK_PRODUCTS);
        String before = name + "-before";
        String after = name + "-after";

        sendProduct(before, "1");
        sendProduct(name + "-unversioned", null);
        sendProduct(after, "1");

        assertThat(onlyDeadLetter().key()).isEqualTo(name + "-unversioned");
        assertThat(reason(onlyDeadLetter())).contains("header.version");
        awaitIndexed(before, after);
        assertThat(indexed()).doesNotContain(name + "-unversioned");
    }

    /** Topics usually mark deletions with tombstones. */
    @Test
    void aTombstoneDeletesTheDocumentInTheShippedConfiguration() throws Exception {
        config.put("index.name.format", "products");
        register(Connector.SINK_PRODUCTS);
        String gone = name + "-gone";
        sendProduct(gone, "1");
        awaitIndexed(gone);

        ProducerRecord<String, String> tombstone = new ProducerRecord<>(name, 0, gone, null);
        add(tombstone.headers(), "version", "2");
        producer.send(tombstone).get();

        await().atMost(LIMIT).untilAsserted(() -> assertThat(indexed()).doesNotContain(gone));
    }

    @Test
    void stopsAtBadRecordAndNamesReason() throws Exception {
        config.put("errors.tolerance", "none");
        config.put("errors.deadletterqueue.topic.name", "");
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        register(Connector.SINK_BUSINESS);

        send(paid("before"), "OrderPaid", UUID.randomUUID().toString());
        // A task that stops waits only briefly for earlier records, which DeadLetterReporterTest covers.
        awaitInvoices("before");
        send(paid("nameless"), "OrderPaid", null);
        send(paid("after"), "OrderPaid", UUID.randomUUID().toString());

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(task().path("state").asText()).isEqualTo("FAILED"));
        assertThat(task().path("trace").asText()).contains("header.id", "topic " + name + ", partition 0, offset 1");
        assertThat(invoiced()).doesNotContain(order("nameless"), order("after"));
    }

    /** After the option in the message is raised, the record is in the dead letter queue. */
    @ParameterizedTest
    @EnumSource(
            value = Connector.class,
            names = {"SINK_BUSINESS", "SINK_PRODUCTS"})
    void stopsAtRecordTooLargeForQueue(Connector sink) throws Exception {
        config.put("index.name.format", "products");
        pipeline.stack().kafka().createTopic(deadLetters(), 1, Map.of("max.message.bytes", LARGE));
        register(sink);
        String large = "{\"text\": \"" + "x".repeat(1_600_000) + "\"}";
        send(
                large,
                "OrderPaid",
                null); // it lacks the event id for the JDBC sink and the version for the Elasticsearch sink

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(task().path("state").asText()).isEqualTo("FAILED"));
        assertThat(task().path("trace").asText())
                .contains("topic " + name + ", partition 0, offset 0", "producer.override.max.request.size");
        assertThat(watch.count(deadLetters())).isZero();

        config.put("producer.override.max.request.size", LARGE);
        register(sink);

        assertThat(onlyDeadLetter().value()).isEqualTo(large);
    }

    private void register(Connector connector) throws IOException {
        Map<String, String> whole = checkout.config(connector);
        whole.put("topics", name);
        whole.put("tasks.max", "1");
        whole.put("errors.deadletterqueue.topic.name", deadLetters());
        whole.put("errors.deadletterqueue.context.headers.enable", "true");
        whole.putAll(config);
        if (connector == Connector.SINK_BUSINESS) {
            whole.put("dedupe.consumer", name);
        }
        pipeline.rest().put(name, whole);
        pipeline.rest().awaitRunning(name, LIMIT);
    }

    private String deadLetters() {
        return "dead-letters." + name;
    }

    private String order(String order) {
        return name + "-" + order;
    }

    private String paid(String order) {
        return "{\"orderId\": \"%s\", \"customer\": \"ann\", \"totalCents\": 5, \"lines\": []}".formatted(order(order));
    }

    /** Each record has a key of its own, because the sample holds the key of a rejected record. */
    private void send(String value, String type, String eventId) throws ExecutionException, InterruptedException {
        ProducerRecord<String, String> record =
                new ProducerRecord<>(name, 0, UUID.randomUUID().toString(), value);
        add(record.headers(), "eventType", type);
        add(record.headers(), "id", eventId);
        producer.send(record).get();
    }

    private void sendProduct(String sku, String version) throws ExecutionException, InterruptedException {
        ProducerRecord<String, String> record =
                new ProducerRecord<>(name, 0, sku, "{\"name\": \"Lamp\", \"priceCents\": 5}");
        add(record.headers(), "version", version);
        producer.send(record).get();
    }

    private static void add(Headers headers, String name, String value) {
        if (value != null) {
            headers.add(name, value.getBytes(StandardCharsets.UTF_8));
        }
    }

    private ConsumerRecord<String, String> onlyDeadLetter() {
        await().atMost(LIMIT).until(() -> watch.count(deadLetters()) > 0);
        List<ConsumerRecord<String, String>> found = watch.records(deadLetters());
        // a record that is delivered twice may be rejected twice
        assertThat(found)
                .extracting(ConsumerRecord::value)
                .containsOnly(found.get(0).value());
        return found.get(0);
    }

    private static String reason(ConsumerRecord<String, String> deadLetter) {
        return EventHeaders.text(deadLetter, REASON);
    }

    private JsonNode task() {
        return pipeline.rest().status(name).path("tasks").path(0);
    }

    private void awaitInvoices(String... orders) {
        List<String> ids = new ArrayList<>();
        for (String each : orders) {
            ids.add(order(each));
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThat(invoiced()).containsAll(ids));
    }

    private List<String> invoiced() throws SQLException {
        return pipeline.business().rows("select order_id from invoices");
    }

    private void awaitIndexed(String... documents) {
        await().atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class) // the index is created with its first document
                .untilAsserted(() -> assertThat(indexed()).contains(documents));
    }

    private List<String> indexed() throws IOException {
        return FieldFacts.ofDocuments(pipeline.search(), "products").stream()
                .map(Fact::key)
                .toList();
    }
}
