package io.effectivelyonce.jdbc.integration.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresListenerIT extends AbstractListenerIT {
    @RegisterExtension
    static final PostgresExtension DATABASE = new PostgresExtension();

    PostgresListenerIT() {
        super(new ServerUnderTest(DATABASE, "postgresql"));
    }

    @Test
    void warnsOfDivisionBeforeAnyRecord() {
        JdbcSinkProperties setup = server.statement("update products set price = :n / 100, qty = :n / 10");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = setup.set("writers", "2").start(new FakeCluster(), 0)) {
            Waiting.await().until(() -> {
                task.poll();
                return !warningsIn(log.text()).isEmpty();
            });
            assertThat(warningsIn(log.text())).singleElement().asString().contains(":n::numeric");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            paid_at  | 1772611201          | unit is unknown
            day      | 1772611201          | unit is unknown
            local_at | 1772611201          | unit is unknown
            local_at | 10:00:00+02:00      | doesn't begin with a date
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
