package io.effectivelyonce.jdbc.integration.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Sampled
class PostgresListenerIT extends AbstractListenerIT {
    @RegisterExtension
    static final PostgresExtension DATABASE = new PostgresExtension();

    PostgresListenerIT() {
        super(new ServerUnderTest(DATABASE, "postgresql"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            true  ; update products set qty = products.qty - :n, name = name || :n where id between :n and :n
            true  ; update products set qty = coalesce(:n, 0), sku = coalesce(:n, 'none'), note = :n where id = :n
            true  ; update products set day = to_date(:n, 'DD/MM/YYYY'), sku = md5(:event.id) where id = any(:n)
            true  ; delete from products where sku like :n || '%' or 'x' || :n <> name
            true  ; select public.book(:n, cents => :n)
            true  ; call settle(:n, :n)
            false ; update products set price = coalesce(:n, 0)
            false ; update products set local_at = coalesce(:n, now())
            false ; insert into log (qty) select distinct coalesce(:n, 0)
            false ; update products set doc = doc - :n
            false ; update products set note = doc ->> :n || 'x'
            false ; update products set price = qty + :n
            false ; select overloaded(:n)
            false ; select polymorphic(:n, 1)
            """)
    void takesOnlyPlainParametersWithoutCast(boolean isPlain, String sql) {
        db.run("""
                CREATE FUNCTION book(id text, cents bigint, note text = '') RETURNS int LANGUAGE sql AS 'SELECT 1';
                CREATE FUNCTION book(id int) RETURNS int LANGUAGE sql AS 'SELECT 1';
                CREATE PROCEDURE settle(id text, INOUT cents bigint) LANGUAGE sql AS 'SELECT 1';
                CREATE FUNCTION overloaded(int) RETURNS int LANGUAGE sql AS 'SELECT 1';
                CREATE FUNCTION overloaded(text) RETURNS int LANGUAGE sql AS 'SELECT 1';
                CREATE FUNCTION polymorphic(anyelement, anyelement) RETURNS int LANGUAGE sql AS 'SELECT 1'""");

        assertThat(statement(sql).problems().getOrDefault("statements.one.sql", List.of()))
                .hasSize(isPlain ? 0 : 1)
                .allMatch(problem -> problem.contains("guess the type of :n at"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            paid_at  | 1772611201          | unit is unknown
            day      | 1772611201          | unit is unknown
            local_at | 1772611201          | unit is unknown
            local_at | 10:00:00+02:00      | send ISO 8601
            day      | 20260304            | 2026-03-04
            local_at | 2026-03-04 10:00 pm | 2026-03-04 22:00:00""")
    void storesOrRejectsTimeAsText(String column, String text, String expected) {
        Result result =
                ofSink(statement("insert into log (" + column + ") values (:at)"), event(0, Map.of("at", text)));
        assertThat(result.rejections().isEmpty() ? db.rows("SELECT " + column + " FROM log") : result.rejections())
                .singleElement()
                .asString()
                .contains(expected);
    }

    @Test
    void storesListAsOneElementOnlyThroughJson() {
        db.run("ALTER TABLE log ADD history text[]");
        SinkRecord event = event(0, Map.of("skus", List.of("lamp")));
        String sql = "insert into log (history) values (array[:skus::text])";

        assertThat(ofSink(statement(sql), event).rejections())
                .singleElement()
                .asString()
                .contains(":skus::json::text");
        ofSink(statement(sql.replace("::text", "::json::text")), event);

        assertThat(db.rows("SELECT unnest(history) FROM log")).containsExactly("[\"lamp\"]");
    }

    @Test
    void convertsSecondsFromTextAsAdvised() {
        ofSink(statement("insert into log (paid_at) values (to_timestamp(:at))"), event(0, Map.of("at", "1772611201")));
        assertThat(db.rows("SELECT extract(epoch FROM paid_at)::bigint FROM log"))
                .containsExactly("1772611201");
    }

    @Test
    void recognisesOwnSessionWithUmlaut() {
        JdbcSinkProperties setup =
                statement("delete from log").set("name", "zahlungseingänge").set("dedupe.consumer", "payments");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = setup.start()) {
            task.write(event(0, Map.of()));
            assertThat(log.text()).doesNotContain("Two connectors");
        }
    }
}
