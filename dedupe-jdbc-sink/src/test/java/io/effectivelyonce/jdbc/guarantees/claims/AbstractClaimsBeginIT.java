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
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

/** A consumer that has taken over the offsets of another sink, which applied offsets 0 and 1 without claims. */
public abstract class AbstractClaimsBeginIT extends SuitePart {
    private JdbcSinkProperties setup;

    protected AbstractClaimsBeginIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void configure() {
        setup = server.payments();
    }

    private void takeOverAndReset(int end) {
        try (SinkTaskHarness task = setup.start(new FakeCluster().append(payments(0, end)), 2)) {
            task.awaitOutcomes();
        }
        setOffset(null);
    }

    private void setOffset(Long offset) {
        new DedupeJdbcSinkConnector()
                .alterOffsets(setup.config(), Collections.singletonMap(SinkRecords.PARTITION, offset));
    }

    private void assertStopsAt(List<SinkRecord> records) {
        long before = db.count("payments");
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(records))
                    .hasMessageContainingAll(
                            "began to store event IDs at offset 2", "behavior.on.too.old=apply", "skip", "reject");
        }
        assertThat(db.count("payments")).isEqualTo(before);
    }

    @Test
    void recordsBeginWhenClaimsAreTurnedOnUnderNewName() {
        FakeCluster cluster = new FakeCluster().append(payments(0, 2));
        try (SinkTaskHarness task = setup.set("dedupe.mode", "none").start(cluster, 0)) {
            task.awaitOutcomes();
        }
        setup.set("dedupe.mode", "table").set("dedupe.consumer", "deduplicated");
        takeOverAndReset(4);

        assertThat(db.count("payments")).isEqualTo(4);
        assertStopsAt(payments(0, 4));
    }

    @ParameterizedTest
    @CsvSource({"1,4", "3,4", "1,2"})
    void aReplayStopsAtTheRecordsOfTheOtherSinkEvenIfNoneHasComeSince(String writers, int end) {
        setup.set("writers", writers);
        takeOverAndReset(end);
        assertStopsAt(payments(0, end));
    }

    @ParameterizedTest
    @CsvSource({"skip,FILTERED,2", "reject,REJECTED,2", "apply,APPLIED,4"})
    void eachChoiceIsCountedAndOnlyAppliedEventsAreClaimed(String choice, Outcome outcome, int claims) {
        takeOverAndReset(4);
        try (LogCapture log = new LogCapture().withLevel(TooOldRecordHandler.class.getName(), Level.INFO);
                SinkTaskHarness task = setup.set("behavior.on.too.old", choice).start()) {
            task.write(payments(0, 4));

            assertThat(log.text())
                    .contains(outcome == Outcome.REJECTED ? "WARN" : "INFO", "began to store event IDs at offset 2");
            assertThat(task.count(outcome)).isEqualTo(2);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(2);
            assertThat(task.metric("too-old-total")).isEqualTo(2L);
        }
        assertThat(db.count("processed_events")).isEqualTo(claims);
        assertThat(db.count("payments")).isEqualTo(claims);
    }

    @Test
    void anEarlierRecordWithAClaimIsADuplicate() {
        takeOverAndReset(4);
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(payment(0, id(3), 1)).count(Outcome.DUPLICATE))
                    .isEqualTo(1);
        }
    }

    @Test
    void anOffsetThatIsSetBeforeTheFirstRunIsWhereTheClaimsBegin() {
        try (SinkTaskHarness other = server.payments().set("name", "other").start()) {
            other.write(payment(0, id(9), 1));
        }
        setOffset(2L);
        takeOverAndReset(4);
        assertStopsAt(payments(0, 4));
    }

    @Test
    void aDeadLetterIsAsOldAsItsOriginal() {
        takeOverAndReset(4);
        SinkRecord letter = SinkRecords.at(new TopicPartition("dead", 0), payment(7, id(1), 1));
        letter.headers()
                .addString("__connect.errors.topic", "orders")
                .addString("__connect.errors.partition", "0")
                .addString("__connect.errors.offset", "1");
        setup.set("redrive.dead.letters", "true");
        assertStopsAt(List.of(letter));
    }

    @Test
    void eventsOfATopicThatWasRecreatedLaterAreNotTooOld() {
        takeOverAndReset(4);
        db.run("UPDATE processed_offsets SET updated_at = now() - interval '1' hour");
        try (SinkTaskHarness task = setup.start()) {
            task.write(SinkRecords.timestamped(System.currentTimeMillis(), payment(0, id(7), 1)));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    @Test
    void protectsOnlyRecordsBelowALoweredBeginning() {
        try (SinkTaskHarness task = setup.start(new FakeCluster().append(payments(600, 601)), 600)) {
            task.awaitOutcomes();
        }
        setOffset(null);
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.awaitFailureAt(payments(2, 4))).hasMessageContainingAll("offset 600", "Kafka cluster");
        }

        db.run("update processed_offsets as o set next_offset = 2"
                + " where consumer = 'payments' and topic = 'orders (claims begin)' and o.partition = 0");

        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(payments(2, 4)).count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertStopsAt(payments(0, 4));
    }

    @Test
    void aConsumerWhoseOffsetsAnEarlierVersionStoredReplaysEverything() {
        takeOverAndReset(4);
        db.run("TRUNCATE processed_offsets; INSERT INTO processed_offsets VALUES ('payments', 'orders', 0, 4, now())");
        try (SinkTaskHarness task = setup.start()) {
            task.write(payments(4, 5));
        }
        setOffset(null);
        setOffset(3L);
        setOffset(null);
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(payments(0, 5)).count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(task.deadLetters()).isEmpty();
        }
    }
}
