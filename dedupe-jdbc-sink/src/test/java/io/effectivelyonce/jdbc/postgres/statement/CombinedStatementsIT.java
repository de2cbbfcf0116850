package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded events leave the same rows and dead letters in large batches as with a transaction for each. {@code -Dseed} tries others. */
class CombinedStatementsIT {
    private static final int BATCH = 80;
    private static final List<String> TABLES = List.of("orders", "stock", "totals");

    private static final String SCHEMA = """
            DROP SCHEMA public CASCADE; CREATE SCHEMA public;
            CREATE TABLE orders (n int PRIMARY KEY, k int, note text);
            CREATE TABLE stock (k int PRIMARY KEY, n int DEFAULT 0, moves int DEFAULT 0, note text DEFAULT '');
            CREATE TABLE totals (LIKE stock INCLUDING ALL);
            INSERT INTO stock SELECT generate_series(0, 11)""";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    /** A paragraph of the file of cases. */
    record Case(List<String> lines) {
        List<String> values(String label) {
            return lines.stream()
                    .filter(line -> line.startsWith(label + ": "))
                    .map(line -> line.substring(label.length() + 2))
                    .toList();
        }

        JdbcSinkProperties properties() {
            JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(postgres).set("foreign.key.wait.ms", "0");
            List<String> names = new ArrayList<>();
            for (String line : lines) {
                String[] parts = line.split(": ", 2);
                if (parts[0].matches("all|A|B")) {
                    String name = "s" + names.size();
                    names.add(name);
                    setup.set("statements." + name + ".sql", parts[1])
                            .set("statements." + name + ".when.in", parts[0].replace("all", "A,B"));
                    values("rows").forEach(rows -> setup.set("statements." + name + ".rows", rows));
                }
            }
            return setup.set("statements", String.join(",", names));
        }

        @Override
        public String toString() {
            return lines.get(0);
        }
    }

    static Stream<Case> cases() throws IOException {
        try (InputStream file = CombinedStatementsIT.class.getResourceAsStream("/combined-statements.txt")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^#.*\n", "");
            return Stream.of(text.strip().split("\n\n"))
                    .map(paragraph -> new Case(paragraph.lines().toList()));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theResultIsThatOfTheEventsOneByOneAndTheLogSaysHowTheyWereSent(Case given) {
        List<SinkRecord> events = events(2 * BATCH);
        List<String> oneByOne = result(given, events, 1);
        try (LogCapture log = new LogCapture()) {
            assertThat(result(given, events, BATCH)).isEqualTo(oneByOne);
            assertThat(log.text().replace("\n", "$")).contains(given.values("log"));
        }
    }

    private static List<SinkRecord> events(int count) {
        Random random = new Random(Long.getLong("seed", 8));
        List<SinkRecord> events = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            int k = random.nextInt(12);
            String kind = random.nextInt(3) == 0 ? "B" : "A";
            Map<String, Object> value = new HashMap<>(Map.of("n", n, "k", k, "kind", kind));
            value.put("q", 1 + random.nextInt(9));
            value.put("signed", random.nextInt(7) - 2);
            value.put("version", random.nextInt(n + 1));
            value.put("text", "\"a\\, {" + n);
            value.put("spelt", (random.nextInt(4) == 0 ? "0" : "") + k);
            value.put("ahead", n > BATCH && n % 30 == 0 ? n + 1 : n);
            events.add(SinkRecords.event(n, SinkRecords.id(n), kind, value));
        }
        return events;
    }

    private static List<String> result(Case given, List<SinkRecord> events, int batchSize) {
        postgres.run(SCHEMA);
        given.values("given").forEach(postgres::run);
        List<String> result = new ArrayList<>();
        try (SinkTaskHarness task = start(given.properties(), batchSize)) {
            task.write(events.subList(0, BATCH));
            given.values("later").forEach(postgres::run);
            task.write(events.subList(BATCH, events.size()));
            task.deadLetters().forEach(letter -> result.add(letter.record().originalKafkaOffset() + letter.reason()));
        }
        assertThat(result).as("dead letters").hasSizeLessThan(BATCH);
        TABLES.forEach(table ->
                result.addAll(postgres.rows("SELECT '" + table + "' || t::text FROM " + table + " t ORDER BY 1")));
        return result;
    }

    /** Lingers, so that batches are full even on a busy machine. */
    private static SinkTaskHarness start(JdbcSinkProperties setup, int batchSize) {
        return setup.set("batch.size", Integer.toString(batchSize))
                .set("linger.ms", "2000")
                .start();
    }

    private static SinkTaskHarness start(int batchSize, String... lines) {
        postgres.run(SCHEMA);
        return start(new Case(List.of(lines)).properties(), batchSize);
    }

    @Test
    void ordersAreOneCommandAndEachRowOfTheStockIsUpdatedOnce() {
        try (SinkTaskHarness task =
                start(BATCH, "all: insert into orders values (:n)", "all: update stock set n = n + :q where k = :k")) {
            task.write(events(BATCH));
        }
        assertThat(postgres.rows("SELECT count(*), count(DISTINCT cmin::text) FROM orders"))
                .containsExactly(BATCH + " 1");
        assertThat(postgres.rows("SELECT ctid FROM stock ORDER BY ctid DESC LIMIT 1"))
                .containsExactly("(0,24)");
    }

    @Test
    void aMigrationThatCommitsWhileTheBatchWaitsForItsLockIsNoticed() throws SQLException {
        List<SinkRecord> events = events(2 * BATCH);
        try (SinkTaskHarness task = start(BATCH, "all: update stock set n = n + :q where k = :k");
                Connection owner = postgres.connection();
                Statement migration = owner.createStatement()) {
            task.write(events.subList(0, BATCH));
            owner.setAutoCommit(false);
            migration.execute(
                    "CREATE FUNCTION moved() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.moves = old.moves + 1; RETURN new; END';"
                            + "CREATE TRIGGER moved BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION moved()");
            task.put(events.subList(BATCH, 2 * BATCH));
            postgres.awaitBlockedBackend();
            owner.commit();
            task.awaitOutcomes();
        }
        assertThat(postgres.rows("SELECT sum(moves) FROM stock")).containsExactly(Integer.toString(BATCH));
    }

    @Test
    void aBacklogOfUpsertsIsCopiedUntilARowExists() {
        int batch = OptimisticWrites.BACKLOG;
        List<List<String>> results = new ArrayList<>();
        for (String ending : List.of(" returning 1", "")) {
            try (SinkTaskHarness task = start(
                    batch,
                    "all: insert into totals (moves, k) values (:version, :n) on conflict (k)"
                            + " do update set moves = excluded.moves, n = 1 where totals.moves < excluded.moves"
                            + ending)) {
                postgres.run("INSERT INTO totals SELECT k, 0, 1500 FROM generate_series(2500, 3500) AS k");
                task.write(events(4 * batch));
                assertThat(task.deadLetters()).isEmpty();
            }
            results.add(postgres.rows("SELECT * FROM totals ORDER BY k"));
        }
        assertThat(results.get(1)).hasSize(4 * batch).isEqualTo(results.get(0));
        assertThat(postgres.server().log()).content().containsOnlyOnce("STATEMENT:  COPY totals (\"moves\"");
    }
}
