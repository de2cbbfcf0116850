package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/** The executions of a batch share messages, and each is still checked. */
public abstract class AbstractMySqlMessagesIT extends SuitePart {

    protected AbstractMySqlMessagesIT(ServerUnderTest server) {
        super(server);
    }

    private static JdbcSinkProperties inBatchesOf(int size, JdbcSinkProperties setup) {
        return setup.set("batch.size", Integer.toString(size)).set("linger.ms", "2000");
    }

    @Test
    void roundTripsGrowWithBatchesAndNotWithEvents() {
        AtomicInteger trips = new AtomicInteger();
        AtomicBoolean answered = new AtomicBoolean(true);
        TcpProxy.Filter counting = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                trips.addAndGet(answered.getAndSet(false) ? 1 : 0);
                return true;
            }

            @Override
            public boolean passesAnswer(byte[] bytes, int length) {
                answered.set(true);
                return true;
            }
        };
        try (TcpProxy proxy = new TcpProxy(db.server().port(), socket -> counting);
                SinkTaskHarness task = inBatchesOf(1500, server.payments())
                        .set("connection.url", server.url(proxy.port()))
                        .start()) {
            task.write(payments(0, 1500));
            trips.set(0);
            task.write(payments(1500, 3000));

            assertThat(trips.get()).isBetween(1, 60);
        }
        eachAppliedOnceInOrder(3000);
    }

    @Test
    void aStatementWhoseConnectionIsCutIsEndedAtTheServer() {
        db.run("CREATE TABLE pace AS SELECT true AS slow");
        db.run("CREATE PROCEDURE work() BEGIN DECLARE slow boolean; SELECT pace.slow INTO slow FROM pace;"
                + " WHILE slow DO DO SLEEP(0.05); END WHILE; END");
        String working = "information_schema.processlist WHERE db = database() AND state = 'User sleep'";
        try (TcpProxy proxy = new TcpProxy(db.server().port());
                SinkTaskHarness task = server.payments()
                        .set("connection.url", server.url(proxy.port()))
                        .set("statements", "payment,balance,work")
                        .set("statements.work.sql", "CALL work()")
                        .start()) {
            task.put(payments(0, 3));
            await().until(() -> db.count(working) > 0);
            db.run("UPDATE pace SET slow = false");
            proxy.cut();

            // the abandoned transaction has the claims, and would never end
            task.awaitOutcomes();
        }
        assertThat(db.count(working)).isZero();
        eachAppliedOnceInOrder(3);
    }

    @Test
    void aNoteOfTheServerRejectsNothing() {
        db.run("CREATE TABLE visits (day date)");
        JdbcSinkProperties setup = server.payments()
                .set("statements", "payment,balance,visit")
                .set("statements.visit.sql", "INSERT INTO visits VALUES (timestamp '2026-03-04 10:00:00')");
        try (SinkTaskHarness task = setup.start()) {
            task.write(payments(0, 1));
            assertThat(task.write(payments(1, 9)).deadLetters()).isEmpty();
        }
        assertThat(db.count("visits WHERE day = '2026-03-04'")).isEqualTo(9);
    }

    @Test
    void rejectsOnlyFailedRecordsOfMessage() {
        db.run("CREATE PROCEDURE show_twice() BEGIN SELECT 1; SELECT 2, 3, 4; END");
        Map<Integer, Map<String, Object>> odd = Map.of(
                7, Map.of("account", "9", "amount", 1),
                20, Map.of("account", "1x", "amount", 1),
                33, Map.of("account", "1", "amount", 5000));
        List<SinkRecord> events = IntStream.range(0, 40)
                .mapToObj(n -> SinkRecords.event(
                        n, SinkRecords.id(n), "Paid", odd.getOrDefault(n, Map.of("account", "1", "amount", 1))))
                .toList();
        JdbcSinkProperties setup = inBatchesOf(40, server.payments())
                .set("statements", "payment,call,find,balance")
                .set("statements.call.sql", "CALL show_twice()")
                .set("statements.find.sql", "SELECT 1 FROM accounts WHERE id = concat(:account) + 0 -- a comment")
                .set("statements.find.rows", "one")
                .set(
                        "statements.balance.sql",
                        "UPDATE accounts SET balance = balance + :amount, trail = concat(trail, '1;') WHERE id = 1");

        List<String> rejected = new ArrayList<>();
        try (SinkTaskHarness task = setup.start()) {
            task.write(events).deadLetters().forEach(letter -> rejected.add(letter.reason()));
        }

        assertThat(rejected)
                .satisfiesExactly(
                        count -> assertThat(count).contains("offset 7", "statement 'find'"),
                        warning -> assertThat(warning).contains("offset 20", "statement 'find'", "1292"),
                        error -> assertThat(error).contains("offset 33", "statement 'payment'"));
        eachAppliedOnceInOrder(37);
    }
}
