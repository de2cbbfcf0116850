package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** COPY stores all rows, in the right order and with the current types of their columns. */
class CopyInsertIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @Test
    void rowsOfManyChunksAllArriveInTheOrderOfTheKey() throws SQLException {
        postgres.run("CREATE TABLE t (a text PRIMARY KEY, body text, n numeric)");
        List<RowToInsert> backwards = IntStream.range(0, 1_000)
                .<RowToInsert>mapToObj(
                        i -> () -> List.of(Integer.toString(9_999 - i), "x".repeat(5_000), i == 300 ? "NaN" : "1"))
                .toList();
        try (Connection connection = postgres.connection()) {
            CopyInsert.of(
                            new CatalogCache(connection),
                            "t",
                            List.of("a", "body", "n"),
                            Optional.of(new InsertKeyOrder(0)))
                    .orElseThrow()
                    .run(backwards);
        }
        assertThat(postgres.rows("SELECT count(*), sum(length(body)), count(*) FILTER (WHERE n = 'NaN') FROM t"))
                .containsExactly("1000 5000000 1");
        assertThat(postgres.rows("SELECT a FROM t ORDER BY ctid")).isSorted();
    }

    @Test
    void aRoleThatMayNotReadTheTableCanCopyIntoIt() throws SQLException {
        postgres.run(
                "CREATE TABLE t (a int); DROP ROLE IF EXISTS blind; CREATE ROLE blind; GRANT INSERT ON t TO blind");
        try (Connection connection = postgres.connection();
                Statement role = connection.createStatement()) {
            role.execute("SET ROLE blind");
            CopyInsert.of(connection, "t", List.of("a"))
                    .orElseThrow()
                    .run(List.of(() -> List.of("1"), () -> List.of("2")));
        }
        assertThat(postgres.count("t")).isEqualTo(2);
        postgres.run("DROP TABLE t; DROP ROLE blind");
    }

    @Test
    void aStringThatCannotBeStoredIsFoundAfterTheFirstBlockToo() {
        postgres.run("CREATE TABLE t (id int PRIMARY KEY, body text)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, body) VALUES (:id, :body)")) {
            task.write(events(0, i -> Map.of("id", i, "body", "x".repeat(50_000) + (i == 90 ? "\ud800" : ""))));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.rows("SELECT count(*), bool_and(id <> 90) FROM t")).containsExactly("99 t");
    }

    @Test
    void aTaskInsertsTheRowsOfABatchInTheOrderOfTheirKey() {
        postgres.run("CREATE TABLE t (id text PRIMARY KEY)");
        try (SinkTaskHarness task = start("INSERT INTO t (id) VALUES (:id)")) {
            task.write(events(0, i -> Map.of("id", Integer.toString(999 - i))));
        }

        assertThat(postgres.rows("SELECT id FROM t ORDER BY ctid")).hasSize(100).isSorted();
    }

    @Test
    void rowsThatGetASerialNumberKeepTheirOrder() {
        postgres.logStatements();
        postgres.run("CREATE TABLE t (place serial, id int, at timestamptz)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, at) VALUES (:id, :at)")) {
            task.write(events(0, i -> Map.of("id", i, "at", i == 70 ? "2026-11-30" : "2026-11-30T00:00:00Z")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT count(*), bool_and(place = id + 1), count(DISTINCT at) FROM t"))
                .containsExactly("100 t 1");
        assertThat(postgres.server().log()).content().contains("FROM STDIN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"double precision", "int", "text"})
    void aColumnWhoseTypeChangesIsWrittenWithItsNewType(String type) {
        postgres.run("CREATE TABLE t (id int, amount bigint)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, amount) VALUES (:id, :amount)")) {
            task.write(events(0, i -> Map.of("id", i, "amount", 5)));
            postgres.run("ALTER TABLE t ALTER amount TYPE " + type);
            task.write(events(100, i -> Map.of("id", i, "amount", 5)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT count(*), min(amount), max(amount) FROM t"))
                .containsExactly("200 5 5");
        assertThat(postgres.rows("SELECT count(DISTINCT xmin::text) FROM t")).containsExactly("2");
    }

    private static SinkTaskHarness start(String sql) {
        return JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", sql)
                .set("db.timezone", "UTC")
                .start();
    }

    /** A row from a record. */
    private interface Value {
        Map<String, Object> of(int number);
    }

    private static List<SinkRecord> events(int from, Value value) {
        return new ArrayList<>(IntStream.range(from, from + 100)
                .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Held", value.of(i)))
                .toList());
    }
}
