package io.effectivelyonce.jdbc.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.copy.SourceRows;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlSettings;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** MariaDB as a Galera cluster. One node refuses what larger clusters refuse, and a second node can be behind. */
class GaleraIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String RECENT_SESSIONS =
            "SELECT id FROM information_schema.processlist WHERE user = 'root' AND command = 'Sleep' AND time < 2";
    private static final String WAITING_SESSIONS =
            "SELECT id FROM information_schema.processlist WHERE user = 'root' AND command <> 'Sleep' AND time >= 1";

    @RegisterExtension
    static final MySqlExtension db =
            new MySqlExtension(MySqlVersion.MARIADB, settings -> node(settings, Ports.free(), ""));

    private static void node(MySqlSettings settings, int port, String otherNodes) {
        settings.set("wsrep_on", "ON")
                .set("wsrep_provider", provider())
                .set("wsrep_cluster_address", "gcomm://" + otherNodes)
                .set("wsrep_node_address", "127.0.0.1")
                .set("wsrep_provider_options", "gcache.size=8M;gmcast.listen_addr=tcp://127.0.0.1:" + port)
                .set("innodb_autoinc_lock_mode", 2);
    }

    private static Path provider() {
        Optional<DebianPackage> galera = DebianPackage.named("galera-4");
        Prerequisites.require(galera.isPresent(), "Debian's tools could not download galera-4");
        return galera.orElseThrow().program("usr/lib/galera/libgalera_smm.so");
    }

    @Test
    void validationRefusesACallAndTheFunctionThatItAdvisesWorks() {
        db.run("CREATE TABLE t (id serial, n int); CREATE PROCEDURE p(v int) INSERT INTO t (n) VALUES (v);"
                + " CREATE FUNCTION f(v int) RETURNS int DETERMINISTIC BEGIN CALL p(v); RETURN 0; END");
        JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(db);
        assertThat(setup.set("statements.one.sql", "CALL p(:amount)").problems().toString())
                .contains("Galera", "stored function");
        assertThat(setup.set("statements.one.sql", "SELECT f(:amount)").problems())
                .isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(SinkRecords.payment(0, SinkRecords.id(0), 7), SinkRecords.payment(1, SinkRecords.id(0), 7));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT n FROM t")).containsExactly("7");
    }

    /** Galera checks the size of a transaction only at its commit. */
    @Test
    void rejectsRecordAboveWriteSetLimit() {
        db.run("CREATE TABLE t (id serial, body longtext); SET GLOBAL wsrep_max_ws_size = 100000");
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(db)
                .set("statements.one.sql", "INSERT INTO t (body) VALUES (repeat('x', :amount))")
                .start()) {
            task.write(
                    SinkRecords.payment(0, SinkRecords.id(0), 1),
                    SinkRecords.payment(1, SinkRecords.id(1), 200_000),
                    SinkRecords.payment(2, SinkRecords.id(2), 2));
            assertThat(task.deadLetters()).hasSize(1);
        } finally {
            db.run("SET GLOBAL wsrep_max_ws_size = DEFAULT");
        }
        assertThat(db.rows("SELECT body FROM t ORDER BY id")).containsExactly("x", "xx");
    }

    /** outbox-source, the delivery table and the CLI get their sessions from the same factory as the reader here. */
    @Test
    void waitsForCommitsOfAnotherNode() throws Exception {
        db.run("CREATE TABLE t (id int PRIMARY KEY, paid int); CREATE TABLE other (id int PRIMARY KEY);"
                + " INSERT INTO t VALUES (1, 0)");
        int firstPort = Ports.free();
        int secondPort = Ports.free();
        db.server().stop();
        MySqlServer first = copyNode("first", firstPort, secondPort);
        MySqlServer second = copyNode("second", secondPort, firstPort);
        db.server().start();
        try {
            startCluster(first, second);
            assertSessionsWait(first.database(db.name()), second.database(db.name()));
        } finally {
            first.kill();
            second.kill();
        }
    }

    private static void assertSessionsWait(Database behind, Database ahead) throws Exception {
        JdbcSinkProperties sink = JdbcSinkProperties.oneStatement(db)
                .set("connection.url", behind.jdbcUrl())
                .set("statements.one.sql", "UPDATE t SET paid = paid + 1 WHERE id = :amount");
        ConnectionConfig login = new ConnectionConfig(
                behind.jdbcUrl(),
                Optional.of(db.server().user()),
                Optional.of(new Password(db.server().password())),
                Map.of(),
                "reader");
        try (SinkTaskHarness task = sink.start();
                Connection reader = ConnectionFactory.connect(login.forReading());
                Connection pause = behind.connection()) {
            task.write(SinkRecords.payment(0, SinkRecords.id(0), 1));
            // After a pause the sink checks its connection, and that query must not begin the transaction too early.
            await().atMost(LIMIT).until(() -> behind.rows(RECENT_SESSIONS).isEmpty());

            // While a node has such a lock, it applies no commits of other nodes.
            Sql.run(pause, "FLUSH TABLES WITH READ LOCK");
            // The lock stops the sink too, and these rows keep the node behind after it.
            ahead.run("INSERT INTO other SELECT seq FROM seq_1_to_100000");
            ahead.run("INSERT INTO t VALUES (2, 0)");
            task.put(SinkRecords.payment(1, SinkRecords.id(1), 2));
            FutureTask<List<String>> read = new FutureTask<>(() -> Sql.texts(reader, "SELECT id FROM t ORDER BY id"));
            new Thread(read).start();
            await().atMost(LIMIT).until(() -> behind.rows(WAITING_SESSIONS).size() >= (read.isDone() ? 1 : 2));
            Sql.run(pause, "UNLOCK TABLES");

            task.awaitOutcomes();
            assertThat(behind.rows("SELECT id, paid FROM t ORDER BY id")).containsExactly("1 1", "2 1");
            assertThat(read.get()).containsExactly("1", "2");
        }
    }

    /** Nodes that begin together with the same data need no state transfer, which would need further programs. */
    private static MySqlServer copyNode(String name, int port, int otherPort) throws IOException {
        MySqlSettings settings = new MySqlSettings();
        node(settings, port, "127.0.0.1:" + otherPort);
        Path original = db.server().data().getParent();
        MySqlServer copy = new MySqlServer(
                name, BuildLayout.find(), original.getParent(), MySqlVersion.MARIADB, settings.settings());
        Folders.copy(original, copy.data().getParent());
        return copy;
    }

    /** Each node finds a saved list of members, as after a power failure, and waits for the other to start. */
    private static void startCluster(MySqlServer first, MySqlServer second) throws Exception {
        String members = """
                my_uuid: %1$s
                #vwbeg
                view_id: 3 %2$s 2
                bootstrap: 0
                member: %2$s 0
                member: %3$s 0
                #vwend
                """;
        UUID one = UUID.randomUUID();
        UUID other = UUID.randomUUID();
        Files.writeString(first.data().resolve("gvwstate.dat"), members.formatted(one, one, other));
        Files.writeString(second.data().resolve("gvwstate.dat"), members.formatted(other, one, other));
        CompletableFuture<Void> firstStart = CompletableFuture.runAsync(first::start);
        second.start();
        firstStart.get();
        for (MySqlServer node : List.of(first, second)) {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> node.database(db.name())
                            .rows("SHOW STATUS LIKE 'wsrep_cluster_size'")
                            .contains("wsrep_cluster_size 2"));
        }
    }

    @Test
    void aTableIsCreatedAndFollowed() {
        SourceRows orders = new SourceRows("orders");
        try (SinkTaskHarness task =
                SourceRows.sink(db, "orders").set("auto.create", "true").start()) {
            task.write(
                    orders.event("tables.orders.Value", 1, "id", 1, "n", 1),
                    orders.event("tables.orders.Value", 2, "id", 2, "n", 2));
            task.write(orders.delete(1));
        }
        assertThat(db.rows("SELECT n FROM orders")).containsExactly("2");
    }
}
