package io.effectivelyonce.jdbc.integration;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * All features of the sink together: guarded rows, claims in daily partitions with a cutoff, offsets in the database, a
 * dead letter queue, a replay, a re-drive and lost commits.
 */
class AllFeaturesTogetherIT {
    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, v varchar(5), version bigint)");

    private final Instant now = Instant.now();

    private static JdbcSinkProperties setup() {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("version.from", "header.version")
                .set("version.column", "version")
                .set("dedupe.table.layout", "daily")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()))
                .set("event.time.from", "header.at")
                .set("behavior.on.too.old", "reject");
    }

    /** The n-th event: this version of a row, or its deletion if there is no text. */
    private SinkRecord event(long offset, int n, int key, long version, int daysAgo, String text) {
        Object value = text == null ? null : fields("v", text);
        SinkRecord record = SinkRecords.row(offset, SinkRecords.id(n), key, value, version);
        Headers headers = record.headers();
        headers.addString("at", now.minus(Duration.ofDays(daysAgo)).toString());
        return record;
    }

    private FakeCluster cluster() {
        return new FakeCluster()
                .append(List.of(
                        event(0, 0, 1, 1, 3, "one"),
                        event(1, 1, 2, 1, 2, "one"),
                        event(2, 2, 1, 3, 1, "three"),
                        event(3, 3, 1, 2, 2, "two"), // stale
                        event(4, 4, 3, 1, 1, "too long"), // rejected
                        event(5, 5, 2, 2, 0, null),
                        event(6, 6, 2, 1, 0, "one"), // stale: the row was deleted with version 2
                        event(7, 7, 1, 3, 0, "three"), // a tie
                        event(8, 8, 4, 1, 40, "old"), // from before the cutoff
                        event(9, 0, 1, 1, 3, "one"))); // a duplicate
    }

    private static List<String> state() {
        return List.of(
                String.join(", ", postgres.rows("SELECT * FROM orders ORDER BY id")),
                String.join(", ", postgres.rows("SELECT row_key, version FROM deleted_rows")),
                postgres.rows("SELECT count(*) FROM processed_events").get(0) + " claims",
                postgres.rows("SELECT next_offset FROM processed_offsets WHERE topic NOT LIKE '% (%'")
                        .get(0));
    }

    private void redrive(SinkTaskHarness worker, FakeCluster cluster) {
        cluster.append(event(10, 4, 3, 1, 1, "short"));
        worker.awaitOutcomes();
    }

    private static List<Long> rejected(SinkTaskHarness worker) {
        return worker.deadLetters().stream()
                .map(letter -> letter.record().originalKafkaOffset())
                .toList();
    }

    @Test
    void allFeaturesWorkTogether() {
        FakeCluster cluster = cluster();
        try (SinkTaskHarness worker = setup().start(cluster, 0)) {
            worker.awaitOutcomes();
            assertThat(worker.count(Outcome.APPLIED)).isEqualTo(4);
            assertThat(worker.count(Outcome.STALE)).isEqualTo(2);
            assertThat(worker.count(Outcome.DUPLICATE)).isEqualTo(2);
            assertThat(worker.metric("version-ties-total")).isEqualTo(1L);
            assertThat(worker.metric("dead-letters-total", "22001")).isEqualTo(1L);
            assertThat(worker.metric("dead-letters-total", "too-old")).isEqualTo(1L);
            assertThat(rejected(worker)).containsExactlyInAnyOrder(4L, 8L);
        }
        List<String> once = List.of("1 three 3", "[2] 2", "7 claims", "10");
        assertThat(state()).isEqualTo(once);

        try (SinkTaskHarness replay = setup().start(cluster, 0)) {
            replay.awaitOutcomes();
            assertThat(replay.count(Outcome.DUPLICATE)).isEqualTo(8);
            assertThat(replay.rewinds()).isZero();
        }
        assertThat(state()).isEqualTo(once);

        List<String> repaired = List.of("1 three 3, 3 short 1", "[2] 2", "8 claims", "11");
        try (SinkTaskHarness worker = setup().start(cluster, 10)) {
            redrive(worker, cluster);
            assertThat(worker.count(Outcome.APPLIED)).isEqualTo(1);
        }
        assertThat(state()).isEqualTo(repaired);

        // everything that is lost if the standby was far behind
        try (SinkTaskHarness worker = setup().start(cluster, 11)) {
            worker.awaitOutcomes();
            postgres.run("DELETE FROM orders; DELETE FROM deleted_rows; DELETE FROM processed_events;"
                    + " UPDATE processed_offsets SET next_offset = 0");
            cluster.append(event(11, 0, 1, 1, 3, "one"));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(1);
            assertThat(worker.count(Outcome.APPLIED)).isEqualTo(5);
        }
        assertThat(state()).isEqualTo(List.of("1 three 3, 3 short 1", "[2] 2", "8 claims", "12"));
    }
}
