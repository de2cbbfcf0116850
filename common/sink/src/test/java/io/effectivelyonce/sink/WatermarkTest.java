package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.FILTERED;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.TaskScenario;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/** Tests that offsets are committed only up to the first record without an outcome. */
class WatermarkTest {
    private final TaskScenario scenario = TaskScenario.tolerant();

    @Test
    void noOffsetBeyondARecordWithoutAnOutcomeIsCommitted() {
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isZero();

        scenario.applies(P0, 2, 1);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).as("0 is still pending").isZero();

        scenario.applies(P0, 0);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void theOffsetAdvancesWithEveryOutcomeOfTheWriter() {
        scenario.cluster.append(P0, OK, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        scenario.writer.settles(scenario.writer.entry(P0, 0), Outcome.APPLIED);
        scenario.writer.settles(scenario.writer.entry(P0, 1), Outcome.DUPLICATE);
        scenario.writer.settles(scenario.writer.entry(P0, 2), Outcome.STALE);
        scenario.writer.settles(scenario.writer.entry(P0, 3), Outcome.FILTERED);
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(4);
        for (Outcome outcome : Outcome.values()) {
            assertThat(scenario.outcomes.of(outcome))
                    .as(outcome.label())
                    .isEqualTo(outcome == Outcome.REJECTED ? 0 : 1);
        }
    }

    @Test
    void aWriterCantReportTheOutcomeRejected() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        assertThatThrownBy(() -> scenario.writer.settles(scenario.writer.entry(P0, 0), Outcome.REJECTED))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void partitionsDoNotHoldEachOtherBack() {
        scenario.cluster.append(P0, OK, OK);
        scenario.cluster.append(P1, OK, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();

        scenario.applies(P1, 0, 1);
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isZero();
        assertThat(scenario.committed(P1)).isEqualTo(2);
    }

    @Test
    void filteredRecordsDoNotHoldTheWatermarkBack() {
        scenario.cluster.append(P0, FILTERED, OK, FILTERED, FILTERED);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(1);

        scenario.applies(P0, 1);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(4);
        assertThat(scenario.outcomes.of(Outcome.FILTERED)).isEqualTo(3);
    }

    @Test
    void offsetsOfDroppedRecordsAreCommitted() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.appendDroppedByConnect(P0);
        scenario.cluster.appendDroppedByConnect(P0);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void offsetsOfAFailedPutAreNotCommitted() {
        scenario.cluster.append(P0, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);
        scenario.worker.commit();
        scenario.cluster.append(P0, FILTERED);
        scenario.writer.failsWith(new ConnectException("wrong password"));

        assertThatThrownBy(() -> scenario.worker.poll()).hasMessage("wrong password");
        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isEqualTo(1);
    }

    @Test
    void offsetsAreCommittedForTheOriginalTopic() {
        TopicPartition renamed = new TopicPartition("invoices", 0);
        scenario.cluster.appendUnderAnotherTopic(P0, "invoices", OK);
        scenario.cluster.appendUnderAnotherTopic(P0, "invoices", OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);

        assertThat(scenario.worker.preCommit()).containsOnlyKeys(P0);
        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isEqualTo(1);
        assertThat(scenario.committed(renamed)).isZero();
    }

    /**
     * The offset of such a record can't be tracked, and it could be lost. Connect itself restores the coordinates after
     * the transforms, so the test calls the task directly.
     */
    @Test
    void aRecordWithoutItsOriginalCoordinatesStopsTheTask() {
        scenario.worker.assign(P0);
        SinkRecord moved = new SinkRecord("invoices", 0, null, null, null, OK, 1);

        assertThatThrownBy(() -> scenario.worker.task().put(List.of(moved)))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("topic invoices, partition 0, offset 1")
                .hasMessageContaining("newRecord");
        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isZero();
    }

    @Test
    void preCommitReturnsOnlyTheGivenPartitions() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        scenario.writer.forgetsFrom(P1, 0);
        scenario.worker.poll();

        assertThat(scenario.worker.task().preCommit(Map.of(P0, new OffsetAndMetadata(1))))
                .containsOnlyKeys(P0);
    }

    @Test
    void preCommitNeverReturnsMoreThanWasDelivered() {
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();

        assertThat(scenario.worker.task().preCommit(Map.of(P0, new OffsetAndMetadata(0))))
                .containsEntry(P0, new OffsetAndMetadata(0));
        scenario.applies(P0, 0, 1);
        assertThat(scenario.worker.task().preCommit(Map.of(P0, new OffsetAndMetadata(1))))
                .containsEntry(P0, new OffsetAndMetadata(1));
    }

    @Test
    void preCommitReturnsOnlyAssignedPartitions() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        scenario.applies(P0, 0);
        scenario.worker.revoke(P0);

        assertThat(scenario.worker.currentOffsets()).containsOnlyKeys(P0, P1);
        assertThat(scenario.worker.task().preCommit(scenario.worker.currentOffsets()))
                .containsOnlyKeys(P1);
    }

    @Test
    void theCommitAtStopDoesNotAffectRevokedPartitions() {
        scenario.cluster.append(P0, OK, OK);
        scenario.cluster.append(P1, OK);
        scenario.worker.assign(P0, P1);
        scenario.worker.poll();
        scenario.worker.revoke(P0);
        scenario.cluster.commit(P0, 2); // by the new owner

        scenario.applies(P1, 0);
        scenario.worker.stop();

        assertThat(scenario.committed(P0)).isEqualTo(2);
        assertThat(scenario.committed(P1)).isEqualTo(1);
        assertThat(scenario.writer.closed()).isTrue();
    }

    @Test
    void afterACrashRecordsAboveTheWatermarkAreRedelivered() {
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0, 2);
        scenario.worker.commit();

        scenario.startTask();
        scenario.worker.assign(P0);
        scenario.worker.poll();

        assertThat(scenario.writer.accepted()).extracting(PendingRecord::offset).containsExactly(1L, 2L);
    }
}
