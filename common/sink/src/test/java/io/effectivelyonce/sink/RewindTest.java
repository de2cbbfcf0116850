package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.TaskScenario;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the task rewinds if the server has lost commits. */
class RewindTest {
    private final TaskScenario scenario = TaskScenario.tolerant();

    @BeforeEach
    void commitFourOfFiveRecords() {
        scenario.cluster.append(P0, OK, OK, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0, 1, 2, 3);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(4);
    }

    @Test
    void preCommitReturnsTheRewindUntilTheNextPut() {
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();

        assertThat(scenario.worker.preCommit().get(P0).offset()).isEqualTo(2);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).as("backwards").isEqualTo(2);

        scenario.worker.poll(1);
        scenario.applies(P0, 2);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).as("the rewind is over").isEqualTo(3);
    }

    /** Connect regards the offset of a rewind as committed, and would skip a later commit of the same offset. */
    @Test
    void aRewindIsCommittedBeforeConnectSeeks() {
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();
        assertThat(scenario.worker.context().commitRequested()).isTrue();

        scenario.worker.poll(0);

        assertThat(scenario.committed(P0)).isEqualTo(2);
    }

    @Test
    void leavesTentativeRewindUncommitted() {
        scenario.writer.entry(P0, 4).assignment().requestRewind(Rewind.toStored(Rewind.Reason.GAP, 2, 4));
        scenario.worker.poll();

        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isEqualTo(4);
    }

    @Test
    void aRewindDropsAllUnfinishedWorkOfThePartition() {
        PendingRecord<String> unfinished = scenario.writer.entry(P0, 4);
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();

        assertThat(unfinished.assignment().isActive()).isFalse();
        assertThat(scenario.writer.abandoned()).containsExactly(unfinished.assignment());
        scenario.writer.settles(unfinished, Outcome.APPLIED);
        scenario.worker.poll();
        scenario.applies(P0, 2, 3);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(4);
    }

    @Test
    void recordsInThePutOfARewindAreIgnoredAndRedelivered() {
        scenario.cluster.append(P0, OK);
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();
        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(0L, 1L, 2L, 3L, 4L);

        scenario.worker.poll();

        assertThat(scenario.writer.accepted())
                .extracting(PendingRecord::offset)
                .containsExactly(0L, 1L, 2L, 3L, 4L, 2L, 3L, 4L, 5L);
        scenario.applies(P0, 2, 3, 4, 5);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(6);
    }

    @Test
    void aRewindDoesNotAffectOtherPartitions() {
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P1);
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();

        scenario.applies(P1, 0);
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(2);
        assertThat(scenario.committed(P1)).isEqualTo(1);
    }

    @Test
    void aRevokedPartitionIsNotRewound() {
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.revoke(P0);
        scenario.worker.poll();

        assertThat(scenario.worker.preCommit()).isEmpty();
        scenario.worker.assign(P0);
        scenario.worker.poll();
        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).endsWith(4L);
    }

    @Test
    void aRewindEndsWithItsAssignment() {
        scenario.writer.forgetsFrom(P0, 2);
        scenario.worker.poll();
        scenario.worker.commit();
        scenario.worker.lose(P0);
        scenario.cluster.commit(P0, 5); // by another owner, which has rewound and caught up
        scenario.worker.assign(P0);

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(5);
    }

    @Test
    void aTaskThatStopsDuringARewindStillCommitsItsOffset() {
        scenario.cluster.append(P1, TaskScenario.FATAL);
        scenario.worker.assign(P1);
        scenario.writer.forgetsFrom(P0, 2);
        assertThatThrownBy(() -> scenario.worker.poll()).isInstanceOf(ConnectException.class);

        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isEqualTo(2);
    }
}
