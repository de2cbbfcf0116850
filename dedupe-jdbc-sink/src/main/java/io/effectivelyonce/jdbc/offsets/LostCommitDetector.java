package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.Rewind.Reason;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides from which offset to read again if the database may have lost commits, and logs each loss.
 *
 * <p>A partition's <em>offset row</em> in the offsets table holds its <em>stored offset</em>. A transaction with new
 * events that doesn't raise that row, as in a replay of records below it, raises a counter row ({@link OffsetUpdate})
 * instead, so that its loss is detectable too. In each of these cases, a task at offset 120 goes back (a
 * {@link Rewind}) to the stored offset 100:
 *
 * <ul>
 *   <li>{@link #loss}: a row has a lower value than this task has committed to it.
 *   <li>{@link #checkFirstRead}: the task has just begun at 120. The gap may have no records, because of transactions,
 *       compaction, retention or transforms. So the task reads the gap once, and only a record in it proves a loss.
 *   <li>{@link #afterOtherTask}: another task has raised a counter row, which could hide a loss.
 * </ul>
 *
 * <p>A rewind ends the partition's assignment. The next assignment is <em>begun by</em> that rewind.
 *
 * <p>{@link JdbcOffsetStore} calls this class under its lock.
 */
final class LostCommitDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LostCommitDetector.class);

    /**
     * A task goes back to the same offset at most this often because of another task's counter row. Two connectors that
     * share a consumer would otherwise rewind each other forever.
     */
    private static final int MAX_REWINDS_TO_ONE_OFFSET = 5;

    private static final long NO_ROW = -1;

    /** Counts how often the task has gone back to one offset because another task had raised a counter row. */
    private record RepeatedRewind(long offset, int times) {}

    private final Map<TopicPartition, RepeatedRewind> rewindsAfterOtherTask = new HashMap<>();

    /**
     * Returns the rewind that the value of a row calls for, as a transaction has found it.
     *
     * @param update the transaction's write to an offset row or a counter row
     * @param updates all of those writes, with the values that the rows had before them
     */
    Optional<Rewind> checkRow(PartitionOffsetState<?> partition, OffsetUpdate update, OffsetUpdates updates) {
        OptionalLong found = updates.before(update);
        long taskOffset = offsetIfNothingWasLost(partition);
        long readAgainFrom = offsetToReadAgainFrom(partition, updates.before(partition.name()));
        if (!update.isCounterRow() && lastRewindSkipsBeyond(partition.assignment(), found.orElse(NO_ROW))) {
            return Optional.of(loss(partition.name(), taskOffset, readAgainFrom));
        }
        return switch (partition.rows().compare(update, found)) {
            case AS_EXPECTED -> Optional.empty();
            // This is the offset row, and the assignment has not written it yet.
            case FIRST_READ -> checkFirstRead(partition, found);
            // The row is missing, or has less than this task has committed to it.
            case BELOW_CONFIRMED -> Optional.of(loss(partition.name(), taskOffset, readAgainFrom));
            case RAISED_BY_OTHER_TASK -> afterOtherTask(partition.name(), taskOffset, readAgainFrom);
        };
    }

    /** Returns the highest offset that the assignment has committed, or else the offset at which it began. */
    private static long offsetIfNothingWasLost(PartitionOffsetState<?> partition) {
        return partition.rows().reached();
    }

    /**
     * Returns the stored offset, but at most {@link #offsetIfNothingWasLost}. Without an offset row, or after the start
     * of a replay, nothing shows how much was lost, so the offset at which the assignment began takes its place.
     */
    private static long offsetToReadAgainFrom(PartitionOffsetState<?> partition, OptionalLong stored) {
        return partition.rows().provenOffset(stored);
    }

    /**
     * {@link TopicChangeRecovery} makes some rewinds skip records as already written, such as those below 100. If the
     * stored offset is now 90, further commits were lost. A rewind for ANOTHER_TOPIC is exempt, because its stored
     * offset may belong to an earlier topic of the same name.
     */
    private static boolean lastRewindSkipsBeyond(PartitionAssignment assignment, long stored) {
        return assignment
                .begunBy()
                .filter(rewind -> rewind.reason() != Reason.ANOTHER_TOPIC && endOfSkippedRecords(rewind) > stored)
                .isPresent();
    }

    /** Returns -1 if the rewind skips nothing. */
    private static long endOfSkippedRecords(Rewind rewind) {
        return rewind.scan().until();
    }

    /** Returns a rewind to read the gap, once, if the assignment began above the stored offset. */
    private static Optional<Rewind> checkFirstRead(PartitionOffsetState<?> partition, OptionalLong stored) {
        Optional<Rewind> rewindThatCoversGap =
                lastRewindAboutStoredOffset(partition).filter(rewind -> storedOffsetHasNotFallenSince(rewind, stored));
        if (rewindThatCoversGap.isPresent() && hasCommittedNoOffset(partition)) {
            return returnIfConsumerJumpedAhead(partition, rewindThatCoversGap.get());
        }
        if (stored.isEmpty() || stored.getAsLong() >= partition.begin()) {
            return Optional.empty();
        }
        LOG.info(
                "{}: the offset stored in the database is {}, but the one committed to Kafka is {}. Reading the records in"
                        + " between again, in case the database has lost them.",
                partition.name(),
                stored.getAsLong(),
                partition.begin());
        return Optional.of(Rewind.toStored(Reason.GAP, stored.getAsLong(), partition.begin()));
    }

    /** Returns the rewind that began the assignment, if it came from this class or {@link TopicChangeRecovery}. */
    private static Optional<Rewind> lastRewindAboutStoredOffset(PartitionOffsetState<?> partition) {
        return partition.assignment().begunBy().filter(Rewind::isFromOffsetStore);
    }

    /** A missing row doesn't count as fallen. */
    private static boolean storedOffsetHasNotFallenSince(Rewind rewind, OptionalLong storedNow) {
        long storedAtRewind = rewind.stored();
        return storedNow.orElse(storedAtRewind) >= storedAtRewind;
    }

    /** This can be false even at a FIRST_READ, because a replay commits records without writing the offset row. */
    private static boolean hasCommittedNoOffset(PartitionOffsetState<?> partition) {
        return partition.rows().confirmed().isEmpty();
    }

    /**
     * For example, the task went back from 120 to 100, but its first record is 500. If 100 has expired, a consumer with
     * {@code auto.offset.reset=latest} has jumped to the topic's end. So the task returns to 120, once.
     */
    private static Optional<Rewind> returnIfConsumerJumpedAhead(PartitionOffsetState<?> partition, Rewind lastRewind) {
        long wentBackFrom = lastRewind.origin();
        long wentBackTo = lastRewind.newOffset();
        boolean mayHaveJumped = partition.begin() > wentBackFrom;
        boolean hasReturnedAlready = wentBackTo == wentBackFrom;
        if (!mayHaveJumped || hasReturnedAlready) {
            return Optional.empty();
        }
        LOG.info(
                "{}: the task rewound to offset {}, but received no record before {}. A transform may have dropped"
                        + " some. Reading from {} again, in case the consumer has jumped ahead from an expired"
                        + " offset.",
                partition.name(),
                wentBackTo,
                partition.begin(),
                wentBackFrom);
        return Optional.of(lastRewind.withNewOffset(wentBackFrom));
    }

    private Optional<Rewind> afterOtherTask(TopicPartition partition, long taskOffset, long readAgainFrom) {
        RepeatedRewind repeated = rewindsAfterOtherTask.merge(
                partition,
                new RepeatedRewind(readAgainFrom, 1),
                (last, next) ->
                        last.offset() == readAgainFrom ? new RepeatedRewind(readAgainFrom, last.times() + 1) : next);
        if (repeated.times() > MAX_REWINDS_TO_ONE_OFFSET) {
            return Optional.empty();
        }
        LOG.info(
                "{}: another task has written for the same dedupe.consumer, probably one that this task has replaced. Reading again"
                        + " from offset {}, in case that hides a failover.",
                partition,
                readAgainFrom);
        return Optional.of(Rewind.toStored(Reason.OTHER_TASK, readAgainFrom, taskOffset));
    }

    /** Logs a proven loss, and returns the rewind that writes the lost records again. */
    static Rewind loss(TopicPartition partition, long taskOffset, long readAgainFrom) {
        LOG.warn(
                "{}: the database has lost commits, probably in a failover to a replica that was behind. It had"
                        + " confirmed offset {} and now has {}. Reapplying the records from offset {} that Kafka"
                        + " still retains. A move to a Kafka cluster with higher offsets looks the same. If the"
                        + " sink has moved and its IDs are offsets, stop it and follow"
                        + " docs/runbook/another-cluster.md. Otherwise check the result with effectively-once"
                        + " verify.",
                partition,
                taskOffset,
                readAgainFrom,
                readAgainFrom);
        return Rewind.toStored(Reason.LOST_COMMITS, readAgainFrom, taskOffset);
    }

    /**
     * Logs that a partition had no stored offset. The sink can't distinguish a loss of all commits from a takeover of
     * another sink's position, so the operator has to judge.
     */
    static void logBeginWithoutRow(TopicPartition partition, long begin) {
        if (begin > 0) {
            LOG.info(
                    "{}: the offsets table had no row for this partition, so the sink begins at offset {}. If this"
                            + " dedupe.consumer has written earlier records, a failover has lost them all; then replay them"
                            + " (see docs/runbook/failover.md#if-the-standby-was-older-than-the-sink).",
                    partition,
                    begin);
        }
    }
}
