package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/**
 * The offsets table: it is written with the events, and if its offsets are lower than before, events are written again.
 */
public abstract class AbstractOffsetsIT extends SuitePart {
    protected AbstractOffsetsIT(ServerUnderTest server) {
        super(server);
    }

    private List<String> kept() {
        return db.rows(
                "SELECT consumer, topic, o.partition, next_offset FROM processed_offsets o WHERE topic NOT LIKE '% (writer %'"
                        + " AND topic NOT LIKE '% (claimed)' AND topic NOT LIKE '% (options)' AND topic NOT LIKE '% (text %'"
                        + " AND topic NOT IN ('orders (read until)', 'orders (newest)') ORDER BY 1, 2, 3");
    }

    private void eachAppliedOnce(int events) {
        assertThat(db.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("" + events);
        assertThat(db.count("payments")).isEqualTo(events);
        assertThat(db.count("processed_events")).isEqualTo(events);
    }

    /** Sets the stored offset back, as if later commits were lost. */
    private void lose(int from, int to) {
        StringBuilder sql = new StringBuilder("BEGIN;");
        for (int n = from; n < to; n++) {
            sql.append("DELETE FROM payments WHERE event_id = '").append(id(n)).append("';");
            sql.append("DELETE FROM processed_events WHERE event_id = ")
                    .append(server.literal(id(n)))
                    .append(";");
        }
        sql.append("UPDATE accounts SET balance = ").append(from).append(" WHERE id = 1;");
        sql.append("UPDATE processed_offsets SET next_offset = ")
                .append(from)
                .append(" WHERE topic <> 'orders (newest)'; COMMIT");
        db.run(sql.toString());
    }

    @Test
    void aRejectedRecordIsPassedOnlyWithItsDeadLetter() {
        List<SinkRecord> records = new ArrayList<>(payments(0, 5));
        records.set(2, payment(2, id(2), 5_000));
        records.set(3, event(3, null, "Paid", Map.of("account", 1, "amount", 1)));
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(records);
            assertThat(task.deadLetters()).hasSize(2);
            assertThat(kept()).containsExactly("payments orders 0 5");
        }
    }

    @Test
    void aTaskThatStopsAtARecordKeepsTheOffsetOfThatRecord() {
        List<SinkRecord> records = new ArrayList<>(payments(0, 5));
        records.set(2, payment(2, id(2), 5_000));
        try (SinkTaskHarness task = server.payments()
                .set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name")
                .start()) {
            assertThatThrownBy(() -> task.write(records)).hasMessageContaining("offset 2");
            assertThat(task.committable()).isEqualTo(2);
            assertThat(kept()).containsExactly("payments orders 0 2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3"})
    void rewritesCommitsLostWhileRunning(String writers) {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness worker = server.payments().set("writers", writers).start(cluster, 0)) {
            worker.awaitOutcomes();
            String said = LogCapture.during(() -> {
                lose(4, 10);
                cluster.append(payments(10, 12));
                worker.awaitOutcomes();
            });
            assertThat(said.split("has lost commits", -1)).hasSize(2);
            assertThat(said).contains("orders-0").contains("had confirmed offset 10 and now has 4");
            assertThat(worker.rewinds()).isEqualTo(1);
        }
        eachAppliedOnce(12);
        assertThat(kept()).containsExactly("payments orders 0 12");
    }

    @Test
    void aTaskThatStartsAfterLostCommitsGoesBackWithoutNewRecords() {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness worker = server.payments().start(cluster, 0)) {
            worker.awaitOutcomes();
        }
        lose(6, 10);
        try (SinkTaskHarness worker = server.payments().start(cluster, 10)) {
            String said = LogCapture.during(() -> await().until(() -> {
                worker.poll();
                return db.count("payments") == 10;
            }));
            worker.awaitOutcomes();
            assertThat(said.split("has lost commits", -1)).hasSize(2);
        }
        eachAppliedOnce(10);
    }

    @Test
    void writesWhatTheDatabaseLacksAfterMoveToLowerOffsets() {
        FakeCluster old = new FakeCluster();
        IntStream.range(0, 4).forEach(n -> old.append(timedPayment(n == 0 ? 0 : 100 + n, n)));
        runFrom(0, old);
        FakeCluster mirror = new FakeCluster();
        IntStream.range(0, 10).forEach(n -> mirror.append(timedPayment(n, n)));

        assertThat(runFrom(8, mirror)).containsOnlyOnce("the stored offset 104 may belong to another Kafka cluster");

        eachAppliedOnce(10);
        assertThat(kept()).containsExactly("payments orders 0 10");
        assertThat(runFrom(8, mirror)).doesNotContain("another Kafka cluster");
    }

    @Test
    void noticesAMoveByFilteredRecords() {
        runFrom(0, new FakeCluster().append(timedPayment(0, 0), timedPayment(5, 1)));
        FakeCluster mirror = new FakeCluster();
        IntStream.range(0, 4).forEach(n -> mirror.append(timedPayment(n, n)));
        for (int n = 4; n < 8; n++) {
            mirror.append(
                    SinkRecords.timestamped(1_700_000_000_000L + n, SinkRecords.event(n, id(n), "Viewed", Map.of())));
        }

        assertThat(runFrom(4, mirror)).containsOnlyOnce("may belong to another Kafka cluster");

        eachAppliedOnce(4);
    }

    @Test
    void replaysNothingBeforeOperatorsOffset() {
        // A transform has dropped the records at the offsets 1 to 3, which are newer than the others.
        runFrom(0, new FakeCluster().append(timedPayment(0, 0), timedPayment(4, 1)));
        FakeCluster unfiltered = new FakeCluster().append(timedPayment(0, 0));
        IntStream.range(1, 4).forEach(n -> unfiltered.append(timedPayment(n, n + 1)));
        unfiltered.append(timedPayment(4, 1));

        assertThat(logOfSettingOffset(3)).doesNotContain("set forward");
        assertThat(runFrom(3, unfiltered)).doesNotContain("may belong to another Kafka cluster");

        eachAppliedOnce(3);
    }

    @Test
    void clearsCheckpointAtSkip() {
        runFrom(0, new FakeCluster().append(timedPayment(0, 0), timedPayment(1, 1)));
        String checkpoint =
                "SELECT next_offset FROM processed_offsets WHERE topic IN ('orders (read until)', 'orders (newest)') ORDER BY 1";
        assertThat(db.rows(checkpoint)).containsExactly("2", "1700000000001");

        assertThat(logOfSettingOffset(5)).contains("INFO", "set forward from 2 to 5", "translated");

        assertThat(db.rows(checkpoint)).containsExactly("0", "0");
    }

    private String logOfSettingOffset(long offset) {
        try (LogCapture log = new LogCapture().withLevel(OffsetsTable.class.getName(), Level.INFO)) {
            new DedupeJdbcSinkConnector()
                    .alterOffsets(server.payments().config(), Map.of(SinkRecords.PARTITION, offset));
            return log.text();
        }
    }

    private static SinkRecord timedPayment(long offset, int n) {
        return SinkRecords.timestamped(1_700_000_000_000L + n, payment(offset, id(n), 1));
    }

    @Test
    void aGapInTheLogIsReadOnceAndIsNotALoss() {
        try (SinkTaskHarness worker = server.payments().start(new FakeCluster().append(payments(0, 5)), 0)) {
            worker.awaitOutcomes();
        }
        try (SinkTaskHarness worker = server.payments().start(new FakeCluster().append(payments(7, 9)), 5)) {
            worker.context().takeCommitRequest(); // the first records arrive before the task knows its position
            assertThat(LogCapture.during(worker::awaitOutcomes)).doesNotContain("WARN");
            assertThat(worker.rewinds()).isEqualTo(1);
        }
        assertThat(db.count("payments")).isEqualTo(7);
        assertThat(kept()).containsExactly("payments orders 0 9");
    }

    @Test
    void ifTheLogNoLongerContainsTheLostRecordsNothingElseIsSkipped() {
        try (SinkTaskHarness worker = server.payments().start(new FakeCluster().append(payments(0, 5)), 0)) {
            worker.awaitOutcomes();
        }
        FakeCluster cluster = new FakeCluster().append(payments(20, 25));
        cluster.expire(SinkRecords.PARTITION, 20);
        try (SinkTaskHarness worker = server.payments().start(cluster, 20)) {
            await().until(() -> {
                worker.poll();
                return worker.rewinds() == 1;
            });
            worker.poll(); // Connect carries out the rewind, and the consumer jumps to the end
            cluster.append(payments(25, 27));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(2);
        }
        assertThat(db.count("payments")).isEqualTo(12);
    }

    @Test
    void aMissingRowSendsTheTaskBackToWhereItBegan() {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness worker = server.payments().start(cluster, 3)) {
            worker.awaitOutcomes();
            db.run("DELETE FROM processed_offsets");
            cluster.append(payments(10, 11));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(1);
            assertThat(worker.count(Outcome.DUPLICATE)).isEqualTo(7);
        }
        assertThat(kept()).containsExactly("payments orders 0 11", "payments orders (claims begin) 0 3");
    }

    @Test
    void reportsStartAfterLossOfAllCommits() {
        FakeCluster cluster = new FakeCluster().append(payments(0, 6));
        assertThat(runFrom(0, cluster)).doesNotContain("had no row");
        lose(0, 6);
        db.run("DELETE FROM processed_offsets");
        cluster.append(payments(6, 10));

        assertThat(runFrom(6, cluster))
                .containsOnlyOnce(
                        "orders-0: the offsets table had no row for this partition, so the sink begins at offset 6");
        assertThat(db.count("payments")).isEqualTo(4);

        try (SinkTaskHarness worker =
                server.payments().set("behavior.on.too.old", "apply").start(cluster, 0)) {
            worker.awaitOutcomes();
        }
        eachAppliedOnce(10);
    }

    /** Returns the log. */
    private String runFrom(int offset, FakeCluster cluster) {
        return LogCapture.during(() -> {
            try (SinkTaskHarness worker = server.payments().start(cluster, offset)) {
                worker.awaitOutcomes();
            }
        });
    }

    @Test
    void aStoredOffsetNeverSkipsRecordsAndNeverDecreases() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 10));
        }
        db.run("TRUNCATE payments; TRUNCATE processed_events; UPDATE accounts SET balance = 0");
        try (SinkTaskHarness worker = server.payments().start(new FakeCluster().append(payments(0, 6)), 0)) {
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isZero();
        }
        eachAppliedOnce(6);
        assertThat(kept()).contains("payments orders 0 10");
    }

    @Test
    void tasksThatStartTogetherCreateOneTable() {
        List<SinkTaskHarness> tasks = new ArrayList<>();
        try {
            for (int n = 0; n < 4; n++) {
                tasks.add(server.payments().start());
                tasks.get(n).put(payments(0, 10));
            }
            tasks.forEach(SinkTaskHarness::awaitOutcomes);
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        eachAppliedOnce(10);
    }

    @Test
    void withoutOffsetsThereIsNoTable() {
        try (SinkTaskHarness task =
                server.payments().set("offsets.mode", "none").start()) {
            task.write(payments(0, 10));
            assertThat(task.committable()).isEqualTo(10);
        }
        assertThat(server.hasTable("processed_offsets")).isFalse();
    }

    @Test
    void theOffsetIsStoredWithoutClaimsToo() {
        try (SinkTaskHarness task = server.payments().set("dedupe.mode", "none").start()) {
            task.write(payments(0, 10));
        }
        assertThat(kept()).containsExactly("payments orders 0 10");
    }

    @Test
    void offsetsThatAnOperatorRaisesLowersOrResetsAreUsed() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 10));
        }
        DedupeJdbcSinkConnector connector = new DedupeJdbcSinkConnector();
        JdbcSinkProperties setup = server.payments();
        Map<String, String> config = setup.config();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        offsets.put(SinkRecords.PARTITION, 2L);
        assertThat(connector.alterOffsets(config, offsets)).isTrue();
        assertThat(kept()).containsExactly("payments orders 0 2");
        offsets.put(SinkRecords.PARTITION, 50L);
        offsets.put(new TopicPartition("orders", 1), 7L);
        connector.alterOffsets(config, offsets);
        assertThat(kept())
                .containsExactly("payments orders 0 50", "payments orders 1 7", "payments orders (claims begin) 1 7");
        try (SinkTaskHarness worker = setup.start(new FakeCluster().append(payments(0, 52)), 50)) {
            worker.awaitOutcomes();
            assertThat(worker.rewinds())
                    .as("the operator has skipped records on purpose")
                    .isZero();
        }
        offsets.put(SinkRecords.PARTITION, null);
        connector.alterOffsets(config, offsets);
        assertThat(kept())
                .containsExactly(
                        "payments orders 1 7",
                        "payments orders (claims begin) 0 0",
                        "payments orders (claims begin) 1 7");
    }

    @Test
    void offsetsAreNotAlteredWhileTheDatabaseIsUnreachable() {
        TcpProxy.Filter broken = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                return false;
            }
        };
        try (TcpProxy network = new TcpProxy(db.server().port(), client -> broken)) {
            Map<String, String> config = server.payments()
                    .set("connection.url", server.url(network.port()))
                    .config();
            assertThatThrownBy(
                            () -> new DedupeJdbcSinkConnector().alterOffsets(config, Map.of(SinkRecords.PARTITION, 0L)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("Kafka's offsets were not changed either")
                    .hasMessageContaining("offsets.mode=none")
                    .hasNoCause();
        }
        assertThat(new DedupeJdbcSinkConnector()
                        .alterOffsets(
                                server.payments().set("offsets.mode", "none").config(),
                                Map.of(SinkRecords.PARTITION, 0L)))
                .isTrue();
    }
}
