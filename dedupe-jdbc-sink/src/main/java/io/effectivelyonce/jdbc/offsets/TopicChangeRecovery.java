package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.offsets.OffsetUpdates.Decision;
import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.Rewind.Reason;
import io.effectivelyonce.sink.Rewind.Scan;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out where a sink must continue if its stored offset may belong to another topic of the same name, which was
 * recreated or is on another cluster. Such an offset says nothing about which of this topic's records the database has.
 *
 * <p>For example, the sink has read up to record 99, and the newest timestamp was 12:00. The {@link StoredCheckpoint}
 * then has the stored offset 100 and a checkpoint at 99, which a record at offset 40 from 15:00 contradicts. If the
 * sink's IDs or versions are offsets, the task fails, and this class only preserves the checkpoint. Otherwise:
 *
 * <ol>
 *   <li>The contradiction is a <em>suspicion</em>. The task requests a {@link Rewind}, and rolls its transaction back.
 *   <li>The partition's next assignment <em>scans</em> the partition: it reads from the beginning, skips the records
 *       before 12:00, and writes the others again.
 *   <li>Its first transaction is preceded by one that lowers the stored offset, which ends the suspicion.
 * </ol>
 *
 * <p>{@link JdbcOffsetStore} calls this class under its lock. A suspicion comes from {@link #compareWithCheckpoint},
 * from {@link #checkCheckpointRecord} after lost commits, or from the records that {@link #polledNothing} makes the
 * task read again.
 */
final class TopicChangeRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(TopicChangeRecovery.class);

    /**
     * A task scans a partition at most this often. Connectors that share a consumer name on two clusters, or a
     * transform that sets timestamps, would otherwise cause suspicions forever.
     */
    private static final int MAX_SCANS = 3;

    /** The count of scans begins anew after this long without a suspicion. A cause that lasts never allows that. */
    private static final Duration SCAN_EXPIRY = Duration.ofDays(1);

    /** More than one offset is read, because the last ones may be markers of transactions. */
    private static final int LAST_OFFSETS = 5;

    /** If Kafka delivers nothing for this long although the stored offset is ahead, the partition may end before it. */
    private static final Duration WAIT_FOR_RECORDS = Duration.ofSeconds(10);

    private static final String LIMIT_REACHED = "That has happened " + MAX_SCANS
            + " times before, so this task no longer reads the partition again, and may miss lost commits. The task"
            + " checks again after a day without such an offset. If a connector on another cluster has the same"
            + " dedupe.consumer, configure a separate offsets.table.name for each";

    private final CheckpointPolicy policy;
    private final InstantSource clock;
    private final Map<TopicPartition, Suspicions> suspicions = new HashMap<>();

    private record Suspicions(int count, Instant last) {}

    TopicChangeRecovery(CheckpointPolicy policy, InstantSource clock) {
        this.policy = policy;
        this.clock = clock;
    }

    /**
     * Compares what the task has read with the checkpoint that a transaction has found. Each transaction calls this
     * method. Returns whether the transaction may CONTINUE, must be rolled back to REPEAT, or must be rolled back to
     * LOWER_ROWS first.
     */
    Decision compareWithCheckpoint(PartitionOffsetState<?> partition, OffsetUpdates updates) {
        StoredCheckpoint stored = updates.storedCheckpoint(partition.name());
        if (policy.stops()) {
            return keepIfContradicted(partition, stored);
        }
        Optional<Rewind> scanning =
                partition.assignment().begunBy().filter(rewind -> rewind.reason() == Reason.ANOTHER_TOPIC);
        if (scanning.isPresent() && !partition.checkpointState().rowsLowered) {
            return lowerRowsOrScanAgain(partition, stored, scanning.get().scan(), updates);
        }
        return scanIfContradicted(partition, stored);
    }

    /**
     * This is step 1 of the class comment. A suspicion can also arise in the same topic: if it is compacted and the
     * database has lost commits, or if a transform that dropped records was removed and the timestamps are out of
     * order.
     */
    private Decision scanIfContradicted(PartitionOffsetState<?> partition, StoredCheckpoint stored) {
        // Later, hasReadAllRecords and isStoredOffsetAhead look at what the transactions have found.
        partition.checkpointState().recordFound(stored);
        // There is a second, weaker checkpoint if an operator or an earlier release has raised only the offset.
        if (stored.checkpoints().stream().anyMatch(partition::contradicts)) {
            // This is the offset that the assignment has committed, or else the one at which it began.
            long committedByTask = partition.rows().reached();
            requestRewindToScan(
                    partition,
                    stored,
                    /* skipAtMostUntil= */ committedByTask,
                    "a record below that offset is newer than those that the sink has read there");
        }
        return partition.assignment().isRewindRequested() ? Decision.REPEAT : Decision.CONTINUE;
    }

    /** This is step 3. It recurs in each transaction until the caller reports {@link #recordRowsLowered}. */
    private Decision lowerRowsOrScanAgain(
            PartitionOffsetState<?> partition, StoredCheckpoint stored, Scan scan, OffsetUpdates updates) {
        boolean scanSkipsTooMuch = hasCheckpoint(stored) && resumeAt(stored) < scan.resumeAt();
        if (scanSkipsTooMuch) {
            requestRewindToScan(
                    partition, stored, /* skipAtMostUntil= */ scan.until(), "the database has lost further commits");
        }
        if (partition.assignment().isRewindRequested()) {
            return Decision.REPEAT;
        }
        // The stored offset is lowered to the offset at which this assignment began, and the checkpoint is cleared.
        updates.planLowering(partition.assignment(), partition.begin());
        return Decision.LOWER_ROWS;
    }

    /** Records that the transaction which LOWER_ROWS asked for was committed. An assignment needs only one. */
    static void recordRowsLowered(PartitionOffsetState<?> partition) {
        partition.checkpointState().rowsLowered = true;
    }

    /** Returns REPEAT if the task has contradicted a stored checkpoint for the first time, and keeps it as evidence. */
    private static Decision keepIfContradicted(PartitionOffsetState<?> partition, StoredCheckpoint stored) {
        for (OffsetCheckpoint checkpoint : stored.checkpoints()) {
            if (checkpoint.to() > partition.checkpointState().keptUpTo && partition.contradicts(checkpoint)) {
                // This offset is -1 in a new assignment, and only increases.
                partition.checkpointState().keptUpTo = checkpoint.to();
                return Decision.REPEAT;
            }
        }
        return Decision.CONTINUE;
    }

    /** Returns false until the task has read beyond a checkpoint that is kept as evidence of another topic. */
    static boolean mayReplaceCheckpoint(PartitionOffsetState<?> partition, ReadPosition position) {
        return position.offset() > partition.checkpointState().keptUpTo;
    }

    /**
     * Requests nothing if the partition has had its {@link #MAX_SCANS}.
     *
     * @param skipAtMostUntil how far the task had come before the suspicion, which a repeated scan takes over from the
     *     previous one. It is limited to the watermark, because a record without an outcome must not be skipped.
     */
    private void requestRewindToScan(
            PartitionOffsetState<?> partition, StoredCheckpoint stored, long skipAtMostUntil, String reason) {
        boolean hasReadAll = hasReadAllRecords(partition);
        planScan(partition.name(), stored, Math.min(skipAtMostUntil, partition.watermark()), hasReadAll, reason)
                .ifPresent(partition.assignment()::requestRewind);
    }

    /**
     * Returns whether the task has read from offset 0 without a rewind, and each transaction has found the same stored
     * offset, so that nothing suggests a restore of the database since.
     */
    private static boolean hasReadAllRecords(PartitionOffsetState<?> partition) {
        return partition.begin() == 0
                && partition.assignment().begunBy().isEmpty()
                && !partition.checkpointState().storedOffsetChanged;
    }

    /**
     * Extends the rewind after a loss to the checkpoint's record, because a restored backup may be from another topic
     * of the same name that this one has since outgrown. Returns other rewinds unchanged.
     *
     * <p>For example, a rewind to the stored offset 100 with a checkpoint at 99 becomes a rewind to 99 that skips the
     * records below 100.
     *
     * @param firstWithoutOutcome the scan must not skip this offset, whose record may still wait for its dead letter
     */
    Rewind extendToCheckpointRecord(Rewind rewind, StoredCheckpoint stored, long firstWithoutOutcome) {
        long checkpointOffset = checkpointOffset(stored);
        long storedOffset = rewind.stored();
        boolean isPlainRewindAfterLoss =
                rewind.reason() == Reason.LOST_COMMITS && rewind.newOffset() == storedOffset && !rewind.hasScan();
        boolean canScan = policy.readsAgain() && policy.seeksBeginning() && storedOffset <= firstWithoutOutcome;
        boolean hasEarlierCheckpoint = checkpointOffset >= 0 && checkpointOffset < storedOffset;
        return isPlainRewindAfterLoss && canScan && hasEarlierCheckpoint
                ? rewind.withScan(/* from= */ checkpointOffset, Scan.upTo(storedOffset))
                : rewind;
    }

    /** Returns whether {@link #extendToCheckpointRecord} has extended this rewind. */
    static boolean goesToCheckpointRecord(Rewind rewind) {
        return rewind.reason() == Reason.LOST_COMMITS && rewind.hasScan();
    }

    /**
     * Requests a scan unless the first record after {@link #extendToCheckpointRecord} can be that of the checkpoint.
     */
    void checkCheckpointRecord(PartitionAssignment assignment, StoredCheckpoint stored, SinkRecord record) {
        ReadPosition found = ReadPosition.NONE.after(record);
        if (found.offset() != checkpointOffset(stored)
                || stored.checkpoint().isContradictedBy(found.offset(), found.newest())) {
            long storedOffsetAtRewind = assignment.begunBy().orElseThrow().stored();
            // The database has lost the records from the stored offset on, and this record has no outcome yet.
            long skipAtMostUntil = Math.min(storedOffsetAtRewind, record.originalKafkaOffset());
            String reason = "Kafka doesn't have the last record that the sink has read before that offset";
            planScan(assignment.partition(), stored, skipAtMostUntil, /* hasReadAll= */ false, reason)
                    .ifPresent(assignment::requestRewind);
        }
    }

    /**
     * Returns whether the task has begun below the stored offset, and has had no record to compare with the checkpoint.
     */
    boolean awaitsRecords(PartitionOffsetState<?> partition) {
        PartitionAssignment assignment = partition.assignment();
        // The task's thread has last reported these offsets. Their begin() is the same as partition.begin().
        AssignmentOffsets taskOffsets = partition.records().taskOffsets();
        boolean hasReadNothing = taskOffsets.read().equals(ReadPosition.NONE);
        return hasReadNothing
                && taskOffsets.begin() > 0
                && isStoredOffsetAhead(partition, taskOffsets)
                && assignment.isActive()
                && assignment.begunBy().isEmpty()
                && !assignment.isRewindRequested()
                && policy.seeksBeginning()
                && mayScan(partition.name());
    }

    private static boolean isStoredOffsetAhead(PartitionOffsetState<?> partition, AssignmentOffsets taskOffsets) {
        return partition
                .checkpointState()
                .found
                .filter(stored -> furthestStoredOffset(stored) > taskOffsets.next())
                .isPresent();
    }

    /**
     * Handles an empty poll while the partition {@link #awaitsRecords}. Silence is no evidence, because the connector
     * may be paused or a broker down. So after a while the task compares the records just before its offset with the
     * checkpoint.
     */
    void polledNothing(PartitionOffsetState<?> partition, long nanoTime) {
        // The idle time begins at the first empty poll, and is cleared whenever the task reports the partition's
        // offsets.
        long idleSince = partition.checkpointState().idleSince.orElse(nanoTime);
        partition.checkpointState().idleSince = OptionalLong.of(idleSince);
        if (nanoTime - idleSince >= WAIT_FOR_RECORDS.toNanos()) {
            long watermark = partition.watermark();
            // At the watermark 80, the task reads 75 to 79 without writing them, and continues at 80.
            Rewind rewind = Rewind.toStored(Reason.NO_RECORDS, /* stored= */ watermark, /* origin= */ watermark)
                    .withScan(/* from= */ Math.max(0, watermark - LAST_OFFSETS), Scan.upTo(watermark));
            partition.assignment().requestRewind(rewind);
        }
    }

    /**
     * Counts a suspicion, and plans its scan. Suspicions 1 to 3 are logged and cause a scan, the fourth is only logged,
     * and later ones are ignored.
     *
     * <p>The scan begins at offset 0, unless the task has read all records or can't go back to the oldest one. Then it
     * begins at {@code skipAtMostUntil} and skips nothing, but still leads to step 3, which lowers the stored offset.
     *
     * @param skipAtMostUntil the offset from which all records must be written in any case
     * @param hasReadAll whether the database already has the outcomes of all records below that offset
     */
    Optional<Rewind> planScan(
            TopicPartition partition,
            StoredCheckpoint stored,
            long skipAtMostUntil,
            boolean hasReadAll,
            String reason) {
        boolean wasAlreadyOverLimit = !mayScan(partition);
        // An ignored suspicion isn't counted, but its time is kept, so that the count isn't forgotten.
        recordSuspicion(partition, /* addToCount= */ wasAlreadyOverLimit ? 0 : 1);
        if (wasAlreadyOverLimit) {
            return Optional.empty();
        }
        Instant resumeAt = Instant.ofEpochMilli(resumeAt(stored));
        boolean fromBeginning = policy.seeksBeginning() && !hasReadAll;
        // The count now includes this suspicion, so from here on mayScan is false only for the fourth one.
        String action = !mayScan(partition) ? LIMIT_REACHED : describeScan(fromBeginning, hasReadAll, resumeAt);
        LOG.warn(
                "{}: the stored offset {} may belong to another Kafka cluster or to an earlier topic, because {}. {}."
                        + " Check the result with effectively-once verify.",
                partition,
                furthestStoredOffset(stored),
                reason,
                action);
        if (!mayScan(partition)) {
            return Optional.empty();
        }
        long seekTo = fromBeginning ? 0 : skipAtMostUntil;
        return Optional.of(scanRewind(stored, seekTo, new Scan(skipAtMostUntil, resumeAt.toEpochMilli())));
    }

    private void recordSuspicion(TopicPartition partition, int addToCount) {
        suspicions.put(partition, new Suspicions(recentSuspicions(partition) + addToCount, clock.instant()));
    }

    /** Only a sink that reads again gets to {@link #planScan}, so there the count alone decides. */
    private boolean mayScan(TopicPartition partition) {
        return policy.readsAgain() && recentSuspicions(partition) <= MAX_SCANS;
    }

    private int recentSuspicions(TopicPartition partition) {
        Suspicions known = suspicions.get(partition);
        return known == null || known.last().plus(SCAN_EXPIRY).isBefore(clock.instant()) ? 0 : known.count();
    }

    /** Returns a rewind that skips records from {@code seekTo} on, until it reaches the scan's offset or time. */
    private static Rewind scanRewind(StoredCheckpoint stored, long seekTo, Scan scan) {
        // Step 3 may lower the stored offset as far as seekTo, which must not look like a further loss of commits.
        long lowestExpectedOffset = Math.min(seekTo, storedOffset(stored));
        long taskWouldContinueAt = scan.until();
        return Rewind.toStored(Reason.ANOTHER_TOPIC, lowestExpectedOffset, taskWouldContinueAt)
                .withScan(seekTo, scan);
    }

    private static String describeScan(boolean fromBeginning, boolean hasReadAll, Instant resumeAt) {
        if (fromBeginning) {
            return "Reading the partition from its beginning, and reapplying its records from timestamp " + resumeAt
                    + " on";
        }
        if (hasReadAll) {
            return "The task has read the partition from its beginning, and stores its offsets from now on";
        }
        return "The task can't rewind to the beginning, because auto.offset.reset isn't earliest. If the database has"
                + " lost commits, replay from timestamp " + resumeAt
                + " (see docs/runbook/replay.md#replay-a-topic)";
    }

    /** Returns the timestamp from which a scan writes records again, taking the retention of claims into account. */
    private long resumeAt(StoredCheckpoint stored) {
        return stored.resumeAt(
                policy.retention().map(kept -> clock.millis() - kept.toMillis()).orElse(0L));
    }

    /** This is 100 in the example of the class comment. */
    private static long storedOffset(StoredCheckpoint stored) {
        return stored.offset().next();
    }

    /** This is 99 in the example, and -1 without a checkpoint. */
    private static long checkpointOffset(StoredCheckpoint stored) {
        return stored.checkpoint().to();
    }

    /** This is 100 in the example, even if an operator has set the stored offset back since. */
    private static long furthestStoredOffset(StoredCheckpoint stored) {
        return stored.highestOffset();
    }

    /** The row {@code until()} holds the checkpoint's offset plus one, so this equals {@code checkpointOffset >= 0}. */
    private static boolean hasCheckpoint(StoredCheckpoint stored) {
        return stored.until().next() > 0;
    }
}
