package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.comparison.Case;
import io.effectivelyonce.jdbc.comparison.Comparison;
import io.effectivelyonce.jdbc.comparison.Events;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** What the log and the preview say about the speed of statements is what the server sees. */
@Sampled
class AdviceIT {
    private static final int EVENTS = Comparison.BATCH;
    private static final int KEYS = 12;
    private static final String INSERT = "all: insert into orders values (:n)";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    /** Writes one batch, and returns the log. */
    private static String write(String... lines) {
        return LogCapture.during(() -> {
            try (SinkTaskHarness task = new Comparison(postgres).start(new Case(List.of(lines)), EVENTS)) {
                task.write(Events.forStatements(EVENTS));
            }
        });
    }

    private static int number(String query) {
        return Integer.parseInt(postgres.rows(query).get(0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n = n + :q | summed first | " + KEYS,
                "n = n + :q, note = now() | summed first | " + KEYS,
                "n = n + :q, note = :text | summed only while the executions on a row have the same :value.text. | "
                        + EVENTS,
                "n = n + :q, note = clock_timestamp() | Its amounts can't be summed | " + EVENTS
            })
    void amountsAreSummedIfTheLogSaysSo(String assignments, String said, int updates) {
        String log = write("all: update stock set " + assignments + " where k = :k");

        assertThat(log).contains(said);
        assertThat(log.contains("summed first")).isEqualTo(updates == KEYS);
        assertThat(number("SELECT (ctid::text::point)[1]::int FROM stock ORDER BY ctid DESC LIMIT 1"))
                .as("versions of rows")
                .isEqualTo(KEYS + updates);
    }

    @Test
    void advisesNoOtherOrderForQuery() {
        assertThat(write(INSERT, "all: update stock set n = (select count(*) from orders) where k = :k"))
                .contains("may read or change any table.")
                .doesNotContain("set batch.order");
    }

    @Test
    void theAdvisedOrderMakesOneCommandOfTheInserts() {
        String update = "all: update orders set k = 0 where n = -1 - :n::int";
        String commands = "SELECT count(DISTINCT cmin::text) FROM orders";

        assertThat(write(INSERT, update))
                .contains(
                        "if no statement uses rows that another statement writes for a different event, set batch.order=statement.");
        assertThat(number(commands)).isEqualTo(EVENTS);

        assertThat(write(INSERT, update, "set: batch.order=statement")).doesNotContain("set batch.order");
        assertThat(number(commands)).isOne();
    }

    @Test
    void statementsThatTakeTurnsOnARowAreSummedOnlyInTheAdvisedOrder() {
        String first = "all: update stock set n = n + :q where k = :k";
        String second = "all: update stock set moves = moves + :q where k = :k";
        String commands = "SELECT max(cmin::text::int) FROM stock";

        assertThat(write(first, second)).contains("A sum ends where another statement changes its row; if no");
        assertThat(number(commands)).isGreaterThanOrEqualTo(2 * EVENTS - 1);

        assertThat(write(first, second, "set: batch.order=statement")).doesNotContain("A sum ends");
        assertThat(number(commands)).isLessThan(EVENTS);
    }

    @Test
    void noOrderIsAdvisedThatWouldGainNothing() {
        assertThat(write("all: delete from orders where n = :n", "all: update stock set n = n * 2 % 100 where k = :k"))
                .contains("is sent row by row")
                .doesNotContain("set batch.order");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "auto | delete from totals | Events share a transaction, because the sink has found no reason | 1",
                "auto | select 1 | Each event commits separately in a loop on the server | " + EVENTS,
                "always | delete from totals | a transaction of its own, which is slow, because the configuration | "
                        + EVENTS,
                "never | select 1 | Events share a transaction, because the configuration says so. | 1"
            })
    void eventsAreCommittedAsTheLogSays(String configured, String sql, String said, int transactions) {
        assertThat(write(INSERT, "all: " + sql, "set: transaction.per.event=" + configured))
                .containsOnlyOnce(said)
                .doesNotContain("per.event=never");
        assertThat(number("SELECT count(DISTINCT xmin::text) FROM orders")).isEqualTo(transactions);
    }

    /**
     * Each line has a schema, a statement, and the reason why its events don't share a transaction; none if they do.
     */
    @ParameterizedTest
    @CsvFileSource(resources = "/plain-or-not.txt", delimiter = '|', quoteCharacter = '`')
    void eventsShareATransactionOnlyIfEverythingIsPlain(String schema, String sql, String reason) {
        postgres.run("""
                CREATE TABLE t (k int PRIMARY KEY, n int, at timestamptz);
                CREATE FUNCTION own(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
                CREATE FUNCTION fired() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
                """ + Objects.requireNonNullElse(schema, ""));
        String explanation = Explanations.of(postgres, sql).toString();
        if (reason == null) {
            assertThat(explanation).doesNotContain("Each event");
        } else {
            assertThat(explanation).contains("Each event commits separately", reason);
        }
    }
}
