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
import org.apache.kafka.common.TopicPartition;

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

    /** Returns whether the table still contains all committed offsets. If it doesn't, the transaction must not be committed. */
    synchronized boolean verify(OffsetUpdates updates) {
        boolean intact = true;
        // Every row is checked, so that all partitions that have lost commits are rewound together.
        for (OffsetUpdate update : updates.all()) {
            intact &= verifyRow(update, updates);
        }
        return intact;
    }

    private boolean verifyRow(OffsetUpdate update, OffsetUpdates updates) {
        StoredPartition<E> partition = partitions.get(update.assignment());
        // The offset of a revoked or rewinding partition can't be checked, so storing it could hide a loss.
        if (partition == null || partition.isRewinding()) {
            return false;
        }
        OptionalLong before = updates.before(update);
        TopicPartition name = partition.assignment().partition();
        OptionalLong rewindTo = switch (partition.compare(update, before)) {
            case AS_EXPECTED -> OptionalLong.empty();
            case FIRST_READ -> lostCommits.atBegin(partition.assignment(), partition.begin(), before);
            case BELOW_CONFIRMED ->
                lostCommits.lost(name, partition.reached(), partition.provenOffset(updates.before(name)));
            case RAISED_BY_OTHER_TASK ->
                lostCommits.inDoubt(name, partition.reached(), partition.provenOffset(updates.before(name)));
        };
        if (rewindTo.isPresent()) {
            partition.rewind();
            rewinds.put(partition.assignment(), rewindTo.getAsLong());
            return false;
        }
        if (!update.isMarker()) {
            return true;
        }
        // The clock of an earlier owner may have been ahead. This transaction then fails, and the next one writes a
        // higher marker.
        partition.noteMarker(before.orElse(-1));
        return update.next().orElse(Long.MAX_VALUE) > before.orElse(-1);
    }

    /**
     * Returns whether the table would show the loss of this transaction. It wouldn't if the row of a partition has a higher offset than new
     * events, as after a topic was recreated. Then the transaction must not be committed, and the next one writes a marker.
     *
     * @param fresh supplies the new events; it is called only if a row is above the offset that was confirmed to this task
     */
    synchronized boolean showsLoss(OffsetUpdates updates, Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        boolean shows = true;
        for (OffsetUpdate update : updates.all()) {
            StoredPartition<E> partition = partitions.get(update.assignment());
            if (partition == null || update.isMarker()) {
                continue;
            }
            long stored = updates.before(update).orElse(-1);
            boolean unprotected = partition.isAheadWithoutMarker(update, stored) && !updates.surelyRaises(update);
            if (unprotected && hasEventBelow(fresh.get(), update.assignment(), stored)) {
                partition.useMarkerUpTo(stored);
                shows = false;
            }
        }
        return shows;
    }

    private static boolean hasEventBelow(
            List<? extends PendingRecord<?>> events, PartitionAssignment assignment, long offset) {
        return events.stream().anyMatch(event -> event.assignment() == assignment && event.offset() < offset);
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
