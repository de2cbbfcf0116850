package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.SinkRecords;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class OffsetTrackerTest {
    private final OffsetTracker<String> tracker = new OffsetTracker<>();

    @Test
    void aCompletedRecordIsRemovedEvenIfAnEarlierOneIsPending() {
        tracker.open(P0);
        deliver(P0, 0);
        WeakReference<PendingRecord<String>> settled = deliverAndSettle(P0, 1);

        await().until(() -> {
            System.gc();
            return settled.get() == null;
        });

        assertThat(tracker.lowestPending(P0)).hasValue(0);
    }

    /** A separate method, so that no local variable references the record. */
    private WeakReference<PendingRecord<String>> deliverAndSettle(TopicPartition partition, long offset) {
        PendingRecord<String> entry = deliver(partition, offset);
        tracker.complete(entry);
        return new WeakReference<>(entry);
    }

    @Test
    void aRecordIsCompletedOnce() {
        tracker.open(P0);
        PendingRecord<String> entry = deliver(P0, 0);

        assertThat(tracker.isPending(entry)).isTrue();
        assertThat(tracker.complete(entry)).isTrue();
        assertThat(tracker.isPending(entry)).isFalse();
        assertThat(tracker.complete(entry)).isFalse();
        assertThat(tracker.hasPending()).isFalse();
    }

    @Test
    void aRecordOfAnEndedAssignmentCantBeCompleted() {
        tracker.open(P0);
        PendingRecord<String> old = deliver(P0, 0);
        assertThat(tracker.open(P0)).containsSame(old.assignment());
        deliver(P0, 0);

        assertThat(tracker.complete(old)).isFalse();
        assertThat(tracker.lowestPending(P0)).hasValue(0);
    }

    @Test
    void theLimitsApplyToThePendingRecordsOfAllPartitions() {
        tracker.open(P0);
        tracker.open(P1);
        List<PendingRecord<String>> open = new ArrayList<>();
        open.add(deliver(P0, 0));
        assertThat(tracker.isFull(Limits.of(2, 100))).isFalse();
        assertThat(tracker.isFull(Limits.of(100, 10))).isTrue();
        open.add(deliver(P1, 0));
        assertThat(tracker.isFull(Limits.of(2, 100))).isTrue();

        tracker.complete(open.get(0));
        assertThat(tracker.isFull(Limits.of(2, 11))).isFalse();

        tracker.end(Set.of(P0, P1));
        assertThat(tracker.hasPending()).isFalse();
        assertThat(tracker.isFull(Limits.of(1, 1))).isFalse();
        assertThat(tracker.partitions()).isEmpty();
        assertThat(tracker.lowestPending(P1)).isEmpty();
    }

    @Test
    void seenOffsetsBelongToTheAssignment() {
        tracker.open(P0);
        PartitionAssignment assignment = tracker.assignment(P0).orElseThrow();
        tracker.rememberDelivered(assignment, record(P0, 7));
        assertThat(tracker.hasSeen(assignment, 7)).isTrue();
        assertThat(tracker.hasSeen(assignment, 8)).isFalse();

        tracker.open(P0);
        assertThat(tracker.hasSeen(tracker.assignment(P0).orElseThrow(), 0)).isFalse();
    }

    @Test
    void theLagAndTheAgeAreThoseOfThePartitionThatIsFurthestBehind() {
        tracker.open(P0);
        tracker.open(P1);
        PendingRecord<String> first = deliver(P1, 10);
        await().until(() -> System.nanoTime() > first.since());
        PendingRecord<String> second = deliver(P0, 3);
        tracker.complete(deliver(P1, 14));
        assertThat(tracker.lag()).isEqualTo(5);
        assertThat(tracker.oldestPending()).hasValue(first.since());

        tracker.complete(first);
        await().until(() -> System.nanoTime() > second.since());
        SinkRecord late = SinkRecords.timestamped(77, record(P1, 15));
        tracker.add(tracker.assignment(P1).orElseThrow(), late, "event", 10);

        assertThat(tracker.lag()).isEqualTo(1);
        assertThat(tracker.oldestPending()).hasValue(second.since());
        assertThat(tracker.oldestTimestamp()).hasValue(77);
    }

    @Test
    void afterARewindConnectsPositionCountsOnlyBeyondItsTarget() {
        tracker.open(P0);
        PartitionAssignment before = tracker.assignment(P0).orElseThrow();
        assertThat(tracker.rewind(before, Rewind.to(Rewind.Reason.LOST_COMMITS, 5)))
                .containsSame(before);
        PartitionAssignment after = tracker.assignment(P0).orElseThrow();

        tracker.advanceTo(after, 5);
        assertThat(tracker.offsets()).isEmpty();

        tracker.advanceTo(after, 6);
        assertThat(tracker.offsets()).containsEntry(after, new AssignmentOffsets(6, 6, 6, 6));
    }

    @Test
    void heldUpRecordsAreLeftOutOfTheBytesAndMarkOnlyTheirPartition() {
        tracker.open(P0);
        tracker.open(P1);
        PendingRecord<String> held = deliver(P0, 0);
        PendingRecord<String> other = deliver(P1, 0);

        tracker.setHeldUp(Set.of(P0));

        assertThat(tracker.isFullWithout(List.of(held), Limits.of(100, 10))).isTrue();
        assertThat(tracker.isFullWithout(List.of(held), Limits.of(100, 11))).isFalse();
        assertThat(held.assignment().isHeldUp()).isTrue();
        assertThat(other.assignment().isHeldUp()).isFalse();
    }

    private PendingRecord<String> deliver(TopicPartition partition, long offset) {
        return tracker.add(tracker.assignment(partition).orElseThrow(), record(partition, offset), "event", 10);
    }

    private static SinkRecord record(TopicPartition partition, long offset) {
        return new SinkRecord(partition.topic(), partition.partition(), null, null, null, null, offset);
    }
}
