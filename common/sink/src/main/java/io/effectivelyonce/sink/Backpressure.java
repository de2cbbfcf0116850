package io.effectivelyonce.sink;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses and resumes partitions, calling the consumer only when a partition's state changes.
 *
 * <p>A new partition always gets a call, because its state is unknown: Connect assigns it unpaused, unless this task
 * had paused it before and got it back in the same rebalance. In that case the partition is still paused, and would
 * stay paused without a call.
 */
final class Backpressure {
    private static final Logger LOG = LoggerFactory.getLogger(Backpressure.class);

    private final SinkTaskContext context;

    /** Says for each partition whether it is paused. A partition is missing while its state is unknown. */
    private final Map<TopicPartition, Boolean> paused = new HashMap<>();

    /** The partitions that were paused by the last call; empty if new ones have been added since. */
    private Optional<Set<TopicPartition>> lastPaused = Optional.empty();

    /** The partitions that are read even while the task is full. */
    private Set<TopicPartition> neverPaused = Set.of();

    Backpressure(SinkTaskContext context) {
        this.context = context;
    }

    /** Exempts these partitions from the next pauses, because the task doesn't keep their records. */
    void keepReading(Set<TopicPartition> partitions) {
        neverPaused = partitions;
    }

    /**
     * Pauses all partitions while the task is full. If held-up records, which the writer cannot write at the moment,
     * fill half of the limits, pauses only the partitions of those records, and those without {@link #room}.
     *
     * @param limits the limits within the task's share of memory
     * @param ceiling the limits without regard to other tasks
     */
    <E> void apply(OffsetTracker<E> tracker, Limits limits, Limits ceiling, SinkWriter<E> writer) {
        Limits half = (writer.needsLaterRecords() ? ceiling : limits).dividedBy(2);
        Set<TopicPartition> heldUp = tracker.isFull(half) ? tracker.filledBy(writer.heldUp(), half) : Set.of();
        tracker.setHeldUp(heldUp);
        if (isFull(tracker, limits, writer)) {
            pause(tracker.partitions(), tracker::partitions, "the task is full", limits);
        } else {
            Set<TopicPartition> toPause = new HashSet<>(heldUp);
            if (lacksMemory(tracker, limits, ceiling, writer)) {
                tracker.partitions().stream()
                        .filter(room(tracker, limits, ceiling, writer).negate())
                        .forEach(toPause::add);
            }
            pause(toPause, tracker::partitions, "records that can't be written yet fill half of the task", limits);
        }
    }

    /**
     * Returns whether the task is full. Held-up records alone never make it full, so the other records must fill a
     * tenth of the limits. The reason is that the change that they wait for may be among the records that follow.
     */
    static <E> boolean isFull(OffsetTracker<E> tracker, Limits limits, SinkWriter<E> writer) {
        return tracker.isFull(limits) && tracker.isFullWithout(writer.heldUp(), limits.dividedBy(10));
    }

    /**
     * Returns whether the task has room for a further record of a partition. Pausing isn't enough to limit the memory,
     * because a poll can have huge requests, and each partition can add a poll of records that are then held up.
     *
     * <p>A task takes a poll until it holds as much as the plugin's pool. If memory is lacking before the poll, the
     * partitions share half of the task's limit equally, so that those without held-up records continue. Each may hold
     * one record of any size, until the task holds twice as much as the pool.
     */
    static <E> Predicate<TopicPartition> room(
            OffsetTracker<E> tracker, Limits limits, Limits ceiling, SinkWriter<E> writer) {
        long capacity = limits.pool().capacity();
        if (!lacksMemory(tracker, limits, ceiling, writer)) {
            return partition -> tracker.bytes() < capacity;
        }
        return partition -> tracker.bytes() / 2 < capacity && !tracker.fillsShareOf(limits.bytes() / 2, partition);
    }

    private static <E> boolean lacksMemory(
            OffsetTracker<E> tracker, Limits limits, Limits ceiling, SinkWriter<E> writer) {
        long own = writer.needsLaterRecords()
                ? Math.min(ceiling.bytes(), limits.pool().capacity())
                : limits.bytes();
        return tracker.bytes() >= own && limits.pool().isUsedUp();
    }

    /** Pauses the given partitions, and resumes all other assigned partitions. */
    private void pause(
            Set<TopicPartition> wanted, Supplier<Set<TopicPartition>> assigned, String reason, Limits limits) {
        Set<TopicPartition> toPause = new HashSet<>(wanted);
        toPause.removeAll(neverPaused);
        if (lastPaused.isPresent() && lastPaused.get().equals(toPause)) {
            return;
        }
        lastPaused = Optional.of(toPause);
        // The key true has the partitions to pause, and false those to resume.
        Map<Boolean, List<TopicPartition>> changed = assigned.get().stream()
                .filter(partition ->
                        !Boolean.valueOf(toPause.contains(partition)).equals(paused.get(partition)))
                .collect(Collectors.partitioningBy(toPause::contains));
        if (!changed.get(true).isEmpty()) {
            LOG.debug(
                    "Pausing {}: {} (its limits are {} records and {} bytes)",
                    changed.get(true),
                    reason,
                    limits.records(),
                    limits.bytes());
            context.pause(changed.get(true).toArray(TopicPartition[]::new));
        }
        if (!changed.get(false).isEmpty()) {
            LOG.debug("Resuming {}: the task has room", changed.get(false));
            context.resume(changed.get(false).toArray(TopicPartition[]::new));
        }
        changed.forEach((pauses, partitions) -> partitions.forEach(partition -> paused.put(partition, pauses)));
    }

    boolean hasPaused() {
        return paused.containsValue(true);
    }

    boolean isPaused(TopicPartition partition) {
        return paused.getOrDefault(partition, false);
    }

    /** This method must be called when the task gets partitions. */
    void partitionsAdded() {
        lastPaused = Optional.empty();
    }

    /**
     * This method must be called when the task loses partitions: if the partitions are assigned again, their state is
     * unknown.
     */
    void partitionsRemoved(Collection<TopicPartition> removed) {
        paused.keySet().removeAll(removed);
    }
}
