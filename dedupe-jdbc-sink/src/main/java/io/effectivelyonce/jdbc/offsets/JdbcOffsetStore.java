package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates.Decision;
import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.Rewind.Reason;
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
 * Tracks the offsets that are to be stored in the database, and requests a {@link Rewind} of a partition if the stored
 * offsets can't be trusted. The task's thread reports its offsets, and the writer threads store them. The class is
 * thread-safe.
 *
 * <p>Each transaction writes the offsets that are safe once it is committed, and reads the previous ones in the same
 * round trip. If it finds 100 where this task has committed 120, commits were lost, and the task reads again from 100.
 * The check runs even if the connection didn't break, because a pooler may have switched to another server.
 *
 * <p>Besides the row with its offset, a partition can have counter rows ({@link OffsetUpdate}) and a
 * {@link StoredCheckpoint}.
 *
 * <p>A task can have several writers. Only the first stores offsets, and each of the others raises its own counter row.
 *
 * <p>A transaction has these steps. For steps 2 and 3, the writer calls the methods of the same names on the
 * {@link OffsetUpdates} from step 1, which delegate to this class.
 *
 * <ol>
 *   <li>{@link #updatesFor} plans the rows of the offsets table to write and check. The other writers call
 *       {@link #countersFor} instead, and a trial calls {@link #checksFor}. Each plan adds the {@link #requiredRows}.
 *   <li>{@link #verify} checks what the transaction has found in them. If they belong to another topic of the same
 *       name, the writer lowers them in a separate transaction and calls {@link #lowered}.
 *   <li>{@link #ensureLossWouldShow} checks that the transaction raises a row.
 *   <li>{@link #committed} records the commit.
 * </ol>
 *
 * @param <E> the type into which records are converted
 */
public final class JdbcOffsetStore<E> implements OffsetStore<E> {
    /** Transactions that write only offsets, such as those of filtered records, are at least this far apart. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(200);

    /** The stored offsets of idle partitions are checked at this interval, because a failover may have lost commits. */
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(30);

    private static final Duration NOTHING_TO_DO = Duration.ofHours(1);

    /** The value of a row that the table lacks. It is lower than any offset or counter. */
    private static final long NO_ROW = -1;

    private final CheckpointPolicy policy;
    private final TopicChangeRecovery topicChanges;
    private final Scheduler clock;
    private final Runnable wakeWriter;
    private final Map<PartitionAssignment, PartitionOffsetState<E>> partitions = new LinkedHashMap<>();
    private final LostCommitDetector lostCommits = new LostCommitDetector();

    /** Knows which rows are <em>established</em>: seen for a minute, so that no failover explains their loss. */
    private final SeenRows seen = new SeenRows();

    /**
     * The checkpoints that were stored when a row last caused a rewind. The task's thread can't read the table itself.
     */
    private final Map<TopicPartition, StoredCheckpoint> checkpointsAtRewind = new HashMap<>();

    /** When the last transaction without records was planned, in nanoseconds of the monotonic clock. */
    private long lastWrite;

    /** When the rows of all partitions were last checked, in nanoseconds of the monotonic clock. */
    private long lastCheck;

    /**
     * Counts how often rows were lowered. A transaction that was planned before that may have read their old values.
     */
    private int timesLowered;

    /**
     * Creates an empty store.
     *
     * @param wakeWriter runs when offsets have advanced, but there are no records whose transaction would store them
     */
    public JdbcOffsetStore(Scheduler clock, CheckpointPolicy policy, Runnable wakeWriter) {
        this.policy = policy;
        this.topicChanges = new TopicChangeRecovery(policy, clock);
        this.clock = clock;
        this.wakeWriter = wakeWriter;
        this.lastWrite = clock.nanoTime() - BETWEEN_WRITES.toNanos();
        this.lastCheck = clock.nanoTime() - BETWEEN_CHECKS.toNanos();
    }

    @Override
    public void offsetsChanged(
            Map<PartitionAssignment, AssignmentOffsets> taskOffsets, List<PendingRecord<E>> records) {
        update(taskOffsets, records);
        if (records.isEmpty()) {
            wakeWriter.run();
        }
    }

    private synchronized void update(
            Map<PartitionAssignment, AssignmentOffsets> taskOffsets, List<PendingRecord<E>> records) {
        removeRevoked();
        taskOffsets.forEach((assignment, reached) -> partitions
                .computeIfAbsent(assignment, added -> new PartitionOffsetState<>(added, reached, clock))
                .update(reached));
        PartitionOffsetState<E> partition = null;
        for (PendingRecord<E> record : records) {
            // The lookup is skipped for most records, because adjacent records usually come from the same partition.
            if (partition == null || partition.assignment() != record.assignment()) {
                partition = partitions.get(record.assignment());
            }
            if (partition != null) {
                partition.records().add(record);
            }
        }
    }

    private void removeRevoked() {
        partitions.keySet().removeIf(assignment -> !assignment.isActive());
    }

    @Override
    public synchronized OptionalLong storedOffset(PartitionAssignment assignment) {
        PartitionOffsetState<E> partition = partitions.get(assignment);
        return partition == null || !assignment.isActive()
                ? OptionalLong.empty()
                : partition.rows().confirmed();
    }

    @Override
    public synchronized boolean awaitsRecords() {
        return partitions.values().stream().anyMatch(topicChanges::awaitsRecords);
    }

    @Override
    public synchronized void polledNothing() {
        partitions.values().stream()
                .filter(topicChanges::awaitsRecords)
                .forEach(partition -> topicChanges.polledNothing(partition, clock.nanoTime()));
    }

    /** Returns whether there are offsets to store. */
    public synchronized boolean hasUpdates() {
        return partitions.values().stream()
                .anyMatch(partition -> partition.assignment().isActive()
                        && !partition.assignment().isRewindRequested()
                        && partition.hasAdvanced());
    }

    /**
     * Returns the time until the writer has to start a transaction only to store or check offsets, unless events arrive
     * earlier.
     */
    public synchronized Duration due() {
        removeRevoked();
        if (hasUpdates()) {
            return until(lastWrite, BETWEEN_WRITES);
        }
        return partitions.isEmpty() ? NOTHING_TO_DO : untilCheck();
    }

    private Duration untilCheck() {
        return until(lastCheck, seen.pauseAfter(lastCheck, BETWEEN_CHECKS));
    }

    private Duration until(long last, Duration pause) {
        return Duration.ofNanos(Math.max(0, last + pause.toNanos() - clock.nanoTime()));
    }

    /**
     * Makes the next transaction check the stored offsets of all partitions, because that transaction may reach a
     * different server than the last one.
     */
    public synchronized void checkAllNext() {
        lastCheck = clock.nanoTime() - BETWEEN_CHECKS.toNanos();
    }

    /** Postpones the periodic check of stored offsets, because the server can't be reached. */
    public synchronized void postponeCheck() {
        lastCheck = clock.nanoTime();
    }

    /**
     * Returns the rows of the offsets table that a transaction with these records must write and check. The intervals
     * until the next check and the next write of only offsets begin with this call, if the transaction includes them.
     */
    public synchronized OffsetUpdates updatesFor(List<PendingRecord<E>> records) {
        removeRevoked();
        boolean checkIsDue = untilCheck().isZero();
        if (checkIsDue) {
            lastCheck = clock.nanoTime();
        }
        if (records.isEmpty()) {
            lastWrite = clock.nanoTime();
        }
        Map<PartitionAssignment, List<PendingRecord<E>>> byPartition = byPartition(records);
        Map<TopicPartition, ReadPosition> newCheckpoints = new HashMap<>();
        List<OffsetUpdate> updates = new ArrayList<>();
        for (PartitionOffsetState<E> partition : partitions.values()) {
            List<PendingRecord<E>> ofPartition = byPartition.getOrDefault(partition.assignment(), List.of());
            if (partition.assignment().isRewindRequested() && ofPartition.isEmpty()) {
                continue;
            }
            if (!ofPartition.isEmpty() || partition.hasAdvanced()) {
                // safeAfter is the offset below which every record has its outcome once these are committed. write()
                // plans that offset, a counter row if the offset must not advance, and checks of the other rows.
                updates.addAll(
                        partition.rows().write(ofPartition, partition.records().safeAfter(ofPartition)));
                // The checkpoint for that offset is the last record read below it, with the newest timestamp so far.
                ReadPosition position = partition.records().positionAfter(ofPartition);
                if (TopicChangeRecovery.mayReplaceCheckpoint(partition, position)) {
                    newCheckpoints.put(partition.name(), position);
                }
            } else if (checkIsDue) {
                // This only reads the partition's row, and the counter rows that this assignment has committed.
                updates.addAll(partition.rows().check());
            }
        }
        return new OffsetUpdates(this, updates, hasCheckpoints() ? newCheckpoints : Map.of(), timesLowered);
    }

    boolean hasCheckpoints() {
        return policy.stops() || policy.readsAgain();
    }

    /**
     * Returns the rows of the offsets table that a trial transaction with these records must check. A writer tries out
     * in such a transaction whether a record could be written, and never commits it.
     */
    public synchronized OffsetUpdates checksFor(List<PendingRecord<E>> records) {
        return forPartitionsOf(records, ConfirmedRows::check);
    }

    /**
     * Plans a transaction of a writer other than the first. For each partition of these records, it raises that
     * writer's counter row and only checks the other rows.
     */
    public synchronized OffsetUpdates countersFor(List<PendingRecord<E>> records, int writer) {
        return forPartitionsOf(records, rows -> rows.raise(OffsetUpdate.counterOf(writer)));
    }

    private OffsetUpdates forPartitionsOf(
            List<PendingRecord<E>> records, Function<ConfirmedRows, List<OffsetUpdate>> rows) {
        List<OffsetUpdate> updates = new ArrayList<>();
        for (PartitionAssignment assignment : byPartition(records).keySet()) {
            PartitionOffsetState<E> partition = partitions.get(assignment);
            // A rewinding partition is included, so that verify() rejects the transaction if another writer has just
            // found a loss.
            if (partition != null) {
                updates.addAll(rows.apply(partition.rows()));
            }
        }
        return new OffsetUpdates(this, updates, Map.of(), timesLowered);
    }

    private static <E> Map<PartitionAssignment, List<PendingRecord<E>>> byPartition(
            Collection<PendingRecord<E>> records) {
        return records.stream().collect(Collectors.groupingBy(PendingRecord::assignment));
    }

    /**
     * Returns the rows without which a transaction is rejected, because the table must have been emptied. The
     * constructor of {@link OffsetUpdates} calls this method.
     *
     * <p>These are usually the rows of the given assignments. If one of them isn't established yet, a failover could
     * explain its absence, so the established rows of all the task's partitions are required instead.
     */
    synchronized List<TopicPartition> requiredRows(List<PartitionAssignment> assignments) {
        boolean allEstablished =
                assignments.stream().map(PartitionAssignment::partition).allMatch(seen::isEstablished);
        Collection<PartitionAssignment> candidates = allEstablished ? assignments : partitions.keySet();
        return candidates.stream()
                .map(PartitionAssignment::partition)
                .filter(seen::isEstablished)
                .toList();
    }

    /**
     * Looks for lost commits and for another topic of the same name in the rows that a transaction has found, and
     * requests the rewinds that they call for.
     */
    synchronized Decision verify(OffsetUpdates updates) {
        // Another transaction may have lowered rows since this one was planned.
        if (!updates.isCurrent()) {
            return Decision.REPEAT;
        }
        Decision decision = Decision.CONTINUE;
        // Every row is checked, so that all partitions that have lost commits are rewound together.
        for (OffsetUpdate update : updates.all()) {
            decision = decision.and(verifyRow(update, updates));
        }
        if (decision == Decision.CONTINUE && hasCheckpoints()) {
            for (PartitionAssignment assignment : updates.assignments()) {
                decision = decision.and(topicChanges.compareWithCheckpoint(partitions.get(assignment), updates));
            }
        }
        return decision;
    }

    private Decision verifyRow(OffsetUpdate update, OffsetUpdates updates) {
        PartitionOffsetState<E> partition = partitions.get(update.assignment());
        // The offset of a revoked or rewinding partition can't be checked, so storing it could hide a loss.
        if (partition == null || partition.assignment().isRewindRequested()) {
            return Decision.REPEAT;
        }
        if (updates.before(partition.name()).isPresent()) {
            seen.found(partition.name(), clock.nanoTime());
        } else {
            seen.missed(partition.name());
        }
        // The reason is LOST_COMMITS if the row has less than this task has committed, OTHER_TASK if another task has
        // raised a counter row, and GAP if the task has begun above the stored offset, which proves no loss yet.
        Optional<Rewind> rewind = lostCommits.checkRow(partition, update, updates);
        if (rewind.isPresent()) {
            StoredCheckpoint stored = updates.storedCheckpoint(partition.name());
            checkpointsAtRewind.put(partition.name(), stored);
            long firstWithoutOutcome = partition.watermark();
            requestRewind(partition.assignment(), rewind.get(), stored, firstWithoutOutcome);
            return Decision.REPEAT;
        }
        return update.isCounterRow() ? verifyCounterRises(partition, update, updates) : Decision.CONTINUE;
    }

    /**
     * Requests the rewind, which ends the assignment. Only a rewind for LOST_COMMITS may be extended, for example from
     * the stored offset 100 to the checkpoint's record at 99, which shows {@link #checkFirstRecord} whether the topic
     * is still the same.
     *
     * @param firstWithoutOutcome the first record that may be neither written, dropped nor a dead letter yet. An
     *     extended rewind skips the records below the stored offset, so it is used only if this isn't one of them.
     */
    private void requestRewind(
            PartitionAssignment assignment, Rewind rewind, StoredCheckpoint stored, long firstWithoutOutcome) {
        assignment.requestRewind(topicChanges.extendToCheckpointRecord(rewind, stored, firstWithoutOutcome));
    }

    /**
     * The task's thread calls this method with the first record that arrives after a rewind. A GAP rewind may then lead
     * to a rewind for a loss, and an extended rewind for a loss to one for another topic of the same name.
     */
    @Override
    public synchronized void checkFirstRecord(PartitionAssignment assignment, SinkRecord record) {
        // This rewind has begun the assignment. If the task was at 120 and the table had 100, origin() is 120 and
        // stored() is 100.
        Rewind rewindDone = assignment.begunBy().orElseThrow();
        long wentBackFrom = rewindDone.origin();
        long offset = record.originalKafkaOffset();
        if (offset >= wentBackFrom) {
            return; // Kafka has no record between the offset to which the task went back and where it was.
        }
        // Both cases below go back to a rewind from verifyRow, which has put this entry. No entry is ever removed.
        StoredCheckpoint stored = checkpointsAtRewind.get(assignment.partition());
        if (rewindDone.reason() == Reason.GAP) {
            // The task began at 120, say, and went back to the stored offset 100 only to look for records in between.
            // This record proves a loss. The task rewinds again, so that requestRewind can extend that rewind.
            Rewind loss = LostCommitDetector.loss(assignment.partition(), wentBackFrom, rewindDone.stored());
            requestRewind(assignment, loss, stored, /* firstWithoutOutcome= */ offset);
        } else if (TopicChangeRecovery.goesToCheckpointRecord(rewindDone)) {
            topicChanges.checkCheckpointRecord(assignment, stored, record);
        }
    }

    /**
     * Counter rows hold clock values, and the clock of the partition's previous owner may have been ahead. The
     * transaction is then repeated with a higher value.
     */
    private Decision verifyCounterRises(PartitionOffsetState<E> partition, OffsetUpdate update, OffsetUpdates updates) {
        long found = updates.before(update).orElse(NO_ROW);
        partition.rows().raiseCounterRowsAbove(found);
        boolean risesOrIsOnlyChecked = update.next().orElse(Long.MAX_VALUE) > found;
        return risesOrIsOnlyChecked ? Decision.CONTINUE : Decision.REPEAT;
    }

    synchronized int timesLowered() {
        return timesLowered;
    }

    /**
     * Records that the rows of these partitions no longer have the offsets of another topic of the same name. So
     * {@link #verify} repeats the transactions that were planned earlier, and doesn't ask to lower these rows again.
     */
    synchronized void lowered(Collection<PartitionAssignment> assignments) {
        timesLowered++;
        assignments.stream()
                .filter(partitions::containsKey)
                .forEach(assignment -> TopicChangeRecovery.recordRowsLowered(partitions.get(assignment)));
    }

    /**
     * Makes sure that the loss of this transaction would show. For example, the partition's row has 100, and a replay
     * writes new events at 40 to 49. The row stays at 100, so a failover could lose those events unnoticed. The
     * transaction is then repeated, and it and all later ones raise a counter row.
     */
    synchronized Decision ensureLossWouldShow(
            OffsetUpdates updates, Supplier<? extends List<? extends PendingRecord<?>>> newEvents) {
        Decision decision = Decision.CONTINUE;
        for (OffsetUpdate update : updates.all()) {
            PartitionOffsetState<E> partition = partitions.get(update.assignment());
            if (partition == null || update.isCounterRow()) {
                continue;
            }
            long stored = updates.before(update).orElse(NO_ROW);
            if (lossMayNotShow(partition, update, updates, stored)
                    && hasEventBelow(newEvents.get(), update.assignment(), stored)) {
                partition.rows().startReplayUpTo(stored);
                decision = Decision.REPEAT;
            }
        }
        return decision;
    }

    /**
     * Returns whether all of these hold, with the numbers of the example above:
     *
     * <ul>
     *   <li>The stored offset (100) is above the one that this task has written, or else began at (40).
     *   <li>The task has not started a replay up to that offset yet, which would raise a counter row.
     *   <li>The transaction isn't certain to store a higher offset (it plans 50).
     * </ul>
     */
    private static boolean lossMayNotShow(
            PartitionOffsetState<?> partition, OffsetUpdate update, OffsetUpdates updates, long stored) {
        return partition.rows().isAheadOfTaskAndReplay(update, stored) && !updates.isCertainToRaiseRow(update);
    }

    private static boolean hasEventBelow(
            List<? extends PendingRecord<?>> events, PartitionAssignment assignment, long offset) {
        return events.stream().anyMatch(event -> event.assignment() == assignment && event.offset() < offset);
    }

    /**
     * Stops tracking records that were committed, or that will be read again from Kafka together with an earlier
     * record. The list must be in offset order.
     */
    public synchronized void remove(List<PendingRecord<E>> records) {
        byPartition(records).forEach((assignment, ofPartition) -> {
            if (partitions.containsKey(assignment)) {
                partitions.get(assignment).records().removeCommitted(ofPartition);
            }
        });
    }

    /** Records that the transaction with these offsets and records was committed. */
    public synchronized void committed(OffsetUpdates updates, List<PendingRecord<E>> records) {
        remove(records);
        updates.newPartitions().forEach(LostCommitDetector::logBeginWithoutRow);
        updates.newPartitions().keySet().forEach(row -> seen.found(row, clock.nanoTime()));
        for (OffsetUpdate update : updates.all()) {
            PartitionOffsetState<E> partition = partitions.get(update.assignment());
            if (partition != null && update.next().isPresent()) {
                partition.rows().committed(update);
            }
        }
    }
}
