package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Tests a sink whose MySQL procedure holds a row of one table, and then wants a row of another table for the last
 * event. Each instance has its own tables and connector, so that many can wait for their timeouts at the same time.
 */
final class CallBesideApplication {
    private static final AtomicInteger INSTANCES = new AtomicInteger();

    enum Lock {
        ROW("UPDATE wanted_# SET n = n"),
        METADATA("LOCK TABLES wanted_# WRITE");

        private final String sql;

        Lock(String sql) {
            this.sql = sql;
        }
    }

    private final ServerUnderTest server;
    private final int events;
    private final String suffix = Integer.toString(INSTANCES.incrementAndGet());

    /** @param beginning the procedure's first statement, such as the declaration of a handler */
    CallBesideApplication(ServerUnderTest server, int events, String beginning) {
        this.server = server;
        this.events = events;
        server.db().run(named("CREATE TABLE held_# AS SELECT 0 AS n; CREATE TABLE wanted_# AS SELECT 0 AS n"));
        server.db()
                .run(
                        named(
                                "CREATE PROCEDURE work_#(remaining int) BEGIN " + beginning
                                        + "; UPDATE held_# SET n = n + 1; IF remaining = 1 THEN UPDATE wanted_# SET n = n + 1; END IF; END"));
    }

    void freesRow(Lock lock) throws SQLException {
        try (SinkTaskHarness task = sink().start()) {
            try (Connection holder = block(task, lock)) {
                updateAsApplication();
                await(() -> task.poll().metric("waiting").intValue() == 1
                        || !task.deadLetters().isEmpty()
                        || task.committable() == events);
            }
            assertAppliedOnce(task);
        }
    }

    void freesRowOfDisconnectedWorker(Lock lock) throws SQLException {
        try (TcpProxy network = new TcpProxy(server.db().server().port());
                SinkTaskHarness task = startBehind(network)) {
            try (Connection holder = block(task, lock)) {
                network.disconnect();
                updateAsApplication();
            }
            network.restore();
            assertAppliedOnce(task);
        }
    }

    /** To the server, a frozen worker is one whose connections stay open and send nothing. */
    void endsWaitOfFrozenWorker(Lock lock) throws SQLException {
        CompletableFuture<Boolean> frozen = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        TcpProxy.Filter freezing = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                return !frozen.isDone() || resumed.join();
            }
        };
        try (TcpProxy network = new TcpProxy(server.db().server().port(), client -> freezing);
                SinkTaskHarness task = startBehind(network)) {
            try (Connection holder = block(task, lock)) {
                frozen.complete(true);
                await(() -> !isWaiting(holder));
            } finally {
                resumed.complete(true);
            }
            assertAppliedOnce(task);
        }
    }

    void appliesEvents() {
        try (SinkTaskHarness task = sink().start()) {
            assertAppliedOnce(task.put(records()));
        }
    }

    /** Returns the session that holds the lock, once the procedure waits for it. */
    private Connection block(SinkTaskHarness task, Lock lock) throws SQLException {
        Connection holder = server.db().connection();
        holder.setAutoCommit(false);
        Sql.run(holder, named(lock.sql));
        task.put(records());
        await(() -> {
            task.poll();
            return isWaiting(holder);
        });
        return holder;
    }

    private boolean isWaiting(Connection observer) throws SQLException {
        return Sql.text(
                        observer,
                        named("SELECT id FROM information_schema.processlist WHERE info LIKE 'UPDATE wanted_# %'"))
                .isPresent();
    }

    /** The application has the server's default lock timeout of 50 seconds, which is below the statement timeout. */
    private void updateAsApplication() throws SQLException {
        try (Connection application = server.db().connection()) {
            Sql.run(application, "SET innodb_lock_wait_timeout = 50");
            Sql.run(application, named("UPDATE held_# SET n = n"));
        }
    }

    private void assertAppliedOnce(SinkTaskHarness task) {
        assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        assertThat(server.db().rows(named("SELECT * FROM held_#, wanted_#"))).containsExactly(events + " 1");
    }

    private SinkTaskHarness startBehind(TcpProxy network) {
        return sink().set("connection.url", server.url(network.port())).start();
    }

    private JdbcSinkProperties sink() {
        return server.statement(named("CALL work_#(:amount)"))
                .set("name", named("calls-#"))
                .set("batch.size", Integer.toString(events))
                .set("linger.ms", "2000");
    }

    private List<SinkRecord> records() {
        return IntStream.range(0, events)
                .mapToObj(n -> payment(n, id(n), events - n))
                .toList();
    }

    private String named(String text) {
        return text.replace("#", suffix);
    }

    private static void await(Callable<Boolean> condition) {
        Waiting.await().pollInterval(Duration.ofMillis(200)).until(condition);
    }
}
