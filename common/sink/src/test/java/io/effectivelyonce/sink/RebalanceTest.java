package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static io.effectivelyonce.sink.testing.TaskScenario.UNREADABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.TaskScenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests rebalances, and Connect rewinding on its own. */
class RebalanceTest {
    private final TaskScenario scenario = TaskScenario.tolerant();

    @Test
    void resultsBeforeARevocationAreCommittedWithIt() {
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);

        scenario.worker.revoke(P0);

        assertThat(scenario.committed(P0)).isEqualTo(1);
    }

    @Test
    void revokedAndLostPartitionsGetTimeForSentRecords() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        PartitionAssignment first = scenario.writer.entry(P0, 0).assignment();
        PartitionAssignment second = scenario.writer.entry(P1, 0).assignment();

        scenario.worker.revoke(P0);
        assertThat(scenario.writer.abandoned()).containsExactly(first);
        assertThat(first.isActive()).isFalse();
        assertThat(second.isActive()).isTrue();

        scenario.worker.lose(P1);
        assertThat(scenario.writer.abandoned()).containsExactlyInAnyOrder(first, second);
        assertThat(scenario.writer.abandonWaits()).containsOnly(TaskScenario.CLOSE);
    }

    @Test
    void lateResultsOfAnEndedAssignmentAreIgnored() {
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        PendingRecord<String> late = scenario.writer.entry(P0, 0);
        scenario.worker.revoke(P0);
        scenario.writer.settles(late, Outcome.APPLIED);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isZero();

        scenario.writer.settles(late, Outcome.APPLIED);
        scenario.applies(P0, 1);
        scenario.worker.commit();
        assertThat(scenario.committed(P0))
                .as("the redelivered record has no outcome")
                .isZero();

        scenario.writer.settles(scenario.writer.entry(P0, 0), Outcome.DUPLICATE);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(2);
    }

    @Test
    void anIgnoredResultIsNotCounted() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        PendingRecord<String> late = scenario.writer.entry(P0, 0);
        scenario.worker.lose(P0);
        scenario.writer.settles(late, Outcome.APPLIED);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        PendingRecord<String> again = scenario.writer.entry(P0, 0);
        scenario.writer.settles(again, Outcome.DUPLICATE);
        scenario.writer.settles(again, Outcome.DUPLICATE);
        scenario.worker.poll();

        assertThat(scenario.outcomes.of(Outcome.APPLIED)).isZero();
        assertThat(scenario.outcomes.of(Outcome.DUPLICATE)).isEqualTo(1);
    }

    @Test
    void aLateRejectionOfAnEndedAssignmentIsNotReported() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.findsFault(P0, 0);
        scenario.worker.lose(P0);

        scenario.worker.poll();

        assertThat(scenario.reporter.reports()).isEmpty();
    }

    @Test
    void aReportOfAnEndedAssignmentIsIgnored() {
        scenario.cluster.append(P0, UNREADABLE);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.worker.lose(P0);
        scenario.reporter.only().future().cancel(true); // as Connect does for lost partitions

        scenario.worker.poll();

        assertThat(scenario.outcomes.of(Outcome.REJECTED)).isZero();
    }

    @Test
    void lostPartitionsCommitNothing() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);

        scenario.worker.lose(P0);

        assertThat(scenario.committed(P0)).isZero();
    }

    @Test
    void aLostPartitionFreesItsShareOfTheLimits() {
        TaskScenario full = TaskScenario.tolerant(TaskScenario.limitedTo(2));
        full.cluster.append(P0, OK, OK);
        full.cluster.append(P1, OK);
        full.worker.assign(P0);
        full.worker.poll();
        full.worker.lose(P0);
        full.worker.assign(P1);

        full.worker.poll();

        assertThat(full.worker.paused()).isEmpty();
        assertThat(full.writer.accepted()).hasSize(3);
        assertThat(full.worker.context().timeout()).isPositive();
        full.applies(P1, 0);
        full.worker.poll();
        assertThat(full.worker.context().timeout())
                .as("nothing is left to wait for")
                .isEqualTo(-1);
    }

    @Test
    void aNewAssignmentBeginsWhenConnectRewinds() {
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        PendingRecord<String> old = scenario.writer.entry(P0, 1);
        scenario.applies(P0, 0);
        scenario.worker.commit();

        scenario.worker.goBackToLastCommitted();
        scenario.worker.poll();

        assertThat(scenario.writer.abandoned()).containsExactly(old.assignment());
        assertThat(scenario.writer.abandonWaits())
                .as("put does not wait for the revocation")
                .containsExactly(Duration.ZERO);
        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L, 1L, 2L, 1L, 2L);
        scenario.writer.settles(old, Outcome.APPLIED);
        scenario.applies(P0, 2);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(1);
        scenario.applies(P0, 1);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void afterARewindByConnectNothingAboveItsPositionIsCommitted() {
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0, 1);
        scenario.worker.goBackToLastCommitted();

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isZero();
    }

    @Test
    void anIdleTaskStops() {
        scenario.worker.stop();

        assertThat(scenario.writer.closed()).isTrue();
        assertThat(scenario.writer.abandoned()).isEmpty();
    }
}
