package io.effectivelyonce.elasticsearch.integration.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guarantee 5: versions only increase. Guarantee 7: a duplicate is a success. */
@Tag("smoke")
class VersionsIT {
    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords topic = SinkRecords.newTopic();

    @Test
    void countsReplayAsDuplicateAndStale() {
        List<SinkRecord> records =
                List.of(topic.product("p1", 1), topic.product("p1", 2), topic.product("p1", 3), topic.product("p1", 4));
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(records);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
        }
        try (SinkTaskHarness restarted = TestConfigs.start(server.url(), Map.of())) {
            restarted.write(records);
            assertThat(restarted.count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThat(restarted.count(Outcome.STALE)).isEqualTo(3);
            assertThat(restarted.count(Outcome.APPLIED)).isZero();
            assertThat(restarted.deadLetters()).isEmpty();
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v4");
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"external, 2", "external_gte, 0"})
    void rejectsOtherChangesWithOneVersion(String versionType, long conflicts) {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("version.type", versionType))) {
            task.write(topic.product("p1", 2), topic.product("p1", 2), topic.product("p1", 1), topic.product("p2", 2));
            assertThat(task.metric("conflicting-versions-total")).isEqualTo(0L);

            task.write(topic.product("p1", 2, Map.of("name", "b")), topic.product("p1", 2, Map.of("name", "c")));
            assertThat(task.metric("conflicting-versions-total")).isEqualTo(conflicts);
            assertThat(task.deadLetters()).hasSize((int) conflicts);
        }
    }

    @Test
    void rejectsLaterTimestampInCoarserUnit() {
        long millis = 1_728_045_296_789L;
        SinkRecord first = topic.product("p1", millis * 1_000);
        SinkRecord later = topic.product("p1", millis + 1);
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(first, later, topic.product("p1", millis - 1));
            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("offset 1", "coarser unit"));
            assertThat(task.count(Outcome.STALE)).isOne();
        }
        assertThat(TestConfigs.findings(server.url(), later)).containsExactly(Finding.ABSENT);
    }

    @Test
    void ignoresMetadataOfSecondSnapshot() {
        SinkRecord created = topic.product("p1", 2, Map.of("name", "a", "__op", "c", "__source_ts_ms", 1));
        SinkRecord copy = topic.product("p1", 2, Map.of("name", "a", "__op", "r", "__source_ts_ms", 2));
        SinkRecord other = topic.product("p1", 2, Map.of("name", "b", "__op", "r", "__source_ts_ms", 2));
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(created);
            task.write(copy, other);
            assertThat(task.metric("conflicting-versions-total")).isEqualTo(1L);
        }

        assertThat(TestConfigs.findings(server.url(), copy, other))
                .containsExactly(Finding.APPLIED, Finding.OTHER_CONTENT);
    }

    @Test
    void anOlderVersionThatArrivesLaterLeavesTheDocumentUnchanged() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 7), topic.product("p1", 5));
            task.write(topic.product("p1", 6));
            assertThat(task.count(Outcome.STALE)).isEqualTo(2);
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v7");
    }

    @Test
    void aZombieTaskLeavesEveryDocumentAtItsNewestVersion() {
        List<SinkRecord> log = new ArrayList<>();
        for (int version = 1; version <= 30; version++) {
            for (int product = 0; product < 10; product++) {
                log.add(topic.product("p" + product, version));
            }
        }
        try (SinkTaskHarness zombie = TestConfigs.start(server.url(), Map.of("batch.size", "7"));
                SinkTaskHarness successor = TestConfigs.start(server.url(), Map.of("batch.size", "11"))) {
            // both write at the same time, each after newer versions of the other
            zombie.put(log.subList(0, 250));
            successor.put(log.subList(100, 300));
            successor.awaitOutcomes();
            zombie.awaitOutcomes();
            assertThat(zombie.deadLetters()).isEmpty();
            assertThat(successor.deadLetters()).isEmpty();
        }
        for (int product = 0; product < 10; product++) {
            assertThat(server.nameOf(topic.name(), "p" + product)).isEqualTo("v30");
            assertThat(server.versionOf(topic.name(), "p" + product)).isEqualTo(30);
        }
    }

    @Test
    void aStaleWriteDoesNotBringADeletedDocumentBack() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 5), topic.tombstone("p1", 9L));
            task.write(topic.product("p1", 8));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertThat(server.document(topic.name(), "p1").path("found").asBoolean())
                .isFalse();
    }

    @Test
    void stopsStaleWriteAfterServerForgetsDelete() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 5), topic.tombstone("p1", 9L));
            server.forgetDeletes(topic.name());
            task.write(topic.product("p1", 8));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(server.document(topic.name(), "p1").path("found").asBoolean())
                .isFalse();
    }

    @Test
    void theDeleteOfAMissingDocumentIsAppliedAndRemembered() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.tombstone("p1", 9L), topic.product("p1", 8));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void anEventTypeDeletesToo() {
        Map<String, String> whenWithdrawn = Map.of(
                "delete.when.from",
                "value.type",
                "delete.when.in",
                "Withdrawn,Deleted",
                "accept.risks",
                "untyped-records");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), whenWithdrawn)) {
            task.write(topic.product("p1", 1), topic.product("p2", 1));
            task.write(topic.product("p1", 2L, Map.of("type", "Withdrawn")));
        }
        assertThat(server.document(topic.name(), "p1").path("found").asBoolean())
                .isFalse();
        assertThat(server.document(topic.name(), "p2").path("found").asBoolean())
                .isTrue();
    }

    @Test
    void aSoftDeleteKeepsTheVersionAndRemovesTheContent() {
        Map<String, String> soft = Map.of(
                "delete.mode",
                "soft",
                "delete.when.from",
                "value.type",
                "delete.when.in",
                "Withdrawn",
                "accept.risks",
                "untyped-records");
        try (SinkTaskHarness task = TestConfigs.start(server.url(), soft)) {
            task.write(topic.product("p1", 5), topic.product("p2", 5));
            task.write(
                    topic.tombstone("p1", 9L), topic.product("p2", 9L, Map.of("type", "Withdrawn", "name", "secret")));
            server.forgetDeletes(topic.name());
            task.write(topic.product("p1", 8), topic.product("p2", 8));
            assertThat(task.count(Outcome.STALE)).isEqualTo(2);
            for (String id : List.of("p1", "p2")) {
                assertThat(server.document(topic.name(), id).path("_source").toString())
                        .isEqualTo("{\"deleted\":true}");
                assertThat(server.versionOf(topic.name(), id)).isEqualTo(9);
            }
            task.write(topic.product("p1", 10));
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("v10");
    }

    @Test
    void compressedDocumentsAreWrittenAsTheyAre() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("connection.compression", "true"))) {
            task.write(topic.product("p1", 1L, Map.of("name", "\u00fc".repeat(100_000))));
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("\u00fc".repeat(100_000));
    }

    @Test
    void withExternalGteAnEqualVersionIsWrittenAgain() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("version.type", "external_gte"))) {
            task.write(topic.product("p1", 5L, Map.of("name", "first")));
            task.write(topic.product("p1", 5L, Map.of("name", "second")));
            task.write(topic.product("p1", 4L, Map.of("name", "older")));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(server.nameOf(topic.name(), "p1")).isEqualTo("second");
    }
}
