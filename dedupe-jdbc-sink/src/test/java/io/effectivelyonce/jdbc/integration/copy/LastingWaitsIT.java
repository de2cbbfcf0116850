package io.effectivelyonce.jdbc.integration.copy;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows of a copy whose wait would block what they wait for. */
class LastingWaitsIT {
    private static final int BATCH = 10;

    /** The wait for another row, in steps of the clock. After a tenth of it the wait counts as long. */
    private static final int WAIT = 600;

    /** For tests in which the wait ends. */
    private static final int SHORT_WAIT = 30;

    private static final String UNCHANGED = "__debezium_unavailable_value";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("""
            CREATE TABLE orders (id int PRIMARY KEY, code text NOT NULL UNIQUE, note text, kafka_offset bigint);
            INSERT INTO orders VALUES (1, 'a', 'old'), (2, 'b', 'old')""");

    private final SourceRows orders = new SourceRows("orders");
    private final FakeCluster cluster = new FakeCluster();

    /** A task stops reading ahead after five seconds without a record, so a step has to be much shorter. */
    private final SteppedClock clock = new SteppedClock(Duration.ofMillis(200));

    private JdbcSinkProperties copy(int waitSteps) {
        return SourceRows.sink(postgres, "orders")
                .set("session.replication.role", "replica")
                .set("batch.size", Integer.toString(BATCH))
                .waitingForRows(clock, waitSteps);
    }

    private SinkRecord order(int id, String code) {
        return orders.put(id, "code", code, "note", "new");
    }

    @Test
    void rowsOfTwoTasksSwapTheirUniqueValues() {
        try (SinkTaskHarness one = copy(WAIT).start();
                SinkTaskHarness other = copy(WAIT).start()) {
            SinkRecord second = order(2, "a");
            one.put(order(1, "b"));
            other.put(new SinkRecord("orders", 1, null, second.key(), second.valueSchema(), second.value(), 0));
            one.awaitWaiting();
            other.awaitWaiting();
            stepUntil(() -> clock.step() > WAIT / 5 || one.poll().count(Outcome.APPLIED) > 0);

            assertThat(other.awaitOutcomes().deadLetters()).isEmpty();
            assertThat(one.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, code FROM orders ORDER BY id")).containsExactly("1 b", "2 a");
    }

    @Test
    void theNextTaskRestoresARowThatGaveUpItsValue() {
        cluster.append(order(1, "a"), order(1, "b"));
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = copy(WAIT).start(cluster, 0).awaitWaiting()) {
            stepUntil(() -> log.text().contains("stale row was removed"));
            assertThat(postgres.rows("SELECT id FROM orders")).containsExactly("2");
            assertThat(task.committable()).isLessThan(2);
        }
        cluster.append(orders.put(1, "code", "c", "note", UNCHANGED));
        try (SinkTaskHarness task = copy(WAIT).start(cluster, 0)) {
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT code, note FROM orders WHERE id = 1")).containsExactly("c new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no copy", "large value", "own column", "trigger"})
    void aRowStaysIfRemovingItCouldLoseSomething(String why) {
        if (why.equals("own column")) {
            postgres.run("ALTER TABLE orders ADD remark text");
        } else if (why.equals("trigger")) {
            postgres.run("""
                    CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
                    CREATE TRIGGER audit AFTER DELETE ON orders EXECUTE FUNCTION audit();
                    ALTER TABLE orders ENABLE ALWAYS TRIGGER audit""");
        }
        try (SinkTaskHarness task = copy(SHORT_WAIT)
                .set("session.replication.role", why.equals("no copy") ? "origin" : "replica")
                .start()) {
            task.put(orders.put(1, "code", "b", "note", why.equals("large value") ? UNCHANGED : "new"));
            stepUntil(() -> task.poll().committable() > 0);
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.count("orders")).isEqualTo(2);
    }

    @Test
    void moreRowsThanATaskHoldsGetWhatFollowsInTheirOwnPartition() {
        postgres.run("INSERT INTO orders SELECT n, n FROM generate_series(100, 139) AS n");
        IntStream.range(100, 140).forEach(id -> cluster.append(order(id + 100, Integer.toString(id))));
        cluster.append(orders.put(201, "code", "moved", "note", UNCHANGED));
        IntStream.range(100, 140).forEach(id -> cluster.append(orders.delete(id)));
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = copy(WAIT).start(cluster, 0)) {
            stepUntil(() -> {
                assertThat(task.committable())
                        .as("offset while rows are dropped")
                        .isZero();
                return task.poll(BATCH).rewinds() > 0;
            });
            readToTheEnd(task);
            assertThat(task.deadLetters()).isEmpty();
            assertThat(log.text()).contains("Reading on").doesNotContain("lost commits");
            await().until(() -> task.poll().metric("waiting").intValue() == 0);
        }
        assertThat(postgres.rows("SELECT count(*), min(id) FROM orders WHERE note = 'new'"))
                .containsExactly("40 200");
        assertThat(postgres.rows("SELECT code FROM orders WHERE id = 201")).containsExactly("moved");
    }

    @Test
    @Tag("slow")
    void moreRowsThanATaskHoldsReverseTheirRanks() {
        IntStream.range(100, 180).forEach(id -> cluster.append(order(id, Integer.toString(id))));
        IntStream.range(100, 180).forEach(id -> cluster.append(order(id, Integer.toString(279 - id))));
        try (SinkTaskHarness task = copy(WAIT).start(cluster, 0)) {
            readToTheEnd(task);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id FROM orders WHERE code = (279 - id)::text"))
                .hasSize(80);
    }

    @Test
    @Tag("slow")
    void rowsForWhichNothingFollowsAreRejectedInTheEnd() {
        IntStream.range(100, 140).forEach(id -> cluster.append(order(id, "a")));
        try (SinkTaskHarness task = copy(3 * SHORT_WAIT).start(cluster, 0)) {
            readToTheEnd(task);
            assertThat(task.rewinds()).isPositive();
            assertThat(task.deadLetters()).hasSizeGreaterThanOrEqualTo(40);
        }
        assertThat(postgres.count("orders")).isEqualTo(2);
    }

    /** Alone on a worker the task would hold all 30 children, so a small share must not get them rejected. */
    @Test
    void readsOnToParentBeyondShare() {
        postgres.run("ALTER TABLE orders ADD parent int REFERENCES orders");
        IntStream.range(100, 130).forEach(id -> cluster.append(orders.put(id, "code", "c" + id, "parent", 3)));
        cluster.append(orders.put(3, "code", "parent", "parent", 1));

        assertFinishesWithoutMemory(
                copy(WAIT).without("session.replication.role").without("batch.size"));
        assertThat(postgres.count("orders WHERE parent = 3")).isEqualTo(30);
    }

    @Test
    void finishesCopyInExhaustedPool() {
        postgres.run("INSERT INTO orders SELECT n, n FROM generate_series(100, 139) AS n");
        IntStream.range(100, 140).forEach(id -> cluster.append(order(id + 100, Integer.toString(id))));
        IntStream.range(100, 140).forEach(id -> cluster.append(orders.delete(id)));

        assertFinishesWithoutMemory(copy(WAIT));
        assertThat(postgres.count("orders WHERE id >= 200")).isEqualTo(40);
    }

    private void assertFinishesWithoutMemory(JdbcSinkProperties sink) {
        MemoryPool exhausted = new MemoryPool(10_000_000);
        IntStream.range(0, 10_000).forEach(other -> exhausted.join().update(1_000));
        cluster.commit(orders.partition(), 0);
        try (SinkTaskHarness task = SinkTaskHarness.start(
                () -> clock.newTask(exhausted), new FakeSinkTaskContext(sink.config(), cluster))) {
            readToTheEnd(task.assign(orders.partition()));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    private void readToTheEnd(SinkTaskHarness task) {
        stepUntil(() -> task.poll(BATCH).committable() == cluster.end(orders.partition()));
    }

    private void stepUntil(BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            clock.step();
            return condition.getAsBoolean();
        });
    }
}
