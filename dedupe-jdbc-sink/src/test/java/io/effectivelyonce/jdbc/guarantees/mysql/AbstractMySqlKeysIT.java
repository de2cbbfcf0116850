package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.tombstone;
import static io.effectivelyonce.sink.testing.SinkRecords.versionedRow;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change reaches the row with its key, and no other. */
public abstract class AbstractMySqlKeysIT extends TableModePart {
    protected AbstractMySqlKeysIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void anUpsertDoesNotOverwriteTheRowThatHasItsUniqueValue() {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, nick char(1) UNIQUE, v text); INSERT INTO orders VALUES (2, 'a', 'own')");
        try (SinkTaskHarness task = upserts().set("foreign.key.wait.ms", "0").start()) {
            task.write(row(0, 44, fields("nick", "a", "v", "other")), row(1, 45, fields("nick", "b", "v", "new")));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(orders()).containsExactly("2 own", "45 new");
        assertThat(db.count("processed_events")).isEqualTo(1);
    }

    /** A trigger holds the sink between its look at the rows and its insert. */
    @ParameterizedTest
    @ValueSource(strings = {"", "UNIQUE"})
    void aRowThatAppearsAfterTheSinkHasLookedKeepsItsHigherVersion(String secondKey) throws SQLException {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, v varchar(9) " + secondKey
                        + ", version bigint); CREATE TABLE gate (n int PRIMARY KEY, passed int);"
                        + "INSERT INTO gate VALUES (1, 0); CREATE TRIGGER hold BEFORE INSERT ON orders FOR EACH ROW UPDATE gate SET passed = passed + 1");
        try (SinkTaskHarness task =
                        guarded("hard").set("foreign.key.wait.ms", "0").start();
                Connection connection = db.connection();
                Statement other = connection.createStatement()) {
            task.write(versionedRow(0, 1, 9, fields("v", "begins")));
            connection.setAutoCommit(false);
            other.execute("SELECT n FROM gate FOR UPDATE");
            task.put(versionedRow(1, 2, 1, fields("v", "two")));
            db.awaitBlockedBackend();
            other.execute("INSERT INTO orders VALUES (1, 'five', 5)");
            connection.commit();
            assertThat(task.awaitOutcomes().count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(orders()).containsExactly("1 five", "9 begins");
    }

    @Test
    void combinesAlternatingInsertsAndUpdates() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v text, n int AUTO_INCREMENT UNIQUE,"
                + " at timestamp(6) DEFAULT now(6) ON UPDATE now(6))");
        try (SinkTaskHarness task =
                upserts().set("batch.size", "200").set("linger.ms", "20000").start()) {
            task.write(IntStream.range(0, 200)
                    .mapToObj(i -> row(i, i / 2, fields("v", "v" + i % 2)))
                    .toList());
        }
        // All rows of one statement get the same time.
        assertThat(db.rows("SELECT count(DISTINCT at), count(*) FROM orders WHERE v = 'v1' AND n = id + 1"))
                .containsExactly("1 100");
        db.run("INSERT INTO orders (id) VALUES (100)");
        assertThat(db.rows("SELECT max(n) FROM orders")).containsExactly("101");
    }

    @Test
    void keepsNumberOfRowThatIsUpdatedWithNull() {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, n int AUTO_INCREMENT UNIQUE); INSERT INTO orders VALUES (1, 1), (2, 2)");
        try (SinkTaskHarness task =
                upserts().set("batch.size", "2").set("linger.ms", "20000").start()) {
            task.write(row(0, 1, fields("n", 7)), row(1, 2, fields("n", null)));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(db.rows("SELECT n FROM orders ORDER BY id")).containsExactly("7", "2");
    }

    @Test
    void updatesUseUpNoNumbersAndZeroIsAKey() {
        db.run("CREATE TABLE orders (n int AUTO_INCREMENT PRIMARY KEY, id int UNIQUE, v text)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(row(0, 7, fields("v", "a"))).write(row(1, 7, fields("v", "b")), row(2, 7, fields("v", "b")));
            task.write(row(3, 8, fields("v", "c")), row(4, 9, fields("n", 0, "v", "d")));
        }
        assertThat(db.rows("SELECT * FROM orders ORDER BY n")).containsExactly("0 9 d", "1 7 b", "2 8 c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"varchar(9)", "int"})
    void aKeyIsComparedInTheTypeOfItsColumn(String type) {
        boolean text = !type.equals("int");
        db.run("CREATE TABLE orders (id " + type + " PRIMARY KEY); INSERT INTO orders VALUES ('7')"
                + (text ? ", ('007'), ('lamp')" : ""));
        try (SinkTaskHarness task = upserts().start()) {
            task.write(tombstone(0, text ? 7 : "7x"), tombstone(1, 0));
            assertThat(task.deadLetters()).hasSize(text ? 0 : 1);
        }
        assertThat(db.rows("SELECT id FROM orders ORDER BY id"))
                .isEqualTo(text ? List.of("007", "lamp") : List.of("7"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "COLLATE utf8mb4_bin", "COLLATE utf8mb4_unicode_ci", "CHARACTER SET latin1"})
    void aDeleteCoversExactlyTheSpellingsThatTheServerTakesForItsKey(String collation) {
        db.run("CREATE TABLE orders (id varchar(9) " + collation
                + " PRIMARY KEY, version bigint); CREATE TABLE model LIKE orders");
        List<SinkRecord> late = new ArrayList<>();
        for (String key : List.of("mass", "MASS", "máss", "maß", "mass ", "mass\u00a0", "other", "Other")) {
            late.add(versionedRow(late.size() + 1, 1, key, fields()));
            db.run("INSERT IGNORE INTO model VALUES ('" + key + "', 1)");
        }
        try (SinkTaskHarness task = guarded("hard").start()) {
            task.write(versionedRow(0, 2, "mass", null)).write(late);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT id FROM orders"))
                .containsExactlyInAnyOrderElementsOf(db.rows("SELECT id FROM model WHERE id <> 'mass'"));
    }

    @ParameterizedTest
    @CsvSource({
        "utf8mb4_general_ci, id-1, 1",
        "utf8mb4_general_ci, íd-1, 1",
        "utf8mb4_turkish_ci, id-1, 2",
        "utf8mb4_bin, id-1, 2"
    })
    void comparesKeysWithinBatch(String collation, String laterKey, int rows) {
        db.run("CREATE TABLE orders (id varchar(9) COLLATE " + collation
                + " PRIMARY KEY, n int UNIQUE, version bigint)");
        try (SinkTaskHarness task =
                guarded("hard").set("batch.size", "2").set("linger.ms", "20000").start()) {
            task.write(versionedRow(0, 2, "ID-1", fields()), versionedRow(1, 1, laterKey, fields()));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(db.rows("SELECT count(*), max(version) FROM orders")).containsExactly(rows + " 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp1251_general_ci", "cp1251_bin"})
    void rejectsKeyOutsideOfCharacterSet(String collation) {
        db.run("CREATE TABLE orders (id varchar(9) COLLATE " + collation + " PRIMARY KEY, version bigint)");
        try (SinkTaskHarness task = guarded("hard").start()) {
            task.write(
                    versionedRow(0, 2, "日", null),
                    versionedRow(1, 1, "?", fields()),
                    versionedRow(2, 1, "я", fields()));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("the character set cp1251 lacks");
        }
        assertThat(db.rows("SELECT id FROM orders")).containsExactlyInAnyOrder("?", "я");
    }

    @Test
    void aRowStaysDeletedWhenItsKeyIsWidenedAndCollatedAnew() {
        db.run(
                "CREATE TABLE orders (a varchar(9), b int, c datetime, d binary(2), version bigint, PRIMARY KEY (a, b, c, d))");
        Map<String, Object> key = fields("a", "Ab", "b", 10, "c", "2026-01-01T10:00Z", "d", new byte[] {'x', -1});
        try (SinkTaskHarness task = guarded("hard").set("pk.fields", "a,b,c,d").start()) {
            task.write(versionedRow(0, 2, key, null));
            db.run(
                    "ALTER TABLE orders MODIFY a varchar(99) COLLATE utf8mb4_bin, MODIFY b decimal(9,2), MODIFY c datetime(6)");
            task.write(versionedRow(1, 1, key, fields()));
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(db.count("deleted_rows WHERE key_hash = unhex(sha2('2:Ab2:1019:2026-01-01 10:00:003:xÿ', 256))"))
                .as("the stored format")
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "UNIQUE"})
    void threeTasksOnTheSameKeysEndWithTheHighestVersions(String secondKey) {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, version bigint, v varchar(9) " + secondKey
                + ", deleted boolean)");
        JdbcSinkProperties setup = guarded("soft").set("offsets.mode", "none").set("foreign.key.wait.ms", "0");
        try (SinkTaskHarness one = setup.start();
                SinkTaskHarness two = setup.start();
                SinkTaskHarness three = setup.start()) {
            List<SinkTaskHarness> tasks = List.of(one, two, three);
            for (int n = 0; n < 900; n++) {
                tasks.get(n % 3).put(versionedRow(n, n, n * 37 % 100, fields("v", "v" + n)));
            }
            tasks.forEach(task -> assertThat(task.awaitOutcomes().deadLetters()).isEmpty());
        }
        assertThat(db.count("orders WHERE version >= 800 AND v = concat('v', version)"))
                .isEqualTo(100);
    }

    @Test
    void insertsUpdatesAndDeletesShareStatementsAndKeepTheirOrder() {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, v int UNIQUE, parent int, FOREIGN KEY (parent) REFERENCES orders (id))");
        List<SinkRecord> log = new ArrayList<>();
        IntStream.range(0, 300).forEach(n -> log.add(row(n, n, fields("v", n, "parent", n == 0 ? null : n - 1))));
        // only from the last row to the first do the keys allow these
        IntStream.range(0, 300).forEach(n -> log.add(row(300 + n, 299 - n, fields("v", 300 - n))));
        IntStream.range(0, 299).forEach(n -> log.add(tombstone(600 + n, 299 - n)));
        long before = counted("Com_(insert|update|delete)");
        try (SinkTaskHarness task = upserts().start()) {
            task.write(log);
        }
        assertThat(orders()).containsExactly("0 1");
        assertThat(counted("Com_(insert|update|delete)") - before).isLessThan(40);
    }

    @Test
    void rowsAreFoundWithoutReadingTheWholeTable() {
        db.run(
                "CREATE TABLE orders (a varchar(9) CHARACTER SET latin1, b int, v int UNIQUE, version bigint, PRIMARY KEY (a, b))");
        try (SinkTaskHarness task = guarded("hard").set("pk.fields", "a,b").start()) {
            task.write(IntStream.range(0, 4000)
                    .mapToObj(n -> versionedRow(n, 1, fields("a", n, "b", n), n < 2000 ? fields("v", n) : null))
                    .toList());
            long before = counted("Handler_read_(rnd_)?next");
            task.write(IntStream.range(0, 100)
                    .mapToObj(n -> versionedRow(4000 + n, 2, fields("a", n, "b", n), n < 50 ? fields("v", -n) : null))
                    .toList());
            assertThat(counted("Handler_read_(rnd_)?next") - before).isLessThan(2000);
        }
        assertThat(db.rows("SELECT count(*), min(v) FROM orders")).containsExactly("1950 -49");
    }

    /** The sum of the server's counters that match a pattern. */
    private long counted(String names) {
        return db.rows("SHOW GLOBAL STATUS WHERE variable_name RLIKE '^" + names + "$'").stream()
                .mapToLong(row -> Long.parseLong(row.substring(row.indexOf(' ') + 1)))
                .sum();
    }

    @Test
    void aColumnThatIsSpeltInTwoWaysIsNotWrittenTwice() {
        db.run(ORDERS + "; INSERT INTO orders (id) VALUES (1)");
        try (SinkTaskHarness task = upserts().set("insert.mode", "update").start()) {
            task.write(row(0, 1, fields("ID", 2)));
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("two values");
        }
        assertThat(orders()).containsExactly("1 -");
    }
}
