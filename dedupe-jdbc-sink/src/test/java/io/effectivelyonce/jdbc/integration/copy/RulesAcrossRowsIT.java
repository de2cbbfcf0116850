package io.effectivelyonce.jdbc.integration.copy;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Foreign keys, second unique keys and triggers of a copy, whose rows arrive in another order than at the source. */
@Sampled
class RulesAcrossRowsIT {
    private static final String CASCADE =
            "ALTER TABLE lines DROP CONSTRAINT of_order, ADD CONSTRAINT of_order FOREIGN KEY (parent) REFERENCES orders ON DELETE CASCADE";

    /** The wait for another row, in steps of the clock. */
    private static final int WAIT = 20;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("""
            CREATE TABLE orders (id int PRIMARY KEY, code text);
            CREATE TABLE lines (id int PRIMARY KEY, parent int CONSTRAINT of_order REFERENCES orders, note text)""");

    private final SourceRows orders = new SourceRows("orders");
    private final SourceRows lines = new SourceRows("lines");
    private final SteppedClock clock = new SteppedClock(Duration.ofMinutes(1));

    private static JdbcSinkProperties sink() {
        return SourceRows.sink(postgres, "orders,lines");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pausesOnlyPartitionOfWaitingChildren(boolean versions) {
        JdbcSinkProperties sink =
                versions ? sink() : sink().without("version.from").without("version.column");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink.set("batch.size", "500").start()) {
            task.write(orders.put(0, "code", "first"));
            task.put(IntStream.range(0, 1_200)
                    .mapToObj(id -> lines.put(id, "parent", 1))
                    .toList());
            await().until(() -> task.poll().paused().equals(Set.of(lines.partition())));
            await().until(() -> task.poll().metric("waiting").intValue() == 1);
            assertThat(log.text()).contains("waits for the change of another row", "of_order");
            task.write(orders.put(1, "code", "late"));
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count("retries-total", "23503"))
                    .as("not a transaction for each child")
                    .isLessThan(200);
            await().until(() -> task.poll().metric("waiting").intValue() == 0);
        }
        assertThat(postgres.count("lines")).isEqualTo(1_200);
    }

    @Test
    void aForeignKeyIsCheckedByIndexAlthoughItsTableWasEmptyAtFirst() {
        postgres.run("ALTER TABLE orders SET (autovacuum_enabled = off)");
        postgres.run("VACUUM ANALYZE orders");
        String ofOrders = " FROM pg_stat_user_tables WHERE relid = 'orders'::regclass";
        try (SinkTaskHarness task = sink().start()) {
            task.write(orders.put(0, "code", "first"));
            for (int id = 0; id < 10; id++) {
                task.write(lines.put(id, "parent", 0));
            }
            task.put(IntStream.range(1, 500)
                            .mapToObj(id -> orders.put(id, "code", "later"))
                            .toList())
                    .awaitOutcomes();
            task.put(IntStream.range(10, 500)
                            .mapToObj(id -> lines.put(id, "parent", id))
                            .toList())
                    .awaitOutcomes();
        }
        // the server publishes its counts when the connection has ended
        await().until(() ->
                postgres.rows("SELECT seq_scan + idx_scan >= 500" + ofOrders).equals(List.of("t")));
        assertThat(Long.parseLong(
                        postgres.rows("SELECT seq_tup_read" + ofOrders).get(0)))
                .isLessThan(5_000);
    }

    @Test
    void aRowIsNotRejectedWhileAnotherTaskProgressesButOnceNoneDoes() {
        try (SinkTaskHarness children = sink().waitingForRows(clock, WAIT).start();
                SinkTaskHarness parents = sink().start()) {
            parents.write(orders.put(0, "code", "busy"));
            children.put(lines.put(1, "parent", 1), lines.put(2, "parent", 404)).awaitWaiting();
            await().until(() -> {
                parents.write(orders.put(0, "code", "busy"));
                assertThat(children.poll().deadLetters()).isEmpty();
                return clock.step() > WAIT * 3 / 2;
            });
            parents.write(orders.put(1, "code", "late"));
            await().until(() -> {
                clock.step();
                return !children.poll().deadLetters().isEmpty();
            });
            assertThat(children.awaitOutcomes().deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.error()).hasMessageContaining("of_order"));
        }
        assertThat(postgres.rows("SELECT id FROM lines")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE UNIQUE INDEX ON orders (code)",
                "CREATE UNIQUE INDEX ON orders (lower(code))",
                "ALTER TABLE orders ADD EXCLUDE (code WITH =)"
            })
    void aRowWaitsUntilAnotherGivesUpItsUniqueValue(String key) {
        postgres.run(key);
        try (SinkTaskHarness task = sink().start()) {
            task.put(orders.put(1, "code", "a"), orders.put(2, "code", "a")).awaitWaiting();
            assertThat(task.write(orders.delete(1)).deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, code FROM orders")).containsExactly("2 a");
    }

    @Test
    void anOutageDoesNotUseUpTheWait() {
        try (SinkTaskHarness task = sink().without("version.from")
                .without("version.column")
                .waitingForRows(clock, WAIT)
                .start()) {
            task.write(orders.put(0, "code", "first"));
            task.put(lines.put(1, "parent", 1)).awaitWaiting();
            postgres.run("ALTER TABLE lines RENAME TO away");
            await().until(() -> clock.step() > WAIT * 3 / 2);
            task.put(orders.put(1, "code", "late"));
            postgres.run("ALTER TABLE away RENAME TO lines");
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
    }

    @Test
    void laterChangesEndTheWaitForAParentThatIsGoneAndKeepALargeValue() {
        try (SinkTaskHarness task = sink().start()) {
            task.write(orders.put(1, "code", "gone"), orders.put(2, "code", "stays"), orders.delete(1));
            task.put(lines.put(1, "parent", 1, "note", "long"), lines.put(2, "parent", 1, "note", "x"))
                    .awaitWaiting();
            task.write(lines.put(1, "parent", 2, "note", "__debezium_unavailable_value"), lines.delete(2));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT id, parent, note FROM lines")).containsExactly("1 2 long");
    }

    @Test
    void anEventWithAPartOfARowDoesNotOvertakeTheRest() {
        try (SinkTaskHarness task = sink().start()) {
            task.put(lines.event("Ordered", 1, "parent", 1), lines.event("Shipped", 1, "note", "shipped"));
            task.put(orders.put(1, "code", "late"));
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT parent, note FROM lines")).containsExactly("1 shipped");
    }

    @Test
    void namesKeysThatBlockEachOther() {
        String fix = "ALTER TABLE lines DROP CONSTRAINT of_order";
        postgres.run("CREATE UNIQUE INDEX ON orders (code)");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink().start()) {
            task.write(orders.put(1, "code", "a"), lines.put(1, "parent", 1));
            assertThat(log.text()).contains("CONSTRAINT of_order ON lines");
            task.put(orders.delete(1), orders.put(2, "code", "a"), lines.put(1, "parent", 2))
                    .awaitWaiting();
            // it locks both tables, as each attempt of the sink does, and the server may end either side of a deadlock
            await().ignoreExceptionsMatching(e -> String.valueOf(e.getCause()).contains("deadlock detected"))
                    .untilAsserted(() -> postgres.run(fix));
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT parent FROM lines JOIN orders ON orders.id = parent"))
                .containsExactly("2");
    }

    @Test
    void rowsOfATreeArriveAndGoInAnyOrder() {
        postgres.run(
                "ALTER TABLE lines DROP CONSTRAINT of_order, ADD FOREIGN KEY (parent) REFERENCES lines ON DELETE RESTRICT");
        try (SinkTaskHarness task = sink().start()) {
            task.write(lines.put(3, "parent", 2), lines.put(2, "parent", 1), lines.put(1, "parent", 1));
            assertThat(postgres.count("lines")).isEqualTo(3);
            assertThat(task.write(lines.delete(1), lines.delete(2), lines.delete(3))
                            .deadLetters())
                    .isEmpty();
        }
        assertThat(postgres.count("lines")).isZero();
    }

    @Test
    void aLostCommitOfRowsThatOvertookAWaitingOneIsWrittenAgain() {
        FakeCluster cluster = new FakeCluster().append(orders.put(1, "code", "a"), orders.put(2, "code", "a"));
        postgres.run("CREATE UNIQUE INDEX ON orders (code)");
        try (SinkTaskHarness task = sink().start(cluster, 0).awaitWaiting()) {
            postgres.run("CREATE TABLE standby AS TABLE processed_offsets");
            cluster.append(orders.put(3, "code", "lost"));
            await().until(() -> task.poll().count(Outcome.APPLIED) == 2);
            postgres.run(
                    "DELETE FROM orders WHERE id = 3; DELETE FROM processed_offsets; INSERT INTO processed_offsets TABLE standby");
            cluster.append(orders.delete(1));
            assertThat(task.awaitOutcomes().count(Outcome.DUPLICATE))
                    .as("offset 0 isn't read again")
                    .isZero();
        }
        assertThat(postgres.rows("SELECT id FROM orders ORDER BY id")).containsExactly("2", "3");
    }

    @ParameterizedTest
    @CsvSource({"replica, 1, false", "origin, 0, false", ", 0, true"})
    void aCascadeIsSwitchedOffOrNamed(String role, int left, boolean warns) {
        postgres.run(CASCADE);
        JdbcSinkProperties sink = role == null
                ? sink().without("session.replication.role")
                : sink().set("session.replication.role", role);
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink.start()) {
            task.write(orders.put(1, "code", "old"), lines.put(1, "parent", 1));
            task.write(orders.delete(1), orders.put(1, "code", "new"));
            assertThat(log.text().contains("CONSTRAINT of_order")).isEqualTo(warns);
        }
        assertThat(postgres.count("lines")).isEqualTo(left);
    }

    @Test
    void whatAPlainRoleLacksIsNamedForAllTablesWithTheSql() {
        postgres.run(CASCADE + "; CREATE ROLE plain LOGIN PASSWORD 'plain'; GRANT CREATE ON SCHEMA public TO plain");
        JdbcSinkProperties sink = sink().set("session.replication.role", "replica")
                .set("connection.user", "plain")
                .set("connection.password", "plain");
        try (SinkTaskHarness task = sink.start()) {
            assertThatThrownBy(() -> task.write(orders.delete(1)))
                    .hasMessageContainingAll("of_order", "GRANT SET ON PARAMETER");
        }
        Map<String, List<String>> problems = sink.problems();
        assertThat(problems)
                .containsOnlyKeys("session.replication.role", "version.column", "insert.mode", "delete.enabled");
        problems.values().forEach(problem -> postgres.run(problem.get(0).replaceFirst(".*run:\\s", "")));
        assertThat(sink.problems()).isEmpty();
        try (SinkTaskHarness task = sink.start()) {
            task.write(orders.put(1, "code", "old"), lines.put(1, "parent", 1));
            assertThat(task.write(orders.delete(1), orders.put(1, "code", "new"))
                            .deadLetters())
                    .isEmpty();
        }
        assertThat(postgres.rows("SELECT code FROM orders JOIN lines ON parent = orders.id"))
                .containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewTriggerThatReadsAnUnsetSettingIsWaitedFor(boolean hasWritten) {
        try (SinkTaskHarness task = sink().start()) {
            if (hasWritten) {
                task.write(orders.put(1, "code", "a"));
            }
            postgres.run("""
                    CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS
                        $$ BEGIN NEW.code := current_setting('app.clerk'); RETURN NEW; END $$;
                    CREATE TRIGGER stamp BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION stamp()""");
            task.put(orders.put(2, "code", "b"), orders.put(3, "code", "c")).awaitWaiting();
            postgres.run("ALTER DATABASE " + postgres.name() + " SET app.clerk = 'sink'");
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.count("orders")).isEqualTo(hasWritten ? 3 : 2);
    }
}
