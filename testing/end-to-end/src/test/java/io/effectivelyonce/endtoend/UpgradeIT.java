package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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

/** Follows docs/runbook/upgrade.md on two workers. The jars are replaced one worker at a time, while events arrive. */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SpareCluster")
@Tag("slow")
class UpgradeIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int PARTITIONS = 2;
    private static final Duration BETWEEN_EVENTS = Duration.ofMillis(20);

    private final Pipeline pipeline;
    private final SpareCluster cluster;
    private final String name = "upgrade-" + UUID.randomUUID();
    private final String table = name.replace('-', '_');
    private final AtomicInteger sent = new AtomicInteger();
    private ScheduledExecutorService clock;
    private KafkaProducer<String, String> producer;

    UpgradeIT(Pipeline pipeline, SpareCluster cluster) {
        this.pipeline = pipeline;
        this.cluster = cluster;
    }

    @BeforeEach
    void startClusterWithOlderVersion() throws SQLException {
        pipeline.stack().kafka().createTopic(name, PARTITIONS);
        pipeline.business().run("create table " + table + " (event text)");
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.stack().kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        clock = Executors.newSingleThreadScheduledExecutor();
        cluster.members().forEach(member -> member.worker().start());
    }

    @AfterEach
    void cleanUp() {
        clock.shutdownNow();
        producer.close();
        cluster.members().get(0).worker().rest().delete(name);
        cluster.members().forEach(member -> member.worker().stop());
    }

    @Test
    void exchangedOneWorkerAtATimeTheJarsApplyEveryEventOnce() throws Exception {
        ConnectRest rest = cluster.members().get(0).worker().rest();
        rest.put(name, sink());
        awaitVersions(rest, List.of(OlderPlugin.VERSION, OlderPlugin.VERSION));
        var stream = clock.scheduleAtFixedRate(this::send, 0, BETWEEN_EVENTS.toMillis(), TimeUnit.MILLISECONDS);
        await().atMost(LIMIT).until(() -> applied() > 0);

        List<String> older = new ArrayList<>(List.of(OlderPlugin.VERSION));
        for (SpareCluster.Member member : cluster.members()) {
            member.worker().stop();
            OlderPlugin.exchange(member.plugin(), Checkout.find().bundle(), SpareCluster.PLUGIN);
            int before = applied();
            await().atMost(LIMIT).until(() -> applied() > before); // the other worker has taken over
            member.worker().start();
            assertThat(versions(member.worker()))
                    .doesNotContain(OlderPlugin.VERSION)
                    .hasSize(1);
            String newer = versions(member.worker()).get(0);
            awaitVersions(
                    member.worker().rest(), older.isEmpty() ? List.of(newer, newer) : List.of(older.remove(0), newer));
        }
        int last = applied();
        await().atMost(LIMIT).until(() -> applied() > last);

        stream.cancel(false);
        clock.shutdown();
        assertThat(clock.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        await().atMost(LIMIT).until(() -> applied() >= sent.get());
        assertThat(pipeline.business().rows("select event from " + table))
                .hasSize(sent.get())
                .doesNotHaveDuplicates();
    }

    /** Waits until both tasks run, one on each worker, in these versions. */
    private void awaitVersions(ConnectRest rest, List<String> versions) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            List<String> running = new ArrayList<>();
            List<String> workers = new ArrayList<>();
            for (JsonNode task : rest.status(name).path("tasks")) {
                assertThat(task.path("state").asText()).isEqualTo("RUNNING");
                running.add(task.path("version").asText());
                workers.add(task.path("worker_id").asText());
            }
            assertThat(running).containsExactlyInAnyOrderElementsOf(versions);
            assertThat(workers).hasSize(PARTITIONS).doesNotHaveDuplicates();
        });
    }

    private static List<String> versions(ConnectWorker worker) {
        List<String> versions = new ArrayList<>();
        worker.rest().plugins().forEach(plugin -> {
            if (plugin.path("class").asText().equals(LineSink.CLASS)) {
                versions.add(plugin.path("version").asText());
            }
        });
        return versions;
    }

    private void send() {
        int number = sent.get() + 1;
        ProducerRecord<String, String> record = new ProducerRecord<>(name, number % PARTITIONS, "key", "e" + number);
        record.headers().add("id", new UUID(number, name.hashCode()).toString().getBytes(StandardCharsets.UTF_8));
        try {
            producer.send(record).get();
            sent.set(number);
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("Event " + number + " was not sent", e);
        }
    }

    private int applied() throws SQLException {
        return Integer.parseInt(
                pipeline.business().rows("select count(*)::text from " + table).get(0));
    }

    private Map<String, String> sink() {
        Map<String, String> config = LineSink.config(pipeline, name, name, table);
        config.put("tasks.max", Integer.toString(PARTITIONS));
        return config;
    }
}
