package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.jdbc.guarantees.claims.AbstractRetentionIT;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractCrashPointsIT;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PostgresGuaranteesIT extends AbstractGuaranteesIT {
    @RegisterExtension
    static final PostgresExtension DATABASE = new PostgresExtension();

    @Override
    ServerUnderTest server() {
        return new ServerUnderTest(DATABASE, "postgresql");
    }

    @Nested
    class DailyRetention extends AbstractRetentionIT {
        DailyRetention() {
            super(server(), "daily");
        }
    }

    @Nested
    @Tag("smoke")
    class CrashPoints extends AbstractCrashPointsIT {
        CrashPoints() {
            super(server());
        }

        @Test
        @Tag("system")
        void aCrashChangesNothingDuringCopyArraysSumsOrOptimisticWrites() throws Exception {
            crashAtEachPoint(new BacklogOfStatements());
        }

        @Test
        @Tag("system")
        void aCrashChangesNothingDuringALoopOnTheServer() throws Exception {
            crashAtEachPoint(new BacklogInALoop());
        }

        @ParameterizedTest
        @MethodSource("kindsWithTriggers")
        @Tag("system")
        void aCrashChangesNothingWhileTheServerCommitsEachEvent(Kind kind) throws Exception {
            db.run(JdbcSinkProperties.triggerOn("payments", "orders"));
            crashAtEachPoint(kind);
        }

        @Test
        @Tag("system")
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
