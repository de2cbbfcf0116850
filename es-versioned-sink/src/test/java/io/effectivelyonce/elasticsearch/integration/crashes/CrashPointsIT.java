package io.effectivelyonce.elasticsearch.integration.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.localstack.proxy.CrashPointProxy;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The sink dies between any two messages to or from the server. Another one continues from the committed offset, and
 * then gets all records again, as if no offset had been committed. In the end the documents are the same as after a run
 * without crashes, although the server forgets each delete within 200 ms.
 */
@Tag("compatibility")
class CrashPointsIT {
    private static final int NEVER = Integer.MAX_VALUE;

    private static String index(String deleteMode) {
        return "crash-points-" + deleteMode;
    }

    private static Map<String, String> options(String deleteMode) {
        return Map.of(
                "index.name.format", index(deleteMode), "batch.size", "1", "linger.ms", "0", "delete.mode", deleteMode);
    }

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private static ExecutorService clearing;

    @BeforeAll
    static void start() throws IOException {
        clearing = Executors.newCachedThreadPool();
        for (String deleteMode : List.of("hard", "soft")) {
            server.ask("PUT", "/" + index(deleteMode), """
                {"settings":{"index.gc_deletes":"0ms"},
                 "mappings":{"properties":{"name":{"type":"keyword"},"price":{"type":"long"}}}}""");
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        clearing.shutdown();
        assertThat(clearing.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    /** Documents that are written, updated, deleted, and deleted and written again; and one that the server refuses. */
    private static List<SinkRecord> log(String prefix) {
        SinkRecords topic = SinkRecords.newTopic();
        return List.of(
                topic.product(prefix + "kept", 1),
                topic.product(prefix + "gone", 1),
                topic.product(prefix + "back", 1),
                topic.product(prefix + "kept", 3),
                topic.product(prefix + "bad", 1L, Map.of("name", "v1", "price", "much")),
                topic.tombstone(prefix + "gone", 2L),
                topic.tombstone(prefix + "back", 2L),
                topic.product(prefix + "kept", 2),
                topic.product(prefix + "back", 3),
                topic.tombstone(prefix + "never-there", 1L),
                topic.product(prefix + "gone", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hard", "soft"})
    void aCrashBetweenAnyTwoCallsDoesNotChangeTheResult(String deleteMode) {
        int points = run(deleteMode, NEVER);
        assertThat(points).isGreaterThan(6);
        for (int point : Cases.sample(6, IntStream.range(0, points).boxed().toList())) {
            run(deleteMode, point);
        }
    }

    /** Returns how many points there were. */
    private static int run(String deleteMode, int death) {
        Map<String, String> options = options(deleteMode);
        String prefix = deleteMode + "-" + death + "-";
        List<SinkRecord> log = log(prefix);
        Set<Long> rejected = new HashSet<>();
        int points;
        int committed;
        try (CrashPointProxy wire = new CrashPointProxy(URI.create(server.url()).getPort(), "_bulk", death)) {
            SinkTaskHarness task = TestConfigs.start("http://127.0.0.1:" + wire.port(), options);
            committed = deliverUntilTheEnd(task, log, wire);
            points = wire.points();
            collect(task, rejected);
            // the process is gone; its remains in this JVM are cleaned up while its successor works
            clearing.execute(task::close);
        }
        try (SinkTaskHarness successor = TestConfigs.start(server.url(), options)) {
            if (committed < log.size()) {
                successor.write(log.subList(committed, log.size()));
                successor.revokeAll();
            }
            successor.write(log);
            collect(successor, rejected);
        }
        String when = "after a crash at point " + death;
        assertThat(server.nameOf(index(deleteMode), prefix + "kept")).as(when).isEqualTo("v3");
        assertThat(server.nameOf(index(deleteMode), prefix + "back")).as(when).isEqualTo("v3");
        assertThat(server.document(index(deleteMode), prefix + "bad")
                        .path("found")
                        .asBoolean())
                .as(when)
                .isFalse();
        for (String deleted : List.of("gone", "never-there")) {
            assertThat(server.document(index(deleteMode), prefix + deleted)
                            .path("_source")
                            .toString())
                    .as(when)
                    .isEqualTo(deleteMode.equals("soft") ? "{\"deleted\":true}" : "");
        }
        assertThat(rejected).as(when).containsExactly(4L);
        return points;
    }

    /**
     * Polls and commits like a worker. Returns the offset that was committed when the sink died or had written
     * everything.
     */
    private static int deliverUntilTheEnd(SinkTaskHarness task, List<SinkRecord> log, CrashPointProxy wire) {
        TopicPartition partition = new TopicPartition(log.get(0).topic(), 0);
        task.put(log);
        long[] committed = new long[1];
        Waiting.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    boolean over = wire.crashed();
                    OffsetAndMetadata offset = task.poll().preCommit().get(partition);
                    committed[0] = offset == null ? committed[0] : Math.max(committed[0], offset.offset());
                    return over || committed[0] == log.size();
                });
        return (int) committed[0];
    }

    private static void collect(SinkTaskHarness task, Set<Long> rejected) {
        task.deadLetters().forEach(letter -> rejected.add(letter.record().originalKafkaOffset()));
    }
}
