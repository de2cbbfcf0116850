package io.effectivelyonce.jdbc.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A team comes with the table of a consumer that it has written itself, or finds that its ids are no UUIDs. */
abstract class AbstractOwnClaimsIT extends SuitePart {
    AbstractOwnClaimsIT(ServerUnderTest server) {
        super(server);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            event_id   | event_id UUID PRIMARY KEY                                   | uuid | false
            event_id   | event_id varchar(255) PRIMARY KEY, processed_at timestamp   | uuid | true
            message_id | id serial PRIMARY KEY, message_id varchar(40) UNIQUE        | text | false
            """)
    void theAdvisedSqlKeepsItsIdsAsClaims(String column, String columns, String type, boolean retention) {
        db.run("CREATE TABLE processed_events (" + columns.replace("UUID", server.pick("uuid", "binary(16)")) + ")");
        String id = columns.contains("UUID") ? server.literal(SinkRecords.id(0)) : "'" + SinkRecords.id(0) + "'";
        db.run("INSERT INTO processed_events (" + column + ") VALUES (" + id + ")");
        JdbcSinkProperties setup = (retention ? keepingTenDays() : server.counting())
                .set("event.id.type", type)
                .set("dedupe.consumer", "Ann's");
        String problem = setup.problems().get("dedupe.table.name").get(0);
        db.run(problem.substring(problem.indexOf("run: ") + "run: ".length()));
        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(paidDaysAgo(0, 0, 1), paidDaysAgo(1, 1, 1));
        }
        assertThat(balance()).isEqualTo("1");
        assertThat(db.count("processed_events_old")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAdviceForTextIdsKeepsTheClaimsOfAConsumerThatHasWritten(boolean retention) {
        JdbcSinkProperties setup = retention ? keepingTenDays() : server.counting();
        try (SinkTaskHarness task = setup.start()) {
            task.write(paidDaysAgo(0, 0, 1));
        }
        String problem = setup.set("event.id.type", "text")
                .problems()
                .get("dedupe.table.name")
                .get(0);
        assertThat(problem).contains("set dedupe.table.name=processed_events_text.");

        db.run(problem.substring(problem.indexOf("run: ") + "run: ".length()));
        setup.set("dedupe.table.name", "processed_events_text");

        assertThat(setup.problems()).isEmpty();
        if (retention) {
            assertThat(db.count("processed_events_text_horizon")).isOne();
        }
        try (SinkTaskHarness task = setup.start()) {
            task.write(paidDaysAgo(0, 0, 1), paidDaysAgo(1, 1, 1));
        }
        assertThat(balance()).isEqualTo("2");
    }

    @Test
    void theIdsOfSeveralConsumersAreNotTaken() {
        db.run(
                "CREATE TABLE processed_events (handler varchar(9), event_id varchar(36), PRIMARY KEY (handler, event_id))");
        assertThat(server.counting().problems().get("dedupe.table.name").get(0)).doesNotContain("INSERT");
    }
}
