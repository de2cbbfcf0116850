package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PartitionProgress;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the offsets to store in the database. The task's thread updates them, and the writer thread stores them with each transaction.
 *
 * <p>Each transaction writes the offsets that are safe once it is committed, and reads the previous ones in the same round trip. If a
 * previous offset is lower than the one that the server has confirmed to this task, commits were lost. This is noticed even if the
 * connection didn't break, because a pooler may have switched to another server. Thread-safe.
 *
 * @param <E> the type into which records are converted
 */
public final class JdbcOffsetStore<E> implements OffsetStore<E> {
    /** The shortest time between two transactions that write only offsets, such as those of filtered records. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(200);

    /** How often the rows of idle partitions are checked: a failover may have lost commits. */
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(30);

    private static final Duration NOTHING_TO_DO = Duration.ofHours(1);

    private final Scheduler clock;
    private final Runnable wakeWriter;
    private final Map<PartitionAssignment, StoredPartition<E>> partitions = new LinkedHashMap<>();
    private final Map<PartitionAssignment, Long> rewinds = new HashMap<>();
    private final LostCommitDetector lostCommits = new LostCommitDetector();
    private long lastWrite;
    private long lastCheck;

    /** @param wakeWriter runs when offsets have advanced without records whose transaction would store them */
    public JdbcOffsetStore(Scheduler clock, Runnable wakeWriter) {
        this.clock = clock;
        this.wakeWriter = wakeWriter;
        this.lastWrite = clock.nanoTime() - BETWEEN_WRITES.toNanos();
        this.lastCheck = clock.nanoTime() - BETWEEN_CHECKS.toNanos();
    }

    @Override
    public void progress(Map<PartitionAssignment, PartitionProgress> progress, List<PendingRecord<E>> records) {
        update(progress, records);
        if (records.isEmpty()) {
            wakeWriter.run();
        }
    }

    private synchronized void update(
            Map<PartitionAssignment, PartitionProgress> progress, List<PendingRecord<E>> records) {
        removeRevoked();
        progress.forEach((assignment, reached) -> partitions
                .computeIfAbsent(assignment, one -> new StoredPartition<>(one, reached.begin(), clock))
                .update(reached));
        StoredPartition<E> partition = null;
        for (PendingRecord<E> record : records) {
            // adjacent records are mostly from the same partition
            if (partition == null || partition.assignment() != record.assignment()) {
                partition = partitions.get(record.assignment());
            }
            if (partition != null) {
                partition.add(record);
            }
        }
    }

    private void removeRevoked() {
        partitions.keySet().removeIf(assignment -> !assignment.isActive());
    }

    @Override
    public synchronized OptionalLong storedOffset(PartitionAssignment assignment) {
        StoredPartition<E> partition = partitions.get(assignment);
        return partition == null ? OptionalLong.empty() : partition.confirmed();
    }

    @Override
    public synchronized Map<PartitionAssignment, Long> lostCommits() {
        Map<PartitionAssignment, Long> taken = Map.copyOf(rewinds);
        rewinds.clear();
        return taken;
    }

    /** Whether the partition is about to be read again because commits were lost. */
    public synchronized boolean isRewinding(PartitionAssignment assignment) {
        StoredPartition<E> partition = partitions.get(assignment);
        return partition != null && partition.isRewinding();
    }

    /** Whether there are offsets to store. */
    public synchronized boolean hasUpdates() {
        removeRevoked();
        return partitions.values().stream()
                .anyMatch(partition -> !partition.isRewinding() && partition.hasUpdate(List.of()));
    }

    /** The time until a transaction that writes only offsets is due, unless events arrive earlier. */
    public synchronized Duration due() {
        if (hasUpdates()) {
            return until(lastWrite, BETWEEN_WRITES);
        }
        return partitions.isEmpty() ? NOTHING_TO_DO : until(lastCheck, BETWEEN_CHECKS);
    }

    private Duration until(long last, Duration pause) {
        return Duration.ofNanos(Math.max(0, last + pause.toNanos() - clock.nanoTime()));
    }

    /** Makes the next transaction check the rows of all partitions, because it may reach another server than the last one. */
    public synchronized void checkAllNext() {
        lastCheck = clock.nanoTime() - BETWEEN_CHECKS.toNanos();
    }

    /** Gives up the check that is due, because the server is out of reach. */
    public synchronized void postponeCheck() {
        lastCheck = clock.nanoTime();
    }

    /** The offsets that a transaction with these records writes and checks. */
    public synchronized OffsetUpdates updatesFor(List<PendingRecord<E>> records) {
        removeRevoked();
        boolean all = until(lastCheck, BETWEEN_CHECKS).isZero();
        if (all) {
            lastCheck = clock.nanoTime();
        }
        if (records.isEmpty()) {
            lastWrite = clock.nanoTime();
        }
        Map<PartitionAssignment, List<PendingRecord<E>>> byPartition = byPartition(records);
        List<OffsetUpdate> updates = new ArrayList<>();
        for (StoredPartition<E> partition : partitions.values()) {
            List<PendingRecord<E>> ofPartition = byPartition.getOrDefault(partition.assignment(), List.of());
            if (partition.isRewinding() && ofPartition.isEmpty()) {
                continue;
            }
            if (partition.hasUpdate(ofPartition)) {
                updates.addAll(partition.write(ofPartition));
            } else if (all) {
                updates.addAll(partition.check());
            }
        }
        return new OffsetUpdates(this, updates);
    }

    /** The offsets that a transaction with these records checks if it won't be committed. */
    public synchronized OffsetUpdates checksFor(List<PendingRecord<E>> records) {
        return forPartitionsOf(records, StoredPartition::check);
    }

    /** The markers that a transaction with these records raises while another writer stores the offsets. */
    public synchronized OffsetUpdates markersFor(List<PendingRecord<E>> records, int writer) {
        return forPartitionsOf(records, partition -> partition.mark(OffsetUpdate.markerOf(writer)));
    }

    private OffsetUpdates forPartitionsOf(
            List<PendingRecord<E>> records, Function<StoredPartition<E>, List<OffsetUpdate>> rows) {
        List<OffsetUpdate> updates = new ArrayList<>();
        for (PartitionAssignment assignment : byPartition(records).keySet()) {
            StoredPartition<E> partition = partitions.get(assignment);
            // also if another writer has just found a loss, so that verify() refuses the transaction
            if (partition != null) {
                updates.addAll(rows.apply(partition));
            }
        }
        return new OffsetUpdates(this, updates);
    }

    private static <E> Map<PartitionAssignment, List<PendingRecord<E>>> byPartition(
            Collection<PendingRecord<E>> records) {
        return records.stream().collect(Collectors.groupingBy(PendingRecord::assignment));
    }

    /** Whether the table still contains all committed offsets. If not, the transaction must not be committed. */
    synchronized boolean verify(OffsetUpdates updates) {
        boolean intact = true;
        for (OffsetUpdate update : updates.all()) {
            StoredPartition<E> partition = partitions.get(update.assignment());
            // the offset of a revoked partition can no longer be checked, and could cover a loss
            if (partition == null || partition.isRewinding()) {
                intact = false;
            } else {
                OptionalLong target = rewindTarget(partition, update, updates);
                target.ifPresent(offset -> {
                    partition.rewind();
                    rewinds.put(partition.assignment(), offset);
                });
                intact &= target.isEmpty()
                        && (!update.isMarker()
                                || partition.raises(
                                        update, updates.before(update).orElse(-1)));
            }
        }
        return intact;
    }

    private OptionalLong rewindTarget(StoredPartition<E> partition, OffsetUpdate update, OffsetUpdates updates) {
        OptionalLong before = updates.before(update);
        if (update.confirmed().isEmpty()) {
            return update.isMarker()
                    ? OptionalLong.empty()
                    : lostCommits.atBegin(partition.assignment(), partition.begin(), before);
        }
        boolean lost = before.orElse(-1) < update.confirmed().getAsLong();
        if (!lost && !(update.isMarker() && partition.isOverwritten(update, before.getAsLong()))) {
            return OptionalLong.empty();
        }
        // A marker doesn't show how much was lost. Without a row, nothing is known about commits before this task,
        // and during a replay the row is ahead.
        OptionalLong known =
                partition.alwaysInRow() ? updates.before(partition.assignment().partition()) : OptionalLong.empty();
        long confirmed = partition.confirmed().orElse(partition.begin());
        long to = Math.min(known.orElse(partition.begin()), confirmed);
        return lost
                ? lostCommits.lost(partition.assignment().partition(), confirmed, to)
                : lostCommits.inDoubt(partition.assignment().partition(), confirmed, to);
    }

    /**
     * Whether the table would show the loss of this transaction. It wouldn't if the row of a partition has a higher offset than new
     * events, as after a topic was recreated. Then the transaction must not be committed, and the next one writes a marker.
     *
     * @param fresh supplies the new events; called only if a row is above the offset that was confirmed to this task
     */
    synchronized boolean showsLoss(OffsetUpdates updates, Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        boolean shows = true;
        for (OffsetUpdate update : updates.all()) {
            StoredPartition<E> partition = partitions.get(update.assignment());
            long row = updates.before(update).orElse(-1);
            if (partition != null
                    && !update.isMarker()
                    && row > update.confirmed().orElse(partition.begin())
                    && (row >= update.next().orElse(row) || !updates.isFinal())
                    && partition.isAboveKnown(row)
                    && fresh.get().stream()
                            .anyMatch(one -> one.assignment() == update.assignment() && one.offset() < row)) {
                partition.setRowAbove(row);
                shows = false;
            }
        }
        return shows;
    }

    /** Forgets records, in offset order, that were committed or that will be read again together with an earlier one. */
    public synchronized void remove(List<PendingRecord<E>> records) {
        byPartition(records).forEach((assignment, ofPartition) -> {
            if (partitions.containsKey(assignment)) {
                partitions.get(assignment).removeCommitted(ofPartition);
            }
        });
    }

    /** Called after the transaction with these records was committed. */
    public synchronized void committed(OffsetUpdates updates, List<PendingRecord<E>> records) {
        remove(records);
        updates.newPartitions().forEach(LostCommitDetector::begunWithoutRow);
        for (OffsetUpdate update : updates.all()) {
            StoredPartition<E> partition = partitions.get(update.assignment());
            if (partition != null && update.next().isPresent()) {
                partition.committed(update);
                update.safe()
                        .ifPresent(offset ->
                                lostCommits.advanced(update.assignment().partition()));
            }
        }
    }
}
