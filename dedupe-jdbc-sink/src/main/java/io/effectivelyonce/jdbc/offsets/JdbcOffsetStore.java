package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.offsets.PartitionOffsetState.RowCheck;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PartitionProgress;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Tracks the offsets that are to be stored in the database. The task's thread updates the offsets, and the writer thread stores them with
 * each transaction. The class is thread-safe.
 *
 * <p>Each transaction writes the offsets that are safe once it is committed, and reads the previous offsets in the same round trip. If a
 * previous offset is lower than the one that the server has confirmed to this task, commits were lost. The check runs even if the
 * connection didn't break, because a pooler may have switched to another server.
 *
 * @param <E> the type into which records are converted
 */
public final class JdbcOffsetStore<E> implements OffsetStore<E> {
    /** Transactions that write only offsets, such as those of filtered records, are at least this far apart. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(200);

    /** The stored offsets of idle partitions are checked at this interval, because a failover may have lost commits. */
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(30);

    private static final Duration NOTHING_TO_DO = Duration.ofHours(1);

    /** If Kafka delivers nothing for this long although the stored offset is ahead, the log may end before it. */
    private static final Duration WAIT_FOR_RECORDS = Duration.ofSeconds(10);

    private final MarkPolicy policy;
    private final LogChangeRecovery logChanges;
    private final Scheduler clock;
    private final Runnable wakeWriter;
    private final Map<PartitionAssignment, PartitionOffsetState<E>> partitions = new LinkedHashMap<>();
    private final Map<PartitionAssignment, Long> rewinds = new HashMap<>();
    private final LostCommitDetector lostCommits = new LostCommitDetector();
    private final Map<TopicPartition, StoredMark> lastFound = new HashMap<>();
    private long lastWrite;
    private long lastCheck;

    /** Counts how often rows were lowered. A transaction that began before that may have read their old values. */
    private int generation;

    /**
     * Creates an empty store.
     *
     * @param wakeWriter runs when offsets have advanced, but there are no records whose transaction would store them
     */
    public JdbcOffsetStore(Scheduler clock, MarkPolicy policy, Runnable wakeWriter) {
        this.policy = policy;
        this.logChanges = new LogChangeRecovery(policy, clock);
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
        progress.forEach(
                (assignment, reached) -> stateOf(assignment, reached.begin()).update(reached));
        PartitionOffsetState<E> partition = null;
        for (PendingRecord<E> record : records) {
            // The lookup is skipped for most records, because adjacent records usually come from the same partition.
            if (partition == null || partition.assignment() != record.assignment()) {
                partition = partitions.get(record.assignment());
            }
            if (partition != null) {
                partition.add(record);
            }
        }
    }

    private PartitionOffsetState<E> stateOf(PartitionAssignment assignment, long begin) {
        return partitions.computeIfAbsent(assignment, one -> new PartitionOffsetState<>(one, begin, clock));
    }

    private void removeRevoked() {
        partitions.keySet().removeIf(assignment -> !assignment.isActive());
        List.copyOf(rewinds.keySet()).stream()
                .filter(assignment -> !assignment.isActive())
                .forEach(this::cancelRewind);
    }

    /**
     * Forgets a rewind that the task will never carry out, because it has ended the assignment first. The next assignment
     * would otherwise be taken for the result of that rewind, and would not look for the lost commits again.
     */
    private void cancelRewind(PartitionAssignment assignment) {
        rewinds.remove(assignment);
        lostCommits.forgetRewind(assignment.partition());
        logChanges.forgetScan(assignment.partition());
    }

    @Override
    public synchronized OptionalLong storedOffset(PartitionAssignment assignment) {
        PartitionOffsetState<E> partition = partitions.get(assignment);
        return partition == null ? OptionalLong.empty() : partition.confirmed();
    }

    @Override
    public synchronized Map<PartitionAssignment, Long> lostCommits() {
        removeRevoked();
        Map<PartitionAssignment, Long> taken = Map.copyOf(rewinds);
        rewinds.clear();
        return taken;
    }

    @Override
    public synchronized boolean passesOver(PartitionAssignment assignment, SinkRecord record) {
        long offset = record.originalKafkaOffset();
        Optional<Scan> scan = isRewinding(assignment) ? Optional.empty() : logChanges.scanOf(assignment);
        if (scan.isPresent()) {
            Optional<StoredMark> missed = scan.get().markMissedBy(record);
            // If Kafka has no record from the marked one up to where the task was, there was only a gap.
            if (missed.isPresent() && lostCommits.hasGoneBack(assignment.partition(), offset)) {
                doubt(
                        stateOf(assignment, offset),
                        missed.get(),
                        scan.get().until(),
                        "Kafka doesn't have the last record that the sink has read before that offset");
            }
            if (!isRewinding(assignment) && scan.get().passesOver(record)) {
                return true;
            }
        }
        if (!isRewinding(assignment)) {
            TopicPartition name = assignment.partition();
            lostCommits
                    .resumed(name, offset)
                    .ifPresent(to -> rewind(
                            stateOf(assignment, offset), logChanges.checkMarkBefore(name, lastFound.get(name), to)));
        }
        return false;
    }

    @Override
    public synchronized boolean awaitsRecords() {
        return partitions.values().stream().anyMatch(this::awaitsRecords);
    }

    private boolean awaitsRecords(PartitionOffsetState<E> partition) {
        return partition.assignment().isActive()
                && policy.seeksBeginning()
                && partition.awaitsFirstRecord()
                && logChanges.mayScan(partition.assignment().partition());
    }

    @Override
    public synchronized void polledNothing() {
        for (PartitionOffsetState<E> partition : partitions.values()) {
            if (awaitsRecords(partition) && partition.idleFor(clock.nanoTime()).compareTo(WAIT_FOR_RECORDS) >= 0) {
                // Silence is no evidence, because the connector may be paused or a broker down.
                TopicPartition name = partition.assignment().partition();
                long from = logChanges.checkLastRecords(name, partition.watermark());
                lostCommits.rewinding(name, partition.watermark(), from);
                rewind(partition, from);
            }
        }
    }

    /** Rewinds the partition for a scan, unless the task has scanned it too often. */
    private void doubt(PartitionOffsetState<E> partition, StoredMark stored, long reached, String reason) {
        TopicPartition name = partition.assignment().partition();
        long until = Math.min(reached, partition.watermark());
        logChanges.doubt(name, stored, until, partition.hasReadAll(), reason).ifPresent(scan -> {
            lostCommits.rewinding(
                    name, until, Math.min(scan.from(), stored.offset().next()));
            rewind(partition, scan.from());
        });
    }

    private void rewind(PartitionOffsetState<E> partition, long offset) {
        partition.rewind();
        rewinds.put(partition.assignment(), offset);
    }

    /** Returns whether the partition is about to be read again because commits were lost. */
    public synchronized boolean isRewinding(PartitionAssignment assignment) {
        PartitionOffsetState<E> partition = partitions.get(assignment);
        return partition != null && partition.isRewinding();
    }

    /** Returns whether there are offsets to store. */
    public synchronized boolean hasUpdates() {
        removeRevoked();
        return partitions.values().stream()
                .anyMatch(partition -> !partition.isRewinding() && partition.hasUpdate(List.of()));
    }

    /** Returns the time until the writer has to start a transaction only to store or check offsets, unless events arrive earlier. */
    public synchronized Duration due() {
        if (hasUpdates()) {
            return until(lastWrite, BETWEEN_WRITES);
        }
        return partitions.isEmpty() ? NOTHING_TO_DO : until(lastCheck, BETWEEN_CHECKS);
    }

    private Duration until(long last, Duration pause) {
        return Duration.ofNanos(Math.max(0, last + pause.toNanos() - clock.nanoTime()));
    }

    /**
     * Makes the next transaction check the stored offsets of all partitions, because that transaction may reach a different server than the
     * last one.
     */
    public synchronized void checkAllNext() {
        lastCheck = clock.nanoTime() - BETWEEN_CHECKS.toNanos();
    }

    /** Postpones the periodic check of stored offsets, because the server can't be reached. */
    public synchronized void postponeCheck() {
        lastCheck = clock.nanoTime();
    }

    /** Returns the rows of the offsets table that a transaction with these records must write and check. */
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
        Map<TopicPartition, ReadPosition> positions = new HashMap<>();
        List<OffsetUpdate> updates = new ArrayList<>();
        for (PartitionOffsetState<E> partition : partitions.values()) {
            List<PendingRecord<E>> ofPartition = byPartition.getOrDefault(partition.assignment(), List.of());
            if (partition.isRewinding() && ofPartition.isEmpty()) {
                continue;
            }
            if (partition.hasUpdate(ofPartition)) {
                updates.addAll(partition.write(ofPartition));
                partition
                        .positionAfter(ofPartition)
                        .ifPresent(
                                position -> positions.put(partition.assignment().partition(), position));
            } else if (all) {
                updates.addAll(partition.check());
            }
        }
        return new OffsetUpdates(this, updates, hasMarks() ? positions : Map.of(), generation);
    }

    boolean hasMarks() {
        return policy.stops() || policy.readsAgain();
    }

    /** Returns the rows of the offsets table that a trial transaction with these records must check. Such a transaction is never committed. */
    public synchronized OffsetUpdates checksFor(List<PendingRecord<E>> records) {
        return forPartitionsOf(records, PartitionOffsetState::check);
    }

    /** Returns the marker rows that a transaction with these records must raise if another writer stores the offsets. */
    public synchronized OffsetUpdates markersFor(List<PendingRecord<E>> records, int writer) {
        return forPartitionsOf(records, partition -> partition.mark(OffsetUpdate.markerOf(writer)));
    }

    private OffsetUpdates forPartitionsOf(
            List<PendingRecord<E>> records, Function<PartitionOffsetState<E>, List<OffsetUpdate>> rows) {
        List<OffsetUpdate> updates = new ArrayList<>();
        for (PartitionAssignment assignment : byPartition(records).keySet()) {
            PartitionOffsetState<E> partition = partitions.get(assignment);
            // A rewinding partition is included, so that verify() refuses the transaction if another writer has just
            // found a loss.
            if (partition != null) {
                updates.addAll(rows.apply(partition));
            }
        }
        return new OffsetUpdates(this, updates, Map.of(), generation);
    }

    private static <E> Map<PartitionAssignment, List<PendingRecord<E>>> byPartition(
            Collection<PendingRecord<E>> records) {
        return records.stream().collect(Collectors.groupingBy(PendingRecord::assignment));
    }

    /** Returns whether the offsets table still contains all committed offsets. If it doesn't, the transaction must not be committed. */
    synchronized boolean verify(OffsetUpdates updates) {
        if (!updates.isCurrent()) {
            return false;
        }
        boolean intact = true;
        // Every row is checked, so that all partitions that have lost commits are rewound together.
        for (OffsetUpdate update : updates.all()) {
            intact &= verifyRow(update, updates);
        }
        if (intact && hasMarks()) {
            for (PartitionAssignment assignment : updates.assignments()) {
                intact &= verifyMark(partitions.get(assignment), updates);
            }
        }
        return intact;
    }

    /** Compares what the task has read with the stored mark. Returns whether the transaction may be committed. */
    private boolean verifyMark(PartitionOffsetState<E> partition, OffsetUpdates updates) {
        StoredMark stored = updates.storedMark(partition.assignment().partition());
        if (policy.stops()) {
            return stored.marks().stream().noneMatch(mark -> partition.contradicts(mark) && partition.keepMark(mark));
        }
        Optional<Scan> scan = logChanges.scanOf(partition.assignment()).filter(Scan::mustLowerRows);
        if (scan.isPresent()) {
            if (stored.until().next() > 0
                    && logChanges.resumeAt(stored) < scan.get().resumeAt()) {
                doubt(partition, stored, scan.get().until(), "the database has lost further commits");
            }
            if (!partition.isRewinding()) {
                updates.mustLower(partition.assignment(), partition.begin());
            }
            return false;
        }
        partition.found(stored);
        if (stored.marks().stream().anyMatch(partition::contradicts)) {
            doubt(
                    partition,
                    stored,
                    partition.reached(),
                    "a record below that offset is newer than those that the sink has read there");
        }
        return !partition.isRewinding();
    }

    synchronized int generation() {
        return generation;
    }

    /** Notes that the rows of these partitions no longer have the offsets of another log. */
    synchronized void lowered(Collection<PartitionAssignment> assignments) {
        generation++;
        assignments.forEach(assignment -> logChanges.scanOf(assignment).ifPresent(Scan::rowsLowered));
    }

    private boolean verifyRow(OffsetUpdate update, OffsetUpdates updates) {
        PartitionOffsetState<E> partition = partitions.get(update.assignment());
        // The offset of a revoked or rewinding partition can't be checked, so storing it could hide a loss.
        if (partition == null || partition.isRewinding()) {
            return false;
        }
        OptionalLong before = updates.before(update);
        TopicPartition name = partition.assignment().partition();
        boolean belowScan = !update.isMarker()
                && logChanges
                        .scanOf(update.assignment())
                        .filter(scan -> scan.reliesOnMoreThan(before.orElse(-1)))
                        .isPresent();
        RowCheck check = belowScan ? RowCheck.BELOW_CONFIRMED : partition.compare(update, before);
        OptionalLong rewindTo = switch (check) {
            case AS_EXPECTED -> OptionalLong.empty();
            case FIRST_READ -> lostCommits.checkFirstRead(partition.assignment(), partition.begin(), before);
            case BELOW_CONFIRMED ->
                lostCommits.handleLoss(name, partition.reached(), partition.provenOffset(updates.before(name)));
            case RAISED_BY_OTHER_TASK ->
                lostCommits.handleOtherTasksMarker(
                        name, partition.reached(), partition.provenOffset(updates.before(name)));
        };
        if (rewindTo.isPresent()) {
            rewind(partition, rewindTarget(partition, check, updates.storedMark(name), rewindTo.getAsLong()));
            return false;
        }
        if (!update.isMarker()) {
            return true;
        }
        // Markers are clock values, and the clock of the partition's previous owner may have been ahead.
        // This transaction then fails, and the next one writes a higher marker.
        partition.noteMarker(before.orElse(-1));
        return update.next().orElse(Long.MAX_VALUE) > before.orElse(-1);
    }

    /** Returns the offset to seek to if the records from {@code lostFrom} on must be written again. */
    private long rewindTarget(PartitionOffsetState<E> partition, RowCheck check, StoredMark stored, long lostFrom) {
        TopicPartition name = partition.assignment().partition();
        long to = Math.min(lostFrom, partition.watermark());
        if (check == RowCheck.FIRST_READ && lostCommits.hasJumpedAhead(name, partition.begin())) {
            logChanges.continueAt(partition.assignment(), to);
            return to;
        }
        logChanges.forgetScan(name);
        lastFound.put(name, stored);
        // A record that still waits for its dead letter must not be passed over.
        boolean mayBeRestored = check == RowCheck.BELOW_CONFIRMED && to == lostFrom;
        return mayBeRestored ? logChanges.checkMarkBefore(name, stored, to) : lostFrom;
    }

    /**
     * Returns whether the offsets table would reveal it if a failover lost this transaction. The table wouldn't if a partition's row
     * already has a higher offset than new events, as after a topic was recreated. The transaction must then not be committed, and the next
     * one writes a marker.
     *
     * @param fresh supplies the new events; it is called only if a row is above the offset that was confirmed to this task
     */
    synchronized boolean checkLossWouldShow(
            OffsetUpdates updates, Supplier<? extends List<? extends PendingRecord<?>>> fresh) {
        boolean shows = true;
        for (OffsetUpdate update : updates.all()) {
            PartitionOffsetState<E> partition = partitions.get(update.assignment());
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

    /**
     * Stops tracking records that were committed, or that will be read again from Kafka together with an earlier record. The list must be
     * in offset order.
     */
    public synchronized void remove(List<PendingRecord<E>> records) {
        byPartition(records).forEach((assignment, ofPartition) -> {
            if (partitions.containsKey(assignment)) {
                partitions.get(assignment).removeCommitted(ofPartition);
            }
        });
    }

    /** Notes that the transaction with these offsets and records was committed. */
    public synchronized void committed(OffsetUpdates updates, List<PendingRecord<E>> records) {
        remove(records);
        updates.newPartitions().forEach(LostCommitDetector::logBeginWithoutRow);
        for (OffsetUpdate update : updates.all()) {
            PartitionOffsetState<E> partition = partitions.get(update.assignment());
            if (partition != null && update.next().isPresent()) {
                partition.committed(update);
                update.safe()
                        .ifPresent(offset ->
                                lostCommits.forgetRewind(update.assignment().partition()));
            }
        }
    }
}
