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
 * <p>A task that begins above the stored offset can't know whether there are records in between: transactions,
 * compaction and retention leave gaps in a topic, and transforms drop records. So the task reads that gap, once. Only a
 * record in the gap proves a loss, and only a loss may take the task below the stored offset.
 *
 * <p>For example, a task has <em>reached</em> offset 120, but the offsets table now <em>proves</em> only the records
 * below 100. The resulting {@link Rewind} seeks to 100 ({@code newOffset}), and remembers 120 as its {@code origin} and
 * 100 as {@code stored}. The partition's next assignment is <em>begun by</em> that rewind.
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
    private record RepeatedRewind(long proven, int times) {}

    private final Map<TopicPartition, RepeatedRewind> rewindsAfterOtherTask = new HashMap<>();

    /**
     * Returns the rewind that the value of a row calls for, as a transaction has found it.
     *
     * @param update the transaction's write to the row, which has the partition's offset or is a counter row, whose
     *     value rises with each transaction
     * @param updates all of those writes, with the values that the rows had before them
     */
    Optional<Rewind> checkRow(PartitionOffsetState<?> partition, OffsetUpdate update, OffsetUpdates updates) {
        OptionalLong found = updates.before(update);
        long reached = partition.rows().reached();
        long proven = partition.rows().provenOffset(updates.before(partition.name()));
        if (!update.isCounterRow() && skipsRecordsBeyond(partition.assignment(), found.orElse(NO_ROW))) {
            return Optional.of(loss(partition.name(), reached, proven));
        }
        return switch (partition.rows().compare(update, found)) {
            case AS_EXPECTED -> Optional.empty();
            // The row has the partition's offset, and this task has not written it yet.
            case FIRST_READ -> checkFirstRead(partition, found);
            // The row is missing, or has less than this task has committed to it.
            case BELOW_CONFIRMED -> Optional.of(loss(partition.name(), reached, proven));
            case RAISED_BY_OTHER_TASK -> afterOtherTask(partition.name(), reached, proven);
        };
    }

    /**
     * Returns whether the last rewind skips records as already written (its <em>scan</em>) that the table no longer
     * covers, after a further loss of commits. A rewind for ANOTHER_TOPIC is exempt: its stored offset may belong to an
     * earlier topic of the same name.
     */
    private static boolean skipsRecordsBeyond(PartitionAssignment assignment, long stored) {
        return assignment
                .begunBy()
                .filter(rewind ->
                        rewind.reason() != Reason.ANOTHER_TOPIC && rewind.scan().until() > stored)
                .isPresent();
    }

    /** Compares the stored offset with the offset at which the task has begun to read. */
    private static Optional<Rewind> checkFirstRead(PartitionOffsetState<?> partition, OptionalLong stored) {
        Optional<Rewind> lastRewind = partition
                .assignment()
                .begunBy()
                .filter(Rewind::isFromOffsetStore)
                .filter(rewind -> showsNoFurtherLoss(stored, rewind));
        if (lastRewind.isPresent() && hasCommittedNoOffset(partition)) {
            // That rewind has covered the gap already, so the task must not go back for it again.
            return checkForJump(partition, lastRewind.get());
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

    /** Returns true if the row is missing, or has at least the offset that it had at the time of the rewind. */
    private static boolean showsNoFurtherLoss(OptionalLong storedNow, Rewind rewind) {
        long storedAtRewind = rewind.stored();
        return storedNow.orElse(storedAtRewind) >= storedAtRewind;
    }

    /** An unwritten partition's row doesn't imply this, because a replay commits with only a counter row. */
    private static boolean hasCommittedNoOffset(PartitionOffsetState<?> partition) {
        return partition.rows().confirmed().isEmpty();
    }

    /**
     * Returns a rewind to the last rewind's origin if the task has begun beyond that origin. If the offset to which the
     * task went back has expired, a consumer with {@code auto.offset.reset=latest} jumps to the topic's end.
     */
    private static Optional<Rewind> checkForJump(PartitionOffsetState<?> partition, Rewind lastRewind) {
        boolean beganBeyondOrigin = partition.begin() > lastRewind.origin();
        boolean hasTriedOrigin = lastRewind.newOffset() == lastRewind.origin();
        if (!beganBeyondOrigin || hasTriedOrigin) {
            return Optional.empty();
        }
        LOG.info(
                "{}: the task went back to offset {}, but got no record before {}. A transform may have dropped some."
                        + " Reading from {} again, in case the consumer has jumped ahead from an expired offset.",
                partition.name(),
                lastRewind.newOffset(),
                partition.begin(),
                lastRewind.origin());
        return Optional.of(lastRewind.withNewOffset(lastRewind.origin()));
    }

    /** A counter row that another task has raised could hide a loss of commits. */
    private Optional<Rewind> afterOtherTask(TopicPartition partition, long reached, long proven) {
        RepeatedRewind repeated = rewindsAfterOtherTask.merge(
                partition,
                new RepeatedRewind(proven, 1),
                (last, next) -> last.proven() == proven ? new RepeatedRewind(proven, last.times() + 1) : next);
        if (repeated.times() > MAX_REWINDS_TO_ONE_OFFSET) {
            return Optional.empty();
        }
        LOG.info(
                "{}: another task has written for the same dedupe.consumer, probably one that this task has replaced. Reading again"
                        + " from offset {}, in case that hides a failover.",
                partition,
                proven);
        return Optional.of(Rewind.toStored(Reason.OTHER_TASK, proven, reached));
    }

    /** Logs a proven loss, and returns the rewind that writes the lost records again. */
    static Rewind loss(TopicPartition partition, long reached, long proven) {
        LOG.warn(
                "{}: the database has lost commits, probably in a failover to a replica that was behind. It had confirmed offset"
                        + " {} and now has {}. Writing the records from {} on again, as far as Kafka still has them. A move to"
                        + " a Kafka cluster with higher offsets looks the same. If the sink has moved and its ids are"
                        + " offsets, stop it and follow docs/runbook/another-cluster.md. Otherwise check the result"
                        + " with effectively-once verify.",
                partition,
                reached,
                proven,
                proven);
        return Rewind.toStored(Reason.LOST_COMMITS, proven, reached);
    }

    /**
     * Logs that a partition had no stored offset. The sink can't tell a loss of all commits from a takeover of another
     * sink's position, so the operator has to judge.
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
