package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A server that runs out of disk space or reaches a timeout: the task keeps running and waits, and nothing is rejected.
 */
class ServerLimitsIT {
    private static final int EVENTS = 1_000;

    /** More than the free space on the disk next to the ballast, so less than one batch fits. */
    private static final String KILOBYTE = "x".repeat(1_000);

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static JdbcSinkProperties notes(String sql) {
        return JdbcSinkProperties.payments(postgres)
                .set("statements", "note")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in")
                .set("statements.note.sql", sql);
    }

    private static List<SinkRecord> notes(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(n -> event(n, id(n), "Noted", Map.of("body", KILOBYTE)))
                .toList();
    }

    private static void awaitRefusals(SinkTaskHarness task, String state) {
        await().until(() -> {
            task.put();
            return task.metric("waiting").equals(1) && task.count("retries-total", state) >= 2;
        });
        assertThat(task.deadLetters()).isEmpty();
        assertThat(task.committable()).isLessThan(EVENTS);
    }

    @Test
    void aFullDiskIsWaitedOutUntilThereIsRoom() {
        try (SmallDisk disk = SmallDisk.mount(4, postgres)) {
            postgres.run("CREATE TABLESPACE small LOCATION '" + disk.folder() + "'");
            postgres.run("CREATE TABLE notes (event_id uuid, body text) TABLESPACE small");
            postgres.run(
                    "CREATE TABLE ballast TABLESPACE small AS SELECT repeat('x', 1000) FROM generate_series(1, 2800)");
            try (SinkTaskHarness task =
                    notes("INSERT INTO notes VALUES (:event.id, :body)").start()) {
                task.put(notes(0, EVENTS));
                awaitRefusals(task, "53100");
                postgres.run("DROP TABLE ballast");
                task.awaitOutcomes();
                assertThat(task.deadLetters()).isEmpty();
            }
            assertThat(postgres.rows("SELECT count(*), count(DISTINCT event_id) FROM notes"))
                    .containsExactly(EVENTS + " " + EVENTS);
            postgres.run("DROP TABLE notes; CHECKPOINT");
            postgres.run("DROP TABLESPACE small");
        }
    }

    @Test
    void aStatementTimeoutOfTheServerIsWaitedOut() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text); CREATE TABLE pace (seconds float);"
                + " INSERT INTO pace VALUES (10)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET statement_timeout = '500ms'");
        try (SinkTaskHarness task = notes(
                        "INSERT INTO notes SELECT :event.id::uuid, :body::text FROM pace, pg_sleep(seconds)")
                .start()) {
            task.put(notes(0, 20));
            awaitRefusals(task, "57014");
            postgres.run("UPDATE pace SET seconds = 0");
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(20);
    }

    @Test
    void aServerThatIsTooSlowForABatchGetsSmallerOnes() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text)");
        // A cancellation has the SQLSTATE of a timeout, and the number of rows doesn't depend on the machine's speed.
        postgres.run("""
                CREATE FUNCTION dawdle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                  IF length(set_config('test.rows', concat(current_setting('test.rows', true), '.'), true)) > 50 THEN
                    PERFORM pg_cancel_backend(pg_backend_pid()), pg_sleep(60);
                  END IF;
                  RETURN NEW;
                END $$;
                CREATE TRIGGER dawdle BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION dawdle()""");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = notes("INSERT INTO notes VALUES (:event.id, :body)")
                        .set("transaction.per.event", "never")
                        .start()) {
            task.write(notes(0, 200));
            assertThat(task.count("retries-total", "57014")).isBetween(1L, 8L);
            // How far the last successes raise the limit again depends on their speed.
            assertThat(task.metric("in-flight-limit").intValue()).isLessThan(500);
            assertThat(log.text()).contains("so the task backs off");
        }
        assertThat(postgres.count("notes")).isEqualTo(200);
    }

    @Test
    void cancelsStatementAfterSocketTimeout() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text); CREATE TABLE pace (seconds float);"
                + " INSERT INTO pace VALUES (600)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET statement_timeout = '10min'");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = notes(
                                "INSERT INTO notes SELECT :event.id::uuid, :body::text FROM pace, pg_sleep(seconds)")
                        .set("connection.socketTimeout", "2")
                        .start()) {
            task.put(notes(0, 5));
            await().until(() -> postgres.count("pg_stat_activity WHERE wait_event = 'PgSleep'") > 0);
            postgres.run("UPDATE pace SET seconds = 0");

            // the abandoned transaction has the claims
            task.awaitOutcomes();

            assertThat(log.text()).contains("no response within socketTimeout").doesNotContain("connection lost");
        }
        assertThat(postgres.count("notes")).isEqualTo(5);
    }

    /** Statements that run one by one are sent before their results are read, until all buffers are full. */
    @Test
    void aServerThatStopsReadingIsDisconnectedAndWaitedFor() throws SQLException {
        postgres.run("CREATE TABLE notes (event_id uuid, body text)");
        String large = "x".repeat(200_000);
        List<SinkRecord> records = IntStream.range(1, 250)
                .mapToObj(n -> event(n, id(n), "Noted", Map.of("body", large)))
                .toList();
        // the condition keeps it out of the loop on the server
        JdbcSinkProperties sink = notes(
                        "INSERT INTO notes SELECT :event.id::uuid, :body::text WHERE current_query() <> ''")
                .set("transaction.per.event", "never");
        try (Connection other = postgres.connection();
                Statement lock = other.createStatement();
                SinkTaskHarness task = sink.set("connection.socketTimeout", "2").start()) {
            task.write(notes(0, 1));
            other.setAutoCommit(false);
            lock.execute("LOCK TABLE notes");
            task.put(records);
            awaitRefusals(task, "08006");
        }
        // A busy machine may need more than two seconds for records of this size.
        try (SinkTaskHarness task = sink.without("connection.socketTimeout").start()) {
            assertThat(task.write(records).deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(250);
    }

    @Test
    void unreadNoticesDoNotBlockTheTask() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text)");
        postgres.run("""
                CREATE FUNCTION chat() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    RAISE WARNING '%', repeat('x', 40000);
                    RETURN NEW;
                END $$;
                CREATE TRIGGER chat BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION chat()""");
        String large = "x".repeat(40_000);
        try (SinkTaskHarness task =
                notes("INSERT INTO notes VALUES (:event.id, :body)").start()) {
            task.put(IntStream.range(0, 250)
                    .mapToObj(n -> event(n, id(n), "Noted", Map.of("body", large)))
                    .toList());
            task.awaitOutcomes();
        }
        assertThat(postgres.count("notes")).isEqualTo(250);
    }

    @Test
    void aStatementMayTakeAsLongAsItsRoleAllows() throws SQLException {
        postgres.run("CREATE TABLE notes (statements text)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET statement_timeout = '11min'");
        JdbcSinkProperties setup = notes("INSERT INTO notes SELECT current_setting('statement_timeout')");
        try (SinkTaskHarness task = setup.start()) {
            task.write(notes(0, 1));
        }
        assertThat(postgres.rows("SELECT * FROM notes")).containsExactly("11min");

        ConnectionConfig chosen = JdbcSinkConfig.of(
                        setup.set("connection.socketTimeout", "5").config())
                .connection();
        ConnectionConfig free = JdbcSinkConfig.of(
                        setup.without("connection.socketTimeout").config())
                .connection();
        try (Connection one = ConnectionFactory.connect(free);
                Connection other = ConnectionFactory.connect(chosen)) {
            ConnectionFactory.waitFor(one, Duration.ofMinutes(11), free);
            ConnectionFactory.waitFor(other, Duration.ofMinutes(11), chosen);
            assertThat(Duration.ofMillis(one.getNetworkTimeout())).isGreaterThan(Duration.ofMinutes(11));
            assertThat(Duration.ofMillis(other.getNetworkTimeout())).isEqualTo(Duration.ofSeconds(5));
        }
    }

    @Test
    void commitsDurablyAndKeepsStricterTimeouts() {
        postgres.run("CREATE TABLE notes (commits text, statements text, locks text, idle text)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET synchronous_commit = off");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET statement_timeout = '7s'");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET lock_timeout = '11min'");
        try (SinkTaskHarness task = notes("INSERT INTO notes SELECT current_setting('synchronous_commit'),"
                        + " current_setting('statement_timeout'), current_setting('lock_timeout'),"
                        + " current_setting('idle_in_transaction_session_timeout')")
                .start()) {
            task.write(notes(0, 1));
        }
        assertThat(postgres.rows("SELECT * FROM notes")).containsExactly("on 7s 11min 1min");
    }

    @Test
    void aLockTimeoutOfTheServerIsWaitedOut() throws SQLException {
        postgres.run("CREATE TABLE notes (event_id uuid, body text)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET lock_timeout = '100ms'");
        try (SinkTaskHarness task =
                        notes("INSERT INTO notes VALUES (:event.id, :body)").start();
                Connection other = postgres.connection();
                Statement lock = other.createStatement()) {
            task.write(notes(0, 1));
            other.setAutoCommit(false);
            lock.execute("LOCK TABLE notes");
            task.put(notes(1, 20));
            awaitRefusals(task, "55P03");
            other.rollback();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(20);
    }
}
