package io.effectivelyonce.endtoend.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that a redriven dead letter counts as the original record, even if its event id is made of topic, partition and
 * offset, and the table is named after the topic.
 */
@ExtendWith(SharedPipeline.class)
class RedriveIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TOPIC = "redriven_payments";
    private static final String QUEUE = "dead-letters." + TOPIC;

    private final Pipeline pipeline;

    RedriveIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @AfterEach
    void deleteConnectors() {
        List.of(TOPIC, QUEUE).forEach(pipeline.rest()::delete);
    }

    @Test
    void redrivesRecordIntoItsOwnTable() throws Exception {
        String kafka = pipeline.stack().kafka().bootstrapServers();
        pipeline.stack().kafka().createTopic(TOPIC, 1);
        pipeline.business()
                .run("create table " + TOPIC
                        + " (payment text, cents bigint constraint repaired_later check (cents < 100))");
        try (TopicWatch watch = new TopicWatch(kafka);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", kafka), new StringSerializer(), new StringSerializer())) {
            for (int cents : List.of(50, 500, 60)) {
                producer.send(new ProducerRecord<>(
                                TOPIC, "key", "{\"payment\": \"p%d\", \"cents\": %d}".formatted(cents, cents)))
                        .get();
            }
            register(TOPIC, TOPIC, Map.of());
            // The sample holds the key, so the third payment waits in the queue behind the second.
            await().atMost(LIMIT).until(() -> watch.count(QUEUE) > 1);
            awaitPayments("p50");
            pipeline.business().run("alter table " + TOPIC + " drop constraint repaired_later");

            register(QUEUE, QUEUE, Map.of("redrive.dead.letters", "true"));
            awaitPayments("p50", "p500", "p60");

            pipeline.rest().stop(TOPIC);
            pipeline.rest().resetOffsets(TOPIC);
            pipeline.rest().resume(TOPIC);
            producer.send(new ProducerRecord<>(TOPIC, "key", "{\"payment\": \"last\", \"cents\": 1}"))
                    .get();
            awaitPayments("last", "p50", "p500", "p60");
        }
    }

    private void register(String name, String topic, Map<String, String> more) throws Exception {
        Map<String, String> config = new HashMap<>(Checkout.find().config(Connector.SINK_BUSINESS));
        config.keySet().removeIf(key -> key.startsWith("statements"));
        config.putAll(Map.of(
                "topics",
                topic,
                "tasks.max",
                "1",
                "dedupe.consumer",
                TOPIC,
                "dedupe.table.name",
                "claims_of_" + TOPIC,
                "dedupe.table.create",
                "true",
                "event.id.from",
                "topic,partition,offset",
                "event.id.type",
                "text",
                "insert.mode",
                "insert",
                "errors.deadletterqueue.context.headers.enable",
                "true",
                "errors.deadletterqueue.topic.name",
                topic.equals(QUEUE) ? QUEUE + ".again" : QUEUE));
        config.putAll(more);
        pipeline.rest().put(name, config);
        pipeline.rest().awaitRunning(name, LIMIT);
    }

    private void awaitPayments(String... expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(payments()).containsExactly(expected));
    }

    private List<String> payments() throws SQLException {
        return pipeline.business().rows("select payment from " + TOPIC + " order by payment");
    }
}
