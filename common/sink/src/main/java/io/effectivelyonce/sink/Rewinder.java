package io.effectivelyonce.sink;

import io.effectivelyonce.sink.PartitionAssignment.State;
import io.effectivelyonce.sink.Rewind.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the requested {@linkplain Rewind rewinds}, and takes each assignment that begins with one through its
 * {@linkplain State states}. Only the task thread uses this class.
 *
 * <p>Each {@code put} calls {@link #polled}, then {@link #read} for each record, and then {@link #rewindRequested}.
 * Checking a checkpoint requires two rewinds to the same offset: after the first the task only inspects the records'
 * timestamps, and after the second it writes the records.
 */
final class Rewinder<E> {
    private static final Logger LOG = LoggerFactory.getLogger(Rewinder.class);

    private final SinkTaskContext context;
    private final SinkWriter<E> writer;
    private final OffsetTracker<E> tracker;
    private final CommittableOffsets<E> committable;

    Rewinder(
            SinkTaskContext context,
            SinkWriter<E> writer,
            OffsetTracker<E> tracker,
            CommittableOffsets<E> committable) {
        this.context = context;
        this.writer = writer;
        this.tracker = tracker;
        this.committable = committable;
    }

    /** This method must be called at the start of each {@code put}: by then Connect has done the seeks. */
    void polled(Predicate<TopicPartition> paused) {
        long now = writer.scheduler().nanoTime();
        for (PartitionAssignment assignment : tracker.assignments()) {
            assignment.firstWithoutRoom = OptionalLong.empty();
            if (assignment.state() == State.SEEKING) {
                afterSeek(assignment, now);
            }
            assignment.checkpointCheck.ifPresent(check -> check.polled(now, paused.test(assignment.partition())));
        }
    }

    private static void afterSeek(PartitionAssignment assignment, long now) {
        assignment.needsOffsetInCommits = false;
        assignment.lastCommit = OptionalLong.empty();
        Rewind rewind = assignment.begunBy().orElseThrow();
        if (rewind.reason() == Reason.CHECK_CHECKPOINT) {
            CheckpointCheck check = new CheckpointCheck(rewind.checkpoint(), now);
            check.logBegin(assignment.partition());
            assignment.checkpointCheck = Optional.of(check);
            assignment.setState(State.CHECKING_CHECKPOINT);
        } else {
            assignment.setState(State.SCANNING);
        }
    }

    /** Looks at a delivered record. Afterwards the assignment's state says what the task does with that record. */
    void read(PartitionAssignment assignment, SinkRecord record) {
        if (assignment.state() == State.CHECKING_CHECKPOINT) {
            assignment.checkpointCheck.orElseThrow().read(record);
        } else if (assignment.state() == State.SCANNING) {
            if (!tracker.hasSeenAny(assignment)) {
                writer.offsetStore().ifPresent(store -> store.checkFirstRecord(assignment, record));
            }
            if (assignment.begunBy().orElseThrow().scan().endsAt(record)) {
                assignment.setState(State.WRITING);
            }
        }
    }

    /**
     * Has Connect deliver this record and the later ones of its partition again, because the task has no room for them.
     * The assignment continues, so the earlier records keep their work and their outcomes.
     */
    void readLater(PartitionAssignment assignment, long offset) {
        LOG.debug("Reading {} again from offset {}: the task has no room for the rest of the poll", assignment, offset);
        tracker.advanceTo(assignment, offset);
        assignment.firstWithoutRoom = OptionalLong.of(offset);
        assignment.needsOffsetInCommits = true;
        if (assignment.lastCommit.isEmpty()) {
            assignment.lastCommit = OptionalLong.of(tracker.startOffset(assignment));
        }
        context.offset(assignment.partition(), offset);
    }

    /** Seeks to the beginning for a {@link LookBack}, which returns to its position with {@link #readLater}. */
    void seekToBeginning(PartitionAssignment assignment) {
        context.offset(assignment.partition(), 0);
    }

    /** Rewinds the partitions for which that was requested, and drops their unfinished work. */
    void rewindRequested() {
        for (PartitionAssignment assignment : tracker.assignments()) {
            assignment
                    .checkpointCheck
                    .filter(CheckpointCheck::hasEnded)
                    .ifPresent(check -> endCheckpointCheck(assignment, check));
            assignment.requestedRewind().ifPresent(rewind -> rewind(assignment, rewind));
        }
    }

    private static void endCheckpointCheck(PartitionAssignment assignment, CheckpointCheck check) {
        assignment.storeResultOf(check);
        check.logResult(assignment.partition());
        assignment.requestRewind(Rewind.to(
                Reason.CHECKPOINT_CHECKED, assignment.begunBy().orElseThrow().newOffset()));
    }

    private void rewind(PartitionAssignment assignment, Rewind rewind) {
        long offset = newOffsetOf(assignment, rewind);
        LOG.debug("Rewinding {} to offset {}: {}", assignment.partition(), offset, rewind.reason().text);
        tracker.rewind(assignment, rewind.withNewOffset(offset));
        writer.revoke(Set.of(assignment), Duration.ZERO);
        context.offset(assignment.partition(), offset);
        if (!rewind.isTentative()) {
            // Connect commits before it seeks, and regards the new offset as committed after that.
            context.requestCommit();
        }
    }

    /** Returns the offset to seek to, which is never above a record without an outcome. */
    private long newOffsetOf(PartitionAssignment assignment, Rewind rewind) {
        if (rewind.newOffset() == Rewind.COMMITTABLE) {
            long watermark = tracker.offsets().get(assignment).safe();
            return Math.min(watermark, committable.upperBound(assignment).orElse(watermark));
        }
        // The server's offset may be past a record whose dead letter isn't in the DLQ yet.
        long pending = tracker.lowestPending(assignment.partition()).orElse(Long.MAX_VALUE);
        return Math.min(rewind.newOffset(), pending);
    }

    /** Returns whether a rewind or a check of a checkpoint needs a further {@code put}, even without new records. */
    boolean hasWork() {
        return tracker.assignments().stream().anyMatch(PartitionAssignment::ignoresRecords);
    }
}
