package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How statements are read, bound and combined. */
public abstract class AbstractMySqlStatementsIT extends SuitePart {
    protected AbstractMySqlStatementsIT(ServerUnderTest server) {
        super(server);
    }

    private static List<SinkRecord> values(Object... values) {
        return IntStream.range(0, values.length)
                .mapToObj(n -> event(n, id(n), "Paid", SinkRecords.fields("n", n, "v", values[n])))
                .toList();
    }

    /** Returns the offsets of the rejected values. */
    private List<Long> write(JdbcSinkProperties setup, Object... values) {
        try (SinkTaskHarness task = setup.start()) {
            return task.write(values(values)).deadLetters().stream()
                    .map(letter -> letter.record().originalKafkaOffset())
                    .toList();
        }
    }

    @Test
    void colonsInQuotesAndCommentsAreNoParametersAndValuesStayText() {
        db.run("CREATE TABLE `T:a` (`b?``:c` binary(16), d text, e text, v text)");
        write(
                server.statement(
                        "INSERT INTO `T:a` (`b?``:c`, d, e, v) # it's :no?\n VALUES (:event.id, 'x\\':y?', /* /* :z */ \"(:q)\", :v); -- :end"),
                "\\'); --",
                "😀?");

        assertThat(db.rows("SELECT d, e, v FROM `T:a`")).containsExactly("x':y? (:q) \\'); --", "x':y? (:q) 😀?");
        assertThat(db.count("`T:a` JOIN processed_events ON event_id = `b?``:c`"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INSERT INTO t VALUES (:v, :n)                                                                   | 5 | 1 0,2 2
            REPLACE INTO t VALUES (:v, :n)                                                                  | 1 | 1 1,2 2
            INSERT INTO t VALUES (:v, :n + 1) ON DUPLICATE KEY UPDATE n = if(VALUES(n) > 0, n + VALUES(n), 0) | 1 | 1 3,2 3
            INSERT INTO t VALUES (:v, 1) ON DUPLICATE KEY UPDATE n = n + :n                                 | 3 | 1 2,2 1
            """)
    void insertsAreCombinedIfThatHasTheResultOfSingleOnes(String sql, int statements, String rows) {
        db.run("CREATE TABLE t (id int PRIMARY KEY, n int)");
        int before = executed("insert", "replace");
        write(server.statement(sql).set("dedupe.mode", "none").set("offsets.mode", "none"), 1, 1, 2);

        assertThat(db.rows("SELECT * FROM t ORDER BY id")).containsExactly(rows.split(","));
        assertThat(executed("insert", "replace") - before).isEqualTo(statements);
    }

    /** The number of such statements that the server has run. */
    private int executed(String... verbs) {
        return Stream.of(verbs)
                .flatMap(verb -> db.rows("SHOW GLOBAL STATUS LIKE 'Com_" + verb + "'").stream())
                .mapToInt(row -> Integer.parseInt(row.replaceFirst(".* ", "")))
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"', TRIGGER', 2, 0", "'', 6, 1"})
    void updatesAreSummedOnlyIfTheUserCanSeeThatThereIsNoTrigger(String grant, int updates, int warnings) {
        db.run("CREATE TABLE t (n int)");
        JdbcSinkProperties setup = server.asUser(
                        server.statement("UPDATE accounts SET balance = balance + :n WHERE id = :v"),
                        "SELECT, INSERT, UPDATE, CREATE" + grant)
                .set("statements", "order,one")
                .set("statements.order.sql", "INSERT INTO t VALUES (:n)");
        int before = executed("update");
        String log = LogCapture.during(() -> write(setup, 1, 2, 1, 2, 1, 2));

        assertThat(db.rows("SELECT balance FROM accounts ORDER BY id")).containsExactly("6", "9");
        assertThat(executed("update") - before).isEqualTo(updates);
        assertThat(log.lines().filter(line -> line.contains("GRANT TRIGGER ON `accounts`")))
                .hasSize(warnings);
    }

    @Test
    void updatesBesideALimitAreSummedOnlyIfTheServerHasTestedEveryRow() {
        db.run("ALTER TABLE accounts ADD CHECK (balance >= 0)");
        int before = executed("update");
        write(server.statement("UPDATE accounts SET balance = balance + :v WHERE id = 1"), 1, 2, 3);

        assertThat(db.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("6");
        assertThat(executed("update") - before)
                .isEqualTo(db.rows("SELECT version()").get(0).contains("MariaDB") ? 3 : 1);
    }

    @Test
    void aHiddenTriggerNeverSeesTwoEventsWithOneTimeOfTheStatement() {
        db.run("CREATE TABLE t (id int PRIMARY KEY, at datetime(6)); CREATE TABLE history (at datetime(6) PRIMARY KEY);"
                + " CREATE TRIGGER keeps BEFORE INSERT ON t FOR EACH ROW REPLACE INTO history VALUES (NEW.at)");
        write(
                server.asUser(
                        server.statement("INSERT INTO t VALUES (:v, now(6)) ON DUPLICATE KEY UPDATE at = VALUES(at)"),
                        "SELECT, INSERT, UPDATE, CREATE"),
                1,
                1,
                1,
                2,
                2);

        assertThat(db.count("history")).isEqualTo(5);
    }

    @Test
    void valuesStayTextAfterAProcedureHasChangedTheMode() {
        db.run(
                "CREATE TABLE t (n int, v text); SET sql_mode = 'NO_BACKSLASH_ESCAPES';"
                        + " CREATE PROCEDURE store(n int, v text) BEGIN SET sql_mode = @@sql_mode; INSERT INTO t VALUES (n, v); END");
        try (SinkTaskHarness task = server.statement("CALL store(:n, :v)").start()) {
            List<SinkRecord> records = values("first", "C:\\new\\table", "\\'); DELETE FROM t; -- ");
            task.write(records.subList(0, 1));
            assertThat(task.write(records.subList(1, 3)).deadLetters()).isEmpty();
        }

        assertThat(db.rows("SELECT v FROM t ORDER BY n"))
                .containsExactly("first", "C:\\new\\table", "\\'); DELETE FROM t; -- ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CALL store(:v)", "SELECT twice(:v)"})
    void validationRefusesARoutineThatTheUserMayNotExecute(String sql) {
        db.run("CREATE PROCEDURE store(v int) DELETE FROM accounts;"
                + " CREATE FUNCTION twice(v int) RETURNS int DETERMINISTIC RETURN 2 * v");
        JdbcSinkProperties setup = server.asUser(server.statement(sql), "SELECT, INSERT, UPDATE, DELETE, CREATE");
        assertThat(setup.problems().toString()).contains("statements.one.sql", "1370");

        db.run("GRANT EXECUTE ON * TO " + db.name());
        assertThat(setup.problems()).isEmpty();
        assertThat(db.count("accounts")).isEqualTo(2);
    }

    @Test
    void linesGetTheNumberOfTheirOwnOrder() {
        db.run("CREATE TABLE orders (id serial, n int); CREATE TABLE items (order_id int, v int)");
        write(
                server.statement("INSERT INTO orders (n) VALUES (:n)")
                        .set("statements", "one,item")
                        .set("statements.item.for.each", "value.v")
                        .set("statements.item.sql", "INSERT INTO items VALUES (last_insert_id(), :item)"),
                List.of(),
                List.of(),
                List.of(7, 8));

        assertThat(db.rows("SELECT n, v FROM orders JOIN items ON order_id = id ORDER BY v"))
                .containsExactly("2 7", "2 8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sku = :v", ":v = t.SKU", "n < 0 OR (`sku` <=> :v)", "sku IN ('none', :v)"})
    void aNumberThatIsComparedWithATextMatchesOnlyItsOwnDigits(String condition) {
        db.run("CREATE TABLE t (sku varchar(9), n int); INSERT INTO t VALUES ('7', 0), ('007', 0), ('7.0', 0)");
        write(server.statement("DELETE FROM t WHERE " + condition), 7);

        assertThat(db.rows("SELECT sku FROM t")).containsExactly("007", "7.0");
    }

    @Test
    void anAmountThatComesAsTextIsAddedExactly() {
        db.run("CREATE TABLE t (total decimal(20, 2)); INSERT INTO t VALUES (12345678901234567.89)");
        write(server.statement("UPDATE t SET total = total + :v"), "0.01", 0.01);

        assertThat(db.rows("SELECT total FROM t")).containsExactly("12345678901234567.91");
    }

    @Test
    void aTextThatOnlyBeginsWithANumberDeletesNothing() {
        assertThat(write(server.statement("DELETE FROM accounts WHERE id = trim(:v)"), "1x", "2"))
                .containsExactly(0L);
        assertThat(db.rows("SELECT id FROM accounts")).containsExactly("1");
    }

    @Test
    void aLaxServerChangesNoValue() {
        db.run("SET GLOBAL sql_mode = ''; CREATE TABLE t (id serial, v varchar(3) NOT NULL)");
        try {
            assertThat(write(
                            server.statement("INSERT INTO t VALUES (cast(:n AS signed), trim(:v))"),
                            "abc",
                            "abcdef",
                            null))
                    .containsExactly(1L, 2L);
        } finally {
            db.run("SET GLOBAL sql_mode = DEFAULT");
        }
        assertThat(db.rows("SELECT * FROM t")).containsExactly("0 abc");
    }

    /** The manual warns of this. */
    @Test
    void aProcedureKeepsTheModeOfItsCreation() {
        db.run(
                "CREATE TABLE t (v varchar(3)); SET sql_mode = ''; CREATE PROCEDURE lax(v text) INSERT INTO t VALUES (v)");
        db.run("SET sql_mode = DEFAULT; CREATE PROCEDURE exact(v text) INSERT INTO t VALUES (v)");

        assertThat(write(server.statement("CALL exact(:v)"), "abcdef")).hasSize(1);
        assertThat(write(server.statement("CALL lax(:v)"), "abcdef")).isEmpty();
        assertThat(db.rows("SELECT v FROM t")).containsExactly("abc");
    }

    @Test
    void classifiesErrorsOfInsertOnlyUser() {
        db.run("CREATE TABLE t (id tinyint AUTO_INCREMENT PRIMARY KEY, v int UNIQUE)");
        List<SinkRecord> records = values(1, 1, 2);
        try (SinkTaskHarness task = server.asUser(server.statement("INSERT INTO t (v) VALUES (:v)"), "INSERT")
                .set("dedupe.mode", "none")
                .set("offsets.mode", "none")
                .set("foreign.key.wait.ms", "0")
                .start()) {
            assertThat(task.write(records.subList(0, 2)).deadLetters()).hasSize(1);
            db.run("INSERT INTO t VALUES (127, 0)");
            task.put(records.get(2)).awaitWaiting();
            db.run("ALTER TABLE t MODIFY id int AUTO_INCREMENT");

            assertThat(task.awaitOutcomes().deadLetters()).hasSize(1);
        }

        assertThat(db.rows("SELECT v FROM t ORDER BY v")).containsExactly("0", "1", "2");
    }

    @Test
    void splitsBatchToFitPackets() {
        db.run("SET GLOBAL max_allowed_packet = 1048576; CREATE TABLE t (v longblob)");
        byte[] large = new byte[300_000];
        try (SinkTaskHarness task =
                server.statement("INSERT INTO t VALUES (:v)").start()) {
            List<SinkRecord> records = values(large, large, large, large, new byte[1_100_000]);

            assertThat(task.write(records.subList(0, 4)).metric("batches-total"))
                    .isEqualTo(1L);
            assertThat(task.write(records.get(4)).deadLetters().get(0).error())
                    .hasMessageContaining("max_allowed_packet");
        } finally {
            db.run("SET GLOBAL max_allowed_packet = DEFAULT");
        }
        assertThat(db.count("t")).isEqualTo(4);
    }

    @Test
    void valuesAreBoundForTheTypeThatAColumnHasNow() {
        db.run("CREATE TABLE t (v int)");
        List<SinkRecord> records = values(1, 1.5, 2.5, 3.5, 4);
        try (SinkTaskHarness task =
                server.statement("INSERT INTO t VALUES (:v)").start()) {
            task.write(records.get(0));
            db.run("ALTER TABLE t MODIFY v decimal(5, 1)");
            assertThat(task.write(records.subList(1, 3)).deadLetters()).isEmpty();

            db.run("TRUNCATE t; ALTER TABLE t MODIFY v int");
            assertThat(task.write(records.subList(3, 5)).deadLetters()).hasSize(1);
        }
        assertThat(db.rows("SELECT v FROM t")).containsExactly("4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSERT INTO t VALUES (127, 0)", "ALTER TABLE t ADD required int NOT NULL"})
    void aTableThatRefusesEveryRecordIsWaitedFor(String change) {
        db.run("CREATE TABLE t (id tinyint AUTO_INCREMENT PRIMARY KEY, v int)");
        try (SinkTaskHarness task =
                server.statement("INSERT INTO t (v) VALUES (:amount)").start()) {
            task.write(payments(0, 1));
            db.run(change);
            task.put(payments(1, 4)).awaitWaiting();
            db.run("DROP TABLE t; CREATE TABLE t (v int)");

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(db.count("t")).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t s SET s.n = s.n + 1 WHERE s.sku = :v                       | 7     | 0 | 11
            UPDATE accounts a JOIN t ON sku = :v SET n = 6 WHERE a.id = 1       | 7     | 0 | 11
            INSERT INTO t SET n = :v                                            | 1.5   | 1 | 10
            UPDATE t s SET s.sku = 'x', s.n = :v                                | 1.5   | 1 | 10
            UPDATE t SET n = n + :v                                             | 1.5   | 1 | 10
            UPDATE t SET n = n + :v                                             | -1    | 0 | 8
            UPDATE t SET n = coalesce(9007199254740993) + :v - 9007199254740993 | "1"   | 0 | 2
            UPDATE t SET n = 0 WHERE price = :v                                 | 1.004 | 0 | 10
            UPDATE t SET n = 0 WHERE n > :v                                     | -0.5  | 0 | 0
            UPDATE t SET n = 0 WHERE at < :v                 | "2026-01-01T00:00:00.5Z" | 0 | 0
            """)
    void onlyAStoredValueHasToFitItsColumn(String sql, String value, int rejected, String sum) {
        db.run(
                "CREATE TABLE t (sku varchar(9), n int unsigned, price decimal(5, 2) DEFAULT 1, at datetime DEFAULT '2026-01-01');"
                        + " INSERT INTO t (sku, n) VALUES ('7', 5), ('007', 5)");

        assertThat(write(
                        server.statement(sql),
                        value.startsWith("\"") ? value.replace("\"", "") : new BigDecimal(value)))
                .hasSize(rejected);
        assertThat(db.rows("SELECT sum(n) FROM t")).containsExactly(sum);
    }

    @Test
    void theLogNamesParametersWithoutAColumn() {
        assertThat(LogCapture.during(
                        () -> write(server.statement("UPDATE accounts SET trail = elt(1, :v) WHERE id = :n"), "x")))
                .contains("No column determines the type of :value.v, so");
    }
}
