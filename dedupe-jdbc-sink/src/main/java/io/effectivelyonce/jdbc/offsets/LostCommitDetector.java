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
 * <p>The methods share these terms:
 *
 * <ul>
 *   <li>The <em>stored</em> offset is the partition's row in the offsets table, which is written with the data. The
 *       last value whose commit this task has seen is <em>confirmed</em>.
 *   <li>A <em>rewind</em> ends the partition's assignment and begins another at its <em>new offset</em>. It remembers
 *       the offset that was stored then. {@code begin()} is where an assignment has in fact begun to read.
 *   <li>{@code reached} is the offset at which the task would continue if no commit was lost. A rewind keeps it as its
 *       <em>origin</em>.
 *   <li>{@code proven} is the offset below which the offsets table proves that no record was lost.
 *   <li>A <em>counter row</em> has a value that rises with each transaction, and so shows a lost commit where the
 *       partition's offset doesn't rise.
 *   <li>A <em>scan</em> covers the first records after a rewind, which the task skips because they have had their
 *       outcome.
 * </ul>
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
     * @param update the transaction's write to the row, which is the partition's own row or a counter row
     * @param updates all of those writes, with the values that the rows had before them
     */
    Optional<Rewind> checkRow(PartitionOffsetState<?> partition, OffsetUpdate update, OffsetUpdates updates) {
        OptionalLong found = updates.before(update);
        long reached = partition.rows().reached();
        OptionalLong storedOffset = updates.before(partition.name());
        long proven = partition.rows().provenOffset(storedOffset);
        if (!update.isCounterRow() && scansBeyond(partition.assignment(), found.orElse(NO_ROW))) {
            return Optional.of(loss(partition.name(), reached, proven));
        }
        return switch (partition.rows().compare(update, found)) {
            case AS_EXPECTED -> Optional.empty();
            // The task has not written the row yet, so the row can only be compared with where the task has begun.
            case FIRST_READ -> checkFirstRead(partition, found);
            case BELOW_CONFIRMED -> Optional.of(loss(partition.name(), reached, proven));
            case RAISED_BY_OTHER_TASK -> afterOtherTask(partition.name(), reached, proven);
        };
    }

    /**
     * Returns whether a scan skips records that the table no longer covers, after a further loss of commits. A rewind
     * for ANOTHER_TOPIC is exempt: its stored offset may belong to an earlier topic of the same name.
     */
    private static boolean scansBeyond(PartitionAssignment assignment, long stored) {
        return assignment
                .begunBy()
                .filter(rewind ->
                        rewind.reason() != Reason.ANOTHER_TOPIC && rewind.scan().until() > stored)
                .isPresent();
    }

    /** Compares the stored offset with the offset at which the task has begun to read. */
    private static Optional<Rewind> checkFirstRead(PartitionOffsetState<?> partition, OptionalLong stored) {
        // A stored offset below the one that the rewind remembers means a further loss, so that rewind no longer
        // counts.
        Optional<Rewind> lastRewind = partition
                .assignment()
                .begunBy()
                .filter(Rewind::isFromOffsetStore)
                .filter(rewind -> stored.orElse(rewind.stored()) >= rewind.stored());
        if (lastRewind.isPresent() && partition.rows().confirmed().isEmpty()) {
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
