package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.FILTERED;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.UNREADABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/** Tests a server that stores offsets itself: no higher offset than the server's is committed to Kafka. */
class CommittableOffsetsTest {
    private final TaskScenario scenario = TaskScenario.tolerant();

    @Test
    void offsetsAreCommittedOnlyAfterTheServerHasStoredThem() {
        scenario.writer.keepsBySteps();
        scenario.cluster.append(P0, OK, FILTERED, FILTERED);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);
        scenario.worker.commit();
        assertThat(scenario.worker.preCommit()).isEmpty();

        scenario.writer.keeps(P0, 1);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(1);

        scenario.writer.keeps(P0, 3);
        scenario.worker.commit();
        assertThat(scenario.committed(P0)).isEqualTo(3);
    }

    @Test
    void rewindsToFirstPendingRecord() {
        OffsetTracker<String> tracker = new OffsetTracker<>();
        FakeSinkTaskContext context = new FakeSinkTaskContext(Map.of());
        CommittableOffsets<String> offsets = new CommittableOffsets<>(context, scenario.writer, tracker);
        tracker.open(P0);
        PartitionAssignment first = tracker.assignment(P0).orElseThrow();
        tracker.add(first, new SinkRecord(P0.topic(), P0.partition(), null, null, null, null, 7), "event", 1);

        first.requestRewind(Rewind.to(Rewind.Reason.UNWRITTEN_RECORDS, Rewind.COMMITTABLE));
        new Rewinder<>(context, scenario.writer, tracker, offsets).rewindRequested();

        assertThat(first.isActive()).isFalse();
        assertThat(offsets.upperBound(tracker.assignment(P0).orElseThrow())).hasValue(7);
        tracker.open(P0);
        assertThat(tracker.assignment(P0).orElseThrow().ignoresRecords()).isFalse();
    }

    @Test
    void aStoredOffsetBeyondAPendingRecordIsNotCommitted() {
        scenario.writer.keepsBySteps();
        scenario.cluster.append(P0, OK, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.writer.keeps(P0, 2);

        scenario.worker.commit();

        assertThat(scenario.committed(P0)).isZero();
    }

    @Test
    void theOffsetsIncludeFilteredRecords() {
        scenario.cluster.append(P0, FILTERED, OK, OK, FILTERED);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 1, 4, 4));

        scenario.applies(P0, 1);
        scenario.worker.poll();
        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 2, 4, 4));

        scenario.applies(P0, 2);
        scenario.worker.poll();
        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 4, 4, 4));
    }

    @Test
    void aPendingDeadLetterReportLimitsTheStoredOffset() {
        scenario.cluster.append(P0, OK, UNREADABLE, OK);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 0, 1, 3));

        scenario.reporter.reports().get(0).completes();
        scenario.worker.poll();
        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 0, 3, 3));
    }

    @Test
    void theOffsetsIncludeDroppedRecords() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.appendDroppedByConnect(P0);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.applies(P0, 0);

        scenario.worker.commit();

        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(0, 2, 2, 2));
    }

    @Test
    void theOffsetsOfAnIdlePartitionAreItsPosition() {
        scenario.cluster.append(P0, OK, OK, OK);
        scenario.cluster.commit(P0, 3);
        scenario.worker.assign(P0);
        assertThat(scenario.worker.context().commitRequested()).isTrue();

        scenario.worker.poll();

        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(3, 3, 3, 3));
    }

    @Test
    void afterARewindTheOffsetsBeginWithTheFirstRecord() {
        scenario.cluster.append(P0, OK);
        scenario.cluster.appendDroppedByConnect(P0);
        scenario.cluster.append(P0, OK);
        scenario.cluster.commit(P0, 3);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        scenario.writer.forgetsFrom(P0, 1);
        scenario.worker.poll(0);
        scenario.worker.commit();
        assertThat(scenario.writer.standing(P0).begin()).isEqualTo(3);

        scenario.worker.poll();

        assertThat(scenario.writer.standing(P0)).isEqualTo(new AssignmentOffsets(2, 2, 3, 3));
    }

    @Test
    void anIdleTaskPollsUntilTheServerHasStoredItsOffsets() {
        scenario.writer.keepsBySteps();
        scenario.cluster.append(P0, FILTERED);
        scenario.worker.assign(P0);
        scenario.worker.poll();
        assertThat(scenario.worker.context().timeout()).isPositive();

        scenario.writer.keeps(P0, 1);
        scenario.worker.poll();

        assertThat(scenario.worker.context().timeout()).isNegative();
    }
}
