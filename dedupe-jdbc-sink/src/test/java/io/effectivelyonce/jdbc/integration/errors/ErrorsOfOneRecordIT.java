package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors of a record that look like errors of the database or the configuration, and the other way round. */
class ErrorsOfOneRecordIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static JdbcSinkProperties one(String sql) {
        return JdbcSinkProperties.oneStatement(postgres).set("statements.one.sql", sql);
    }

    @Test
    void aTextIdWithHalfASurrogatePairIsRejectedAndNoDuplicate() {
        postgres.run("CREATE TABLE notes (body text)");
        try (SinkTaskHarness task = one("INSERT INTO notes VALUES ('done')")
                .set("event.id.type", "text")
                .set("event.id.from", "value.ref")
                .start()) {
            task.write(event(0, null, "Noted", Map.of("ref", "a\ud800")));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.count(Outcome.DUPLICATE)).isZero();
        }
    }

    @Test
    void aStringThatUtf8CannotEncodeIsRejectedAndNotChanged() {
        postgres.run("CREATE TABLE notes (body text)");
        try (SinkTaskHarness task = one("INSERT INTO notes VALUES (:body)").start()) {
            task.write(event(0, id(0), "Noted", Map.of("body", "a\ud800")));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.count("notes")).isZero();
    }

    @Test
    void anEventWhoseIdATriggerChangedIsNotADuplicate() {
        postgres.run("CREATE TABLE notes (body text)");
        try (SinkTaskHarness task = one("INSERT INTO notes VALUES ('done')")
                .set("event.id.type", "text")
                .set("event.id.from", "value.ref")
                .start()) {
            task.write(event(0, null, "Noted", Map.of("ref", "a")));
            task.write(event(1, null, "Noted", Map.of("ref", "a"))); // a duplicate makes the next claims careful
            postgres.run("""
                    CREATE SEQUENCE tries;
                    CREATE FUNCTION fold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                        PERFORM nextval('tries');
                        NEW.event_id := lower(NEW.event_id);
                        RETURN NEW;
                    END $$;
                    CREATE TRIGGER fold BEFORE INSERT ON processed_events FOR EACH ROW EXECUTE FUNCTION fold()""");

            task.put(List.of(event(2, null, "Noted", Map.of("ref", "B"))));
            await().until(() -> postgres.count("tries WHERE is_called") == 1);
            assertThat(postgres.count("notes")).isEqualTo(1);
            postgres.run("DROP TRIGGER fold ON processed_events");

            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(2);
        assertThat(postgres.count("processed_events")).isEqualTo(2);
    }

    @Test
    void failsOnNarrowConsumerColumn() {
        postgres.run("CREATE TABLE notes (body text)");
        postgres.run("CREATE TABLE processed_events (consumer varchar(3), event_id uuid,"
                + " processed_at timestamptz DEFAULT now(), PRIMARY KEY (event_id, consumer))");
        try (SinkTaskHarness task = one("INSERT INTO notes VALUES ('done')").start()) {
            assertThatThrownBy(() -> task.write(event(0, id(1), "Noted", Map.of())))
                    .hasMessageContaining("dedupe table processed_events");
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"tsquery,a,a &", "jsonpath,$.a,$.a[", "regconfig,english,klingon"})
    void aValueThatTheTypeRefusesMakesItsRecordInvalid(String type, String good, String bad) {
        postgres.run("CREATE TABLE notes (event_id uuid PRIMARY KEY, body " + type + ")");
        try (SinkTaskHarness task =
                one("INSERT INTO notes VALUES (:event.id, :body)").start()) {
            task.write(event(0, id(0), "Noted", Map.of("body", good)));
            task.put(event(1, id(1), "Noted", Map.of("body", bad)), event(2, id(2), "Noted", Map.of("body", good)));
            task.awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.count("notes")).isEqualTo(2);
    }

    @Test
    void aDocumentThatIsNestedTooDeeplyMakesItsRecordInvalid() {
        postgres.run("CREATE TABLE notes (event_id uuid PRIMARY KEY, body jsonb)");
        try (SinkTaskHarness task =
                one("INSERT INTO notes VALUES (:event.id, :body)").start()) {
            task.write(event(0, id(0), "Noted", Map.of("body", "[]")));
            task.put(event(1, id(1), "Noted", Map.of("body", "[".repeat(100_000) + "]".repeat(100_000))));
            task.awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(1);
        }
    }

    @Test
    void aUserDefinedSqlStateMakesTheRecordInvalid() {
        postgres.run("""
                CREATE FUNCTION book(amount int) RETURNS void LANGUAGE plpgsql AS
                    $$ BEGIN IF amount < 0 THEN RAISE EXCEPTION 'negative' USING ERRCODE = 'UE001'; END IF; END $$""");
        try (SinkTaskHarness task = one("SELECT book(:amount)").start()) {
            task.write(event(0, id(0), "Noted", Map.of("amount", 1)));
            task.put(event(1, id(1), "Noted", Map.of("amount", -1)));
            task.awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(1);
        }
    }

    @Test
    void aLaterConfigurationErrorDoesNotDelayTheRecordsBeforeIt() {
        postgres.run("""
                CREATE TABLE notes (n int);
                CREATE FUNCTION note(n int) RETURNS void LANGUAGE plpgsql AS
                    $$ BEGIN IF n = 2 THEN PERFORM * FROM later; END IF; INSERT INTO notes VALUES (n); END $$""");
        try (SinkTaskHarness task = one("SELECT note(:n::int)").start()) {
            task.write(event(0, id(0), "Noted", Map.of("n", 0)));
            task.put(
                    event(1, id(1), "Noted", Map.of("n", 1)),
                    event(2, id(2), "Noted", Map.of("n", 2)),
                    event(3, id(3), "Noted", Map.of("n", 3)));
            await().untilAsserted(() ->
                    assertThat(postgres.rows("SELECT n FROM notes ORDER BY n")).containsExactly("0", "1"));
            postgres.run("CREATE TABLE later ()");
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(4);
    }

    @Test
    void aStatementThatReturnsRowsRunsCompletely() {
        postgres.run("""
                CREATE TABLE notes (n int);
                CREATE FUNCTION note(n int) RETURNS int LANGUAGE plpgsql AS
                    $$ BEGIN INSERT INTO notes VALUES (n); RETURN n; END $$""");
        try (SinkTaskHarness task =
                one("SELECT note(n) FROM generate_series(1, :lines::int) n").start()) {
            task.write(event(0, id(0), "Noted", Map.of("lines", 20)));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
        assertThat(postgres.count("notes")).isEqualTo(20);
    }

    @Test
    void aBatchThatIsTooLargeForTheServerIsSplitAndNothingIsRejected() {
        Prerequisites.require(
                Integer.parseInt(postgres.rows("SHOW server_version_num").get(0)) >= 170_000,
                "transaction_timeout needs PostgreSQL 17");
        postgres.run("CREATE TABLE notes (n int)");
        postgres.run("ALTER DATABASE " + postgres.name() + " SET transaction_timeout = '3s'");
        List<SinkRecord> records = IntStream.range(0, 40)
                .mapToObj(n -> event(n, id(n), "Noted", Map.of("n", n)))
                .toList();
        // Only a transaction that has already written 30 rows runs into the timeout.
        String sql = "INSERT INTO notes SELECT :n::int FROM pg_sleep("
                + "(SELECT count(*) / 30 * 60 FROM notes WHERE xmin = pg_current_xact_id()::xid))";
        try (SinkTaskHarness task =
                one(sql).set("transaction.per.event", "never").start()) {
            task.put(records);
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(40);
        assertThat(postgres.server().log()).content().contains("transaction timeout");
    }
}
