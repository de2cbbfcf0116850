package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.versionedRow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.copy.SourceRows;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables are created, altered, checked and previewed. */
public abstract class AbstractMySqlSchemasIT extends TableModePart {
    protected AbstractMySqlSchemasIT(ServerUnderTest server) {
        super(server);
    }

    private static Object struct(Object... fields) {
        return new SourceRows("orders").event("Order", 0, fields).value();
    }

    private JdbcSinkProperties copy(String tables) {
        return SourceRows.sink(db, tables)
                .set("connection.url", server.rows().config().get("connection.url"));
    }

    @Test
    void aCreatedTableKeepsSimilarKeysApart() {
        try (SinkTaskHarness task = guarded("hard")
                .set("auto.create", "true")
                .set("table.name.format", "`Order-Lines`")
                .start()) {
            List<String> keys = List.of("a", "A", "a ", "😀", "😁", "k".repeat(768), "a");
            task.write(IntStream.range(0, keys.size())
                    .mapToObj(
                            n -> versionedRow(n, n, struct("id", keys.get(n)), struct("se`lect ?", "x".repeat(70_000))))
                    .toList());
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(7);
        }
        assertThat(db.count("`Order-Lines`")).isEqualTo(6);
    }

    @Test
    void tasksAddColumnsAtOnceAndCommitNoClaimByIt() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY CHECK (id < 9))");
        JdbcSinkProperties setup = upserts().set("auto.evolve", "true").set("offsets.mode", "none");
        try (SinkTaskHarness one = setup.start();
                SinkTaskHarness other = setup.start()) {
            one.put(row(0, 1, struct("a", 1, "b", "b")));
            other.write(row(1, 9, struct("a", 1, "c", true)), row(2, 2, struct("x".repeat(65), 1)));
            one.awaitOutcomes();
            assertThat(other.deadLetters()).hasSize(2);
        }
        assertThat(db.rows("SELECT id, a, b, c FROM orders")).containsExactly("1 1 b null");
        assertThat(db.count("processed_events")).isEqualTo(1);
    }

    @Test
    void aColumnOrAUniqueKeyThatIsAddedByHandIsNoticed() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v char(1))");
        try (SinkTaskHarness task = upserts().set("foreign.key.wait.ms", "0").start()) {
            task.write(row(0, 1, struct("v", "a")));
            db.run("ALTER TABLE orders ADD paid boolean");
            task.write(row(1, 1, struct("v", "a", "paid", true)));
            db.run("ALTER TABLE orders ADD UNIQUE (v)");
            task.write(row(2, 2, struct("v", "a", "paid", false)));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(db.rows("SELECT id, v, paid + 0 FROM orders")).containsExactly("1 a 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRADITIONAL", "ANSI"})
    void theColumnsOfACopyAreWidenedAndKeepTheirAttributes(String mode) {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, n int NOT NULL DEFAULT 5 COMMENT 'kept', d decimal(3,1),"
                        + " v varchar(2) COLLATE utf8mb4_bin UNIQUE, at datetime DEFAULT now(), e enum('a'), kafka_offset bigint)");
        SinkRecord wide = new SourceRows("orders")
                .put(
                        1,
                        "n",
                        1L << 40,
                        "d",
                        new SchemaAndValue(Decimal.schema(3), new BigDecimal("1.550")),
                        "v",
                        "long",
                        "at",
                        AbstractMySqlValuesIT.debezium("time.MicroTimestamp", 1L),
                        "e",
                        "b");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task =
                        copy("orders").set("auto.evolve", "false").start()) {
            task.put(wide).awaitWaiting();
            Waiting.await().until(() -> log.text().contains("MODIFY `n` bigint NOT NULL"));
        }
        try (SinkTaskHarness task = copy("orders")
                .set("connection.sessionVariables", "sql_mode=" + mode)
                .start()) {
            task.write(wide);
        }
        assertThat(db.rows("SELECT n, d, v, microsecond(at), e FROM orders"))
                .containsExactly("1099511627776 1.550 long 1 b");
        assertThat(db.rows("SHOW CREATE TABLE orders").get(0))
                .containsPattern("NOT NULL DEFAULT '?5'? COMMENT 'kept'")
                .contains("COLLATE utf8mb4_bin");
    }

    private static SchemaAndValue decimal(String text) {
        return new SchemaAndValue(Decimal.schema(new BigDecimal(text).scale()), new BigDecimal(text));
    }

    @Test
    void aCreatedDecimalGetsThePlacesThatItsSourceGets() {
        SourceRows source = new SourceRows("orders");
        try (SinkTaskHarness task = copy("orders").set("auto.create", "true").start()) {
            task.write(source.put(1, "id", 1, "d", decimal("1.23")));
            task.write(source.put(2, "id", 2, "d", decimal("1.2345")));
        }
        assertThat(db.rows("SELECT d FROM orders ORDER BY id")).containsExactly("1.2300", "1.2345");
    }

    /** Stores a number that needs all of a decimal's digits, and then sends numbers with and without places. */
    private static void exhaustDecimal(SinkTaskHarness task, SourceRows source) {
        task.write(source.put(1, "d", decimal("9".repeat(65))));
        task.write(source.put(2, "d", decimal("1.5")), source.put(3, "d", decimal("7")));
    }

    @Test
    void rejectsPlacesUnlessColumnBecomesText() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, d decimal(12,0))");
        SourceRows source = new SourceRows("orders");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = copy("orders").start()) {
            exhaustDecimal(task, source);
            db.run("ALTER TABLE orders MODIFY d text");
            task.write(source.put(4, "d", decimal("2.5")));

            assertThat(task.deadLetters()).hasSize(1);
            assertThat(log.text()).contains("needs the type decimal(65,1)").doesNotContain("9999");
        }
        assertThat(db.rows("SELECT id, d FROM orders ORDER BY id"))
                .containsExactly("1 " + "9".repeat(65), "3 7", "4 2.5");
    }

    @Test
    void repeatsFailedWideningOnlyAfterRestart() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, d decimal(12,0))");
        SourceRows source = new SourceRows("orders");
        try (SinkTaskHarness task = copy("orders").start()) {
            exhaustDecimal(task, source);
            task.write(source.put(1, "d", decimal("9")));
            task.write(source.put(4, "d", decimal("2.5")));

            assertThat(task.deadLetters()).hasSize(2);
        }
        try (SinkTaskHarness task = copy("orders").start()) {
            task.write(source.put(5, "d", decimal("3.5")));
        }
        assertThat(db.rows("SELECT id, d FROM orders ORDER BY id")).containsExactly("1 9.0", "3 7.0", "5 3.5");
    }

    @Test
    void onlyACreatedDecimalGrowsWithEventsThatFollowNoTable() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, own decimal(9, 2))");
        try (SinkTaskHarness task = upserts().set("auto.evolve", "true").start()) {
            task.write(row(0, 1, struct("own", decimal("1.23"), "added", decimal("1.23"))));
            task.write(row(1, 2, struct("own", decimal("1.2345"), "added", decimal("1.2345"))));
        }
        assertThat(db.rows("SELECT own, added FROM orders WHERE id = 2")).containsExactly("1.23 1.2345");
    }

    @Test
    void theColumnsOfACopyGetTheCharactersThatTheyLack() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, a varchar(9) NOT NULL, b varchar(2) COLLATE utf8mb3_bin,"
                + " c text CHARACTER SET latin1, d varchar(2)) CHARSET utf8mb3 COLLATE utf8mb3_general_ci");
        try (SinkTaskHarness task = copy("orders").start()) {
            task.write(new SourceRows("orders").put(1, "a", "😀", "b", "long 😀", "c", "Łódź", "d", "long"));
        }
        assertThat(db.rows("SELECT a, b, c, d FROM orders")).containsExactly("😀 long 😀 Łódź long");
        assertThat(db.rows("SHOW CREATE TABLE orders").get(0))
                .containsPattern("`a` varchar\\(9\\) .*utf8mb4_general_ci NOT NULL")
                .containsPattern("`b` varchar\\(255\\) .*utf8mb4_bin");
    }

    @Test
    void aRecordThatLosesAgainstAnotherSpellingOfItsKeyNamesTheKey() {
        db.run("CREATE TABLE orders (id varchar(9) PRIMARY KEY, n int, kafka_offset bigint);"
                + " INSERT INTO orders VALUES ('Ann', 1, 100)");
        SinkRecord row = new SourceRows("orders").put(1, "n", 2);
        SinkRecord otherSpelling = row.newRecord(
                row.topic(),
                row.kafkaPartition(),
                Schema.STRING_SCHEMA,
                "ann",
                row.valueSchema(),
                row.value(),
                row.timestamp());
        try (SinkTaskHarness task = copy("orders").start()) {
            assertThat(task.awaitFailureAt(otherSpelling))
                    .hasMessageContaining("If the key (id) of table orders ignores case");
        }
    }

    @Test
    void aTableWithZeroDatesIsWidenedAndGetsColumns() {
        db.run(
                "SET sql_mode = ''; CREATE TABLE orders (id int PRIMARY KEY, n int, at datetime NOT NULL DEFAULT '0000-00-00');"
                        + " INSERT INTO orders (id) VALUES (1); SET sql_mode = DEFAULT");
        try (SinkTaskHarness task = copy("orders").start()) {
            task.write(new SourceRows("orders").put(2, "n", 1L << 40, "at", "2026-01-01 00:00:00", "more", 1));
        }
        assertThat(db.rows("SELECT n, more FROM orders WHERE id = 2")).containsExactly("1099511627776 1");
    }

    @Test
    void theSqlThatIsAdvisedForAColumnUnderForeignKeysWorks() {
        db.run("""
                SET sql_mode = ''; CREATE TABLE customers (id int PRIMARY KEY, since date DEFAULT '0000-00-00'); SET sql_mode = DEFAULT;
                CREATE TABLE notes (customer int NOT NULL, FOREIGN KEY (customer) REFERENCES customers (id) ON DELETE CASCADE);
                CREATE TABLE orders (id int PRIMARY KEY, customer int, CONSTRAINT buyer FOREIGN KEY (customer) REFERENCES customers (id))""");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = copy("orders")
                        .set("session.replication.role", "replica")
                        .start()) {
            task.put(new SourceRows("orders").put(1, "customer", 1L << 40)).awaitWaiting();
            Waiting.await().until(() -> log.text().contains("foreign_key_checks = 1"));
            assertThat(log.text()).containsPattern("widening it failed with .*buyer.*; widen it with");
            db.run(log.text().replaceFirst("(?s).*?widen it with: (.*?foreign_key_checks = 1).*", "$1"));
            db.run("SET sql_mode = DEFAULT");
            task.awaitOutcomes();
        }
        assertThat(db.rows("SELECT customer FROM orders")).containsExactly("1099511627776");
        assertThat(db.rows("SHOW CREATE TABLE notes").get(0)).contains("bigint", "NOT NULL", "ON DELETE CASCADE");
        assertThat(db.rows("SHOW CREATE TABLE orders").get(0)).contains("buyer");
    }

    @Test
    void aUserWhoCannotSeeTriggersIsToldSoAndGetsTheGrant() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, n int, kafka_offset bigint)");
        JdbcSinkProperties setup = server.asUser(copy("orders"), "SELECT, INSERT, UPDATE, DELETE, CREATE")
                .set("delete.enabled", "false");
        SourceRows source = new SourceRows("orders");
        Supplier<String> logOfAStart = () -> LogCapture.during(() -> {
            try (SinkTaskHarness task = setup.start()) {
                task.write(source.put(1, "n", 1));
            }
        });
        String blind = logOfAStart.get();
        assertThat(blind).contains("can't tell whether there are triggers on [orders]");
        db.run(blind.replaceFirst("(?s).*(GRANT TRIGGER [^\\n]*).*", "$1"));
        assertThat(logOfAStart.get()).doesNotContain("trigger");
        db.run("CREATE TRIGGER stamps BEFORE UPDATE ON orders FOR EACH ROW SET NEW.n = 0");
        assertThat(logOfAStart.get()).contains("trigger stamps of orders");
        db.run("DROP TRIGGER stamps; REVOKE TRIGGER ON orders FROM " + db.name() + "; GRANT TRIGGER ON `te%`.* TO "
                + db.name());
        assertThat(logOfAStart.get())
                .as("the grant on the exact name hides the one on the pattern")
                .contains("lacks the privilege TRIGGER");
        db.run("REVOKE ALL ON * FROM " + db.name() + "; GRANT ALL ON `te%`.* TO " + db.name());
        assertThat(logOfAStart.get()).doesNotContain("trigger");
    }

    @Test
    void failsBeforeHiddenTriggerWritesIntoReplica() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, n int, kafka_offset bigint); CREATE TABLE audit (id int)");
        JdbcSinkProperties setup = server.asUser(copy("orders"), "SELECT, INSERT, UPDATE, DELETE, CREATE")
                .set("session.replication.role", "replica");
        SourceRows source = new SourceRows("orders");
        SinkRecord audited;
        try (SinkTaskHarness task = setup.start()) {
            task.write(source.put(1, "n", 1), source.put(2, "n", 1), source.put(3, "n", 1), source.put(1, "n", 2));
            task.write(source.delete(2), source.delete(3));
            db.run("CREATE TRIGGER audits AFTER DELETE ON orders FOR EACH ROW INSERT INTO audit VALUES (OLD.id)");
            audited = source.delete(1);
            assertThat(task.awaitFailureAt(audited))
                    .hasMessageContainingAll("a trigger on table", "session.replication.role=origin");
        }
        assertThat(db.count("audit")).isZero();

        try (SinkTaskHarness task =
                setup.set("session.replication.role", "origin").start()) {
            task.write(audited);
        }
        assertThat(db.count("orders")).isZero();
        assertThat(db.count("audit")).isOne();
    }

    @Test
    void aChildWaitsForItsParentUnlessTheTablesAreDeclaredACopy() {
        db.run(
                "CREATE TABLE orders (id int PRIMARY KEY, parent int, CONSTRAINT up FOREIGN KEY (parent) REFERENCES orders (id) ON DELETE CASCADE)");
        SourceRows source = new SourceRows("orders");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = copy("orders").start()) {
            task.write(source.put(2, "parent", 1), source.put(1, "parent", 1));
            assertThat(log.text()).contains("foreign key up of orders");
        }
        try (SinkTaskHarness task =
                copy("orders").set("session.replication.role", "replica").start()) {
            task.write(source.delete(1), source.put(3, "parent", 9));
        }
        assertThat(db.rows("SELECT id FROM orders ORDER BY id")).containsExactly("2", "3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TABLE orders (id int PRIMARY KEY) ENGINE=MyISAM | InnoDB",
                "VIEW orders AS SELECT 1 AS id | specify the underlying table",
                "TABLE orders (id text, UNIQUE (id(3))) | no unique index",
                "TABLE Orders (id int PRIMARY KEY) | does not exist"
            })
    void validationAndTheTaskRefuseAnUnsafeTable(String definition, String problem) {
        db.run("CREATE " + definition);
        assertThat(upserts().problems().toString()).contains(problem);
        try (SinkTaskHarness task = upserts().start()) {
            assertThatThrownBy(() -> task.write(row(0, 1, fields()))).hasMessageContaining(problem);
        }
    }

    @Test
    void theGrantsThatValidationNamesSuffice() {
        db.run(ORDERS + "; CREATE USER clerk IDENTIFIED BY ''; GRANT SELECT ON orders TO clerk");
        JdbcSinkProperties setup = guarded("hard")
                .set("dedupe.mode", "none")
                .set("offsets.mode", "none")
                .set("connection.user", "clerk")
                .set("connection.password", "");
        List<String> problems =
                setup.problems().values().stream().flatMap(List::stream).toList();
        assertThat(problems).hasSize(3);
        problems.forEach(problem -> db.run(problem.replaceFirst(".*(run|with):\\s", "")));
        db.run("GRANT SELECT, INSERT, UPDATE ON deleted_rows TO clerk");
        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(
                    versionedRow(0, 1, 1, fields("v", "a")),
                    versionedRow(1, 1, 2, fields()),
                    versionedRow(2, 2, 2, null));
        }
        assertThat(living()).containsExactly("1 a 1");
    }

    @Test
    void thePreviewedSqlWritesTheRow() throws SQLException {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v char(1) UNIQUE, version bigint)");
        try (SinkInspector<?> inspector =
                        new JdbcInspector.Provider().inspect(guarded("hard").config());
                Connection connection = db.connection()) {
            for (String value : List.of("a", "b")) {
                Effect effect = inspector
                        .preview(versionedRow(0, value.charAt(0), 7, fields("v", value)))
                        .orElseThrow()
                        .get(0);
                assertThat(orders()).doesNotContain("7 " + value);
                PreparedStatement statement = connection.prepareStatement(effect.sql());
                int index = 0;
                for (String parameter : effect.values().values()) {
                    statement.setString(++index, parameter);
                }
                statement.execute();
                assertThat(orders()).containsExactly("7 " + value);
            }
        }
    }

    /**
     * @param stored the column's values in SQL, separated by bars
     * @param shown the expression that gives the same text for a stored value before and after the widening
     */
    private record Widening(String before, String stored, Object sent, String after, String shown) {}

    private static List<Widening> widenings() {
        Object moment = AbstractMySqlValuesIT.debezium("time.MicroTimestamp", 1_000_001L);
        Object late = AbstractMySqlValuesIT.debezium("time.MicroTimestamp", 5_000_000_000_000_000L);
        String number = "cast(v AS decimal(65,30))";
        String time = "cast(v AS datetime(6))";
        String characters = "hex(convert(v USING utf8mb4))";
        String floats = "48.137154|3.4028234e38|1.17549435e-38";
        String moments = "'1970-01-01 00:00:01'|'2038-01-19 03:14:07'";
        String text = "x".repeat(800);
        return List.of(
                new Widening("tinyint", "-128|127", 300, "bigint", number),
                new Widening("int unsigned", "0|4294967295", -1, "bigint", number),
                new Widening("int NOT NULL DEFAULT 5", "-2147483648|2147483647", "A-1", "longtext", number),
                new Widening("bigint", "-9223372036854775808|9223372036854775807", decimal("0.5"), "decimal", number),
                new Widening("decimal(30,20)", "-9999999999.99999999999999999999", 1L << 40, "decimal", number),
                new Widening("decimal(30,20)", "-9999999999.99999999999999999999", "A-1", "longtext", number),
                new Widening("bit(9)", "0|511", 512, "bit", "v + 0"),
                new Widening("bit(9) DEFAULT 1", "0|65|511", "A-1", "longtext", "v + 0"),
                new Widening("year", "1901|2155", "A-1", "longtext", "v + 0"),
                new Widening("float", floats, 0.123456789012, "double", "cast(v AS double)"),
                new Widening(
                        "double", "0.30000000000000004|1.7976931348623157e308", "A-1", "longtext", "cast(v AS double)"),
                new Widening("date", "'0001-01-01'|'9999-12-31'", moment, "datetime", time),
                new Widening("datetime", "'0001-01-01'|'9999-12-31 23:59:59'", moment, "datetime", time),
                new Widening("timestamp NULL", moments, moment, "timestamp", time),
                new Widening("timestamp NULL", moments, late, "datetime", time),
                new Widening(
                        "time",
                        "'-838:59:59'|'838:59:59'",
                        AbstractMySqlValuesIT.debezium("time.MicroTime", 1L),
                        "time",
                        "cast(v AS time(6))"),
                new Widening("char(3)", "''|'😀😀😀'", "long", "varchar", characters),
                new Widening(
                        "varchar(255) NOT NULL DEFAULT 'it''s' COMMENT 'a DEFAULT ''b'' c'",
                        "'a  '|repeat('😀', 255)",
                        text,
                        "longtext",
                        characters),
                new Widening("varchar(3) CHARACTER SET latin1", "'ÿ€'", "Łź", "varchar", characters),
                new Widening("tinytext", "repeat('x', 255)", text, "longtext", characters),
                new Widening("enum('2', '1', '')", "'1'|''", "c", "varchar", characters),
                new Widening("set('a', 'b') DEFAULT 'a'", "''|'a,b'", "c", "longtext", characters),
                new Widening("binary(3)", "x'00'|x'ffffff'", new byte[4], "varbinary", "hex(v)"),
                new Widening("varbinary(3) DEFAULT 0xff", "x''|x'00ff00'", new byte[800], "longblob", "hex(v)"),
                new Widening("tinyblob", "repeat(x'ff', 255)", new byte[800], "longblob", "hex(v)"));
    }

    @Test
    @Tag("compatibility")
    void wideningKeepsStoredExtremes() {
        SourceRows source = new SourceRows("orders");
        SoftAssertions softly = new SoftAssertions();
        for (Widening widening : Cases.sample(6, widenings())) {
            db.run("DROP TABLE IF EXISTS orders; CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, v "
                    + widening.before() + ", kafka_offset bigint) CHARSET utf8mb4;"
                    + " INSERT INTO orders (v) VALUES (" + widening.stored().replace("|", "), (") + ")");
            String stored = "SELECT " + widening.shown() + " FROM orders WHERE id < 99 ORDER BY id";
            List<String> before = db.rows(stored);

            try (SinkTaskHarness task = copy("orders")
                    .set("offsets.mode", "none")
                    .set("retry.timeout.ms", "20000")
                    .start()) {
                softly.assertThatCode(() -> task.write(source.put(99, "v", widening.sent())))
                        .as(widening.before())
                        .doesNotThrowAnyException();
                softly.assertThat(task.deadLetters()).as(widening.before()).isEmpty();
            }

            softly.assertThat(db.rows("SHOW CREATE TABLE orders").get(0))
                    .as(widening.before())
                    .contains("`v` " + widening.after());
            softly.assertThat(db.rows(stored))
                    .as("%s to %s", widening.before(), widening.after())
                    .isEqualTo(before);
        }
        softly.assertAll();
    }

    @Test
    void turnsFloatsIntoTextAsSourceDoes() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, v float, kafka_offset bigint);"
                + " INSERT INTO orders (id, v) VALUES (1, 19.99), (2, 0.1), (3, 48.137154);"
                + " CREATE TABLE source AS SELECT id, v FROM orders; ALTER TABLE source MODIFY v varchar(30)");

        try (SinkTaskHarness task = copy("orders").start()) {
            task.write(new SourceRows("orders").put(99, "v", "A-1"));
        }

        assertThat(db.rows("SELECT v FROM orders WHERE id < 99 ORDER BY id"))
                .isEqualTo(db.rows("SELECT v FROM source ORDER BY id"))
                .startsWith("19.99", "0.1");
    }

    @Test
    void printsWideningThatKeepsTimesInAnyZone() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, at timestamp NULL, kafka_offset bigint);"
                + " INSERT INTO orders (id, at) VALUES (1, '2024-07-01')");
        Object late = AbstractMySqlValuesIT.debezium("time.MicroTimestamp", 5_000_000_000_000_000L);

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task =
                        copy("orders").set("auto.evolve", "false").start()) {
            task.put(new SourceRows("orders").put(2, "at", late));
            Waiting.await().until(() -> log.text().contains("datetime(6)"));
            db.run("SET time_zone = '+02:00'");
            db.run(log.text().replaceFirst("(?s).*?widen it with: (.*?datetime\\(6\\)).*", "$1"));
            task.awaitOutcomes();
        }
        assertThat(db.rows("SELECT hour(at) FROM orders WHERE id = 1")).containsExactly("0");
    }

    @Test
    void printsStatementThatKeepsDeletedKeys() {
        db.run("CREATE TABLE orders (city varchar(9), day date, n int, kafka_offset bigint, PRIMARY KEY (city, day))"
                + " CHARSET utf8mb4");
        JdbcSinkProperties setup = copy("orders").set("pk.fields", "city,day");
        SinkRecords topic = SinkRecords.topic("orders");
        Object row = new SourceRows("orders").put(1, "n", 1).value();
        Object deleted = struct("city", "Łódź \"1\"", "day", "2024-07-01");
        Object moment = AbstractMySqlValuesIT.debezium("time.MicroTimestamp", 1L);
        SinkRecord old = topic.key(deleted).value(row);

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = setup.start()) {
            task.write(old, topic.key(deleted).value(null));
            task.put(topic.key(struct("city", "Rome", "day", moment)).value(row));
            Waiting.await().until(() -> log.text().contains("then widen it with"));
            db.run(log.text()
                    .replaceFirst(
                            "(?s).*?(INSERT IGNORE .*? key_hash <> '';) then widen it with:( .*?datetime\\(6\\)).*",
                            "$1$2"));
            task.awaitOutcomes();
        }
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(old).count(Outcome.STALE)).isOne();
        }
    }
}
