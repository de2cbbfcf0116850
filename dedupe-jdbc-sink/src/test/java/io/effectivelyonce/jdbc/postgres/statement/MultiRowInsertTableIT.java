package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables for which many plain inserts may be combined into one statement. */
@Sampled
class MultiRowInsertTableIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void database() {
        postgres.run("CREATE FUNCTION seen() RETURNS bigint LANGUAGE sql AS 'SELECT 1::bigint';"
                + "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';"
                + "CREATE DOMAIN positive AS int CHECK (VALUE > 0); CREATE TYPE pair AS (a int, b int)");
    }

    private static boolean asSet(String sql) {
        return Explanations.of(postgres, sql).method() != StatementExplanation.Method.ROW_BY_ROW;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|CREATE TABLE t (a int PRIMARY KEY, b text DEFAULT upper('x'), c timestamptz DEFAULT now(), d serial)",
                "true|CREATE TABLE p (a int PRIMARY KEY); CREATE TABLE t (a int REFERENCES p CHECK (a > 0), b text UNIQUE)",
                "true|CREATE EXTENSION \"uuid-ossp\"; CREATE EXTENSION citext;"
                        + " CREATE TABLE t (a int, b text, c uuid DEFAULT uuid_generate_v4(), d citext CHECK (d <> 'x'))",
                "false|CREATE TABLE t (a int, b text); CREATE TRIGGER x AFTER INSERT ON t EXECUTE FUNCTION note()",
                "false|CREATE TABLE t (a int, b text); CREATE RULE x AS ON INSERT TO t DO ALSO SELECT 1",
                "true|CREATE TABLE t (a int, b text); ALTER TABLE t ENABLE ROW LEVEL SECURITY",
                "false|CREATE TABLE t (a int PRIMARY KEY REFERENCES t, b text)",
                "false|CREATE TABLE t (a int, b text, c bigint DEFAULT seen())",
                "false|CREATE TABLE t (a int CHECK (a > seen()), b text)",
                "true|CREATE TABLE t (a positive, b text)",
                "false|CREATE TABLE t (a int, b text, c pair)",
                "false|CREATE TABLE t (a int, b box)",
                "true|CREATE TABLE t (a int, b text) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t DEFAULT PARTITION BY LIST (b);"
                        + " CREATE TABLE t2 PARTITION OF t1 DEFAULT",
                "false|CREATE TABLE t (a int, b text) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t DEFAULT;"
                        + " CREATE TRIGGER x AFTER INSERT ON t1 FOR EACH ROW EXECUTE FUNCTION note()",
                "false|CREATE TABLE t (a int, b text) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t (CHECK (a > seen())) DEFAULT",
                "false|CREATE TABLE t (a int PRIMARY KEY, b int REFERENCES t) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t DEFAULT",
                "false|CREATE TABLE s (a int, b text); CREATE VIEW t AS SELECT * FROM s",
            })
    void onlyIfTheOrderOfRowsHasNoEffect(boolean asSet, String tables) {
        postgres.run(tables);
        assertThat(asSet("INSERT INTO t VALUES (:a, :b)")).isEqualTo(asSet);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|CREATE TABLE t (a int PRIMARY KEY, b text)",
                "true|CREATE TABLE t (a int PRIMARY KEY, b text UNIQUE)",
                "false|CREATE TABLE t (a int PRIMARY KEY, b text UNIQUE DEFERRABLE)",
                "false|CREATE TABLE t (a int PRIMARY KEY, b text, EXCLUDE (b WITH =))",
                "true|CREATE TABLE t (a int PRIMARY KEY, b text) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t DEFAULT",
                "false|CREATE TABLE t (a int PRIMARY KEY, b text) PARTITION BY LIST (a); CREATE TABLE t1 PARTITION OF t (UNIQUE (b) DEFERRABLE) DEFAULT",
                "true|CREATE TABLE t (a int PRIMARY KEY, b text); CREATE TABLE s (t int REFERENCES t ON UPDATE CASCADE)",
            })
    void combinesUpsertsIfKeysAreCheckedForEachRow(boolean asSet, String tables) {
        postgres.run(tables);
        String sql = "INSERT INTO t (a, b) VALUES (:a, :b) ON CONFLICT (a) DO UPDATE SET b = excluded.b";
        assertThat(asSet(sql)).isEqualTo(asSet);
    }

    @Test
    void statementsWithArraysRunOneByOne() {
        postgres.run("CREATE TABLE t (a int, b text[])");
        assertThat(asSet("INSERT INTO t VALUES (:a, :b)")).isFalse();
    }

    @Test
    void twoFormatsOfOneKeyInOneEventAreWrittenOneAfterTheOther() {
        postgres.run("CREATE EXTENSION citext; CREATE TABLE t (sku citext PRIMARY KEY, n int)");
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.for.each", "value.lines")
                .set(
                        "statements.one.sql",
                        "INSERT INTO t (sku, n) VALUES (:item.sku, :item.n) ON CONFLICT (sku) DO UPDATE SET n = excluded.n")
                .start()) {
            task.write(SinkRecords.event(
                    0,
                    SinkRecords.id(0),
                    "Counted",
                    Map.of("lines", List.of(Map.of("sku", "bolt", "n", 1), Map.of("sku", "BOLT", "n", 2)))));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT sku, n FROM t")).containsExactly("bolt 2");
    }

    @Test
    void aBareNumberForAnIntervalOfMinutesIsReadAsInASingleRun() {
        postgres.run("CREATE TABLE t (id int, span interval minute)");
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "INSERT INTO t (id, span) VALUES (:id, :span)")
                .start()) {
            task.write(IntStream.range(0, 2 * CopyInsert.FEW)
                    .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Spanned", Map.of("id", i, "span", "90")))
                    .toList());
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT DISTINCT span FROM t")).containsExactly("00:01:00");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|id uuid PRIMARY KEY, n int, at timestamptz DEFAULT now(), state text DEFAULT 'new', other uuid DEFAULT gen_random_uuid()",
                "true|id text UNIQUE, n int",
                "false|id uuid PRIMARY KEY, n int, place serial",
                "false|id uuid PRIMARY KEY, n int, place int GENERATED ALWAYS AS IDENTITY",
                "false|id uuid PRIMARY KEY, n int, at timestamptz DEFAULT clock_timestamp()",
                "false|id uuid, n int PRIMARY KEY",
                "false|id uuid PRIMARY KEY, n int); CREATE PUBLICATION p FOR TABLE t WITH (publish = insert",
            })
    void manyRowsAreSortedByARandomKeyOnlyIfThatHasNoEffect(boolean ofKey, String columns) {
        postgres.run("CREATE TABLE t (" + columns + ")");
        int many = 2 * CopyInsert.FEW;
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "INSERT INTO t (id, n) VALUES (:event.id, :n)")
                .start()) {
            // A recurring key would end the transaction, because of the column with now().
            task.write(IntStream.range(0, many)
                    .mapToObj(i -> SinkRecords.topic("orders")
                            .offset(i)
                            .key("order-" + i)
                            .id(SinkRecords.id(i))
                            .value(Map.of("n", i)))
                    .toList());
        }
        assertThat(postgres.rows("SELECT array_agg(n ORDER BY ctid) = array_agg(n ORDER BY "
                        + (ofKey ? "id::text COLLATE \"C\"" : "n") + ") FROM t"))
                .containsExactly("t");
        assertThat(postgres.count("t")).isEqualTo(many);
    }
}
