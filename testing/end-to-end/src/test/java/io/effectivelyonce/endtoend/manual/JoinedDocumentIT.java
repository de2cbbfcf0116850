package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the samples of connect-configs/joined, which the commands of docs/recipes/joined-document.md set up. */
@ExtendWith(SharedPipeline.class)
class JoinedDocumentIT {
    private static final String PAGE = "recipes/joined-document.md";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> TOPICS = List.of("products", "prices", "stock");
    private static final List<String> CONNECTORS = List.of("catalog-join", "catalog-outbox", "catalog-index");
    private static final int PRODUCTS = 40;
    private static final int VERSIONS = 4;

    private static Pipeline pipeline;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void pasteTheSetup(Pipeline shared) throws Exception {
        CommandLineTools.require("psql", "curl");
        pipeline = shared;
        CommandLineTools.paste(
                PageConfig.blocks(PAGE, "sh").get(0), pipeline, Checkout.find().root());
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
    }

    @AfterAll
    static void deleteConnectors() {
        if (producer != null) {
            producer.close();
            CONNECTORS.forEach(pipeline.rest()::delete);
        }
    }

    /** Each event goes to a random partition, so both tasks change the same rows. */
    @Test
    void keepsNewestPartOfEachTopic() throws Exception {
        Random random = new Random(Long.getLong("seed", 22));
        List<ProducerRecord<String, String>> events = new ArrayList<>();
        for (int product = 0; product < PRODUCTS; product++) {
            for (int version = 0; version < VERSIONS; version++) {
                // The same id on several topics names several events.
                UUID id = new UUID(product, version);
                for (String topic : TOPICS) {
                    String value = "{\"name\": \"v%d\", \"cents\": %d, \"quantity\": %d}"
                            .formatted(version, 100 + version, 200 + version);
                    events.add(event(topic, random.nextInt(2), "sku-" + product, value, id, version));
                    events.add(event(topic, random.nextInt(2), "sku-" + product, value, id, version));
                }
            }
        }
        Collections.shuffle(events, random);
        pipeline.rest().awaitRunning("catalog-join", LIMIT);
        assertThat(pipeline.rest().status("catalog-join").path("tasks")).hasSize(2);

        // In small portions, so that the events don't all meet in one batch.
        for (int from = 0; from < events.size(); from += 20) {
            send(events.subList(from, from + 20));
        }
        awaitDelivery();
        assertNewestDocuments();

        for (String sink : List.of("catalog-join", "catalog-index")) {
            pipeline.rest().stop(sink);
            pipeline.rest().resetOffsets(sink);
            pipeline.rest().resume(sink);
        }
        awaitDelivery();
        assertNewestDocuments();
    }

    @Test
    void aLateEventBringsBackNeitherADeletedPartNorADeletedProduct() throws Exception {
        send(List.of(
                event("products", "desk", "{\"name\": \"Desk\"}", 1),
                event("prices", "desk", null, 2),
                event("prices", "desk", "{\"cents\": 9900}", 1),
                event("stock", "desk", "{\"quantity\": 3}", 1)));
        awaitDelivery();
        assertThat(document("desk").path("_source")).hasToString("{\"name\":\"Desk\",\"cents\":null,\"stock\":3}");

        send(List.of(
                event("products", "desk", null, 3),
                event("products", "desk", "{\"name\": \"Old desk\"}", 2),
                event("stock", "desk", "{\"quantity\": 4}", 2)));
        awaitDelivery();
        assertThat(document("desk").path("found").asBoolean(true)).isFalse();

        send(List.of(event("products", "desk", "{\"name\": \"New desk\"}", 4)));
        awaitDelivery();
        assertThat(document("desk").path("_source")).hasToString("{\"name\":\"New desk\",\"cents\":null,\"stock\":4}");
    }

    private static void assertNewestDocuments() throws IOException {
        for (int product = 0; product < PRODUCTS; product++) {
            JsonNode document = document("sku-" + product);
            assertThat(document.path("_source")).hasToString("{\"name\":\"v3\",\"cents\":103,\"stock\":203}");
            assertThat(document.path("_version").asInt()).isEqualTo(TOPICS.size() * VERSIONS);
        }
        assertThat(topic("dead-letters.catalog").records()).isEmpty();
    }

    private static JsonNode document(String sku) throws IOException {
        return pipeline.search()
                .request("POST", "/catalog/_mget", "{\"ids\": [\"" + sku + "\"]}")
                .at("/docs/0");
    }

    private static void awaitDelivery() {
        TOPICS.forEach(name -> topic(name).awaitReadBy("catalog-join"));
        await().atMost(LIMIT)
                .until(() -> pipeline.business()
                        .rows("select 1 from catalog_outbox where published_at is null")
                        .isEmpty());
        topic("catalog").awaitReadBy("catalog-index");
    }

    private static ProducerRecord<String, String> event(String topic, String sku, String value, int version) {
        return event(topic, null, sku, value, UUID.randomUUID(), version);
    }

    private static ProducerRecord<String, String> event(
            String topic, Integer partition, String sku, String value, UUID id, int version) {
        ProducerRecord<String, String> event = new ProducerRecord<>(topic, partition, sku, value);
        event.headers()
                .add("id", id.toString().getBytes(StandardCharsets.UTF_8))
                .add("version", Integer.toString(version).getBytes(StandardCharsets.UTF_8));
        return event;
    }

    private static void send(List<ProducerRecord<String, String>> events) {
        assertThat(events.stream().map(producer::send).toList())
                .allSatisfy(sent -> assertThat(sent).succeedsWithin(LIMIT));
    }

    private static RawTopic topic(String name) {
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), name);
    }
}
