package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/** The offset store's state for one assignment of a partition. Each rewind resets it. */
record PartitionOffsetState<E>(
        PartitionAssignment assignment,
        UncommittedRecords<E> records,
        ConfirmedRows rows,
        CheckpointState checkpointState) {

    PartitionOffsetState(PartitionAssignment assignment, AssignmentOffsets taskOffsets, InstantSource clock) {
        this(
                assignment,
                new UncommittedRecords<>(taskOffsets),
                new ConfirmedRows(assignment, taskOffsets.begin(), clock),
                new CheckpointState());
    }

    void update(AssignmentOffsets taskOffsets) {
        records.update(taskOffsets);
        checkpointState.idleSince = OptionalLong.empty();
    }

    TopicPartition name() {
        return assignment.partition();
    }

    long begin() {
        return records.taskOffsets().begin();
    }

    /** Returns the offset below which every record has its outcome, including a confirmed dead letter. */
    long watermark() {
        return records.taskOffsets().safe();
    }

    /** Returns whether the stored offset has to be raised even without further records. */
    boolean hasAdvanced() {
        return records.safeAfter(List.of()) > rows.confirmed().orElse(-1);
    }

    /** Returns whether the task has read a record that contradicts the checkpoint. */
    boolean contradicts(OffsetCheckpoint stored) {
        ReadPosition known = records.positionUpTo(stored.to(), assignment.first());
        return stored.isContradictedBy(known.offset(), known.newest());
    }
}
