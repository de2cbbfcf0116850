package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.comparison.Case;
import io.effectivelyonce.jdbc.comparison.Comparison;
import io.effectivelyonce.jdbc.comparison.Events;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;

/**
 * Seeded events leave the same rows and dead letters in large batches as with a transaction for each. {@code -Dseed}
 * tries others.
 */
@Sampled
class CombinedStatementsIT {
    private static final int BATCH = Comparison.BATCH;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    static Stream<Case> cases() {
        return Case.in("/combined-statements.txt");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void matchesSingleEventsAndLogsMethod(Case given) {
        new Comparison(postgres).check(given);
    }

    private static List<SinkRecord> events(int count) {
        return Events.forStatements(count);
    }

    private static SinkTaskHarness start(int batchSize, String... lines) {
        return new Comparison(postgres).start(new Case(List.of(lines)), batchSize);
    }

    @Test
    void ordersAreOneCommandAndEachRowOfTheStockIsUpdatedOnce() {
        try (SinkTaskHarness task =
                start(BATCH, "all: insert into orders values (:n)", "all: update stock set n = n + :q where k = :k")) {
            task.write(events(BATCH));
        }
        assertThat(postgres.rows("SELECT count(*), count(DISTINCT cmin::text) FROM orders"))
                .containsExactly(BATCH + " 1");
        assertThat(postgres.rows("SELECT ctid FROM stock ORDER BY ctid DESC LIMIT 1"))
                .containsExactly("(0,24)");
    }

    @Test
    void aMigrationThatCommitsWhileTheBatchWaitsForItsLockIsNoticed() throws SQLException {
        List<SinkRecord> events = events(2 * BATCH);
        try (SinkTaskHarness task = start(BATCH, "all: update stock set n = n + :q where k = :k");
                Connection owner = postgres.connection();
                Statement migration = owner.createStatement()) {
            task.write(events.subList(0, BATCH));
            owner.setAutoCommit(false);
            migration.execute(
                    "CREATE FUNCTION moved() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.moves = old.moves + 1; RETURN new; END';"
                            + "CREATE TRIGGER moved BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION moved()");
            task.put(events.subList(BATCH, 2 * BATCH));
            postgres.awaitBlockedBackend();
            owner.commit();
            task.awaitOutcomes();
        }
        assertThat(postgres.rows("SELECT sum(moves) FROM stock")).containsExactly(Integer.toString(BATCH));
    }

    @ParameterizedTest
    @CsvSource({"auto, 20", "never, 1"})
    void eachEventSendsItsNotificationUnlessBatchesAreDemanded(String option, int notifications) throws SQLException {
        try (SinkTaskHarness task =
                        start(20, "all: select pg_notify('changed', '')", "set: transaction.per.event=" + option);
                Connection listener = postgres.connection();
                Statement statement = listener.createStatement()) {
            statement.execute("LISTEN changed");
            task.write(events(20));
            statement.execute("NOTIFY changed, 'end'");

            assertThat(listener.unwrap(PGConnection.class).getNotifications()).hasSize(notifications + 1);
        }
    }

    @Test
    void aBacklogOfUpsertsIsCopiedUntilARowExists() {
        int batch = OptimisticWrites.BACKLOG;
        List<List<String>> results = new ArrayList<>();
        for (String ending : List.of(" returning 1", "")) {
            try (SinkTaskHarness task = start(
                    batch,
                    "all: insert into totals (moves, k) values (:version, :n) on conflict (k)"
                            + " do update set moves = excluded.moves, n = 1 where totals.moves < excluded.moves"
                            + ending)) {
                postgres.run("INSERT INTO totals SELECT k, 0, 1500 FROM generate_series(2500, 3500) AS k");
                task.write(events(4 * batch));
                assertThat(task.deadLetters()).isEmpty();
            }
            results.add(postgres.rows("SELECT * FROM totals ORDER BY k"));
        }
        assertThat(results.get(1)).hasSize(4 * batch).isEqualTo(results.get(0));
        assertThat(postgres.server().log()).content().containsOnlyOnce("STATEMENT:  COPY totals (\"moves\"");
    }
}
