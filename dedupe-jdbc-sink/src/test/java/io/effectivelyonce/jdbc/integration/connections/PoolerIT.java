package io.effectivelyonce.jdbc.integration.connections;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PgBouncer in transaction mode: each transaction may get another server process. */
@Sampled
class PoolerIT {
    private static PostgresExtension postgres;
    private static PgBouncer pooler;

    @BeforeAll
    static void start() {
        postgres = new PostgresExtension().start();
        pooler = PgBouncer.before(postgres.server());
    }

    @AfterAll
    static void stop() {
        if (pooler != null) {
            pooler.close();
        }
        postgres.close();
    }

    @BeforeEach
    void tables() {
        postgres.newDatabase();
        postgres.run(JdbcSinkProperties.TABLES);
    }

    private static JdbcSinkProperties setup() {
        return JdbcSinkProperties.payments(postgres).set("connection.url", pooler.url(postgres.name()));
    }

    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), 1)).toList();
    }

    private static void eachAppliedOnce(int events) {
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("" + events);
        assertThat(postgres.count("payments")).isEqualTo(events);
    }

    @Test
    void severalTasksShareServerConnectionsAndApplyEachEventOnce() {
        List<SinkTaskHarness> tasks = new ArrayList<>();
        try {
            for (int n = 0; n < 3; n++) {
                tasks.add(setup().set("batch.size", "7").start());
            }
            for (int round = 0; round < 30; round++) {
                for (SinkTaskHarness task : tasks) {
                    task.put(payments(10 * round, 10 * round + 10));
                }
            }
            tasks.forEach(SinkTaskHarness::awaitOutcomes);
            assertThat(tasks).allSatisfy(task -> assertThat(task.deadLetters()).isEmpty());
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }
        eachAppliedOnce(300);
    }

    /**
     * The driver prepares a query on the server at its fifth use, which the checks of the sink's tables reach. A
     * statement that stays there fails the next client that uses its name, as these three statements would.
     */
    @Test
    void checksTablesWithoutPreparingStatements() throws SQLException {
        try (Connection one = pooledConnection();
                Connection two = pooledConnection();
                Connection three = pooledConnection()) {
            for (Connection client : List.of(one, two, three)) {
                Sql.run(client, "BEGIN; PREPARE \"S_1\" AS SELECT 1");
            }
            for (Connection client : List.of(one, two, three)) {
                Sql.run(client, "COMMIT");
            }
        }
        postgres.run("CREATE TABLE orders (n int)");
        JdbcSinkProperties setup = JdbcSinkProperties.rows(postgres)
                .set("connection.url", pooler.url(postgres.name()))
                .set("insert.mode", "insert");
        FakeCluster cluster = new FakeCluster().withHistory().append(orders(2));
        Executable runTask = () -> {
            try (SinkTaskHarness task = setup.start(cluster, 0)) {
                task.awaitOutcomes();
            }
        };
        Map<TopicPartition, Long> offsets = Map.of(PARTITION, 1L, new TopicPartition("orders", 1), 1L);

        assertAll(
                runTask,
                runTask,
                () -> assertThat(setup.problems()).isEmpty(),
                () -> new DedupeJdbcSinkConnector().alterOffsets(setup.config(), offsets));

        assertThat(postgres.count("orders")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "never"})
    void theLoopOnTheServerNeedsNoSessionOfItsOwn(String transactionPerEvent) {
        postgres.run(
                "CREATE TABLE sent (query text); CREATE FUNCTION sent() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
                        + " EXECUTE 'INSERT INTO sent SELECT left(btrim(current' || '_query()), 2)'; RETURN NULL; END $$;"
                        + " CREATE TRIGGER sent AFTER INSERT ON payments EXECUTE FUNCTION sent()");
        try (SinkTaskHarness task = setup().set("batch.size", "50")
                .set("linger.ms", "2000")
                .set("transaction.per.event", transactionPerEvent)
                .start()) {
            task.write(payments(0, 500));
        }
        eachAppliedOnce(500);
        assertThat(postgres.count("sent WHERE query = 'DO'")).isGreaterThan(250);
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void aLoopThatFailsBetweenItsCommitsLeavesNothingForTheNextClient(String dedupeMode) throws SQLException {
        postgres.run(JdbcSinkProperties.triggerOn("payments"));
        List<SinkRecord> records = new ArrayList<>(payments(0, 50));
        records.set(17, payment(17, id(17), 5_000));
        try (SinkTaskHarness task = setup().set("dedupe.mode", dedupeMode).start()) {
            task.write(records);
            assertThat(task.deadLetters()).hasSize(1);
        }
        eachAppliedOnce(49);

        // the pooler gives out its server connections in turn
        try (Connection next = pooledConnection()) {
            for (int turn = 0; turn < 4; turn++) {
                assertThat(Sql.text(
                                next,
                                "SELECT concat(current_setting('effectively_once.loop', true), current_setting('synchronous_commit'),"
                                        + " current_setting('statement_timeout'), current_setting('lock_timeout'))"))
                        .hasValue("on00");
            }
        }
    }

    @Test
    void cancelsCheckThatWaitsForLock() throws SQLException {
        ConnectionConfig config = new ConnectionConfig(
                pooler.url(postgres.name()),
                Optional.of(postgres.server().user()),
                Optional.of(new Password(postgres.server().password())),
                Map.of(),
                "check");
        try (Connection holder = postgres.connection();
                Connection check = ConnectionFactory.connectThroughPooler(config.within(4))) {
            Sql.run(holder, "BEGIN; LOCK TABLE payments");

            assertThatThrownBy(() -> Sql.text(check, "SELECT count(*) FROM payments"))
                    .isInstanceOf(SQLException.class);

            await().until(() -> postgres.count("pg_locks WHERE NOT granted AND relation = 'payments'::regclass") == 0);
        }
    }

    /** The server calls the immutable function whenever it plans the trigger's statement. */
    private static JdbcSinkProperties copyWithTrigger(String url) {
        postgres.run("""
                CREATE TABLE orders (n int CHECK (n >= 0));
                CREATE SEQUENCE plans;
                CREATE TABLE seen (plan bigint, role text);
                CREATE FUNCTION planned() RETURNS bigint IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN nextval('plans'); END $$;
                CREATE FUNCTION seen() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO seen VALUES (planned(), current_setting('session_replication_role')); RETURN NULL; END $$;
                CREATE TRIGGER seen AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION seen();
                ALTER TABLE orders ENABLE ALWAYS TRIGGER seen""");
        return JdbcSinkProperties.rows(postgres)
                .set("connection.url", url)
                .set("insert.mode", "insert")
                .set("session.replication.role", "replica");
    }

    private static List<SinkRecord> orders(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> row(n, null, fields("n", n)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"true, auto", "false, auto", "false, always"})
    void keepsPlansBetweenEventsOfReplica(boolean pooled, String transactionPerEvent) {
        try (SinkTaskHarness task = copyWithTrigger(pooled ? pooler.url(postgres.name()) : postgres.url())
                .set("transaction.per.event", transactionPerEvent)
                .start()) {
            task.write(orders(60));
        }

        assertThat(postgres.count("seen WHERE role = 'replica'")).isEqualTo(60);
        assertThat(postgres.count("(SELECT DISTINCT plan FROM seen) AS plans")).isLessThan(60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hidesReplicaRoleFromNextClient(boolean loopFails) throws SQLException {
        List<SinkRecord> records = new ArrayList<>(orders(20));
        records.add(row(20, null, fields("n", loopFails ? -1 : 20)));
        try (SinkTaskHarness task = copyWithTrigger(pooler.url(postgres.name())).start();
                Connection one = pooledConnection();
                Connection two = pooledConnection();
                Connection three = pooledConnection()) {
            // This opens the whole pool, so that the message after a failure needn't get the session that has failed.
            assertDefaultRole(one, two, three);
            task.write(records);

            assertThat(task.deadLetters()).hasSize(loopFails ? 1 : 0);
            assertThat(postgres.count("orders")).isEqualTo(loopFails ? 20 : 21);
            assertDefaultRole(one, two, three);
        }
    }

    /** The clients' transactions overlap, so that each client gets another server connection. */
    private static void assertDefaultRole(Connection... clients) throws SQLException {
        for (Connection client : clients) {
            client.setAutoCommit(false);
            assertThat(
                            Sql.text(
                                    client,
                                    "SELECT current_setting('session_replication_role') || ' ' || current_setting('exit_on_error')"))
                    .hasValue("origin off");
        }
        for (Connection client : clients) {
            client.rollback();
        }
    }

    private static Connection pooledConnection() throws SQLException {
        return DriverManager.getConnection(
                pooler.url(postgres.name()) + "?prepareThreshold=0",
                postgres.server().user(),
                postgres.server().password());
    }

    @Test
    void aRotatedPasswordIsReadAgainAndAWrongOneFailsTheTask() throws Exception {
        postgres.run("CREATE ROLE writer LOGIN PASSWORD 'first'; GRANT ALL ON SCHEMA public TO writer;"
                + " GRANT ALL ON payments, accounts TO writer");
        pooler.restartWith("writer", "first");
        JdbcSinkProperties writer = setup().set("connection.user", "writer").set("connection.password", "first");
        try (SinkTaskHarness task = writer.start()) {
            task.write(payments(0, 1));
            postgres.run("ALTER ROLE writer PASSWORD 'second'");
            pooler.restartWith("writer", "second");
            task.context().configure(writer.set("connection.password", "second").config());
            task.write(payments(1, 3));
        }
        eachAppliedOnce(3);
        try (SinkTaskHarness task = writer.set("connection.password", "first").start()) {
            assertThatThrownBy(() -> task.write(payments(3, 4)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("Nothing has been written")
                    .hasMessageContaining("connection.password");
        } finally {
            postgres.run("DROP OWNED BY writer CASCADE; DROP ROLE writer");
        }
    }

    @Test
    void anInvalidRecordIsIsolated() {
        List<SinkRecord> records = new ArrayList<>(payments(0, 50));
        records.set(17, payment(17, id(17), 5_000));
        try (SinkTaskHarness task = setup().start()) {
            task.write(records);
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("23514");
        }
        eachAppliedOnce(49);
    }

    @Test
    void validationFindsNoProblems() {
        assertThat(setup().problems()).isEmpty();
    }

    @Test
    void aConnectionThatThePoolerRefusesFailsTheTaskWithTheCause() {
        JdbcSinkProperties schema = setup().set("connection.currentSchema", "app");
        JdbcSinkProperties database = setup().set("connection.url", pooler.url("nowhere"));
        for (JdbcSinkProperties wrong : List.of(schema, database)) {
            // the SQLSTATE of a missing database depends on the version
            String cause = wrong == schema ? "remove connection.currentSchema" : "nowhere";
            assertThat(problems(wrong, "connection.url")).hasSize(1).allMatch(problem -> problem.contains(cause));
            try (SinkTaskHarness task = wrong.start()) {
                assertThatThrownBy(() -> task.write(payments(0, 1)))
                        .isInstanceOf(ConnectException.class)
                        .hasMessageContaining(cause);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"transaction,1", "session,0"})
    void preparedStatementsThatThePoolerDoesNotTrackAreRefused(String mode, int problems) {
        try (PgBouncer other = PgBouncer.before(postgres.server(), mode)) {
            for (String url : List.of("", "?prepareThreshold=3")) {
                JdbcSinkProperties setup = setup().set("connection.url", other.url(postgres.name()) + url);
                String key = url.isEmpty() ? "connection.prepareThreshold" : "connection.validate";
                assertThat(problems(url.isEmpty() ? setup.set(key, "5") : setup, key))
                        .hasSize(problems)
                        .allMatch(problem -> problem.contains("max_prepared_statements"));
                assertThat(problems(setup().set("connection.url", other.url(postgres.name())), key))
                        .isEmpty();
            }
        }
    }

    private static List<String> problems(JdbcSinkProperties setup, String key) {
        return setup.problems().getOrDefault(key, List.of());
    }

    @Test
    void lostCommitsAreNoticedAlthoughTheConnectionStaysOpen() {
        FakeCluster cluster = new FakeCluster().append(payments(0, 10));
        try (SinkTaskHarness worker = setup().start(cluster, 0)) {
            worker.awaitOutcomes();
            postgres.run("DELETE FROM payments; DELETE FROM processed_events; UPDATE accounts SET balance = 0;"
                    + " UPDATE processed_offsets SET next_offset = 0");
            cluster.append(payments(10, 12));
            worker.awaitOutcomes();
            assertThat(worker.rewinds()).isEqualTo(1);
        }
        eachAppliedOnce(12);
    }
}
