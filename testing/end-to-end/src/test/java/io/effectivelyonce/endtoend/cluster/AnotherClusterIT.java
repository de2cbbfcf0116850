package io.effectivelyonce.endtoend.cluster;

import io.effectivelyonce.endtoend.support.CommandLineTools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the tests of the page "Another Kafka cluster" on one pair of clusters. */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("FaultRun") // A small machine has room for only one further set of servers at a time.
class AnotherClusterIT {
    private static TwoClusters clusters;

    @BeforeAll
    static void start() throws Exception {
        CommandLineTools.require("curl", "jq");
        clusters = TwoClusters.start();
    }

    @AfterAll
    static void stop() {
        if (clusters != null) {
            clusters.close();
        }
    }

    @Nested
    class UnguidedMove extends AbstractUnguidedMoveIT {
        UnguidedMove() {
            super(clusters);
        }
    }

    @Nested
    class OffsetIds extends AbstractOffsetIdsIT {
        OffsetIds() {
            super(clusters);
        }
    }

    @Nested
    class OffsetVersions extends AbstractOffsetVersionsIT {
        OffsetVersions() {
            super(clusters);
        }
    }

    @Nested
    class OutboxProcedures extends AbstractOutboxProceduresIT {
        OutboxProcedures() {
            super(clusters);
        }
    }

    @Nested
    class MySqlMove extends AbstractMySqlMoveIT {
        MySqlMove() {
            super(clusters);
        }
    }

    @Nested
    @Order(Integer.MAX_VALUE) // It comes last, because its failover kills a cluster.
    class PipelineMove extends AbstractPipelineMoveIT {
        PipelineMove() {
            super(clusters);
        }
    }
}
