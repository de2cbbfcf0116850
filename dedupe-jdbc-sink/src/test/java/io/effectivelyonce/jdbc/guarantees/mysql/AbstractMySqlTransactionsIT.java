package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Errors and statements that undo or commit only a part of a transaction. */
public abstract class AbstractMySqlTransactionsIT extends SuitePart {
    protected AbstractMySqlTransactionsIT(ServerUnderTest server) {
        super(server);
    }

    /** The first limit is that of a lock, which the trigger lowers; the second is that of the statement. */
    @ParameterizedTest
    @CsvSource({"1,90000", "50,8000"})
    void aStatementThatTimesOutLeavesNoClaimWithoutItsEffect(int lockSeconds, String socketTimeout)
            throws SQLException {
        db.run("CREATE TRIGGER limits BEFORE INSERT ON payments FOR EACH ROW SET SESSION innodb_lock_wait_timeout = "
                + lockSeconds);
        try (SinkTaskHarness task = server.payments()
                        .set("connection.socketTimeout", socketTimeout)
                        .start();
                Connection holder = holdAccount()) {
            task.put(payments(0, 5));
            String session = db.awaitBlockedBackend();
            task.awaitWaiting();

            assertThat(db.count("processed_events")).isZero();
            holder.rollback();
            task.awaitOutcomes();
            assertThat(server.otherSessions())
                    .as("the server has ended the statement, not the connection")
                    .contains(session);
        }
        eachAppliedOnceInOrder(5);
    }

    /** The update has a guard, because sums are sorted by their key and would not deadlock. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE accounts SET balance = balance + 1 WHERE id = :account AND balance >= 0",
                "CALL pay(:account)"
            })
    void nothingRunsOnAfterADeadlockHasUndoneTheClaims(String sql) throws SQLException {
        db.run("CREATE PROCEDURE pay(account int) UPDATE accounts SET balance = balance + 1 WHERE id = account");
        try (SinkTaskHarness task = server.statement(sql).start()) {
            loseDeadlock(task);
            assertThat(task.awaitOutcomes().metric("deadlocks-total")).isEqualTo(1L);
        }

        assertThat(db.rows("SELECT balance FROM accounts ORDER BY id")).containsExactly("1", "4");
    }

    /** Puts one event for account 1 among four for account 2. */
    private void loseDeadlock(SinkTaskHarness task) throws SQLException {
        try (Connection holder = holdAccount();
                Statement other = holder.createStatement()) {
            // the server rolls back the smaller transaction
            other.execute("INSERT INTO payments VALUES " + String.join(",", Collections.nCopies(100, "(uuid(), 1)")));
            task.put(IntStream.range(0, 5)
                    .mapToObj(n -> event(n + 1, id(n), "Paid", Map.of("account", n == 1 ? 1 : 2)))
                    .toList());
            db.awaitBlockedBackend();
            other.execute("SELECT 1 FROM accounts WHERE id = 2 FOR UPDATE");
            holder.rollback();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COMMIT",
                "ROLLBACK",
                "START TRANSACTION",
                "SET autocommit = 1",
                "TRUNCATE payments",
                "CREATE TABLE IF NOT EXISTS payments (n int)"
            })
    void aProcedureCannotSeparateClaimsFromEffects(String ending) {
        db.run("CREATE PROCEDURE pay() BEGIN UPDATE accounts SET balance = balance + 1; " + ending + "; END");
        try (SinkTaskHarness task = server.statement("CALL pay()").start()) {
            assertThatThrownBy(() -> task.write(payments(0, 3))).hasMessageContaining("1399");
        }

        assertThat(balance()).isEqualTo("0");
        assertThat(db.count("processed_events")).isZero();
    }

    @Test
    void refusesServerThatKeepsNoWarnings() {
        JdbcSinkProperties sink = server.counting().set("connection.sessionVariables", "max_error_count=0");

        assertThat(sink.problems()).asString().contains("max_error_count is 0");
        try (SinkTaskHarness task = sink.start()) {
            assertThatThrownBy(() -> task.write(payments(0, 1))).hasMessageContaining("max_error_count is 0");
        }
        assertThat(sink.set("connection.sessionVariables", "max_error_count=64").problems())
                .isEmpty();
    }

    @Test
    void callsProcedureOncePerEvent() {
        db.run("CREATE PROCEDURE pay(amount int) BEGIN UPDATE accounts SET balance = balance + amount; SELECT 1;"
                + " IF amount > 9 THEN SIGNAL SQLSTATE '45000'; END IF; END");
        try (SinkTaskHarness task = server.statement("CALL pay(:amount)").start()) {
            task.write(payments(0, 2)).write(payment(2, id(1), 1), payment(3, id(3), 10), payment(4, id(4), 5));

            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(balance()).isEqualTo("7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO payments VALUES (:event.id, :amount)", "CALL pay(:amount)"})
    void aRollbackThatLeavesRowsBehindStopsTheTaskBeforeItRepeatsThem(String sql) {
        db.run(
                "CREATE TABLE audit (n int) ENGINE=MyISAM; CREATE TRIGGER audits AFTER INSERT ON payments FOR EACH ROW INSERT INTO audit VALUES (1)");
        db.run("CREATE PROCEDURE pay(amount int) INSERT INTO payments VALUES (uuid(), amount)");
        try (SinkTaskHarness task = server.statement(sql).start()) {
            assertThatThrownBy(() -> task.write(payment(0, id(0), 1), payment(1, id(1), 5_000)))
                    .hasMessageMatching("(?s).*(1196|1785).*InnoDB.*");
        }
        // with GTIDs, MySQL refuses the first row with 1785
        assertThat(db.count("audit")).isLessThan(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO shown VALUES (1)", "INSERT INTO payments VALUES (uuid(), 1)", "CALL audit()"})
    void stopsAtHiddenNonTransactionalTable(String sql) {
        db.run("CREATE TABLE audit (n int) ENGINE=MyISAM; CREATE VIEW shown AS SELECT n FROM audit");
        db.run("CREATE TRIGGER audits AFTER INSERT ON payments FOR EACH ROW INSERT INTO audit VALUES (1)");
        db.run("CREATE PROCEDURE audit() INSERT INTO audit VALUES (1)");
        try (SinkTaskHarness task = server.statement(sql).start()) {
            assertThatThrownBy(() -> task.write(payments(0, 3)))
                    .hasMessageContainingAll(enforcesGtids() ? "1785" : "was committed", "InnoDB");
        }
        db.run("ALTER TABLE audit ENGINE=InnoDB");
        try (SinkTaskHarness task = server.statement(sql).start()) {
            task.write(payments(0, 5));
        }
        assertThat(db.count("audit")).isEqualTo(5);
    }

    /**
     * The catalog shows this user no trigger, so only the check before each commit can find it. With GTIDs the server
     * refuses the write, and a task that has written before waits for the repair, as after any such error.
     */
    @Test
    void stopsAtLaterNonTransactionalTrigger() {
        db.run("CREATE TABLE audit (n int) ENGINE=MyISAM");
        try (SinkTaskHarness task = server.asUser(server.counting(), "SELECT, INSERT, UPDATE, CREATE")
                .set("retry.timeout.ms", "1000")
                .start()) {
            task.write(payments(0, 2));
            db.run("CREATE TRIGGER audits AFTER UPDATE ON accounts FOR EACH ROW INSERT INTO audit VALUES (1)");

            assertThatThrownBy(() -> task.write(payments(2, 3)))
                    .hasMessageContainingAll(enforcesGtids() ? "1785" : "was committed", "InnoDB");
        }
    }

    @Test
    void aTemporaryTableStopsTheTaskUntilItIsAPermanentOne() {
        createProcedureWithWorkTable("CREATE TEMPORARY TABLE IF NOT EXISTS work (n int) ENGINE=InnoDB;");
        JdbcSinkProperties setup = server.statement("CALL pay(:amount)");
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(payments(0, 2)))
                    .hasMessageContainingAll(isMariaDb() ? "was committed" : "4091", "temporary table", "permanent");
        }
        db.run("CREATE TABLE work (n int); DROP PROCEDURE pay");
        createProcedureWithWorkTable("");
        try (SinkTaskHarness task = setup.start()) {
            task.write(payments(0, 5));
        }

        assertThat(balance()).isEqualTo("5");
    }

    /** Only an administrator may change this setting, even for a session. */
    @Test
    void aTemporaryTableWorksOnMySqlWithTheSettingThatItsErrorNames() {
        if (isMariaDb()) {
            return;
        }
        createProcedureWithWorkTable("CREATE TEMPORARY TABLE IF NOT EXISTS work (n int);");
        db.run("SET GLOBAL xa_detach_on_prepare = OFF");
        try (SinkTaskHarness task = server.statement("CALL pay(:amount)").start()) {
            task.write(payments(0, 2)).write(payments(2, 5));
        } finally {
            db.run("SET GLOBAL xa_detach_on_prepare = DEFAULT");
        }

        assertThat(balance()).isEqualTo("5");
    }

    private void createProcedureWithWorkTable(String beginning) {
        db.run(
                "CREATE PROCEDURE pay(amount int) BEGIN " + beginning + " INSERT INTO work VALUES (amount);"
                        + " UPDATE accounts SET balance = balance + (SELECT sum(n) FROM work) WHERE id = 1; DELETE FROM work; END");
    }

    /** It is the default of MySQL 9. */
    private boolean enforcesGtids() {
        return !isMariaDb() && db.rows("SELECT @@enforce_gtid_consistency").equals(List.of("ON"));
    }

    private boolean isMariaDb() {
        return db.rows("SELECT version()").get(0).contains("MariaDB");
    }

    /** A rollback doesn't return the numbers of MariaDB's sequences either, but they are no effects. */
    @Test
    void aGeneratedNumberDoesNotStopTheTask() {
        db.run(
                isMariaDb()
                        ? "CREATE SEQUENCE numbers NOCACHE; CREATE TABLE t (id int DEFAULT nextval(numbers), n int)"
                        : "CREATE TABLE t (id serial, n int)");
        try (SinkTaskHarness task =
                server.statement("INSERT INTO t (n) VALUES (:amount)").start()) {
            task.write(payments(0, 3));
        }
        assertThat(db.count("t")).isEqualTo(3);
    }

    @Test
    void aProcedureThatIgnoresADeadlockCommitsNothingWithoutClaims() throws SQLException {
        db.run("CREATE PROCEDURE pay(account int) BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;"
                + " UPDATE accounts SET balance = balance + 1 WHERE id = account; END");
        try (SinkTaskHarness task = server.statement("CALL pay(:account)").start()) {
            task.write(event(0, id(9), "Paid", Map.of("account", 3)));
            loseDeadlock(task);
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT balance FROM accounts ORDER BY id")).containsExactly("1", "4");
        assertThat(db.count("processed_events")).isEqualTo(6);
    }

    /**
     * Without CALL there is no XA transaction, so this relies on the server, which lets neither of them handle a
     * deadlock.
     */
    @ParameterizedTest
    @ValueSource(strings = {"SELECT pay(:account)", "INSERT INTO t VALUES (:account)"})
    void commitsNothingAfterIgnoredDeadlock(String sql) throws SQLException {
        db.run(
                "CREATE FUNCTION pay(account int) RETURNS int DETERMINISTIC BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;"
                        + " UPDATE accounts SET balance = balance + 1 WHERE id = account; RETURN 1; END");
        db.run("CREATE TABLE t (n int); CREATE TRIGGER pays BEFORE INSERT ON t FOR EACH ROW SET NEW.n = pay(NEW.n)");
        try (SinkTaskHarness task = server.statement(sql).start()) {
            loseDeadlock(task);
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }

        assertThat(db.rows("SELECT balance FROM accounts ORDER BY id")).containsExactly("1", "4");
        assertThat(db.count("processed_events")).isEqualTo(5);
    }

    /** Both get a shared lock on the removed claim, and so deadlock although their ids are sorted. */
    @Test
    void twoTasksThatWaitForAClaimWhichIsRolledBackApplyItsEventOnce() throws SQLException {
        JdbcSinkProperties setup = server.counting().set("offsets.mode", "none");
        try (SinkTaskHarness one = setup.start();
                SinkTaskHarness other = setup.start();
                Connection owner = db.connection();
                Statement claim = owner.createStatement()) {
            one.write(payments(0, 1));
            owner.setAutoCommit(false);
            claim.execute("INSERT INTO processed_events (consumer, event_id) SELECT consumer, " + server.literal(id(1))
                    + " FROM processed_events");
            one.put(payments(1, 2));
            other.put(payments(1, 2));
            await().pollInterval(Duration.ofMillis(150))
                    .until(() -> db.blockedBackends().size() == 2);
            owner.rollback();

            assertThat(one.awaitOutcomes().count(Outcome.DUPLICATE)
                            + other.awaitOutcomes().count(Outcome.DUPLICATE))
                    .isEqualTo(1);
        }

        assertThat(balance()).isEqualTo("2");
    }

    @Test
    void aCutoffThatMovesWhileTheClaimWaitsIsSeen() throws SQLException {
        try (SinkTaskHarness task = keepingTenDays().start();
                Connection cleaner = db.connection();
                Statement clean = cleaner.createStatement()) {
            task.write(paidDaysAgo(0, 0, 5));
            cleaner.setAutoCommit(false);
            clean.execute("DELETE FROM processed_events");
            task.put(paidDaysAgo(1, 0, 5));
            db.awaitBlockedBackend();

            db.run("UPDATE processed_events_horizon SET forgotten_before = current_date");
            cleaner.commit();

            assertThat(task.awaitFailure()).hasMessageContaining("no longer kept");
        }
        assertThat(balance()).isEqualTo("1");
    }
}
