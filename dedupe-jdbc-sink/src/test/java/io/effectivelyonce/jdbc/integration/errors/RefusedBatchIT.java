package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how much work a batch wastes if PostgreSQL refuses one of its records. */
class RefusedBatchIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static final int BAD = 63;

    /**
     * A rollback doesn't reset a sequence, so the column {@code attempt} counts the rows of failed transactions too.
     */
    @BeforeEach
    void createTable() {
        postgres.run("CREATE TABLE notes (n int, body text CHECK (body <> 'private-" + BAD + "'), attempt serial)");
    }

    private static JdbcSinkProperties statement() {
        return JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "INSERT INTO notes (n, body) VALUES (:n, :body)");
    }

    private static JdbcSinkProperties table() {
        return JdbcSinkProperties.rows(postgres)
                .set("table.name.format", "notes")
                .set("insert.mode", "insert");
    }

    private static List<SinkRecord> notes(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(n -> event(n, id(n), "Noted", Map.of("n", n, "body", "private-" + n)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void splitsAroundQuotedRecord(boolean tableMode) {
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = (tableMode ? table() : statement()).start()) {
            task.write(notes(0, BAD + 1));

            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("offset " + BAD)
                    .hasMessageNotContaining("private-");
            assertThat(log.text()).doesNotContain("private-");
        }
        assertThat(postgres.count("notes")).isEqualTo(BAD);
        assertThat(postgres.count("processed_events")).isEqualTo(BAD);
        assertThat(attemptedRows())
                .as("each row is tried in the failed batch and once more, while halving would try half as many again")
                .isLessThanOrEqualTo(2 * (BAD + 1));
    }

    @Test
    void writesRunOfBadRecordsSingly() {
        postgres.run("ALTER TABLE notes ADD CHECK (n < 1000)");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = statement().start()) {
            task.write(notes(1_000, 1_100));

            assertThat(task.deadLetters()).hasSize(100);
            assertThat(log.text()).doesNotContain("private-");
        }
        assertThat(attemptedRows())
                .as("a batch stops at its first row, so a failed batch before each rejection would double this")
                .isLessThan(110);
    }

    private static long attemptedRows() {
        return Long.parseLong(
                postgres.rows("SELECT last_value FROM notes_attempt_seq").get(0));
    }

    @Test
    void beginsWithSmallBatchesAfterRejection() {
        try (SinkTaskHarness task = statement().start()) {
            task.write(notes(BAD, BAD + 1));
            task.write(notes(100, 800));
        }
        assertThat(postgres.count("notes")).isEqualTo(700);
        assertThat(postgres.count("notes WHERE xmin = (SELECT xmin FROM notes WHERE n = 100)"))
                .isLessThanOrEqualTo(100);
    }
}
