package io.effectivelyonce.endtoend.rebalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.LineSink;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Kafka's cooperative assignor, with which a running task gives up only some of its partitions. */
@ExtendWith(SharedPipeline.class)
class CooperativeAssignorIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String NAME = "cooperative";
    private static final int PARTITIONS = 4;

    private final Pipeline pipeline;
    private int sent;

    CooperativeAssignorIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @AfterEach
    void deleteConnector() {
        pipeline.rest().delete(NAME);
    }

    @Test
    void whileTasksJoinAndStopEachEventIsAppliedOnce() throws Exception {
        pipeline.stack().kafka().createTopic(NAME, PARTITIONS);
        pipeline.business().run("create table " + NAME + " (event text)");
        Map<String, String> config = LineSink.config(pipeline, NAME, NAME, NAME);
        config.put("consumer.override.partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        config.put("consumer.override.heartbeat.interval.ms", "200");
        Map<String, Object> kafka =
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers());
        try (Admin admin = Admin.create(kafka);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            config.put("previous.name", NAME + ";" + NAME + "-second");
            pipeline.rest().put(NAME, config);
            sendUntilShared(producer, admin, 1);

            // A member that joins takes partitions from the task, which keeps the others and gets them all when it
            // leaves.
            config.put("name", NAME + "-second");
            config.put("dedupe.consumer", NAME);
            config.put("consumer.override.group.id", "connect-" + NAME);
            pipeline.rest().put(NAME + "-second", config);
            sendUntilShared(producer, admin, 2);
            pipeline.rest().delete(NAME + "-second");
            sendUntilShared(producer, admin, 1);
        }

        await().atMost(LIMIT).until(() -> rows().size() >= sent);
        new RawTopic(pipeline.stack().kafka().bootstrapServers(), NAME).awaitReadBy(NAME);
        assertThat(rows()).hasSize(sent).doesNotHaveDuplicates();
        assertThat(pipeline.rest().status(NAME).findValuesAsText("state")).containsOnly("RUNNING");
    }

    /** Sends events until this many members share the partitions evenly, and waits for their rows. */
    private void sendUntilShared(KafkaProducer<String, String> producer, Admin admin, int members) throws Exception {
        await().atMost(LIMIT).pollInSameThread().ignoreExceptions().until(() -> {
            send(producer);
            String id = "connect-" + NAME;
            ConsumerGroupDescription group =
                    admin.describeConsumerGroups(List.of(id)).all().get().get(id);
            return group.partitionAssignor().equals("cooperative-sticky")
                    && group.members().size() == members
                    && group.members().stream()
                            .allMatch(member ->
                                    member.assignment().topicPartitions().size() == PARTITIONS / members);
        });
        send(producer);
        await().atMost(LIMIT).until(() -> rows().size() >= sent);
    }

    private void send(KafkaProducer<String, String> producer) throws Exception {
        for (int i = 0; i < 2 * PARTITIONS; i++) {
            sent++;
            ProducerRecord<String, String> record = new ProducerRecord<>(NAME, sent % PARTITIONS, "key", "e" + sent);
            record.headers().add("id", new UUID(sent, 0).toString().getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
        }
    }

    private List<String> rows() throws Exception {
        return pipeline.business().rows("select event from " + NAME);
    }
}
