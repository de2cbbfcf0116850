package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.guarantees.mysql.CallBesideApplication.Lock;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routines with handlers have the effect of direct calls, or stop the task before it commits. */
public abstract class AbstractMySqlHandlersIT extends SuitePart {
    /** The transfer of 5,000 fails at its second statement. */
    private static final List<Integer> AMOUNTS = List.of(10, 20, 5_000, 30, 40);

    private static final String TRANSFER = "UPDATE accounts SET balance = balance - cents WHERE id = 1;"
            + " INSERT INTO payments VALUES (uuid(), cents)";

    private static final String IGNORE_ERRORS = "DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; ";

    private JdbcSinkProperties sink;

    protected AbstractMySqlHandlersIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void connectAsOrdinaryUser() {
        sink = server.asUser(server.statement("CALL transfer(:amount)"), "SELECT, INSERT, UPDATE, CREATE, EXECUTE");
    }

    /** Each row has a procedure as tutorials teach it, and what the task's advice makes of it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DECLARE failed bool DEFAULT 0; DECLARE CONTINUE HANDLER FOR SQLEXCEPTION SET failed = 1; \
                START TRANSACTION; %s; IF failed THEN ROLLBACK; ELSE COMMIT; END IF \
              | DECLARE failed bool; DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN SET failed = 1; RESIGNAL; END; %s
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; SELECT 'failed'; END; START TRANSACTION; %s; COMMIT \
              | DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN SELECT 'failed'; RESIGNAL; END; %s
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END; SET autocommit = 0; %s; COMMIT \
              | DECLARE EXIT HANDLER FOR SQLEXCEPTION RESIGNAL; SET autocommit = 0; %s
            DECLARE EXIT HANDLER FOR SQLEXCEPTION SIGNAL SQLSTATE '45000'; START TRANSACTION; %s; COMMIT \
              | DECLARE EXIT HANDLER FOR SQLEXCEPTION SIGNAL SQLSTATE '45000'; %s
            DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; \
                START TRANSACTION; %s; IF cents > 999 THEN ROLLBACK; END IF; COMMIT \
              | BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; %s; END; \
                IF cents > 999 THEN SIGNAL SQLSTATE '45000'; END IF
            """)
    void stopsUntilAdviceIsFollowed(String taught, String advised) throws SQLException {
        define("transfer", taught);
        List<String> direct = effectOfDirectCalls();

        assertStopsWithoutCommit("SET TRANSACTION, SET autocommit", "RESIGNAL");

        define("transfer", advised);
        try (SinkTaskHarness task = sink.start()) {
            assertThat(task.write(transfers()).deadLetters()).hasSize(1);
        }
        assertThat(effect()).isEqualTo(direct).containsExactly("-100 100");
        assertThat(db.count("processed_events")).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            START TRANSACTION                              | START TRANSACTION
            COMMIT AND CHAIN                               | COMMIT
            ROLLBACK                                       | ROLLBACK
            PREPARE ending FROM 'ROLLBACK'; EXECUTE ending | ROLLBACK
            PREPARE ending FROM 'COMMIT'; EXECUTE ending   | COMMIT
            XA START 'own'                                 | XA START
            TRUNCATE payments                              | TRUNCATE
            CREATE TABLE IF NOT EXISTS later (n int)       | CREATE TABLE
            ALTER TABLE payments ADD n int                 | ALTER TABLE
            """)
    void noticesIgnoredRefusalInNestedCall(String sql, String command) {
        define("innermost", sql);
        define("middle", IGNORE_ERRORS + "CALL innermost(cents)");
        define("transfer", "%s; CALL middle(cents)");

        assertStopsWithoutCommit("tried to run " + command + ",");
    }

    /** The server counts these commands like any other SET, so only RESIGNAL shows that it has refused them. */
    @ParameterizedTest
    @CsvSource({"SET autocommit = 1, 1399", "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, 1568"})
    void keepsTransactionDespiteRefusedSetting(String setting, String error) {
        define("transfer", "DECLARE EXIT HANDLER FOR SQLEXCEPTION RESIGNAL; " + setting + "; %s");
        assertStopsWithoutCommit(error, "SET TRANSACTION, SET autocommit");

        define("transfer", "BEGIN " + IGNORE_ERRORS + setting + "; END; %s");
        try (SinkTaskHarness task = sink.start()) {
            assertThat(task.write(transfers()).deadLetters()).hasSize(1);
        }
        assertThat(effect()).containsExactly("-100 100");
    }

    @Test
    void stopsAtRollbackInRareBranch() {
        define("transfer", IGNORE_ERRORS + "%s; IF cents > 999 THEN ROLLBACK; END IF");
        try (SinkTaskHarness task = sink.start()) {
            task.write(transfers().subList(0, 2));

            assertThat(task.awaitFailureAt(transfers().get(2))).hasMessageContaining("tried to run ROLLBACK");
        }
        assertThat(effect()).containsExactly("-30 30");
        assertThat(db.count("processed_events")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DECLARE EXIT HANDLER FOR SQLEXCEPTION ROLLBACK TO SAVEPOINT own; SAVEPOINT own; %s; RELEASE SAVEPOINT own",
                "DECLARE EXIT HANDLER FOR SQLEXCEPTION RESIGNAL; %s; SELECT 'done'",
                "DECLARE CONTINUE HANDLER FOR 1062 BEGIN END; INSERT INTO accounts VALUES (1, 0, ''); %s",
                "DECLARE done, n int DEFAULT 0; DECLARE ids CURSOR FOR SELECT id FROM accounts;"
                        + " DECLARE CONTINUE HANDLER FOR NOT FOUND SET done = 1;"
                        + " OPEN ids; FETCH ids INTO n; WHILE NOT done DO %s; FETCH ids INTO n; END WHILE; CLOSE ids",
                "PREPARE own FROM 'DO 1'; EXECUTE own; DROP PREPARE own; %s",
                "%s; IF cents < 0 THEN ROLLBACK; END IF",
                IGNORE_ERRORS + "%s"
            })
    void equalsDirectCalls(String body) throws SQLException {
        define("transfer", body);
        List<String> direct = effectOfDirectCalls();

        try (SinkTaskHarness task = sink.start()) {
            task.write(transfers());
            assertThat(task.deadLetters())
                    .allSatisfy(letter -> assertThat(letter.error()).hasMessageContaining("check violation"));
        }

        assertThat(effect()).isEqualTo(direct).doesNotContain("0 0");
    }

    /** All cases run at the same time, because each has to wait for the sink's lock timeout. */
    @Tag("compatibility")
    @TestFactory
    List<DynamicTest> limitsLockWaits() {
        List<Supplier<DynamicTest>> cases = new ArrayList<>();
        for (int events : List.of(1, 2)) {
            for (Lock lock : Lock.values()) {
                for (String handler : List.of(
                        "DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END",
                        "DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END",
                        "DECLARE EXIT HANDLER FOR SQLEXCEPTION RESIGNAL",
                        "DECLARE EXIT HANDLER FOR 1205 SIGNAL SQLSTATE '45000'")) {
                    cases.add(() -> started(lock + " lock", events, handler, call -> call.freesRow(lock)));
                }
                cases.add(() -> started(
                        lock + " lock, disconnected", events, "DO 0", call -> call.freesRowOfDisconnectedWorker(lock)));
                cases.add(() ->
                        started(lock + " lock, frozen", events, "DO 0", call -> call.endsWaitOfFrozenWorker(lock)));
            }
            cases.add(() -> started(
                    "no lock", events, "DO sleep(10.2 / " + events + ")", CallBesideApplication::appliesEvents));
        }
        return Cases.sample(4, cases).stream().map(Supplier::get).toList();
    }

    private DynamicTest started(
            String name, int events, String beginning, ThrowingConsumer<CallBesideApplication> test) {
        CallBesideApplication call = new CallBesideApplication(server, events, beginning);
        FutureTask<Void> result = new FutureTask<>(() -> test.accept(call), null);
        new Thread(result).start();
        return DynamicTest.dynamicTest(name + ", batch of " + events + ", " + beginning, result::get);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CALL transfer(:amount)         | 2 | BEGIN END
            CALL transfer(:amount)         | 1 | SIGNAL SQLSTATE '45000'
            INSERT INTO t VALUES (:amount) | 1 | BEGIN END
            """)
    void retriesAfterHandledStatementTimeout(String sql, String batchSize, String handler) throws SQLException {
        define("transfer", "DECLARE CONTINUE HANDLER FOR SQLEXCEPTION " + handler + "; %s");
        db.run("CREATE TABLE t (n int); CREATE TRIGGER fired AFTER INSERT ON t FOR EACH ROW CALL transfer(NEW.n)");

        assertOutwaitsLock(sink.set("statements.one.sql", sql)
                .set("batch.size", batchSize)
                .set("connection.socketTimeout", "2900"));
    }

    @Test
    void commitsNothingAfterHandledCancellation() throws SQLException {
        define("transfer", IGNORE_ERRORS + "%s");
        try (SinkTaskHarness task = sink.start();
                Connection holder = holdAccount()) {
            task.put(transfers().get(0));
            db.awaitBlockedBackend();
            task.stop();
            holder.rollback();
        }
        try (SinkTaskHarness task = sink.start()) {
            task.write(transfers().get(0));
        }
        assertThat(effect()).containsExactly("-10 10");
    }

    /** The sink leaves its lock timeout to these routines, because the server doesn't let them handle it. */
    @ParameterizedTest
    @ValueSource(strings = {"SELECT transferred(:amount)", "INSERT INTO t VALUES (:amount)"})
    void outwaitsLockInFunctionOrTrigger(String sql) throws SQLException {
        define("transfer", IGNORE_ERRORS + "SET innodb_lock_wait_timeout = 1; %s");
        db.run("CREATE FUNCTION transferred(cents int) RETURNS int DETERMINISTIC BEGIN " + IGNORE_ERRORS
                + "CALL transfer(cents); RETURN 1; END");
        db.run("CREATE TABLE t (n int); CREATE TRIGGER fired AFTER INSERT ON t FOR EACH ROW CALL transfer(NEW.n)");

        assertOutwaitsLock(sink.set("statements.one.sql", sql));
    }

    @Test
    void leavesBatchWithoutCallAlone() {
        String note = "INSERT INTO seen VALUES (@@innodb_lock_wait_timeout, @@lock_wait_timeout)";
        db.run("CREATE TABLE seen (for_rows int, for_tables int)");
        define("transfer", note);
        sink.set("statements", "one,two")
                .set("statements.one.when.in", "Paid")
                .set("statements.two.when.in", "Noted")
                .set("statements.two.sql", note);
        try (SinkTaskHarness task = sink.start()) {
            task.write(payment(0, id(0), 1));
            long before = statusQueries();

            task.write(event(1, id(1), "Noted", Map.of()));

            assertThat(statusQueries()).as("only the test has asked").isEqualTo(before + 1);
        }
        assertThat(db.rows("SELECT * FROM seen")).containsExactly("10 10", "10 10");
    }

    private long statusQueries() {
        return Long.parseLong(
                db.rows("SHOW GLOBAL STATUS LIKE 'Com_show_status'").get(0).replaceAll("\\D", ""));
    }

    private void assertOutwaitsLock(JdbcSinkProperties setup) throws SQLException {
        try (SinkTaskHarness task = setup.start();
                Connection holder = holdAccount()) {
            task.put(transfers().subList(0, 2));
            await().until(() -> task.poll().metric("waiting").intValue() == 1
                    || db.count("payments") > 0
                    || !task.deadLetters().isEmpty());
            holder.rollback();

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(effect()).containsExactly("-30 30");
    }

    private void assertStopsWithoutCommit(String... messageParts) {
        try (SinkTaskHarness task = sink.start()) {
            assertThatThrownBy(() -> task.write(transfers()))
                    .hasMessageContaining("statement 'one'")
                    .hasMessageContainingAll(messageParts);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(effect()).containsExactly("0 0");
        assertThat(db.count("processed_events")).isZero();
    }

    /** @param body the procedure's code, in which {@code %s} stands for the two statements of a transfer */
    private void define(String procedure, String body) {
        db.run("DROP PROCEDURE IF EXISTS " + procedure);
        db.run("CREATE PROCEDURE " + procedure + "(cents int) BEGIN " + body.replace("%s", TRANSFER) + "; END");
    }

    /** Calls the procedure as an application does, with a transaction for each call, and then resets the tables. */
    private List<String> effectOfDirectCalls() throws SQLException {
        try (Connection application = db.connection()) {
            application.setAutoCommit(false);
            for (int amount : AMOUNTS) {
                try {
                    Sql.run(application, "CALL transfer(" + amount + ")");
                    application.commit();
                } catch (SQLException e) {
                    application.rollback();
                }
            }
        }
        List<String> effect = effect();
        db.run("DELETE FROM payments; UPDATE accounts SET balance = 0");
        return effect;
    }

    private List<String> effect() {
        return db.rows("SELECT balance, (SELECT coalesce(sum(amount), 0) FROM payments) FROM accounts WHERE id = 1");
    }

    private static List<SinkRecord> transfers() {
        return IntStream.range(0, AMOUNTS.size())
                .mapToObj(n -> payment(n, id(n), AMOUNTS.get(n)))
                .toList();
    }
}
