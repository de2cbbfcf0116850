package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.localstack.MySqlOutage;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.proxy.LostCommitProxy;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server that fails over, stays down or closes idle connections. */
public abstract class AbstractMySqlServerIT extends SuitePart {
    protected AbstractMySqlServerIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void commitsThatAReplicaNeverReceivedAreWrittenAgain() throws SQLException {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        MySqlServer replica = startReplicaAfterWriting(cluster);
        Database behind = replica.database(db.name());
        behind.run("SET GLOBAL read_only = ON");
        // the replica comes first, and would let root write
        try (SinkTaskHarness task = server.counting()
                .set("connection.url", server.url(replica.port(), db.server().port()))
                .start(cluster, 10)) {
            cluster.append(payments(10, 30));
            task.awaitOutcomes();
            assertThat(balance()).isEqualTo("30");

            db.server().kill();
            cluster.append(payments(30, 35));
            task.poll().awaitWaiting();
            behind.run("SET GLOBAL read_only = OFF");

            assertThat(task.awaitOutcomes().rewinds()).isEqualTo(1);
            assertThat(behind.rows("SELECT sum(balance) FROM accounts")).containsExactly("35");
        } finally {
            replica.kill();
        }
    }

    /** No event arrives after the failover, and the former primary still responds. */
    @Test
    void leavesReadOnlyServerWhileIdle() throws SQLException {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        MySqlServer replica = startReplicaAfterWriting(cluster);
        Database behind = replica.database(db.name());
        try (SinkTaskHarness task = server.counting()
                .set("connection.url", server.url(db.server().port(), replica.port()))
                .start(cluster, 10)) {
            cluster.append(payments(10, 30));
            task.awaitOutcomes();
            assertThat(balance()).isEqualTo("30");

            db.run("SET GLOBAL read_only = ON");

            await().atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .until(() -> task.poll().rewinds() == 1);
            task.awaitOutcomes();
            assertThat(behind.rows("SELECT sum(balance) FROM accounts")).containsExactly("30");
        } finally {
            replica.kill();
            db.run("SET GLOBAL read_only = OFF");
        }
    }

    /** Starts a server that has the cluster's current records, and gets no later changes. */
    private MySqlServer startReplicaAfterWriting(FakeCluster cluster) {
        try (SinkTaskHarness first = server.counting().start(cluster, 0)) {
            first.awaitOutcomes();
        }
        db.server().stop();
        MySqlServer replica = ((MySqlServer) db.server()).copy("replica-" + db.name());
        db.server().start();
        replica.start();
        return replica;
    }

    @Test
    void repeatsCommitRefusedAsReadOnly() {
        AtomicBoolean armed = new AtomicBoolean();
        try (LostCommitProxy wire = new LostCommitProxy(db.server().port(), () -> {
                    if (armed.getAndSet(false)) {
                        db.run("SET GLOBAL read_only = ON");
                    }
                    return false;
                });
                SinkTaskHarness task = server.asUser(server.payments(), "SELECT, INSERT, UPDATE, CREATE")
                        .set("connection.url", server.url(wire.port()))
                        .start()) {
            task.write(payments(0, 1));
            armed.set(true);
            task.put(payments(1, 5)).awaitWaiting();
            assertThat(balance()).isEqualTo("1");
            db.run("SET GLOBAL read_only = OFF");

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        } finally {
            db.run("SET GLOBAL read_only = OFF");
        }

        eachAppliedOnceInOrder(5);
    }

    /**
     * Proxies report their own failures with error 1105. A trial of the next records would succeed, as it doesn't
     * commit.
     */
    @Test
    void repeatsCommitRefusedWithUnknownError() {
        db.run("CREATE PROCEDURE x() SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1105");
        AtomicInteger refusals = new AtomicInteger();
        try (LogCapture log = new LogCapture();
                TcpProxy relay = new TcpProxy(db.server().port(), client -> replacingCommits(refusals, "CALL x"));
                SinkTaskHarness task = server.payments()
                        .set("connection.url", server.url(relay.port()))
                        .start()) {
            task.write(payments(0, 1));
            refusals.set(10);
            task.write(payments(1, 5));

            assertThat(task.deadLetters()).isEmpty();
            assertThat(log.text()).contains("COMMIT failed with error 1105");
        }
        eachAppliedOnceInOrder(5);
    }

    /** Replaces the next commits with a statement of the same length, so that the packet's header stays valid. */
    private static TcpProxy.Filter replacingCommits(AtomicInteger remaining, String statement) {
        byte[] replacement = statement.getBytes(StandardCharsets.ISO_8859_1);
        return new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                String request = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
                if (request.toUpperCase(Locale.ROOT).endsWith("COMMIT") && remaining.getAndDecrement() > 0) {
                    System.arraycopy(replacement, 0, bytes, length - replacement.length, replacement.length);
                }
                return true;
            }
        };
    }

    @Test
    @Tag("slow")
    void aServerThatIsDownForAMinuteIsWaitedFor() {
        try (SinkTaskHarness task = server.payments()
                .without("retry.backoff.ms")
                .without("retry.backoff.max.ms")
                .start()) {
            task.write(payments(0, 400)).put(payments(400, 900));
            db.server().kill();
            task.put(payments(900, 1_000)).staysPending(Duration.ofMinutes(1));
            db.server().start();

            assertThat(task.awaitOutcomes(Duration.ofMinutes(2)).deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(1_000);
    }

    @Test
    @Tag("slow")
    void theLocksOfAWriterThatHangsAreFreed() {
        CountDownLatch hangs = new CountDownLatch(1);
        CompletableFuture<Boolean> wakes = new CompletableFuture<>();
        AtomicBoolean armed = new AtomicBoolean();
        try (LostCommitProxy wire = new LostCommitProxy(db.server().port(), () -> {
                    if (!armed.get()) {
                        return false;
                    }
                    hangs.countDown();
                    return wakes.join();
                });
                SinkTaskHarness zombie = server.payments()
                        .set("connection.url", server.url(wire.port()))
                        .set("connection.socketTimeout", "600000")
                        .start();
                SinkTaskHarness successor = server.payments().start()) {
            zombie.write(payments(0, 1));
            armed.set(true);
            zombie.put(payments(1, 5));
            await().until(() -> hangs.getCount() == 0);

            successor.put(payments(0, 5)).awaitOutcomes(Duration.ofMinutes(2));
            wakes.complete(false);
            assertThat(zombie.awaitOutcomes().count(Outcome.DUPLICATE)).isEqualTo(4);
        }
        eachAppliedOnceInOrder(5);
    }

    @Test
    void aConnectionThatWasClosedWhileIdleIsNoOutage() {
        db.run("CREATE TRIGGER limits BEFORE INSERT ON payments FOR EACH ROW SET SESSION wait_timeout = 2");
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 1));
            await().until(() -> server.otherSessions().isEmpty());
            // On a busy machine, the short limit could also end the next session in the middle of its transaction.
            db.run("DROP TRIGGER limits");

            assertThat(LogCapture.during(() -> task.write(payments(1, 2)))).doesNotContain("Writing to the database");
        }
        eachAppliedOnceInOrder(2);
    }

    @ParameterizedTest
    @EnumSource(MySqlOutage.Kind.class)
    void aTaskThatStartsDuringAnOutageWaits(MySqlOutage.Kind kind) {
        try (LogCapture log = new LogCapture();
                MySqlOutage outage = new MySqlOutage(db, kind);
                SinkTaskHarness task = server.payments()
                        .set("connection.url", server.url(outage.port()))
                        .set("connection.user", outage.user())
                        .set("connection.password", MySqlOutage.PASSWORD)
                        .start()) {
            task.put(payments(0, 5)).awaitWaiting();
            await().untilAsserted(() -> assertThat(log.text()).contains("error " + outage.error() + " ("));
            outage.end();

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        eachAppliedOnceInOrder(5);
    }
}
