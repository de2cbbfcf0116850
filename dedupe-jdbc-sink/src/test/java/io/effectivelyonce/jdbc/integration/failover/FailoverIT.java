package io.effectivelyonce.jdbc.integration.failover;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.connections.TaskShutdownIT;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary dies, and a standby that has not received its last commits replaces it. */
class FailoverIT {
    private PostgresExtension postgres;
    private PostgresServer standby;

    @BeforeEach
    void start() {
        postgres = new PostgresExtension().start();
        postgres.newDatabase();
        postgres.run(JdbcSinkProperties.TABLES);
    }

    @AfterEach
    void stop() {
        if (standby != null) {
            standby.stop();
        }
        postgres.close();
    }

    private void standbyIsLeftBehind() {
        postgres.server().stop();
        standby = postgres.server().standby("standby");
        postgres.server().start();
        standby.start();
    }

    private String onStandby(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + standby.host() + ":" + standby.port() + "/" + postgres.name(),
                        standby.user(),
                        standby.password());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), 1)).toList();
    }

    private JdbcSinkProperties onWhicheverIsPrimary() {
        return JdbcSinkProperties.payments(postgres)
                .set(
                        "connection.url",
                        "jdbc:postgresql://" + postgres.server().host() + ":"
                                + postgres.server().port() + "," + standby.host() + ":" + standby.port() + "/"
                                + postgres.name() + "?targetServerType=primary");
    }

    /** The offset in the database is that of the old topic, and much higher than those of the new one. */
    @Test
    void lostCommitsOfARecreatedTopicAreWrittenAgainToo() throws SQLException {
        try (SinkTaskHarness old =
                JdbcSinkProperties.payments(postgres).start(new FakeCluster().append(payments(0, 10)), 0)) {
            old.awaitOutcomes();
        }
        standbyIsLeftBehind();
        FakeCluster cluster = new FakeCluster();
        IntStream.range(0, 5).forEach(n -> cluster.append(payment(n, id(100 + n), 1)));
        try (SinkTaskHarness worker = onWhicheverIsPrimary().start(cluster, 0)) {
            worker.awaitOutcomes();
            assertThat(postgres.count("payments")).isEqualTo(15);
            postgres.server().kill();
            assertThat(onStandby("SELECT pg_promote()")).isEqualTo("t");
            IntStream.range(5, 20).forEach(n -> cluster.append(payment(n, id(100 + n), 1)));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(1);
        }
        assertThat(onStandby(
                        "SELECT balance || ' ' || (SELECT next_offset FROM processed_offsets WHERE topic = 'orders')"
                                + " FROM accounts WHERE id = 1"))
                .isEqualTo("30 20");
    }

    /** @param trigger whether the server commits each event, and the offsets after them */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rewritesCommitsMissingOnNewPrimary(boolean trigger) throws SQLException {
        if (trigger) {
            postgres.run(JdbcSinkProperties.triggerOn("payments"));
        }
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness first = JdbcSinkProperties.payments(postgres).start(cluster, 0)) {
            first.awaitOutcomes();
        }
        standbyIsLeftBehind();
        try (SinkTaskHarness worker = onWhicheverIsPrimary().start(cluster, 10)) {
            cluster.append(payments(10, 30));
            worker.awaitOutcomes();
            assertThat(worker.committable()).isEqualTo(30);
            postgres.server().kill();
            assertThat(onStandby("SELECT sum(balance) FROM accounts")).isEqualTo("10");
            assertThat(onStandby("SELECT pg_promote()")).isEqualTo("t");
            cluster.append(payments(30, 35));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(1);
            assertThat(worker.deadLetters()).isEmpty();
            assertThat(worker.count(Outcome.APPLIED)).isEqualTo(45);
        }
        assertThat(
                        onStandby(
                                "SELECT balance || ' ' || (SELECT count(*) FROM payments) || ' '"
                                        + " || (SELECT next_offset FROM processed_offsets WHERE topic = 'orders') FROM accounts WHERE id = 1"))
                .isEqualTo("35 35 35");
    }

    @Test
    void confirmsSeparateCommitsAfterStandby() throws SQLException, IOException {
        postgres.run(JdbcSinkProperties.triggerOn("payments"));
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (Standby follower = postgres.server().startStandby("follower");
                SinkTaskHarness worker = JdbcSinkProperties.payments(postgres).start(cluster, 0)) {
            worker.awaitOutcomes();
            follower.fallBehind();
            postgres.run("ALTER SYSTEM SET synchronous_standby_names = '*'");
            postgres.run("SELECT pg_reload_conf()");
            await().until(() -> TaskShutdownIT.aCommitWaits(postgres));

            cluster.append(payments(10, 30));
            await().until(() -> worker.poll().committable() > 10
                    || postgres.count("pg_stat_activity WHERE wait_event = 'SyncRep'") == 1);
            assertThat(postgres.count("payments"))
                    .as("visible before they are durable")
                    .isGreaterThan(10);
            assertThat(worker.poll().committable()).isEqualTo(10);

            follower.replacePrimary();
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isZero();
            assertThat(worker.count(Outcome.APPLIED)).isEqualTo(30);
        }
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("30");
    }

    @Test
    void aStandbyIsWaitedForUntilItIsPromoted() throws SQLException {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness first = JdbcSinkProperties.payments(postgres).start(cluster, 0)) {
            first.awaitOutcomes();
        }
        standbyIsLeftBehind();
        cluster.append(payments(10, 20));
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres)
                .set(
                        "connection.url",
                        "jdbc:postgresql://" + standby.host() + ":" + standby.port() + "/" + postgres.name());
        try (SinkTaskHarness worker = setup.start(cluster, 10)) {
            worker.awaitWaiting();
            assertThat(onStandby("SELECT pg_promote()")).isEqualTo("t");
            worker.awaitOutcomes();
            assertThat(worker.deadLetters()).isEmpty();
        }
        assertThat(onStandby("SELECT balance FROM accounts WHERE id = 1")).isEqualTo("20");
    }
}
