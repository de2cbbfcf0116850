package io.effectivelyonce.endtoend.rebalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.LineSink;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.endtoend.support.SpareCluster;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Shows why the production checklist advises against {@code group.protocol=consumer} for now. If this test fails with a
 * new version of Kafka, the page can change.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SpareCluster")
@Tag("slow")
class NewProtocolIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int PARTITIONS = 2;

    private final Pipeline pipeline;
    private final ConnectWorker worker;
    private final String name = "new-protocol-" + UUID.randomUUID();
    private final String table = name.replace('-', '_');
    private KafkaProducer<String, String> producer;
    private int sent;

    NewProtocolIT(Pipeline pipeline, SpareCluster cluster) {
        this.pipeline = pipeline;
        this.worker = cluster.members().get(0).worker();
    }

    @BeforeEach
    void startWorker() throws SQLException {
        pipeline.stack().kafka().createTopic(name, PARTITIONS);
        pipeline.business().run("create table " + table + " (event text)");
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        worker.start();
    }

    @AfterEach
    void cleanUp() {
        producer.close();
        worker.rest().delete(name);
        worker.stop();
    }

    @Test
    void recoversFromLostPartitionAfterRestart() throws Exception {
        ConnectRest rest = worker.rest();
        rest.put(name, sink());
        rest.awaitRunning(name, LIMIT);
        // Connect fails when it changes the read-only map that is the result of an asynchronous commit. It begins a
        // second commit only when it has the first one's result.
        for (int commit = 0; commit < 2; commit++) {
            send(10);
            new RawTopic(pipeline.stack().kafka().bootstrapServers(), name).awaitReadBy(name);
        }

        removeTaskFromGroup();
        await().atMost(LIMIT).until(() -> task(rest).path("state").asText().equals("FAILED"));
        assertThat(task(rest).path("trace").asText())
                .contains("UnsupportedOperationException", "org.apache.kafka.connect.runtime.WorkerSinkTask");

        send(20);
        rest.restartFailed(name);
        await().atMost(LIMIT).until(() -> rows().size() >= sent);
        assertThat(rows()).hasSize(sent).doesNotHaveDuplicates();
    }

    /**
     * An ordinary rebalance fails the task only if it has nothing new to commit, which depends on timing. A removed
     * member commits nothing.
     */
    private void removeTaskFromGroup() throws Exception {
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers()))) {
            RemoveMembersFromConsumerGroupOptions member =
                    new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove(name)));
            admin.removeMembersFromConsumerGroup("connect-" + name, member)
                    .all()
                    .get();
        }
    }

    private JsonNode task(ConnectRest rest) {
        return rest.status(name).path("tasks").path(0);
    }

    private void send(int events) throws Exception {
        for (int i = 0; i < events; i++) {
            sent++;
            ProducerRecord<String, String> record = new ProducerRecord<>(name, sent % PARTITIONS, "key", "e" + sent);
            record.headers()
                    .add("id", new UUID(sent, name.hashCode()).toString().getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
        }
    }

    private List<String> rows() throws SQLException {
        return pipeline.business().rows("select event from " + table);
    }

    private Map<String, String> sink() {
        Map<String, String> config = LineSink.config(pipeline, name, name, table);
        config.put("consumer.override.group.protocol", "consumer");
        config.put("consumer.override.group.instance.id", name);
        return config;
    }
}
