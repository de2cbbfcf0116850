package io.effectivelyonce.jdbc.integration.connections;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

/** A task is stopped, or loses a partition, at a bad moment. */
public class TaskShutdownIT {
    private static final TopicPartition OTHER = new TopicPartition("orders", 1);

    private static final String WAITING_FOR_STANDBY = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    private static final String WAITING_FOR_LOCK =
            "SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'dedupe-jdbc-sink%' AND wait_event_type = 'Lock'";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    @AfterEach
    void noStandbyIsAwaited() {
        if (!postgres.server().isRunning()) {
            postgres.server().start();
        }
        commitsWaitFor("");
    }

    private static void commitsWaitFor(String standby) {
        postgres.run("ALTER SYSTEM SET synchronous_standby_names = '" + standby + "'");
        postgres.run("SELECT pg_reload_conf()");
        await().until(() -> aCommitWaits(postgres) != standby.isEmpty());
    }

    /** The server's processes reload a setting one after the other, so only a commit shows that it is in effect. */
    public static boolean aCommitWaits(PostgresExtension server)
            throws SQLException, InterruptedException, ExecutionException {
        try (Connection connection = server.connection();
                Statement statement = connection.createStatement()) {
            String waiting = "pg_stat_activity WHERE wait_event = 'SyncRep' AND pid = "
                    + connection.unwrap(PGConnection.class).getBackendPID();
            FutureTask<Boolean> commit =
                    new FutureTask<>(() -> statement.execute("SELECT pg_logical_emit_message(true, 'test', '')"));
            new Thread(commit, "test-commit").start();
            await().until(() -> commit.isDone() || server.count(waiting) == 1);
            statement.cancel();
            commit.get();
            // The server warns that it is "canceling wait for synchronous replication".
            return statement.getWarnings() != null;
        }
    }

    private static void awaitSome(String query) {
        await().until(() -> !postgres.rows(query).isEmpty());
    }

    private static void awaitNone(String query) {
        await().until(() -> postgres.rows(query).isEmpty());
    }

    private static void awaitTheEndOfTheWriter() {
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("dedupe-jdbc-sink-payments")));
    }

    /** Only adds to the balance, which shows how often it ran. */
    private static JdbcSinkProperties adding() {
        return JdbcSinkProperties.payments(postgres)
                .set("dedupe.mode", "none")
                .set("statements", "balance")
                .without("statements.payment.sql")
                .without("statements.payment.when.in");
    }

    @Test
    void aSessionThatHangsWhileItIsOpenedEndsWithTheTask() throws SQLException {
        try (Connection holder = postgres.connection();
                Statement lock = holder.createStatement();
                SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            holder.setAutoCommit(false);
            lock.execute("LOCK TABLE payments IN ACCESS EXCLUSIVE MODE");
            task.put(payment(0, id(0), 1));
            awaitSome(WAITING_FOR_LOCK);
            task.stop();
            awaitTheEndOfTheWriter();
            awaitNone(WAITING_FOR_LOCK);
        }
    }

    @Test
    void aConnectWithoutAResponseEndsWithTheTask() {
        postgres.server().freeze();
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                .set("connection.loginTimeout", "3600")
                .start()) {
            task.put(payment(0, id(0), 1));
            await().until(() -> Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().startsWith("PostgreSQL JDBC driver connection")));
            task.stop();
            awaitTheEndOfTheWriter();
        } finally {
            postgres.server().thaw();
        }
    }

    @Test
    void withoutClaimsACommitOfARevokedPartitionIsCancelled() {
        try (SinkTaskHarness task = adding().start()) {
            task.write(payment(0, id(0), 1));
            commitsWaitFor("nobody");
            task.put(payment(1, id(1), 1));
            awaitSome(WAITING_FOR_STANDBY);
            task.revokeAll();
            awaitNone(WAITING_FOR_STANDBY);
        }
    }

    @Test
    void anInterruptedRevocationCancelsTheCommitToo() {
        try (SinkTaskHarness task = adding().start()) {
            task.write(payment(0, id(0), 1));
            commitsWaitFor("nobody");
            task.put(payment(1, id(1), 1));
            awaitSome(WAITING_FOR_STANDBY);
            Thread.currentThread().interrupt();
            task.revokeAll();
            assertThat(Thread.interrupted())
                    .as("the thread is still interrupted")
                    .isTrue();
            awaitNone(WAITING_FOR_STANDBY);
        }
    }

    @Test
    void theResultOfACancelledCommitIsIgnoredForRemainingPartitions() {
        try (SinkTaskHarness task = adding().start()) {
            task.assign(OTHER);
            task.write(payment(0, id(0), 1));
            commitsWaitFor("nobody");
            task.put(payment(1, id(1), 1), SinkRecords.at(OTHER, payment(0, id(2), 1)));
            awaitSome(WAITING_FOR_STANDBY);
            task.revoke(SinkRecords.PARTITION);
            awaitSome(WAITING_FOR_STANDBY); // the other partition's event is retried
            assertThat(task.committable(OTHER)).isLessThanOrEqualTo(0);
            commitsWaitFor("");
            task.awaitOutcomes(OTHER);
        }
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("4");
    }

    @Test
    void withClaimsACommitOfARevokedPartitionIsNotCancelled() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(0), 1));
            commitsWaitFor("nobody");
            task.put(payment(1, id(1), 1));
            awaitSome(WAITING_FOR_STANDBY);
            task.revokeAll();
            assertThat(postgres.rows(WAITING_FOR_STANDBY)).hasSize(1);
        }
    }

    @Test
    void aCommitThatWaitsForAStandbyIsNotCancelledWhenTheTaskStops() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(0), 1));
            commitsWaitFor("nobody");
            task.put(payment(1, id(1), 1));
            awaitSome(WAITING_FOR_STANDBY);
            task.stop();
            assertThat(postgres.rows(WAITING_FOR_STANDBY)).hasSize(1);
        }
    }

    @Test
    void anOutageEndsWhenItsPartitionIsRevoked() {
        postgres.server().stop();
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.put(payment(0, id(0), 1));
            awaitOutages(log, 1);
            task.revokeAll();
            awaitNoOutage(task);
            task.put(payment(0, id(0), 1));
            awaitOutages(log, 2);
            postgres.server().start();
            task.awaitOutcomes();
        }
        assertThat(postgres.count("payments")).isEqualTo(1);
    }

    @Test
    void endsOutageOfRevokedOffsets() {
        postgres.server().stop();
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.put(SinkRecords.row(0, null, null)).awaitWaiting();
            awaitOutages(log, 1);
            assertThat(log.text()).contains("offsets of records that need no other write");

            task.revokeAll();

            awaitNoOutage(task);
        }
    }

    private static void awaitNoOutage(SinkTaskHarness task) {
        await().until(() -> task.poll().metric("waiting").intValue() == 0);
    }

    /** Each outage is logged at its first attempt, and then once a minute. */
    private static void awaitOutages(LogCapture log, int count) {
        await().until(() -> log.text().split("\\(attempt 1\\)", -1).length > count);
    }
}
