package io.effectivelyonce.sink;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Tracks the pending records, which have no outcome yet, per partition and in offset order. The lowest pending offset
 * of a partition is its watermark.
 *
 * <p>Filtered records are not kept, since they neither hold back nor move the watermark. A completed record is removed
 * at once, even if an earlier one stays pending for a long time, so the records in memory are exactly those that count
 * against the limits. Only the task thread uses this class.
 *
 * <p>Each {@link PartitionAssignment} is tracked separately. A record is <i>delivered</i> when Connect hands it to the
 * task. A {@link ReadPosition} is the offset of a delivered record, with the newest timestamp up to there. The
 * <i>limits</i> bound the number and the memory of the pending records.
 */
final class OffsetTracker<E> {
    private static final long UNKNOWN = -1;

    private final Map<TopicPartition, PartitionState<E>> states = new HashMap<>();

    /** The number of pending records in all partitions. */
    private int records;

    /** The memory of those records. */
    private long bytes;

    private static final class PartitionState<E> {
        final PartitionAssignment assignment;
        final PendingRecordList<E> pendingRecords = new PendingRecordList<>();
        /** Pending records that could not be converted, and that the writer never gets. */
        final LinkedHashSet<PendingRecord<E>> unconverted = new LinkedHashSet<>();

        /** The memory of the pending records. */
        long bytes;

        /** The offset of the last record that has reached the task. */
        long lastDelivered = UNKNOWN;

        /** The offset of the first delivered record, or Connect's position if that was known earlier. */
        long startOffset = UNKNOWN;

        /** The offset after the last record read. It also covers records that transforms dropped. */
        long next = UNKNOWN;

        PartitionState(PartitionAssignment assignment) {
            this.assignment = assignment;
        }

        void rememberDelivered(long offset) {
            lastDelivered = offset;
            startOffset = startOffset == UNKNOWN ? offset : startOffset;
            next = offset + 1;
        }

        AssignmentOffsets offsets() {
            long watermark =
                    pendingRecords.isEmpty() ? next : pendingRecords.first().offset();
            long firstUnconverted =
                    unconverted.isEmpty() ? next : unconverted.iterator().next().offset();
            // A pending record's readBefore() is the position that the task had reached when that record arrived.
            ReadPosition readBeforeUnconverted = unconverted.isEmpty()
                    ? assignment.delivered
                    : unconverted.iterator().next().readBefore();
            return new AssignmentOffsets(startOffset, watermark, firstUnconverted, next, readBeforeUnconverted);
        }
    }

    /** Begins an assignment of the partition. Ends and returns the previous assignment, if there is one. */
    Optional<PartitionAssignment> open(TopicPartition partition) {
        return replaceAssignment(new PartitionAssignment(partition));
    }

    /** Begins the assignment that follows a rewind. Ends and returns the previous assignment. */
    Optional<PartitionAssignment> rewind(PartitionAssignment assignment, Rewind rewind) {
        return replaceAssignment(assignment.after(rewind));
    }

    private Optional<PartitionAssignment> replaceAssignment(PartitionAssignment assignment) {
        Optional<PartitionAssignment> before = end(assignment.partition());
        states.put(assignment.partition(), new PartitionState<>(assignment));
        return before;
    }

    /** Ends the assignment of the partition and forgets its pending records. */
    Optional<PartitionAssignment> end(TopicPartition partition) {
        PartitionState<E> state = states.remove(partition);
        if (state == null) {
            return Optional.empty();
        }
        state.assignment.end();
        // The records are unlinked, because one that the writer still has would keep all the others in memory.
        while (!state.pendingRecords.isEmpty()) {
            uncount(state, state.pendingRecords.first());
            state.pendingRecords.remove(state.pendingRecords.first());
        }
        return Optional.of(state.assignment);
    }

    /** Returns the active assignment of the partition. */
    Optional<PartitionAssignment> assignment(TopicPartition partition) {
        return Optional.ofNullable(states.get(partition)).map(state -> state.assignment);
    }

    List<PartitionAssignment> assignments() {
        return states.values().stream().map(state -> state.assignment).toList();
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(states.keySet());
    }

    /**
     * Returns whether this offset or a higher one was delivered before, which means that Connect has rewound the
     * partition.
     */
    boolean hasSeen(PartitionAssignment assignment, long offset) {
        return offset <= states.get(assignment.partition()).lastDelivered;
    }

    boolean hasSeenAny(PartitionAssignment assignment) {
        return states.get(assignment.partition()).lastDelivered != UNKNOWN;
    }

    /** Remembers that a record was delivered, without making it pending. That is all that a filtered record needs. */
    void rememberDelivered(PartitionAssignment assignment, SinkRecord record) {
        states.get(assignment.partition()).rememberDelivered(record.originalKafkaOffset());
        assignment.rememberDelivered(record);
    }

    /**
     * Stores in each assignment, for other threads to read, the position up to which all records have their outcome.
     */
    void publishCompleted() {
        for (PartitionState<E> state : states.values()) {
            state.assignment.setCompleted(
                    state.pendingRecords.isEmpty()
                            ? state.assignment.delivered
                            : state.pendingRecords.first().readBefore());
        }
    }

    /**
     * Advances to Connect's position, which also moves past records that a transform dropped. The position is ignored
     * right after a rewind, until the next record shows where the partition continues.
     */
    void advanceTo(PartitionAssignment assignment, long next) {
        PartitionState<E> state = states.get(assignment.partition());
        long rewoundTo = assignment.begunBy().map(Rewind::newOffset).orElse(UNKNOWN);
        boolean hasNotStarted = state.startOffset == UNKNOWN && next <= rewoundTo;
        if (hasNotStarted) {
            return;
        }
        state.startOffset = state.startOffset == UNKNOWN ? next : state.startOffset;
        state.next = Math.max(state.next, next);
    }

    /** Returns the offset at which the assignment has begun to read. */
    long startOffset(PartitionAssignment assignment) {
        PartitionState<E> state = states.get(assignment.partition());
        return state.startOffset == UNKNOWN ? assignment.begunBy().orElseThrow().newOffset() : state.startOffset;
    }

    /** Returns the offsets of all assignments that have a known position. */
    Map<PartitionAssignment, AssignmentOffsets> offsets() {
        Map<PartitionAssignment, AssignmentOffsets> offsets = new HashMap<>();
        for (PartitionState<E> state : states.values()) {
            if (state.startOffset != UNKNOWN) {
                offsets.put(state.assignment, state.offsets());
            }
        }
        return offsets;
    }

    /** Adds a delivered record that waits for its outcome. The event is null if the conversion has failed. */
    PendingRecord<E> add(PartitionAssignment assignment, SinkRecord record, E event, long size) {
        PendingRecord<E> pending = new PendingRecord<>(assignment, record, event, size);
        rememberDelivered(assignment, record);
        PartitionState<E> state = states.get(assignment.partition());
        state.pendingRecords.add(pending);
        if (event == null) {
            state.unconverted.add(pending);
        }
        records++;
        bytes += size;
        state.bytes += size;
        return pending;
    }

    /** Returns whether the record waits for its outcome: its assignment is active, and it has none yet. */
    boolean isPending(PendingRecord<E> entry) {
        return entry.assignment().isActive() && entry.isListed;
    }

    /** Removes a record that has got its outcome. Returns false if the record was not pending. */
    boolean complete(PendingRecord<E> entry) {
        if (!isPending(entry)) {
            return false;
        }
        PartitionState<E> state = states.get(entry.assignment().partition());
        state.pendingRecords.remove(entry);
        if (entry.event() == null) {
            state.unconverted.remove(entry);
        }
        uncount(state, entry);
        return true;
    }

    /** Counts further memory for a pending record. */
    void addBytes(PendingRecord<E> pending, long more) {
        pending.bytes += more;
        bytes += more;
        states.get(pending.assignment().partition()).bytes += more;
    }

    /** Returns the memory of all pending records. */
    long bytes() {
        return bytes;
    }

    /** Returns whether the partition's pending records take more than an equal share of this memory. */
    boolean fillsShareOf(long memory, TopicPartition partition) {
        return states.get(partition).bytes > memory / states.size();
    }

    private void uncount(PartitionState<E> state, PendingRecord<E> pending) {
        records--;
        state.bytes -= pending.bytes();
        bytes -= pending.bytes();
    }

    /** Returns the lowest offset without an outcome. */
    OptionalLong lowestPending(TopicPartition partition) {
        PartitionState<E> state = states.get(partition);
        return state == null || state.pendingRecords.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(state.pendingRecords.first().offset());
    }

    /** Returns when the oldest pending record was delivered, on the clock of {@link System#nanoTime()}. */
    OptionalLong oldestPending() {
        return states.values().stream()
                .filter(state -> !state.pendingRecords.isEmpty())
                .mapToLong(state -> state.pendingRecords.first().since())
                // Values of nanoTime can overflow, so they are compared by their difference.
                .reduce((one, other) -> one - other < 0 ? one : other);
    }

    /** Returns the earliest timestamp among the first pending records of the partitions. */
    OptionalLong oldestTimestamp() {
        return states.values().stream()
                .filter(state -> !state.pendingRecords.isEmpty())
                .map(state -> state.pendingRecords.first().record().timestamp())
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .min();
    }

    /**
     * Returns the largest number of offsets, over all partitions, from the lowest offset without an outcome to the end
     * of the delivered records.
     */
    long lag() {
        return states.values().stream()
                .filter(state -> !state.pendingRecords.isEmpty())
                .mapToLong(state ->
                        state.lastDelivered + 1 - state.pendingRecords.first().offset())
                .max()
                .orElse(0);
    }

    boolean hasPending() {
        return hasMorePendingThan(0);
    }

    boolean hasMorePendingThan(int pendingRecords) {
        return records > pendingRecords;
    }

    boolean isFull(Limits limits) {
        return isFull(limits, records, bytes);
    }

    private static boolean isFull(Limits limits, int records, long bytes) {
        return records >= limits.records() || bytes >= limits.bytes();
    }

    /** Returns whether the pending records reach the limits even if the given records are not counted. */
    boolean isFullWithout(List<PendingRecord<E>> entries, Limits limits) {
        List<PendingRecord<E>> pending =
                entries.stream().filter(this::isPending).toList();
        return isFull(limits, records - pending.size(), bytes - bytesOf(pending));
    }

    private long bytesOf(List<PendingRecord<E>> entries) {
        return entries.stream().mapToLong(PendingRecord::bytes).sum();
    }

    /**
     * Returns no partitions unless the given records alone reach the limits. Otherwise returns the partitions whose
     * records among them take at least an equal share of the limits.
     */
    Set<TopicPartition> filledBy(List<PendingRecord<E>> entries, Limits limits) {
        List<PendingRecord<E>> pending =
                entries.stream().filter(this::isPending).toList();
        if (!isFull(limits, pending.size(), bytesOf(pending))) {
            return Set.of();
        }
        Map<TopicPartition, List<PendingRecord<E>>> byPartition = new HashMap<>(pending.stream()
                .collect(Collectors.groupingBy(entry -> entry.assignment().partition())));
        Limits share = limits.dividedBy(byPartition.size());
        byPartition.values().removeIf(held -> !isFull(share, held.size(), bytesOf(held)));
        return byPartition.keySet();
    }

    /**
     * Marks the assignments of these partitions, and of no others, as held up: paused because too many of their records
     * wait in the writer.
     */
    void setHeldUp(Set<TopicPartition> partitions) {
        states.forEach((partition, state) -> state.assignment.setHeldUp(partitions.contains(partition)));
    }

    /** Ends the assignments of these partitions. */
    Set<PartitionAssignment> end(Collection<TopicPartition> partitions) {
        return partitions.stream().flatMap(p -> end(p).stream()).collect(Collectors.toUnmodifiableSet());
    }
}
