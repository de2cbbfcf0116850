package io.effectivelyonce.jdbc.guarantees.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.comparison.Case;
import io.effectivelyonce.jdbc.comparison.Comparison;
import io.effectivelyonce.jdbc.comparison.RandomCases;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch has the result of its events one by one, whatever a transaction shares and however keys are spelt. */
public abstract class AbstractOneByOneIT extends TableModePart {
    private static final String HISTORY = "INSERT INTO history (n, k)";
    private static final int HISTORY_EVENTS = 120;

    protected AbstractOneByOneIT(ServerUnderTest server) {
        super(server);
    }

    @Tag("compatibility")
    @TestFactory
    Stream<DynamicTest> knownCasesHaveTheResultOfTheEventsOneByOne() {
        boolean mariaDb = db.rows("SELECT version()").get(0).contains("MariaDB");
        return compared(Stream.concat(
                Case.in(server.pick("/one-by-one-postgres.txt", "/one-by-one-mysql.txt")),
                mariaDb ? Case.in("/one-by-one-mariadb.txt") : Stream.empty()));
    }

    @Tag("compatibility")
    @TestFactory
    Stream<DynamicTest> randomCasesHaveTheResultOfTheEventsOneByOne() {
        return compared(RandomCases.of(server.pick(true, false)));
    }

    @Test
    void theComparisonFailsIfEventsThatNeedATransactionShareOne() {
        Case shared = new Case(List.of(
                "given: ALTER TABLE orders ADD tx "
                        + server.pick("xid8 DEFAULT pg_current_xact_id()", "text, ADD FULLTEXT (note)"),
                "all: INSERT INTO orders (n, k, note) SELECT :n, count(*), 'present' FROM orders WHERE "
                        + server.pick("tx <> pg_current_xact_id()", "MATCH (note) AGAINST ('present' IN BOOLEAN MODE)"),
                "read: SELECT n, k FROM orders ORDER BY n",
                "set: transaction.per.event=never"));

        assertThatThrownBy(() -> new Comparison(db).check(shared))
                .hasMessageContainingAll("per.event=never", "but was");
    }

    /** With 2 keys, PostgreSQL uses its commit loop. With 40, each transaction has one event of every key. */
    @ParameterizedTest
    @CsvSource({"values, 2", "values, 40", "now, 40", "query, 40", "insert, 2", "upsert, 40"})
    void ordersRowsOfKeyByTheirTimestamp(String form, int keys) {
        JdbcSinkProperties sink = switch (form) {
            case "values" -> server.statement(HISTORY + " VALUES (:n, :k)");
            case "now" -> server.statement("INSERT INTO history VALUES (:n, :k, current_timestamp(6))");
            case "query" -> server.statement(HISTORY + " SELECT :n, :k");
            case "insert" -> server.rows().set("table.name.format", "history");
            default -> historyUpserts("n");
        };
        writeHistory(sink, "n int PRIMARY KEY, k int", keys);

        assertThat(db.count("history")).isEqualTo(HISTORY_EVENTS);
        assertThat(db.count("history a, history b WHERE a.k = b.k AND a.n < b.n AND a.at >= b.at"))
                .isZero();
        if (server.pick(false, true)) {
            // MySQL needs only a new statement for a new timestamp, so the events still share their transactions.
            assertThat(db.count("(SELECT DISTINCT processed_at FROM processed_events) AS transactions"))
                    .isLessThan(HISTORY_EVENTS / 10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sequence", "upsert", "table", "never", "distinct keys"})
    void sharesTimestampIfOrderOfKeyDoesNotDependOnIt(String form) {
        JdbcSinkProperties insert = server.statement(HISTORY + " VALUES (:n, :k)");
        String upsert = HISTORY + " VALUES (:n, :k) "
                + server.pick("ON CONFLICT (k) DO UPDATE SET n = excluded.n", "ON DUPLICATE KEY UPDATE n = VALUES(n)");
        switch (form) {
            case "sequence" -> writeHistory(insert, "n int, k int, id serial", 2);
            case "upsert" -> writeHistory(server.statement(upsert), "n int, k int PRIMARY KEY", 2);
            case "table" -> writeHistory(historyUpserts("k"), "n int, k int PRIMARY KEY", 2);
            case "never" -> writeHistory(insert.set("transaction.per.event", "never"), "n int, k int", 2);
            default -> writeHistory(insert, "n int, k int", HISTORY_EVENTS);
        }

        // The events of one transaction get their claims at the same time.
        assertThat(db.count("(SELECT DISTINCT processed_at FROM processed_events) AS transactions"))
                .isLessThan(HISTORY_EVENTS / 10);
    }

    @Test
    void previewsHowToRegainSpeed() {
        createHistory("n int, k int");
        for (JdbcSinkProperties sink : List.of(
                server.statement(HISTORY + " VALUES (:n, :k)"), server.rows().set("table.name.format", "history"))) {
            assertThat(remark(sink))
                    .contains("only until a key recurs", server.pick("default clock_timestamp()", "AUTO_INCREMENT"));
        }
        db.run("ALTER TABLE history " + server.pick("ALTER at SET DEFAULT clock_timestamp()", "ADD id serial"));
        assertThat(remark(server.statement(HISTORY + " VALUES (:n, :k)"))).doesNotContain("key recurs");
    }

    private static String remark(JdbcSinkProperties sink) {
        try (SinkInspector<?> inspector = new JdbcInspector.Provider().inspect(sink.config())) {
            return inspector.preview(historyEvent(0, 1)).orElseThrow().get(0).remark();
        }
    }

    private JdbcSinkProperties historyUpserts(String key) {
        return server.rows()
                .set("table.name.format", "history")
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_value")
                .set("pk.fields", key)
                .set("behavior.on.unmatched", "ignore");
    }

    private void createHistory(String columns) {
        db.run("CREATE TABLE history (" + columns + ", at " + server.pick("timestamptz", "datetime(6)")
                + " DEFAULT current_timestamp(6))");
    }

    private static SinkRecord historyEvent(int n, int keys) {
        return SinkRecords.keyed(
                "key-" + n % keys, SinkRecords.event(n, SinkRecords.id(n), "Paid", Map.of("n", n, "k", n % keys)));
    }

    private void writeHistory(JdbcSinkProperties sink, String columns, int keys) {
        createHistory(columns);
        try (SinkTaskHarness task = sink.start()) {
            task.write(IntStream.range(0, HISTORY_EVENTS)
                    .mapToObj(n -> historyEvent(n, keys))
                    .toList());
        }
    }

    /** {@code -Dcase} selects cases by a pattern for their titles, with {@code -Dall.cases} also outside the sample. */
    private Stream<DynamicTest> compared(Stream<Case> cases) {
        List<Case> selected = cases.filter(each -> each.toString().matches(System.getProperty("case", ".*")))
                .toList();
        return DynamicTest.stream(
                Cases.sample(server.pick(12, 8), selected).stream(), Case::toString, new Comparison(db)::check);
    }
}
