package io.effectivelyonce.jdbc.guarantees;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.versionedRow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.SourceRows;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables are created, altered, checked and previewed. */
abstract class AbstractMySqlSchemasIT extends TableModePart {
    AbstractMySqlSchemasIT(ServerUnderTest server) {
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
                "VIEW orders AS SELECT 1 AS id | name its table",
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
        problems.forEach(problem -> db.run(problem.replaceFirst(".*(run|with): ", "")));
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
}
