package io.effectivelyonce.elasticsearch.integration.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ids and versions that are made of offsets, when the offsets begin at 0 again. */
class RecreatedTopicIT {
    private static final long OLD = Instant.parse("2024-11-30T10:00:00Z").toEpochMilli();
    private static final long NEW = OLD + Duration.ofHours(1).toMillis();

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final String topic = SinkRecords.newTopic().name();
    private final Map<String, String> config = new HashMap<>(Map.of("version.from", "offset", "key.ignore", "true"));

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void theTaskStopsAtNewRecordsAndAgainAfterARestartButNotInAReplay(String ignoresKey) {
        config.put("key.ignore", ignoresKey);
        try (SinkTaskHarness task = start()) {
            task.write(records(0, 1, OLD)).write(records(1, 300, OLD)).write(records(0, 300, OLD));
            assertThat(task.count("reused-offsets-total", "")).isZero();
        }
        for (int first : List.of(0, 100)) {
            try (SinkTaskHarness task = start()) {
                assertThat(task.awaitFailureAt(records(first, 200, NEW)))
                        .hasMessageContainingAll("recreated", "another-cluster.md");
                assertThat(task.committable(new TopicPartition(topic, 0))).isEqualTo(first);
            }
        }
        config.put("index.name.format", topic + "-2");
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(records(0, 200, NEW)).count(Outcome.APPLIED)).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"reject, 3, 0", "skip, 0, 3"})
    void rejectsOrSkipsCollidingRecords(String behavior, int rejected, int counted) {
        config.put("behavior.on.too.old", behavior);
        try (SinkTaskHarness task = start()) {
            task.write(records(0, 3, OLD)).write(records(0, 5, NEW));
            assertThat(task.deadLetters()).hasSize(rejected);
            assertThat(task.count("reused-offsets-total", "")).isEqualTo(counted);
            assertThat(task.count("too-old-total", "")).isEqualTo(3);
        }
        assertThat(server.count(topic)).isEqualTo(5);
    }

    @Test
    void newRecordsBelowTheMarkOfAnOlderIndexAreCountedWithAWarning() {
        server.ask("PUT", "/" + topic + "/_doc/" + topic + "%2B0%2B0?version=0&version_type=external", "{}");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start()) {
            task.write(records(300, 301, OLD)).write(records(0, 1, NEW));
            assertThat(task.count("reused-offsets-total", "")).isEqualTo(1);
            assertThat(log.text()).contains("recreated", "another-cluster.md");
        }
    }

    @Test
    void stopsAtNewEventsBeyondTheFirstRange() {
        config.put("key.ignore", "false");
        storeProgress(299, task -> task.write(records(0, 1, OLD)).write(records(1, 300, OLD)));
        long later = storedProgress().path("at").asLong();
        for (int restart = 0; restart < 2; restart++) {
            try (SinkTaskHarness task = start()) {
                task.write(records(90, 100, OLD));
                // The last record spares the test the time limit of reading ahead.
                task.context().cluster().append(records(100, 105, later)).append(records(299, 300, later));
                assertThat(task.awaitFailureAt(records(100, 105, later)))
                        .hasMessageContainingAll("up to offset 299", "another-cluster.md");
                assertThat(task.committable()).isEqualTo(100);
            }
        }
    }

    @Test
    void readsAheadPastUnseenRecord() {
        List<SinkRecord> log = new ArrayList<>(records(0, 20, OLD));
        log.remove(3);
        storeProgress(19, task -> task.write(log));
        log.addAll(3, records(3, 4, storedProgress().path("at").asLong()));

        try (SinkTaskHarness task = start()) {
            // The first replay applies the record, so it is a duplicate in the second one.
            task.write(log.get(3));
            task.context().cluster().append(log);
            task.write(log);

            assertThat(task.committable()).isEqualTo(20);
            assertThat(task.count("reused-offsets-total", "")).isEqualTo(1);
        }
    }

    @Test
    void rejectsOnlyCollidingRecordsBelowTheMark() {
        config.put("behavior.on.too.old", "reject");
        List<SinkRecord> old = new ArrayList<>(records(0, 20, OLD));
        old.remove(18);
        storeProgress(19, task -> task.write(old.get(0)).write(old.subList(1, old.size())));
        List<SinkRecord> moved = records(17, 20, storedProgress().path("at").asLong());

        try (SinkTaskHarness task = start()) {
            task.context().cluster().append(moved);
            task.write(moved);

            assertThat(task.deadLetters()).hasSize(2);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    /**
     * A task that stops gives Elasticsearch only two seconds to store its progress, so a slow server needs another run.
     */
    private void storeProgress(long offset, Consumer<SinkTaskHarness> run) {
        Waiting.await().until(() -> {
            try (SinkTaskHarness task = start()) {
                run.accept(task);
            }
            return storedProgress().path("to").asLong() == offset;
        });
    }

    private JsonNode storedProgress() {
        return server.ask("GET", "/" + topic, "")
                .at("/" + topic + "/mappings/_meta/effectively-once/read/" + topic + "-0");
    }

    @Test
    void replaysNewerRecordThatAFilterHadDropped() {
        config.put("key.ignore", "false");
        List<SinkRecord> filtered = new ArrayList<>(records(0, 20, OLD));
        filtered.remove(3);
        try (SinkTaskHarness task = start()) {
            task.write(filtered).write(records(3, 4, NEW));

            assertThat(task.count(Outcome.REJECTED)).isZero();
            assertThat(task.committable()).isEqualTo(4);
        }
    }

    @Test
    void aTaskKeepsTheMarksThatAnotherHasWrittenSinceItsLastCheck() {
        SinkRecord record = records(0, 1, OLD).get(0);
        try (SinkTaskHarness one = start();
                SinkTaskHarness other = start()) {
            one.write(record);
            other.write(SinkRecords.at(new TopicPartition(topic, 1), record));
            one.write(SinkRecords.at(new TopicPartition(topic, 2), record));
        }
        assertThat(server.ask("GET", "/" + topic, "").at("/" + topic + "/mappings/_meta/effectively-once/offsets"))
                .hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "-renamed, 0"})
    void stopsAtKeyThatHasMovedButNotInReplay(String suffix, int partition) {
        config.putAll(Map.of("key.ignore", "false", "index.name.format", topic));
        List<SinkRecord> moved = in(new TopicPartition(topic + suffix, partition), records(0, 7, OLD));
        try (SinkTaskHarness task = start()) {
            task.write(records(0, 70, OLD));
            assertThat(task.awaitFailureAt(moved)).hasMessageContainingAll("more partitions", "another-cluster.md");
        }
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(records(0, 7, OLD)).deadLetters()).isEmpty();
            assertThat(task.awaitFailureAt(moved)).hasMessageContaining("the record is new");
        }
        config.put("behavior.on.too.old", "skip");
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(moved).count(Outcome.STALE)).isEqualTo(7);
        }
    }

    @Test
    void stopsInEarlierPartitionOnceAnotherTaskHasFoundMovedKey() {
        config.put("key.ignore", "false");
        TopicPartition earlier = new TopicPartition(topic, 1);
        try (SinkTaskHarness task = start()) {
            task.write(in(earlier, records(0, 1, OLD))).write(records(1, 70, OLD));
        }
        try (SinkTaskHarness task = start()) {
            task.awaitFailureAt(in(new TopicPartition(topic, 2), records(0, 7, OLD)));
        }

        try (SinkTaskHarness task = start()) {
            assertThat(task.awaitFailureAt(in(earlier, records(1, 8, OLD)))).hasMessageContaining("the record is new");
        }
    }

    @Test
    void takesNoRepeatedRecordOfAddedPartitionForMovedKey() {
        config.put("key.ignore", "false");
        List<SinkRecord> added = in(new TopicPartition(topic, 1), records(0, 70, OLD));
        try (SinkTaskHarness task = start()) {
            task.write(SinkRecords.keyed("other", records(0, 1, OLD).get(0))).write(added);
            assertThat(task.write(added.subList(0, 7)).count(Outcome.STALE)).isGreaterThanOrEqualTo(7);
        }
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(added.subList(0, 7)).count(Outcome.STALE)).isEqualTo(7);
        }
    }

    @Test
    void warnsOfKeyThatMayHaveMovedToEarlierPartition() {
        config.put("key.ignore", "false");
        TopicPartition other = new TopicPartition(topic, 1);
        try (SinkTaskHarness task = start()) {
            task.write(in(other, records(0, 1, OLD))).write(records(1, 70, OLD));
        }
        long later = Instant.now().plus(Duration.ofHours(1)).toEpochMilli();
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start()) {
            task.write(in(other, records(1, 8, later)));

            assertThat(task.count("reused-offsets-total", "")).isEqualTo(7);
            assertThat(log.text()).containsSubsequence("the record is new", "the key's type", "another-cluster.md");
        }
    }

    private static List<SinkRecord> in(TopicPartition partition, List<SinkRecord> records) {
        return records.stream().map(record -> SinkRecords.at(partition, record)).toList();
    }

    private SinkTaskHarness start() {
        return TestConfigs.start(server.url(), config);
    }

    private List<SinkRecord> records(int from, int until, long time) {
        return IntStream.range(from, until)
                .mapToObj(offset -> SinkRecords.timestamped(
                        time + offset,
                        new SinkRecord(topic, 0, null, "k" + offset % 7, null, Map.of("at", time), offset)))
                .toList();
    }
}
