package io.effectivelyonce.jdbc.integration.statements;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.connections.PgBouncer;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions and triggers that catch every error have the effect of direct calls. */
@Sampled
class PostgresHandlersIT {
    private static final int EVENTS = 5;
    private static final String TRIGGER =
            "CREATE TRIGGER books AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION books()";

    private static final String WITH_RECIPES_HANDLER = """
            CREATE OR REPLACE FUNCTION book(n int) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
                %s INSERT INTO ledger VALUES (n);
                RETURN true;
            EXCEPTION WHEN deadlock_detected OR lock_not_available THEN RAISE;
                WHEN OTHERS THEN RETURN false; END $$""";

    /** The function notes its lock timeout, and returns false for the number 3. */
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("""
            CREATE TABLE orders (n int PRIMARY KEY);
            CREATE TABLE ledger (n int CHECK (n <> 3), timeout text);
            CREATE FUNCTION book(n int) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
                INSERT INTO ledger VALUES (n, current_setting('lock_timeout'));
                RETURN true;
            EXCEPTION WHEN OTHERS THEN RETURN false; END $$;
            CREATE FUNCTION books() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM book(new.n); RETURN NULL; END';
            CREATE PROCEDURE booking(n int) LANGUAGE sql AS 'SELECT book(n)'""");

    /** The options choose the commit loop, a shared transaction, or an ordinary transaction for each event. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            SELECT book(:n),                transaction.per.event, auto
            SELECT book(:n),                transaction.per.event, never
            SELECT book(:n),                batch.size,            1
            CALL booking(:n),               transaction.per.event, auto
            INSERT INTO orders VALUES (:n), dedupe.mode,           none
            table,                          transaction.per.event, auto
            table,                          transaction.per.event, never
            table,                          batch.size,            1
            """)
    void outwaitsLock(String work, String option, String value) throws SQLException {
        postgres.run(TRIGGER + "; ALTER DATABASE " + postgres.name() + " SET statement_timeout = '1s'");

        assertOutwaitsLock(sink(work).set(option, value));
    }

    /** The statement timeout is above the lock timeout of plain batches. */
    @Test
    void outwaitsLongLockBehindPooler() throws SQLException {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET statement_timeout = '11s'");
        try (PgBouncer pooler = PgBouncer.before(postgres.server())) {
            assertOutwaitsLock(sink("SELECT book(:n)").set("connection.url", pooler.url(postgres.name())));
        }
    }

    /** The server applies no statement timeout to a COMMIT, so the socket timeout ends the sink's wait. */
    @Test
    void outwaitsLockInDeferredTrigger() throws SQLException {
        postgres.run("CREATE CONSTRAINT TRIGGER books AFTER INSERT ON orders INITIALLY DEFERRED"
                + " FOR EACH ROW EXECUTE FUNCTION books()");

        assertOutwaitsLock(sink("table").set("batch.size", "1").set("connection.socketTimeout", "2"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            INSERT INTO orders VALUES (:n), batch.size,            1
            INSERT INTO orders VALUES (:n), transaction.per.event, always
            INSERT INTO orders VALUES (:n), behavior.on.lock,      wait
            table,                          batch.size,            1
            table,                          transaction.per.event, always
            table,                          behavior.on.lock,      wait
            """)
    void leavesOwnTimeoutToAddedTrigger(String work, String option, String value) {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET lock_timeout = '11min'");
        try (SinkTaskHarness task = sink(work).set(option, value).start()) {
            task.write(events(0));
            postgres.run(TRIGGER);

            task.write(events(EVENTS));
        }
        assertThat(postgres.rows("SELECT timeout FROM ledger")).hasSize(EVENTS).containsOnly("11min");
    }

    /** A shared transaction checks deferred constraints at once, so its handler needs what the recipe says. */
    @ParameterizedTest
    @ValueSource(strings = {"auto", "never"})
    void defersConstraint(String transactionPerEvent) {
        postgres.run("""
                CREATE TABLE lines (n int REFERENCES orders INITIALLY DEFERRED);
                CREATE FUNCTION place(n int) RETURNS void LANGUAGE plpgsql AS 'BEGIN
                    INSERT INTO lines VALUES (n); INSERT INTO orders VALUES (n);
                EXCEPTION %s WHEN OTHERS THEN NULL; END'""".formatted(
                        transactionPerEvent.equals("never") ? "WHEN integrity_constraint_violation THEN RAISE;" : ""));
        try (SinkTaskHarness task = sink("SELECT place(:n)")
                .set("transaction.per.event", transactionPerEvent)
                .start()) {
            task.write(events(0));
        }
        assertThat(postgres.count("lines JOIN orders USING (n)")).isEqualTo(EVENTS);
    }

    @Test
    void outwaitsRolesTimeoutWithRecipesHandler() throws SQLException {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET lock_timeout = '1s'");
        postgres.run(WITH_RECIPES_HANDLER.formatted(""));

        assertOutwaitsLock(sink("SELECT book(:n)"));
    }

    /**
     * The function holds lock 1 and waits for lock 2. When the application waits for lock 1, the function gets lock 2,
     * and completes the deadlock by asking for the application's lock 3. So it is the function that gets the error.
     */
    @ParameterizedTest
    @CsvSource({"RAISE, 4", "RETURN false, 3"})
    void needsDeadlockRaisedAgain(String handler, int rows) throws Exception {
        postgres.run(WITH_RECIPES_HANDLER
                .formatted("PERFORM pg_advisory_xact_lock(id) FROM generate_series(1, 3) AS id;")
                .replace("RAISE", handler));
        try (SinkTaskHarness task = sink("SELECT book(:n)").start();
                Connection application = postgres.connection();
                Connection other = postgres.connection()) {
            Sql.run(application, "SET deadlock_timeout = '1h'; BEGIN; SELECT pg_advisory_xact_lock(3)");
            Sql.run(other, "BEGIN; SELECT pg_advisory_xact_lock(2)");
            task.put(events(0));
            postgres.awaitBlockedBackend();
            FutureTask<Void> commit = new FutureTask<>(() -> {
                Sql.run(application, "SELECT pg_advisory_xact_lock(1); COMMIT");
                return null;
            });
            new Thread(commit).start();
            await().until(() -> postgres.blockedBackends().size() == 2);
            Sql.run(other, "COMMIT");
            commit.get();

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.count("ledger")).isEqualTo(rows);
    }

    @Test
    void explainsCommitInProcedure() {
        String procedure = "CREATE OR REPLACE PROCEDURE post(n int) LANGUAGE plpgsql AS 'BEGIN"
                + " INSERT INTO ledger VALUES (n); %s; END'";
        postgres.run(procedure.formatted("COMMIT"));
        try (SinkTaskHarness task = sink("CALL post(:n)").start()) {
            assertThat(task.awaitFailureAt(events(0))).hasMessageContaining("remove COMMIT and ROLLBACK");
        }

        postgres.run(procedure.formatted("EXCEPTION WHEN OTHERS THEN RAISE"));
        try (SinkTaskHarness task = sink("CALL post(:n)").start()) {
            assertThat(task.write(events(0)).deadLetters()).hasSize(1);
        }
        assertThat(postgres.count("ledger")).isEqualTo(EVENTS - 1);
    }

    private static void assertOutwaitsLock(JdbcSinkProperties sink) throws SQLException {
        postgres.run("SELECT book(n - 1) FROM generate_series(1, " + EVENTS + ") AS n");
        List<String> direct = postgres.rows("DELETE FROM ledger RETURNING *");
        try (SinkTaskHarness task = sink.start();
                Connection migration = postgres.connection()) {
            Sql.run(migration, "BEGIN; CREATE INDEX ON ledger (n)");
            task.put(events(0));
            await().until(() -> !postgres.blockedBackends().isEmpty());
            task.awaitWaiting();
            Sql.run(migration, "COMMIT");

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT * FROM ledger ORDER BY n"))
                .hasSize(EVENTS - 1)
                .isEqualTo(direct);
    }

    private static JdbcSinkProperties sink(String work) {
        JdbcSinkProperties sink = work.equals("table")
                ? JdbcSinkProperties.rows(postgres).set("insert.mode", "insert")
                : JdbcSinkProperties.oneStatement(postgres).set("statements.one.sql", work);
        return sink.set("batch.size", Integer.toString(EVENTS)).set("linger.ms", "1000");
    }

    private static List<SinkRecord> events(int first) {
        return IntStream.range(first, first + EVENTS)
                .mapToObj(n -> SinkRecords.event(n, SinkRecords.id(n), "Placed", Map.of("n", n)))
                .toList();
    }
}
