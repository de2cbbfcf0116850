package io.effectivelyonce.jdbc.guarantees.crashes;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.proxy.LostCommitProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server, a connection or a task fails in the middle of the work. */
public abstract class AbstractOutageIT extends SuitePart {
    protected AbstractOutageIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void survivesBackendTerminatedInBatch() throws SQLException {
        try (SinkTaskHarness task = server.payments().start();
                Connection holder = holdAccount()) {
            task.put(payments(0, 200));
            server.terminate(db.awaitBlockedBackend());
            holder.rollback();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(200);
    }

    @Test
    void aTaskThatIsDroppedInTheMiddleOfABatchIsTakenOverByAnother() throws SQLException {
        try (SinkTaskHarness first = server.payments().start();
                Connection holder = holdAccount()) {
            first.put(payments(0, 100));
            db.awaitBlockedBackend();
            first.stop();
            holder.rollback();
            try (SinkTaskHarness second = server.payments().start()) {
                second.write(payments(0, 150));
            }
        }
        eachAppliedOnceInOrder(150);
    }

    @Test
    void aTaskThatKeepsWritingAfterItWasReplacedChangesNothing() throws SQLException {
        try (SinkTaskHarness zombie = server.payments().start();
                SinkTaskHarness successor =
                        server.payments().set("batch.size", "70").start();
                Connection holder = holdAccount()) {
            zombie.put(payments(0, 100));
            db.awaitBlockedBackend();
            successor.put(payments(0, 150));
            holder.rollback();
            successor.awaitOutcomes();
            zombie.awaitOutcomes();
            assertThat(successor.deadLetters()).isEmpty();
            assertThat(zombie.deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(150);
    }

    @Test
    void aServerThatIsKilledAndRestartedLosesAndDuplicatesNothing() {
        try (SinkTaskHarness task = server.payments().set("batch.size", "20").start()) {
            task.write(payments(0, 20));
            task.put(payments(20, 800));
            db.server().kill();
            for (int n = 800; n < 820; n++) {
                task.put(payment(n, id(n), 1));
            }
            db.server().start();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.committable()).isEqualTo(820);
        }
        eachAppliedOnceInOrder(820);
    }

    @Test
    void aServerThatIsDownFromTheStartIsWaitedFor() {
        db.server().stop();
        try (SinkTaskHarness task = server.payments().start()) {
            task.put(payments(0, 10));
            task.awaitWaiting();
            db.server().start();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(10);
    }

    @Test
    void anExpiredRetryTimeoutFailsTheTaskAndRejectsNothing() {
        db.server().stop();
        try (SinkTaskHarness task =
                server.payments().set("retry.timeout.ms", "500").start()) {
            assertThatThrownBy(() -> task.write(payments(0, 10)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("retry.timeout.ms")
                    .hasMessageNotContaining(db.server().password())
                    .hasNoCause();
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.committable()).isZero();
        }
    }

    @Test
    void aCommitWhoseResponseWasLostIsRecognisedAsDone() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 5));
        }
        AtomicBoolean loseNext = new AtomicBoolean();
        try (LostCommitProxy wire = new LostCommitProxy(db.server().port(), () -> loseNext.getAndSet(false));
                SinkTaskHarness task = server.payments()
                        // a COMMIT that is prepared on the server can't be recognised
                        .set("connection.url", server.url(wire.port()) + server.pick("?prepareThreshold=0", ""))
                        .start()) {
            // the first transaction of a task may contain only offsets
            task.write(payments(5, 6));
            loseNext.set(true);
            task.write(payments(6, 56));

            assertThat(wire.lost()).isEqualTo(1);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(50);
            assertThat(task.deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(56);
    }

    @Test
    void aWrongPasswordFailsTheTaskWithoutNamingIt() {
        try (SinkTaskHarness task =
                server.payments().set("connection.password", "not-the-password").start()) {
            assertThatThrownBy(() -> task.write(payments(0, 1)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining(server.pick("28P01", "1045"))
                    .hasMessageNotContaining("not-the-password");
        }
    }

    /**
     * The server never responds and the driver waits for an hour, so a task that waited for the response would never
     * stop.
     */
    @Test
    @Timeout(600)
    void aTaskWhoseServerHangsStopsWithoutItsResponse() {
        try (SinkTaskHarness task = server.payments()
                .set("connection.socketTimeout", server.pick("3600", "3600000"))
                .start()) {
            task.write(payments(0, 1));
            db.server().freeze();
            task.put(payments(1, 10));
            assertThatCode(task::stop).doesNotThrowAnyException();
        } finally {
            db.server().thaw();
        }
    }

    /** The statement's time limits are far longer than the test waits, so only a cancellation can end it. */
    @Test
    void stoppingATaskCancelsItsRunningStatement() {
        if (db instanceof PostgresExtension) {
            db.run("ALTER DATABASE " + db.name() + " SET statement_timeout = '30min'");
        }
        String sleeping = server.pick(
                "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
                "SELECT id FROM information_schema.processlist WHERE info LIKE '%SELECT benchmar_(%' AND id <> connection_id()");
        try (SinkTaskHarness task = server.statement(
                        server.pick("SELECT pg_sleep(3600)", "SELECT benchmark(100000000000, rand())"))
                .set("connection.socketTimeout", server.pick("3600", "3600000"))
                .start()) {
            task.put(payments(0, 10));
            await().until(() -> !db.rows(sleeping).isEmpty());
            task.stop();
            await().until(() -> db.rows(sleeping).isEmpty());
        }
        assertThat(db.count("processed_events")).isZero();
    }

    @Test
    void withoutClaimsNothingOfARevokedPartitionIsCommittedAfterwards() throws SQLException {
        try (SinkTaskHarness task = server.payments().set("dedupe.mode", "none").start();
                Connection holder = holdAccount()) {
            task.put(payments(0, 10));
            db.awaitBlockedBackend();
            task.revokeAll();
            holder.rollback();
            // waits for the end of the task's transaction
            server.lockTable("payments");
        }
        assertThat(db.count("payments")).isZero();
    }
}
