package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The claims and the stored offsets vanish, under a running task or a stopped one. The balance counts each effect. */
public abstract class AbstractLostRowsIT extends SuitePart {
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final String ROWS_GONE = "rows for [orders-0] are gone";

    private final SteppedClock clock = new SteppedClock(Duration.ofSeconds(10));
    private final FakeCluster cluster = new FakeCluster();
    private SinkTaskHarness task;

    protected AbstractLostRowsIT(ServerUnderTest server) {
        super(server);
    }

    @AfterEach
    void stopTask() {
        task.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void waitsForRestoredRows(String writers) {
        writeForMinute(server.counting().set("writers", writers));
        emptyTables();
        cluster.append(payments(10, 14));

        assertThat(awaitLog(ROWS_GONE)).contains("don't restart", "restore", "replay");

        assertThat(task.committable()).isEqualTo(10);
        assertWaitsAndEndsAt(10, 14);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE processed_events", "DELETE FROM processed_events"})
    void waitsForEmptiedClaims(String loss) {
        writeForMinute(server.counting());

        assertWaitsForClaimsAfter(loss);
    }

    @Test
    void waitsForEmptiedClaimsWithTrigger() {
        db.run(server.pick(
                JdbcSinkProperties.triggerOn("accounts"),
                "CREATE TRIGGER unchanged BEFORE UPDATE ON accounts FOR EACH ROW SET NEW.trail = NEW.trail"));
        writeForMinute(server.counting());

        assertWaitsForClaimsAfter("TRUNCATE processed_events");
    }

    @Test
    void waitsForEmptiedClaimsWithSeveralWriters() {
        writeForMinute(server.counting());
        task.stop();
        start(server.counting().set("writers", "3"));
        cluster.append(payment(10, id(0), 1));
        task.awaitOutcomes();

        assertWaitsForClaimsAfter("TRUNCATE processed_events", 11);
    }

    /** Both tasks begin with an empty table and write at the same time, which must not look like a loss. */
    @ParameterizedTest
    @ValueSource(strings = {"2", "1"})
    void waitsForEmptiedClaimsWithSeveralTasks(String writers) {
        JdbcSinkProperties setup = server.counting().set("writers", writers).set("batch.size", "2");
        cluster.append(payments(0, 10));
        for (int n = 0; n < 10; n++) {
            cluster.append(SinkRecords.at(SECOND, payment(n, id(n + 5), 1)));
        }
        start(setup);
        try (LogCapture log = new LogCapture();
                SinkTaskHarness second = SinkTaskHarness.start(
                                clock::newTask, new FakeSinkTaskContext(setup.config(), cluster))
                        .assign(SECOND)) {
            task.poll();
            second.awaitOutcomes();
            task.awaitOutcomes();
            assertThat(log.text()).doesNotContain("has been emptied");

            db.run("CREATE TABLE kept_events AS SELECT * FROM processed_events");
            db.run("TRUNCATE processed_events");
            cluster.append(payment(10, id(14), 1), SinkRecords.at(SECOND, payment(10, id(0), 1)));
            task.awaitWaiting();
            second.awaitWaiting();
            assertThat(log.text()).contains("processed_events has been emptied");

            db.run("INSERT INTO processed_events SELECT * FROM kept_events");
            second.awaitOutcomes();
            task.awaitOutcomes();
        }
        assertThat(balance()).isEqualTo("15");
    }

    private void assertWaitsForClaimsAfter(String loss) {
        assertWaitsForClaimsAfter(loss, 10);
    }

    /** A duplicate and a new event arrive after the loss. */
    private void assertWaitsForClaimsAfter(String loss, int nextOffset) {
        db.run("CREATE TABLE kept_events AS SELECT * FROM processed_events");
        db.run(loss);
        cluster.append(List.of(payment(nextOffset, id(1), 1), payment(nextOffset + 1, id(100), 1)));

        assertThat(awaitLog("processed_events has been emptied")).contains("don't restart", "restore");
        assertThat(balance()).isEqualTo("10");
        try (SinkInspector<?> inspector =
                new JdbcInspector.Provider().inspect(server.counting().config())) {
            assertThat(inspector.hasLostState(List.of(PARTITION))).isTrue();
        }

        db.run("INSERT INTO processed_events SELECT * FROM kept_events");
        task.awaitOutcomes();
        assertThat(balance()).isEqualTo("11");
        assertThat(task.deadLetters()).isEmpty();
    }

    @Test
    void showsLossToCli() {
        writeForMinute(server.counting());
        try (SinkInspector<?> inspector =
                new JdbcInspector.Provider().inspect(server.counting().config())) {
            assertThat(inspector.hasLostState(List.of(PARTITION))).isFalse();
            db.run("DELETE FROM processed_offsets WHERE topic = 'orders'");
            assertThat(inspector.hasLostState(List.of(PARTITION))).isTrue();
        }
    }

    /** On PostgreSQL, the trigger sends these events through the server's commit loop. */
    @Test
    void waitsWithTrigger() {
        db.run(server.pick(
                JdbcSinkProperties.triggerOn("accounts"),
                "CREATE TRIGGER unchanged BEFORE UPDATE ON accounts FOR EACH ROW SET NEW.trail = NEW.trail"));
        writeForMinute(server.counting());
        emptyTables();
        cluster.append(payments(10, 30));

        assertWaitsAndEndsAt(10, 30);
    }

    @Test
    void waitsThroughRebalance() {
        writeForMinute(server.counting());
        emptyTables();
        cluster.append(payments(10, 11));
        awaitLog(ROWS_GONE);

        task.revokeAll();
        await().until(() -> task.poll().metric("waiting").intValue() == 0);
        task.assign(PARTITION);

        assertWaitsAndEndsAt(10, 11);
    }

    @Test
    void holdsBackYoungerPartition() {
        writeForMinute(server.counting());
        cluster.append(SinkRecords.at(SECOND, payment(0, id(100), 1)));
        task.assign(SECOND).awaitOutcomes();
        emptyTables();
        cluster.append(SinkRecords.at(SECOND, payment(1, id(101), 1)));

        assertWaitsAndEndsAt(11, 12);
    }

    @Test
    void warnsWithoutRecords() {
        writeForMinute(server.counting());
        emptyTables();

        try (LogCapture log = new LogCapture()) {
            clock.skip(Duration.ofSeconds(30));
            // A rebalance wakes the writer, which otherwise sleeps by the real clock.
            task.assign(SECOND).revoke(SECOND);
            await().until(() -> log.text().contains(ROWS_GONE));
        }

        cluster.append(payments(10, 11));
        assertWaitsAndEndsAt(10, 11);
    }

    @Test
    void waitsForTablesBeforeFirstEvent() {
        start(server.counting());
        await().until(() -> task.poll().preCommit().containsKey(PARTITION));
        db.run("ALTER TABLE processed_offsets RENAME TO kept");
        cluster.append(payments(0, 1));

        assertThat(awaitLog("processed_offsets has disappeared")).contains("don't restart", "restore", "replay");

        db.run("ALTER TABLE kept RENAME TO processed_offsets");
        task.awaitOutcomes();
        assertThat(balance()).isEqualTo("1");
    }

    @Test
    void replaysAfterOldBackup() {
        writeForMinute(server.counting());
        emptyTables();
        db.run("UPDATE accounts SET balance = 0");
        cluster.append(payments(10, 11));
        awaitLog(ROWS_GONE);

        restartFromBeginning(Map.of(PARTITION, 0L));

        assertThat(balance()).isEqualTo("11");
    }

    @Test
    void continuesWithoutCopy() {
        writeForMinute(server.counting());
        emptyTables();
        cluster.append(payments(10, 11));
        awaitLog(ROWS_GONE);

        task = task.restart().assign(PARTITION).awaitOutcomes();

        assertThat(balance()).isEqualTo("11");
    }

    @Test
    void acceptsResetOfOffsets() {
        writeForMinute(server.counting());

        restartFromBeginning(Collections.singletonMap(PARTITION, null));

        assertThat(balance()).isEqualTo("10");
    }

    @Test
    void rewindsToLowerRow() {
        writeForMinute(server.counting());
        db.run("DELETE FROM processed_events; UPDATE processed_offsets SET next_offset = 0");
        db.run("UPDATE accounts SET balance = 0");
        cluster.append(payments(10, 11));

        task.awaitOutcomes();

        assertThat(balance()).isEqualTo("11");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE processed_events; DROP TABLE processed_offsets",
                "TRUNCATE processed_events; TRUNCATE processed_offsets",
                "TRUNCATE processed_events"
            })
    void failsAfterLossDuringStop(String loss) {
        cluster.withHistory().append(payments(0, 5));
        start(server.counting());
        task.awaitOutcomes().stop();
        db.run(loss);
        cluster.append(payments(5, 7));

        for (int restarts = 0; restarts < 2; restarts++) {
            start(server.counting());
            assertThat(task.awaitFailure())
                    .hasMessageContaining("table processed_events is missing or empty")
                    .hasMessageContaining("\ndedupe.table.create=true\n");
            task.stop();
            assertThat(cluster.committed(PARTITION)).isEqualTo(5);
        }
        assertThat(balance()).isEqualTo("5");

        start(server.counting().set("dedupe.table.create", "true"));
        task.awaitOutcomes();
        assertThat(balance()).isEqualTo("7");
    }

    @Test
    void failsAfterLossAlthoughAnotherSinkHasStoredOffsets() {
        writeFiveEventsAndStop(server.counting());
        db.run("DROP TABLE processed_events");
        db.run("DELETE FROM processed_offsets WHERE topic <> 'orders'");
        db.run("UPDATE processed_offsets SET consumer = 'replica', topic = 'customers'");

        assertFailsAtLostClaims(server.counting());
    }

    /** These rows remain of a sink that had no claims, and gets them together with a new consumer name. */
    @Test
    void startsBehindOffsetsOfEarlierConsumerName() {
        writeFiveEventsAndStop(server.counting());
        db.run("DROP TABLE processed_events");
        db.run("DELETE FROM processed_offsets WHERE topic <> 'orders'");
        db.run("UPDATE processed_offsets SET consumer = 'earlier'");

        start(server.counting());
        task.awaitOutcomes();

        assertThat(balance()).isEqualTo("7");
    }

    @Test
    void acceptsEmptiedClaimsOnlyAfterResetOfOffsets() {
        writeFiveEventsAndStop(server.counting());
        db.run("TRUNCATE processed_events");
        DedupeJdbcSinkConnector connector = new DedupeJdbcSinkConnector();
        connector.alterOffsets(server.counting().config(), Map.of(PARTITION, 3L));
        cluster.commit(PARTITION, 3);

        assertFailsAtLostClaims(server.counting());

        task.stop();
        connector.alterOffsets(server.counting().config(), Collections.singletonMap(PARTITION, null));
        connector.alterOffsets(server.counting().config(), Map.of(PARTITION, 5L));
        cluster.commit(PARTITION, 5);
        start(server.counting());
        task.awaitOutcomes();
        assertThat(balance()).isEqualTo("7");
    }

    @Test
    void failsAfterLossWithoutAutomaticOffsetReset() {
        writeFiveEventsAndStop(server.counting());
        db.run("DROP TABLE processed_events; DROP TABLE processed_offsets");

        assertFailsAtLostClaims(server.counting().set("consumer.override.auto.offset.reset", "none"));
    }

    /** On PostgreSQL, the trigger sends these events through the server's commit loop. */
    @Test
    void restartsAfterDatabaseHasRejectedAllEvents() {
        db.run(server.pick(
                JdbcSinkProperties.triggerOn("accounts"),
                "CREATE TRIGGER unchanged BEFORE UPDATE ON accounts FOR EACH ROW SET NEW.trail = NEW.trail"));
        db.run("ALTER TABLE accounts ADD CONSTRAINT stays_empty CHECK (id <> 1 OR balance = 0)");
        writeFiveEventsAndStop(server.counting());
        db.run("ALTER TABLE accounts DROP CONSTRAINT stays_empty");

        start(server.counting());
        task.awaitOutcomes();

        assertThat(balance()).isEqualTo("2");
    }

    /** Two further events arrive during the stop. */
    private void writeFiveEventsAndStop(JdbcSinkProperties setup) {
        cluster.withHistory().append(payments(0, 5));
        start(setup);
        task.awaitOutcomes().stop();
        cluster.append(payments(5, 7));
    }

    private void assertFailsAtLostClaims(JdbcSinkProperties setup) {
        start(setup);
        assertThat(task.awaitFailure()).hasMessageContaining("table processed_events is missing or empty");
        assertThat(balance()).isEqualTo("5");
    }

    @Test
    void startsInTrimmedTopic() {
        cluster.withHistory().beginAt(PARTITION, 100);
        cluster.append(payments(100, 105));
        start(server.counting());

        await().until(() -> task.poll().committable() == 105);

        assertThat(balance()).isEqualTo("5");
    }

    @Test
    void startsAtOffsetsThatOperatorSets() {
        cluster.withHistory().append(payments(0, 7)).commit(PARTITION, 5);
        new DedupeJdbcSinkConnector().alterOffsets(server.counting().config(), Map.of(PARTITION, 5L));
        start(server.counting());

        task.awaitOutcomes();

        assertThat(balance()).isEqualTo("2");
    }

    private void start(JdbcSinkProperties setup) {
        task = SinkTaskHarness.start(clock::newTask, new FakeSinkTaskContext(setup.config(), cluster))
                .assign(PARTITION);
    }

    private void writeForMinute(JdbcSinkProperties setup) {
        cluster.append(payments(0, 5));
        start(setup);
        task.awaitOutcomes();
        clock.skip(Duration.ofMinutes(1));
        cluster.append(payments(5, 10));
        task.awaitOutcomes();
    }

    /** Connect alters the offsets only of a stopped connector. */
    private void restartFromBeginning(Map<TopicPartition, Long> altered) {
        task.stop();
        new DedupeJdbcSinkConnector().alterOffsets(server.counting().config(), altered);
        cluster.commit(PARTITION, 0);
        task = task.restart().assign(PARTITION).awaitOutcomes();
    }

    private void emptyTables() {
        db.run("CREATE TABLE kept_events AS SELECT * FROM processed_events");
        db.run("CREATE TABLE kept_offsets AS SELECT * FROM processed_offsets");
        db.run("TRUNCATE processed_events; TRUNCATE processed_offsets");
    }

    private String awaitLog(String text) {
        try (LogCapture log = new LogCapture()) {
            await().until(() -> {
                assertThat(task.poll().rewinds()).isZero();
                clock.step();
                return log.text().contains(text);
            });
            return log.text();
        }
    }

    private void assertWaitsAndEndsAt(int whileWaiting, int afterRestore) {
        awaitLog(ROWS_GONE);
        assertThat(balance()).isEqualTo(Integer.toString(whileWaiting));

        db.run("INSERT INTO processed_events SELECT * FROM kept_events");
        db.run("INSERT INTO processed_offsets SELECT * FROM kept_offsets");
        task.awaitOutcomes();

        assertThat(balance()).isEqualTo(Integer.toString(afterRestore));
        assertThat(task.deadLetters()).isEmpty();
    }
}
