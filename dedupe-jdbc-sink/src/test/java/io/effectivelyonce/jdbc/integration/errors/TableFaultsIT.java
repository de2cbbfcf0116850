package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Errors of a table that look like errors of a record, for which the task waits; and the other way round. */
@Sampled
class TableFaultsIT {
    private static final String POSITIONS = "INSERT INTO notes VALUES (:event.id, :body)";
    private static final String NAMES = "INSERT INTO notes (event_id, body) VALUES (:event.id, :body)";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static JdbcSinkProperties one(String sql) {
        return JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", sql)
                .set("retry.backoff.max.ms", "50");
    }

    private static SinkRecord note(int n, Object body) {
        Map<String, Object> value = new HashMap<>();
        value.put("body", body);
        return event(n, id(n), "Noted", value);
    }

    private static List<SinkRecord> notes(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> note(n, "" + n)).toList();
    }

    private static void waitsUntil(SinkTaskHarness task, String fix) {
        task.awaitWaiting();
        assertThat(task.deadLetters()).isEmpty();
        postgres.run(fix);
        task.awaitOutcomes();
        assertThat(task.deadLetters()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {POSITIONS, NAMES})
    void aNewRequiredColumnDoesNotRejectTheRecords(String sql) {
        postgres.run("CREATE TABLE notes (event_id uuid PRIMARY KEY, body text)");
        try (SinkTaskHarness task = one(sql).start()) {
            task.write(notes(0, 2));
            postgres.run(
                    "ALTER TABLE notes ADD tenant int NOT NULL DEFAULT 1; ALTER TABLE notes ALTER tenant DROP DEFAULT");
            task.put(notes(2, 20));
            waitsUntil(task, "ALTER TABLE notes ALTER tenant SET DEFAULT 2");
        }
        assertThat(postgres.count("notes")).isEqualTo(20);
    }

    /** A sequence isn't rolled back with its transaction, so only the first row is refused. */
    @Test
    void aColumnThatWasDroppedAfterItsErrorDoesNotRejectTheRecord() {
        postgres.run("""
                CREATE TABLE notes (event_id uuid PRIMARY KEY, body text);
                CREATE SEQUENCE tries;
                CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF nextval('tries') = 1 THEN
                        RAISE 'no' USING ERRCODE = 'not_null_violation', SCHEMA = 'public', TABLE = 'notes', COLUMN = 'gone';
                    END IF;
                    RETURN NEW; END $$;
                CREATE TRIGGER refuse BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION refuse()""");
        try (SinkTaskHarness task = one(NAMES).start()) {
            task.write(note(0, "good"));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("notes")).isEqualTo(1);
    }

    @Test
    void aNewRequiredColumnDoesNotRejectTheRowsInTableMode() {
        postgres.run("CREATE TABLE orders (event_id serial PRIMARY KEY, body text)");
        try (SinkTaskHarness task = insertedRows().start()) {
            task.write(notes(0, 2));
            postgres.run(
                    "ALTER TABLE orders ADD tenant int NOT NULL DEFAULT 1; ALTER TABLE orders ALTER tenant DROP DEFAULT");
            task.put(notes(2, 20));
            waitsUntil(task, "ALTER TABLE orders ALTER tenant SET DEFAULT 2");
        }
        assertThat(postgres.count("orders")).isEqualTo(20);
    }

    @Test
    void aNewRequiredColumnDoesNotRejectTheRowsAfterARestart() {
        postgres.run("CREATE TABLE orders (event_id serial PRIMARY KEY, body text, tenant int NOT NULL)");
        try (SinkTaskHarness task = insertedRows().start()) {
            task.put(notes(0, 20));
            waitsUntil(task, "ALTER TABLE orders ALTER tenant SET DEFAULT 2");
        }
        assertThat(postgres.count("orders")).isEqualTo(20);
    }

    @Test
    void rejectsFirstRowThatLacksValue() {
        postgres.run("CREATE TABLE orders (event_id serial PRIMARY KEY, body text, tenant int NOT NULL)");
        try (SinkTaskHarness task = insertedRows().start()) {
            List<SinkRecord> records = new ArrayList<>(notes(0, 1));
            for (int n = 1; n < 10; n++) {
                records.add(event(n, id(n), "Noted", Map.of("body", "" + n, "tenant", n)));
            }
            task.write(records);
            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().kafkaOffset())
                    .containsExactly(0L);
        }
        assertThat(postgres.count("orders")).isEqualTo(9);
    }

    private static JdbcSinkProperties insertedRows() {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "insert")
                .set("pk.mode", "none")
                .set("retry.backoff.max.ms", "50");
    }

    @Test
    void aValueThatItsColumnRefusesIsRejectedHoweverManyFollow() {
        postgres.run("CREATE TABLE notes (event_id uuid PRIMARY KEY, body text NOT NULL)");
        try (SinkTaskHarness task = one(POSITIONS).start()) {
            task.write(IntStream.range(0, 20).mapToObj(n -> note(n, null)).toList());
            assertThat(task.deadLetters()).hasSize(20);
        }
    }

    @Test
    void anExhaustedSequenceDoesNotRejectTheRecords() {
        postgres.run(
                "CREATE TABLE notes (event_id uuid, body text, n smallint GENERATED ALWAYS AS IDENTITY (MAXVALUE 5))");
        try (SinkTaskHarness task = one(NAMES).start()) {
            task.put(notes(0, 20));
            waitsUntil(task, "ALTER TABLE notes ALTER n SET MAXVALUE 1000");
        }
        assertThat(postgres.count("notes")).isEqualTo(20);
    }

    @Test
    void aSequenceThatIsBehindItsTableDoesNotRejectTheRecords() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text, n serial PRIMARY KEY);"
                + " INSERT INTO notes (n) SELECT generate_series(1, 2000)");
        try (SinkTaskHarness task = one(NAMES).start()) {
            task.put(notes(0, 20));
            waitsUntil(task, "SELECT setval('notes_n_seq', 2000)");
        }
        assertThat(postgres.count("notes")).isEqualTo(2_020);
    }

    @Test
    void aColumnThatGetsAnotherTypeIsDescribedAgain() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text[])");
        try (SinkTaskHarness task =
                one(NAMES).set("connection.prepareThreshold", "0").start()) {
            task.write(note(0, List.of("a")));
            postgres.run("ALTER TABLE notes ALTER body TYPE jsonb USING to_jsonb(body)");
            task.write(note(1, List.of("b")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT body FROM notes ORDER BY body")).containsExactly("[\"a\"]", "[\"b\"]");
    }

    /** Both topics are in one task, and the parent comes after all of its children; then a parent is missing. */
    @Test
    void aRowWaitsForTheRowThatItReferences() {
        postgres.run("CREATE TABLE orders (id text PRIMARY KEY);"
                + " CREATE TABLE lines (place serial, n int, body text REFERENCES orders)");
        TopicPartition lines = new TopicPartition("lines", 0);
        JdbcSinkProperties setup = one("INSERT INTO orders VALUES (:body)")
                .set("statements", "one,line")
                .set("statements.one.when.in", "Ordered")
                .set("statements.line.sql", "INSERT INTO lines (n, body) VALUES (:offset, :body)")
                .set("statements.line.when.in", "Noted")
                .set("foreign.key.wait.ms", "600000");
        try (SinkTaskHarness task = setup.start()) {
            task.put(IntStream.range(0, 50)
                    .mapToObj(n -> SinkRecords.at(lines, note(n, "late")))
                    .toList());
            task.awaitWaiting();
            task.put(event(0, id(100), "Ordered", Map.of("body", "late")));
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT n FROM lines ORDER BY place"))
                .isEqualTo(IntStream.range(0, 50).mapToObj(Integer::toString).toList());
        try (SinkTaskHarness task = setup.set("foreign.key.wait.ms", "300").start()) {
            task.write(IntStream.range(50, 100)
                    .mapToObj(n -> SinkRecords.at(lines, note(n, "never")))
                    .toList());
            assertThat(task.deadLetters()).hasSize(50);
        }
    }

    /** Each refuses only the value "bad". */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE notes (event_id uuid, body text) PARTITION BY LIST (body);"
                        + " CREATE TABLE good PARTITION OF notes FOR VALUES IN ('good')",
                "CREATE TABLE notes (event_id uuid, body text); ALTER TABLE notes ENABLE ROW LEVEL SECURITY;"
                        + " GRANT ALL ON notes TO writer; CREATE POLICY good ON notes WITH CHECK (body = 'good')",
                "CREATE TABLE notes (event_id uuid, body text); SELECT trap('XX000')",
                "CREATE TABLE notes (event_id uuid, body text); SELECT trap('check_violation')"
            })
    void aRecordThatFailsWhileOthersSucceedIsRejectedWhateverTheError(String table) {
        createWriterAndTrap();
        postgres.run(table);
        postgres.run("GRANT ALL ON ALL TABLES IN SCHEMA public TO writer");
        try (SinkTaskHarness task = writer().start()) {
            task.put(note(0, "bad"));
            task.put(note(1, "good"), note(2, "bad"), note(3, "good"));
            task.awaitOutcomes();
            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().kafkaOffset())
                    .containsExactly(0L, 2L);
            assertThat(postgres.count("notes")).isEqualTo(2);
            assertThat(postgres.count("processed_events")).isEqualTo(2);
        } finally {
            postgres.run("DROP OWNED BY writer CASCADE; DROP ROLE writer");
        }
    }

    private static JdbcSinkProperties writer() {
        return one(NAMES).set("connection.user", "writer").set("connection.password", "secret");
    }

    private static void createWriterAndTrap() {
        postgres.run("""
                CREATE ROLE writer LOGIN PASSWORD 'secret';
                GRANT ALL ON SCHEMA public TO writer;
                CREATE FUNCTION trap(state text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
                    EXECUTE format('CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS %L',
                        format('BEGIN IF NEW.body = ''bad'' THEN RAISE ''no'' USING ERRCODE = %L; END IF; RETURN NEW; END',
                               state));
                    CREATE TRIGGER refuse BEFORE INSERT ON notes FOR EACH ROW EXECUTE FUNCTION refuse();
                END $$""");
    }

    @Test
    void everyDeliveredRecordHasItsRowAndItsClaimOrIsADeadLetter() {
        postgres.run("CREATE TABLE notes (event_id uuid PRIMARY KEY, body varchar(5) NOT NULL CHECK (body <> 'check'));"
                + " CREATE FUNCTION trap(state text) RETURNS void LANGUAGE plpgsql AS"
                + " $$ BEGIN RAISE 'no' USING ERRCODE = state; END $$;"
                + " CREATE RULE trap AS ON INSERT TO notes WHERE NEW.body = 'XX000' DO ALSO SELECT trap(NEW.body)");
        List<String> bodies = Arrays.asList("good", "fine", "too long", null, "check", "\0", "XX000");
        Random random = new Random(Long.getLong("seed", 22));
        List<SinkRecord> records = IntStream.range(0, 300)
                .mapToObj(n -> note(n, bodies.get(random.nextInt(10) < 8 ? n % 2 : random.nextInt(bodies.size()))))
                .toList();
        Set<String> accounted = new TreeSet<>();
        try (SinkTaskHarness task = one(NAMES).start()) {
            task.write(records);
            task.deadLetters()
                    .forEach(letter -> accounted.add(
                            letter.record().headers().lastWithName("id").value().toString()));
            assertThat(accounted).hasSameSizeAs(task.deadLetters()).hasSizeGreaterThan(20);
        }
        List<String> claims = postgres.rows("SELECT event_id FROM processed_events ORDER BY 1");
        assertThat(claims)
                .isEqualTo(postgres.rows("SELECT event_id FROM notes ORDER BY 1"))
                .doesNotContainAnyElementsOf(accounted);
        accounted.addAll(claims);
        assertThat(accounted).hasSize(300);
    }

    @Test
    void aMissingPartitionThatAllNeedIsWaitedFor() {
        postgres.run("CREATE TABLE notes (event_id uuid, body text) PARTITION BY LIST (body);"
                + " CREATE TABLE old PARTITION OF notes FOR VALUES IN ('old')");
        try (SinkTaskHarness task = one(NAMES).start()) {
            task.write(note(0, "old"));
            task.put(IntStream.range(1, 10).mapToObj(n -> note(n, "new")).toList());
            waitsUntil(task, "CREATE TABLE new PARTITION OF notes FOR VALUES IN ('new')");
        }
        assertThat(postgres.count("notes")).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "owner uuid          | ''            | parameter :value.body, type uuid",
                "owner varchar(3)    | Mrs. Private  | parameter :value.body, type character varying(3)",
                "owner numeric(5, 2) | 99999         | parameter :value.body, type numeric(5,2)",
                "owner int           | 99999999999   | parameter :value.body, type integer",
                "owner jsonb         | '{Private'    | parameter :value.body, type json",
                "owner timestamptz   | Mrs. Private  | parameter :value.body: the database expects timestamptz",
            })
    void aRefusedValueIsReportedWithItsParameterAndType(String column, String value, String place) {
        postgres.run("CREATE TABLE notes (event_id uuid, " + column + ")");
        try (SinkTaskHarness task =
                one("INSERT INTO notes VALUES (:event.id, :body)").start()) {
            task.write(note(0, value));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining(place)
                    .hasMessageNotContaining("Private")
                    .hasMessageNotContaining("99999");
        }
    }

    @ParameterizedTest
    @CsvSource({"uuid, uuid", "text[], array"})
    void inTableModeTheColumnIsNamed(String type, String named) {
        postgres.run("CREATE TABLE orders (other text, body " + type + ")");
        try (SinkTaskHarness task = JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "insert")
                .set("pk.mode", "none")
                .start()) {
            task.write(note(0, "Mrs. Private"));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("column body, type " + named)
                    .hasMessageNotContaining("Private");
        }
    }

    @Test
    void theTableIsReadOnlyOnceForEachOfManyInvalidRows() throws IOException {
        postgres.logStatements();
        postgres.run("CREATE TABLE orders (body uuid)");
        try (SinkTaskHarness task = JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "insert")
                .set("pk.mode", "none")
                .start()) {
            // at its start the task also looks at its own tables
            task.write(List.of(note(0, "bad")));
            long before = looksAtTables();
            task.write(
                    IntStream.rangeClosed(1, 40).mapToObj(n -> note(n, "bad")).toList());
            assertThat(task.deadLetters()).hasSize(41);
            assertThat(looksAtTables() - before).isBetween(40L, 50L);
        }
    }

    private static long looksAtTables() throws IOException {
        try (Stream<String> lines = Files.lines(postgres.server().log())) {
            return lines.filter(line -> line.contains("WITH RECURSIVE below")).count();
        }
    }
}
