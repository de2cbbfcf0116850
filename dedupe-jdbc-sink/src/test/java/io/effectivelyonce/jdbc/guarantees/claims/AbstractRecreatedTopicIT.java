package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topic whose offsets begin at 0 again, while ids or versions consist of offsets. */
public abstract class AbstractRecreatedTopicIT extends SuitePart {
    private static final String PAGE = "runbook/another-cluster.md";
    private static final TopicPartition ADDED = new TopicPartition("orders", 1);
    private static final long EARLIER =
            Instant.parse("2024-01-01T00:00:00.123Z").toEpochMilli();

    protected AbstractRecreatedTopicIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void table() {
        db.run("CREATE TABLE orders (account int PRIMARY KEY, amount int, kafka_offset bigint)");
    }

    private JdbcSinkProperties offsetsAs(String use) {
        return use.equals("ids")
                ? server.payments()
                        .set("event.id.from", "topic,partition,offset")
                        .set(
                                "statements.payment.sql",
                                "INSERT INTO payments VALUES (" + server.pick("gen_random_uuid()", "uuid()")
                                        + ", :amount)")
                : server.rows()
                        .set("dedupe.mode", "none")
                        .set("insert.mode", "upsert")
                        .set("pk.mode", "record_value")
                        .set("behavior.on.unmatched", "reject")
                        .set("pk.fields", "account")
                        .set("version.from", "offset")
                        .set("version.column", "kafka_offset");
    }

    private List<SinkRecord> madeAt(long timestamp, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(n -> SinkRecords.timestamped(timestamp, payment(n, id(n), 1)))
                .toList();
    }

    private void write(JdbcSinkProperties setup, List<SinkRecord> records, long applied, long suspected) {
        try (SinkTaskHarness task = setup.start()) {
            task.write(records);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(applied);
            assertThat(task.metric("reused-offsets-total")).isEqualTo(suspected);
        }
    }

    @ParameterizedTest
    @CsvSource({"ids", "versions"})
    void anotherFirstRecordStopsTheTaskUntilTheRemedyIsApplied(String use) {
        JdbcSinkProperties setup = offsetsAs(use);
        write(setup, madeAt(EARLIER, 0, 5), 5, 0);
        write(setup, madeAt(EARLIER, 0, 5), 0, 0);
        new DedupeJdbcSinkConnector()
                .alterOffsets(setup.config(), Collections.singletonMap(SinkRecords.PARTITION, null));

        List<SinkRecord> recreated = madeAt(EARLIER + 1_000, 0, 3);
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(recreated)).hasMessageContainingAll("offset 0", "recreated", PAGE);
            assertThat(task.committable()).isZero();
        }

        db.run("UPDATE orders SET kafka_offset = NULL");
        write(setup.set("dedupe.consumer", "second"), recreated, 3, 0);
    }

    @ParameterizedTest
    @CsvSource({"ids", "versions"})
    void stopsAtNewEventsBelowTheCheckpoint(String use) {
        JdbcSinkProperties setup = offsetsAs(use);
        write(setup, madeAt(EARLIER, 0, 5), 5, 0);
        db.run(
                "UPDATE processed_offsets SET updated_at = updated_at - interval '10' second WHERE topic = 'orders (read until)'");
        // This record may have been in the topic when the sink passed its offset, so it is no evidence.
        write(setup, madeAt(EARLIER + 1_000, 1, 2), 0, 1);
        new DedupeJdbcSinkConnector().alterOffsets(setup.config(), Map.of(SinkRecords.PARTITION, 2L));

        List<SinkRecord> moved = madeAt(System.currentTimeMillis(), 2, 8);
        try (SinkTaskHarness task = setup.start()) {
            task.context().cluster().append(moved);
            assertThat(task.awaitFailureAt(moved))
                    .hasMessageContainingAll("offset 2", "2024-01-01T00:00:00.123Z", PAGE);
            assertThat(task.committable()).isLessThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"ids", "versions"})
    void stopsAtNewEventsThatItCouldApply(String use) {
        JdbcSinkProperties setup = offsetsAs(use);
        write(setup, madeAt(EARLIER, 600, 605), 5, 0);
        db.run("UPDATE processed_offsets SET updated_at = updated_at - interval '1' hour");
        db.run("DELETE FROM orders");
        List<SinkRecord> moved = madeAt(System.currentTimeMillis(), 60, 63);

        for (int start = 0; start < 2; start++) {
            try (SinkTaskHarness task = setup.start()) {
                // The last record spares the test the time limit of reading ahead.
                task.context().cluster().append(moved).append(madeAt(System.currentTimeMillis(), 604, 605));
                assertThat(task.awaitFailureAt(moved)).hasMessageContainingAll("up to offset 604", PAGE);
                assertThat(task.count(Outcome.APPLIED)).isZero();
            }
        }

        new DedupeJdbcSinkConnector().alterOffsets(setup.config(), Map.of(SinkRecords.PARTITION, 60L));
        write(setup.set("dedupe.consumer", "second"), moved, 3, 0);
    }

    @ParameterizedTest
    @CsvSource({"ids", "versions"})
    void replaysUnseenRecordOfFastClock(String use) {
        long beforePassing = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        write(
                offsetsAs(use),
                madeAt(EARLIER, 0, 3).stream()
                        .filter(record -> record.kafkaOffset() != 1)
                        .toList(),
                2,
                0);
        db.run(
                "UPDATE processed_offsets SET updated_at = updated_at - interval '1' hour WHERE topic NOT LIKE '%first%'");
        db.run("DELETE FROM orders");

        assertThat(LogCapture.during(() -> write(offsetsAs(use), madeAt(beforePassing + 59_000, 1, 2), 1, 0)))
                .contains("WARN", "offset 1", "clock was ahead", PAGE);
    }

    @ParameterizedTest
    @CsvSource({"ids, 1, 0", "versions, 0, 1"}) // As a version, the record's offset loses against the later records.
    void readsAheadPastUnseenRecord(String use, long applied, long suspected) {
        List<SinkRecord> log = new ArrayList<>(madeAt(EARLIER, 0, 2));
        log.addAll(madeAt(EARLIER, 3, 5));
        write(offsetsAs(use), log, 4, 0);
        db.run(
                "UPDATE processed_offsets SET updated_at = updated_at - interval '1' hour WHERE topic NOT LIKE '%first%'");
        log.addAll(2, madeAt(System.currentTimeMillis(), 2, 3));

        try (SinkTaskHarness task = offsetsAs(use).start()) {
            task.context().cluster().append(log);
            task.write(log);

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(applied);
            assertThat(task.metric("reused-offsets-total")).isEqualTo(suspected);
            assertThat(task.committable()).isEqualTo(5);
        }
    }

    @ParameterizedTest
    @CsvSource({"ids", "versions"})
    void warnsOfNewEventsIfTheTableHasNoCheckpoint(String use) {
        write(offsetsAs(use), madeAt(EARLIER, 0, 5), 5, 0);
        db.run("DELETE FROM processed_offsets WHERE topic IN ('orders (read until)', 'orders (newest)')");
        db.run("UPDATE processed_offsets SET updated_at = now() - interval '10' second WHERE topic = 'orders'");

        assertThat(LogCapture.during(() -> write(offsetsAs(use), madeAt(System.currentTimeMillis(), 1, 3), 0, 2)))
                .contains("partition 0, offset 1", "recreated", PAGE);
        write(offsetsAs(use), madeAt(System.currentTimeMillis(), 3, 5), 0, 2);
    }

    @Test
    void stopsAtRecordLosingToAnotherTopic() {
        JdbcSinkProperties setup = offsetsAs("versions").set("table.name.format", "orders");
        write(setup, madeAt(EARLIER, 0, 5), 5, 0);
        db.run("UPDATE orders SET kafka_offset = kafka_offset + 100");
        List<SinkRecord> renamed = madeAt(EARLIER, 0, 3).stream()
                .map(record -> SinkRecords.at(new TopicPartition("renamed", 0), record))
                .toList();

        assertThat(LogCapture.during(() -> assertStopsAtMovedKey(setup, renamed)))
                .containsSubsequence("records of the topics", "renamed", PAGE);
        write(setup, madeAt(EARLIER, 0, 5), 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"1, never", "3, never", "1, always"})
    void stopsAtKeyThatHasMovedToAddedPartition(String writers, String transactionPerEvent) {
        JdbcSinkProperties setup =
                offsetsAs("versions").set("writers", writers).set("transaction.per.event", transactionPerEvent);
        List<SinkRecord> added = IntStream.range(0, 9)
                .mapToObj(n -> SinkRecords.at(ADDED, account(n, n == 2 ? 1 : 100 + n)))
                .toList();
        try (SinkTaskHarness task = setup.start().assign(SinkRecords.PARTITION, ADDED)) {
            task.write(madeAt(EARLIER, 0, 5));
            assertThat(task.awaitFailureAt(added)).hasMessageContainingAll("offset 2", "more partitions", PAGE);
            assertThat(task.committable(ADDED)).isLessThanOrEqualTo(2);
        }

        assertStopsAtMovedKey(setup, added.subList(2, 9));
        write(setup, madeAt(EARLIER, 0, 5), 0, 0);
        try (SinkTaskHarness task = setup.set("behavior.on.too.old", "skip").start()) {
            assertThat(task.write(added).count(Outcome.STALE)).isOne();
        }
        // Another key has moved to the first partition, whose own offsets can't show that if it was written ahead.
        assertStopsAtMovedKey(setup.without("behavior.on.too.old"), List.of(account(5, 108)));
    }

    @Test
    void stopsAtKeyThatHasMovedToEarlierPartition() {
        JdbcSinkProperties setup = offsetsAs("versions");
        write(setup, List.of(SinkRecords.at(ADDED, account(0, 2))), 1, 0);
        write(setup, madeAt(EARLIER, 0, 5), 5, 0);
        write(offsetsAs("ids").set("name", "other"), List.of(SinkRecords.at(ADDED, account(1, 1))), 1, 0);

        assertStopsAtMovedKey(setup, List.of(SinkRecords.at(ADDED, account(1, 1))));
    }

    @Test
    void takesNoRepeatedRecordForMovedKey() {
        JdbcSinkProperties setup = offsetsAs("versions");
        List<SinkRecord> log = madeAt(EARLIER, 0, 5);
        write(setup, log, 5, 0);

        write(setup, log, 0, 0);
        try (SinkTaskHarness renamed = setup.set("name", "renamed").start()) {
            log.forEach(renamed::write);
            assertThat(renamed.count(Outcome.STALE)).isEqualTo(4);
        }
        setup.set("name", "redrive").set("redrive.dead.letters", "true").set("table.name.format", "orders");
        try (SinkTaskHarness redrive = setup.start()) {
            assertThat(redrive.write(SinkRecords.deadLetter(0, log.get(1))).count(Outcome.STALE))
                    .isOne();
        }
    }

    private static SinkRecord account(int offset, int account) {
        return SinkRecords.timestamped(
                EARLIER, SinkRecords.event(offset, id(offset), "Paid", Map.of("account", account, "amount", 1)));
    }

    private static void assertStopsAtMovedKey(JdbcSinkProperties setup, List<SinkRecord> records) {
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.awaitFailureAt(records)).hasMessageContainingAll("the record is new", PAGE);
        }
    }

    @Test
    void warnsOfTopicWithAnotherPrefix() {
        JdbcSinkProperties setup = offsetsAs("versions").set("table.name.format", "${topic.table}");
        assertThat(LogCapture.during(() -> write(setup, madeAt(EARLIER, 0, 2), 2, 0)))
                .doesNotContain("records of the topics");
        List<SinkRecord> renamed = madeAt(EARLIER, 2, 4).stream()
                .map(record -> SinkRecords.at(new TopicPartition("new." + record.topic(), 0), record))
                .toList();

        assertThat(LogCapture.during(() -> write(setup.set("topics", "new.orders"), renamed, 2, 0)))
                .contains("records of the topics [new.");
    }
}
