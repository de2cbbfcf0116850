package io.effectivelyonce.jdbc.integration.locks;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.Variants;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which batches have the short lock timeout. No code of the user's may run under it, and all other batches have it. */
@Sampled
class LockTimeoutIT {
    private static final int ROWS = 4;

    /** Each of the user's functions notes the lock timeout under which it runs. */
    private static final String TABLES = """
            CREATE TABLE stock (sku int PRIMARY KEY, n int, note text, version bigint);
            INSERT INTO stock SELECT sku, 0, '', -1 FROM generate_series(0, 3) AS sku;
            CREATE TABLE seen (timeout text);
            CREATE FUNCTION note() RETURNS int LANGUAGE sql
                AS 'INSERT INTO public.seen VALUES (current_setting(''lock_timeout'')) RETURNING 1';
            CREATE FUNCTION noted(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN public.note(); END';
            CREATE FUNCTION fired() RETURNS trigger LANGUAGE plpgsql
                AS 'BEGIN PERFORM note(); RETURN coalesce(new, old); END'""";

    private static final String UPSERT =
            "INSERT INTO stock (sku, n) VALUES (:sku, :n) ON CONFLICT (sku) DO UPDATE SET n = excluded.n";

    private static final String ROW_TRIGGER =
            "CREATE TRIGGER fired AFTER UPDATE ON %s FOR EACH ROW EXECUTE FUNCTION fired()";

    private static final String RULE =
            "CREATE RULE fired AS ON UPDATE TO stock DO ALSO INSERT INTO seen SELECT 'rule' WHERE note() = 0";

    private static final String CHILDREN = "UPDATE stock SET n = -1 - sku; ALTER TABLE stock ADD UNIQUE (n);"
            + " CREATE TABLE child (n int REFERENCES stock (n) ON UPDATE %s); INSERT INTO child SELECT n FROM stock";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void tables() {
        postgres.run(TABLES);
    }

    /** Each place has the SQL that prepares the table, and the SQL that adds the user's code. */
    static List<Arguments> places() {
        return Variants.ofEach(
                List.of(
                        place("row trigger", "", ROW_TRIGGER.formatted("stock")),
                        place(
                                "statement trigger",
                                "",
                                "CREATE TRIGGER fired BEFORE UPDATE ON stock EXECUTE FUNCTION fired()"),
                        place(
                                "deferred trigger",
                                "",
                                "CREATE CONSTRAINT TRIGGER fired AFTER UPDATE ON stock INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fired()"),
                        place(
                                "enabled trigger",
                                ROW_TRIGGER.formatted("stock") + "; ALTER TABLE stock DISABLE TRIGGER fired",
                                "ALTER TABLE stock ENABLE TRIGGER fired"),
                        place(
                                "replaced timestamp trigger",
                                "ALTER TABLE stock ADD at timestamptz; CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql"
                                        + " AS 'BEGIN new.at := now(); RETURN new; END';"
                                        + " CREATE TRIGGER touch BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION touch()",
                                "CREATE OR REPLACE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql"
                                        + " AS 'BEGIN PERFORM note(); RETURN new; END'"),
                        place(
                                "partition",
                                "ALTER TABLE stock RENAME TO part; CREATE TABLE stock (LIKE part INCLUDING ALL) PARTITION BY LIST (sku);"
                                        + " ALTER TABLE stock ATTACH PARTITION part DEFAULT",
                                ROW_TRIGGER.formatted("part")),
                        place(
                                "inheriting table",
                                "CREATE TABLE child () INHERITS (stock); INSERT INTO child SELECT * FROM stock; DELETE FROM ONLY stock",
                                ROW_TRIGGER.formatted("child")),
                        place("cascade", CHILDREN.formatted("CASCADE"), ROW_TRIGGER.formatted("child")),
                        place(
                                "default of a cascade",
                                CHILDREN.formatted("SET DEFAULT")
                                        + "; INSERT INTO stock VALUES (98, -98), (99, -99); ALTER TABLE child ALTER n SET DEFAULT -98",
                                "ALTER TABLE child ALTER n SET DEFAULT -99 * note(); UPDATE child SET n = (SELECT n FROM stock WHERE sku = 0)"),
                        place("rule", RULE + "; DROP RULE fired ON stock", RULE),
                        place(
                                "view",
                                "",
                                "ALTER TABLE stock RENAME TO base; CREATE VIEW stock AS SELECT * FROM base WHERE noted(sku) = 1"),
                        place("default", "", "ALTER TABLE stock ALTER note SET DEFAULT note()"),
                        place("check", "", "ALTER TABLE stock ADD CHECK (noted(n) = 1) NOT VALID"),
                        place(
                                "domain",
                                "CREATE DOMAIN amount AS int; ALTER TABLE stock ALTER n TYPE amount",
                                "ALTER DOMAIN amount ADD CHECK (noted(value) = 1) NOT VALID"),
                        place(
                                "generated column",
                                "",
                                "ALTER TABLE stock ADD derived int GENERATED ALWAYS AS (noted(n)) STORED"),
                        place("index expression", "", "CREATE INDEX ON stock (noted(n))"),
                        place(
                                "row security",
                                "",
                                "ALTER TABLE stock ENABLE ROW LEVEL SECURITY; CREATE POLICY fired ON stock USING (note() = 1)")));
    }

    private static List<Arguments> place(String name, String preparation, String code) {
        return Stream.of("statement", "table")
                .map(mode -> Arguments.of(name, mode, preparation, code))
                .toList();
    }

    /** The code is added between two batches, so both the notice of a migration and the new decision are tested. */
    @ParameterizedTest(name = "{0} in {1} mode")
    @MethodSource("places")
    @Tag("compatibility")
    void runsUsersCodeUnderUsualTimeout(String place, String mode, String preparation, String code) {
        postgres.run(preparation);
        // Only an INSERT uses a default, and a rule or an inheriting table works only with an UPDATE.
        boolean upserts = place.equals("default");
        JdbcSinkProperties sink = mode.equals("table")
                ? table().set("insert.mode", upserts ? "upsert" : "update")
                : statement(upserts ? UPSERT : "UPDATE stock SET n = :n WHERE sku = :sku");
        try (SinkTaskHarness task =
                asOrdinaryUser(sink).set("transaction.per.event", "never").start()) {
            task.write(batch(0));
            postgres.run(code + "; GRANT ALL ON stock TO public; DELETE FROM seen");
            task.write(batch(1));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertUsualTimeout();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT note() + :n::int",
                "UPDATE stock SET n = noted(:n) WHERE sku = :sku",
                "UPDATE stock SET n = :n WHERE sku = :sku AND EXISTS (SELECT FROM watched)",
                "UPDATE stock SET n = n ### :n::int WHERE sku = :sku",
                "CALL work(:n)"
            })
    void runsStatementsCodeUnderUsualTimeout(String sql) {
        postgres.run("CREATE VIEW watched AS SELECT FROM stock WHERE noted(sku) = 1;"
                + " CREATE PROCEDURE work(int) LANGUAGE sql AS 'SELECT note()'");
        if (sql.contains("###")) {
            postgres.run("CREATE FUNCTION added(int, int) RETURNS int LANGUAGE sql AS 'SELECT note()';"
                    + " CREATE OPERATOR ### (FUNCTION = added, LEFTARG = int, RIGHTARG = int)");
        }
        JdbcSinkProperties sink = statement(UPSERT).set("statements", "one,two").set("statements.two.sql", sql);
        try (SinkTaskHarness task = sink.set("transaction.per.event", "never").start()) {
            task.write(batch(0));
        }
        assertUsualTimeout();
    }

    @Test
    void runsUsersCastUnderUsualTimeout() {
        postgres.run("CREATE TYPE amount AS ENUM ('0', '1', '2', '3'); ALTER TABLE stock ALTER n TYPE amount USING '0';"
                + " CREATE FUNCTION parsed(text) RETURNS amount LANGUAGE sql AS 'SELECT note(); SELECT ''1''::amount';"
                + " CREATE CAST (text AS amount) WITH FUNCTION parsed");
        try (SinkTaskHarness task = table().start()) {
            task.write(batch(0));
        }
        assertUsualTimeout();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted_rows", "processed_events", "processed_offsets"})
    void runsTriggerOfOwnTableUnderUsualTimeout(String table) {
        JdbcSinkProperties sink = table().set("pk.mode", "record_key")
                .set("delete.enabled", "true")
                .set("version.from", "header.version")
                .set("version.column", "version");
        try (SinkTaskHarness task = sink.start()) {
            task.write(batch(0));
            postgres.run("CREATE CONSTRAINT TRIGGER fired AFTER INSERT OR UPDATE ON " + table
                    + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fired()");
            task.write(IntStream.range(0, ROWS)
                    .mapToObj(sku -> SinkRecords.versionedRow(ROWS + sku, 9, sku, null))
                    .toList());
        }
        assertUsualTimeout();
    }

    @ParameterizedTest
    @ValueSource(strings = {"statement", "table"})
    void keepsWorkOfTriggerThatCatchesErrors(String mode) throws SQLException {
        postgres.run("""
                CREATE TABLE summary AS SELECT 0 AS events;
                CREATE FUNCTION counted() RETURNS trigger LANGUAGE plpgsql AS
                    'BEGIN UPDATE summary SET events = events + 1; RETURN NULL; EXCEPTION WHEN OTHERS THEN RETURN NULL; END';
                CREATE TRIGGER counted AFTER UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION counted()""");
        String longWaits = "pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
                + " AND xact_start < now() - interval '300 ms'";
        JdbcSinkProperties sink = mode.equals("table") ? table() : statement(UPSERT);
        try (SinkTaskHarness task = sink.set("transaction.per.event", "never").start();
                Connection application = postgres.connection()) {
            Sql.run(application, "BEGIN; SELECT FROM summary FOR UPDATE");
            task.put(batch(0));
            await().until(() -> postgres.count(longWaits) == 1 || postgres.count("stock WHERE n > 0") > 0);
            Sql.run(application, "COMMIT");
            task.awaitOutcomes();
        }
        assertThat(postgres.rows("SELECT events FROM summary")).containsExactly("4");
    }

    /**
     * The batch is sorted, so it holds rows 0 to 2 when it meets row 3, which the application has locked first. The
     * application then gets row 0 too.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auto  | UPDATE stock SET n = n + :n WHERE sku = :sku
            never | UPDATE stock SET n = n + :n WHERE sku = :sku AND n >= 0
            auto  | INSERT INTO stock (sku, n) VALUES (:sku, :n) ON CONFLICT (sku) DO UPDATE SET n = excluded.n
            auto  | INSERT INTO lines VALUES (:sku)
            auto  | WITH s AS (UPDATE stock SET n = :n WHERE sku = :sku RETURNING sku) INSERT INTO lines SELECT sku FROM s
            auto  | upsert
            never | upsert
            auto  | update
            """)
    void backsOffToApplicationThatDoesNotSort(String transactionPerEvent, String work) throws SQLException {
        postgres.run("""
                CREATE TABLE lines (sku int REFERENCES stock);
                ALTER TABLE stock ADD at timestamptz;
                CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.at := now(); RETURN new; END';
                CREATE TRIGGER touch BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION touch()""");
        JdbcSinkProperties sink = work.contains(" ") ? statement(work) : table().set("insert.mode", work);
        try (SinkTaskHarness task =
                        sink.set("transaction.per.event", transactionPerEvent).start();
                Connection application = postgres.connection()) {
            Sql.run(application, "BEGIN; SELECT FROM stock WHERE sku = 3 FOR UPDATE");
            task.put(batch(0));
            postgres.awaitBlockedBackend();
            Sql.run(application, "SELECT FROM stock WHERE sku = 0 FOR UPDATE; COMMIT");
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
            assertThat(task.metric("deadlocks-total")).isEqualTo(0L);
            assertThat(task.metric("batches-given-way-total").intValue()).isPositive();
        }
        assertThat(postgres.count(work.contains("lines") ? "lines" : "stock WHERE n = sku"))
                .isEqualTo(ROWS);
    }

    /** The batch has inserted row 0 when it waits to learn whether the application's row 3 is committed. */
    @ParameterizedTest
    @ValueSource(strings = {"statement", "table"})
    void backsOffWhileInserting(String mode) throws SQLException {
        postgres.run("DELETE FROM stock");
        JdbcSinkProperties sink = mode.equals("table")
                ? table().set("insert.mode", "insert").without("pk.mode").without("pk.fields")
                : statement("INSERT INTO stock (sku, n) VALUES (:sku, :n)");
        try (SinkTaskHarness task = sink.start();
                Connection application = postgres.connection()) {
            Sql.run(application, "BEGIN; INSERT INTO stock VALUES (3)");
            task.put(batch(0));
            postgres.awaitBlockedBackend();
            Sql.run(application, "INSERT INTO stock VALUES (0) ON CONFLICT DO NOTHING; ROLLBACK");

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
            assertThat(task.metric("deadlocks-total")).isEqualTo(0L);
            assertThat(task.metric("batches-given-way-total").intValue()).isPositive();
        }
        assertThat(postgres.count("stock WHERE n = sku")).isEqualTo(ROWS);
    }

    @Test
    void backsOffUnlessBatchRunsStatementWithTrigger() throws SQLException {
        postgres.run("CREATE TABLE audited (n int); " + ROW_TRIGGER.formatted("audited"));
        JdbcSinkProperties sink = statement(UPSERT)
                .set("statements", "one,two")
                .set("statements.two.sql", "UPDATE audited SET n = :n")
                .set("statements.two.when.in", "Audited");
        try (SinkTaskHarness task = sink.set("transaction.per.event", "never").start();
                Connection application = postgres.connection()) {
            Sql.run(application, "BEGIN; SELECT FROM stock WHERE sku = 3 FOR UPDATE");
            task.put(IntStream.range(0, ROWS)
                    .mapToObj(n -> SinkRecords.event(n, SinkRecords.id(n), "Taken", Map.of("sku", n, "n", n)))
                    .toList());
            await().until(() -> task.metric("batches-given-way-total").intValue() > 0);
            Sql.run(application, "COMMIT");
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
    }

    /** The batch waits far beyond the short timeout, and then writes all rows in its first transaction. */
    @ParameterizedTest
    @ValueSource(strings = {"statement", "upsert", "update"})
    void waitsForLockOnRequest(String work) throws SQLException {
        String longWaits =
                "pg_locks JOIN pg_stat_activity USING (pid) WHERE datname = current_database() AND NOT granted"
                        + " AND query_start < now() - interval '300 ms'";
        JdbcSinkProperties sink = work.equals("statement") ? statement(UPSERT) : table().set("insert.mode", work);
        try (SinkTaskHarness task = sink.set("behavior.on.lock", "wait").start();
                Connection application = postgres.connection()) {
            Sql.run(application, "BEGIN; SELECT FROM stock WHERE sku = 3 FOR UPDATE");
            task.put(batch(0));
            await().until(() -> postgres.count(longWaits) == 1);
            Sql.run(application, "COMMIT");

            assertThat(task.awaitOutcomes().metric("batches-given-way-total")).isEqualTo(0L);
        }
        assertThat(postgres.rows("SELECT count(*), count(DISTINCT xmin::text) FROM stock WHERE n = sku"))
                .containsExactly("4 1");
    }

    @ParameterizedTest
    @CsvSource({"give-way, 0, 100ms", "give-way, 50ms, 50ms", "wait, 0, 10s", "wait, 11min, 10s", "wait, 3s, 3s"})
    void limitsPlainBatch(String behavior, String ofDatabase, String expected) {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET lock_timeout = '" + ofDatabase + "'");
        try (SinkTaskHarness task = statement("INSERT INTO seen VALUES (current_setting('lock_timeout'))")
                .set("behavior.on.lock", behavior)
                .start()) {
            task.write(batch(0));
        }
        assertThat(postgres.rows("SELECT DISTINCT timeout FROM seen")).containsExactly(expected);
    }

    @Test
    void warnsOfLastingGivingWay() throws SQLException {
        SteppedClock clock = new SteppedClock(Duration.ZERO);
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = SinkTaskHarness.start(clock::newTask, table().config());
                Connection application = postgres.connection()) {
            for (int number = 0; number < 30 && !log.text().contains("behavior.on.lock"); number++) {
                int before = task.metric("batches-given-way-total").intValue();
                Sql.run(application, "BEGIN; SELECT FROM stock WHERE sku = 3 FOR UPDATE");
                task.put(batch(number));
                await().until(() -> task.metric("batches-given-way-total").intValue() > before);
                Sql.run(application, "COMMIT");
                task.awaitOutcomes();
                clock.skip(Duration.ofSeconds(10));
            }

            assertThat(log.text()).contains("behavior.on.lock=wait", "can deadlock");
        }
    }

    private static void assertUsualTimeout() {
        assertThat(postgres.rows("SELECT DISTINCT timeout FROM seen")).containsExactly("0");
    }

    private static JdbcSinkProperties statement(String sql) {
        return wholeBatches(JdbcSinkProperties.oneStatement(postgres)).set("statements.one.sql", sql);
    }

    private static JdbcSinkProperties table() {
        return wholeBatches(JdbcSinkProperties.rows(postgres))
                .set("table.name.format", "stock")
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_value")
                .set("behavior.on.unmatched", "reject")
                .set("pk.fields", "sku");
    }

    private static JdbcSinkProperties wholeBatches(JdbcSinkProperties sink) {
        return sink.set("batch.size", Integer.toString(ROWS)).set("linger.ms", "20000");
    }

    /** Row security doesn't apply to a superuser. */
    private static JdbcSinkProperties asOrdinaryUser(JdbcSinkProperties sink) {
        postgres.run("CREATE USER " + postgres.name() + " PASSWORD 'secret'; GRANT ALL ON SCHEMA public TO public;"
                + " GRANT ALL ON ALL TABLES IN SCHEMA public TO public");
        return sink.set("connection.user", postgres.name()).set("connection.password", "secret");
    }

    /** Returns one change for each row. No two changes have the same value. */
    private static List<SinkRecord> batch(int number) {
        return IntStream.range(number * ROWS, (number + 1) * ROWS)
                .mapToObj(n -> SinkRecords.versionedRow(n, n, n % ROWS, Map.of("sku", n % ROWS, "n", n)))
                .toList();
    }
}
