package io.effectivelyonce.jdbc.guarantees;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.claims.AbstractRetentionIT;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractCrashPointsIT;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Sampled
class PostgresGuaranteesIT extends AbstractGuaranteesIT {
    @RegisterExtension
    static final PostgresExtension DATABASE = new PostgresExtension();

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "postgresql");
    }

    @Test
    void holdsTheKeyOfAnIdThatTheEncodingLacks() {
        String latin = DATABASE.name() + "_latin";
        DATABASE.run("CREATE DATABASE " + latin + " ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        JdbcSinkProperties sink = JdbcSinkProperties.oneStatement(DATABASE)
                .set("connection.url", DATABASE.url().replace(DATABASE.name(), latin))
                .set("statements.one.sql", "SELECT :n::int")
                .set("event.id.from", "value.id")
                .set("event.id.type", "text")
                .set("preserve.key.order", "true");
        try (SinkTaskHarness task = sink.start()) {
            task.write(
                    SinkRecords.row(0, "a", Map.of("id", "\u20ac1", "n", 1)),
                    SinkRecords.row(1, "a", Map.of("id", "\u20ac2", "n", 1)),
                    SinkRecords.row(2, "b", Map.of("id", "\u20ac3")),
                    SinkRecords.row(3, "c", Map.of("id", "4", "n", 1)));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
            assertThat(task.metric("held-records").longValue()).isEqualTo(3);
        }
    }

    @Test
    void runsFallbackForAnExclusionConstraintThatFailsAtTheCommit() {
        DATABASE.run("""
                CREATE TABLE stays (nights int4range,
                    CONSTRAINT no_overlap EXCLUDE USING gist (nights WITH &&) DEFERRABLE INITIALLY DEFERRED);
                CREATE TABLE declined (arrival int)""");
        JdbcSinkProperties sink = JdbcSinkProperties.oneStatement(DATABASE)
                .set("statements", "one,decline")
                .set("statements.one.sql", "INSERT INTO stays VALUES (int4range(:arrival, :departure))")
                .set("statements.decline.on.constraint", "no_overlap")
                .set("statements.decline.sql", "INSERT INTO declined VALUES (:arrival)")
                .set("event.id.from", "value.id")
                .set("event.id.type", "text");
        try (SinkTaskHarness task = sink.start()) {
            task.write(
                    SinkRecords.row(0, "a", Map.of("id", "1", "arrival", 1, "departure", 5)),
                    SinkRecords.row(1, "a", Map.of("id", "2", "arrival", 4, "departure", 8)),
                    SinkRecords.row(2, "a", Map.of("id", "3", "arrival", 5, "departure", 8)));
        }

        assertThat(DATABASE.rows("SELECT nights FROM stays ORDER BY 1")).containsExactly("[1,5)", "[5,8)");
        assertThat(DATABASE.rows("SELECT arrival FROM declined")).containsExactly("4");
    }

    @Nested
    class DailyRetention extends AbstractRetentionIT {
        DailyRetention() {
            super(server(), "daily");
        }
    }

    @Nested
    class CrashPoints extends AbstractCrashPointsIT {
        CrashPoints() {
            super(server());
        }

        @Test
        void aCrashChangesNothingDuringCopyArraysSumsOrOptimisticWrites() throws Exception {
            crashAtEachPoint(new BacklogOfStatements());
        }

        @Test
        void aCrashChangesNothingDuringALoopOnTheServer() throws Exception {
            crashAtEachPoint(new BacklogInALoop());
        }

        @ParameterizedTest
        @MethodSource("kindsWithTriggers")
        void aCrashChangesNothingWhileTheServerCommitsEachEvent(Kind kind) throws Exception {
            db.run(JdbcSinkProperties.triggerOn("payments", "orders"));
            crashAtEachPoint(kind);
        }

        @Test
        void aCrashChangesNothingDuringABacklogOfRows() throws Exception {
            crashAtEachPoint(new BacklogOfRows(2 * OptimisticWrites.BACKLOG));
        }

        @Test
        @Tag("slow")
        void survivesCrashInFailedCopyOrBacklog() throws Exception {
            crashAtEachPoint(new BacklogOfRows(OptimisticWrites.BACKLOG));
        }
    }
}
