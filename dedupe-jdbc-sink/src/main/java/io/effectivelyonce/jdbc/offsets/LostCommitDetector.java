package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides from which offset to read again if the database may have lost commits, and logs each loss.
 *
 * <p>If a task begins at a higher offset than the one stored for its partition, the task can't know whether there are records in between:
 * transaction markers, compaction and retention leave gaps in a topic, and transforms drop records. So the task reads again from the stored
 * offset. If Kafka then returns records from before the task's first offset, commits were lost. Otherwise none were, and no warning is
 * logged. The task goes back only once for the same stored offset, because a gap would otherwise make it read again forever.
 */
final class LostCommitDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LostCommitDetector.class);

    /**
     * A task goes back to the same offset at most this often because of another task's marker. Two connectors that share a consumer would
     * otherwise rewind each other forever.
     */
    private static final int MAX_DOUBTS = 5;

    /**
     * The last rewind of a partition.
     *
     * @param to the offset that the task went back to
     * @param from the offset at which the task would have continued
     * @param returned whether the task was sent back to {@code from}, because Kafka had continued at a later offset
     */
    private record Rewind(long to, long from, boolean returned) {}

    /** Counts how often the task has gone back to one offset because another task had raised a marker. */
    private record Doubt(long to, int times) {}

    private final Map<TopicPartition, Rewind> rewinds = new HashMap<>();
    private final Map<TopicPartition, Doubt> doubts = new HashMap<>();

    /** These rewinds have not shown yet whether there are records between their two offsets. */
    private final Map<TopicPartition, Rewind> undecided = new HashMap<>();

    /** Handles the loss of commits that were confirmed to this task. Returns the offset from which to read again. */
    OptionalLong handleLoss(TopicPartition partition, long confirmed, long to) {
        logLoss(partition, confirmed, to);
        rewinding(partition, confirmed, to);
        return OptionalLong.of(to);
    }

    /**
     * Handles a marker that another task has raised, which could hide a loss of commits. Returns the offset from which to read again, if
     * any.
     */
    OptionalLong handleOtherTasksMarker(TopicPartition partition, long confirmed, long to) {
        Doubt doubt = doubts.merge(
                partition, new Doubt(to, 1), (last, next) -> last.to() == to ? new Doubt(to, last.times() + 1) : next);
        if (doubt.times() > MAX_DOUBTS) {
            return OptionalLong.empty();
        }
        LOG.info(
                "{}: another task has written for the same dedupe.consumer, probably one that this task has replaced. Reading again"
                        + " from offset {}, in case that hides a failover.",
                partition,
                to);
        rewinding(partition, confirmed, to);
        return OptionalLong.of(to);
    }

    /**
     * Compares the stored offset with the offset {@code begin} at which the task has begun to read. Returns the offset from which to read
     * again, if any.
     */
    OptionalLong checkFirstRead(PartitionAssignment assignment, long begin, OptionalLong now) {
        TopicPartition partition = assignment.partition();
        Rewind rewind = assignment.rewoundTo().isPresent() ? rewinds.get(partition) : null;
        if (rewind != null && now.orElse(rewind.to()) >= rewind.to()) {
            return afterRewind(partition, rewind, begin);
        }
        if (now.isEmpty() || now.getAsLong() >= begin) {
            return OptionalLong.empty();
        }
        LOG.info(
                "{}: the offset stored in the database is {}, but the one committed to Kafka is {}. Reading the records in"
                        + " between again, in case the database has lost them.",
                partition,
                now.getAsLong(),
                begin);
        rewinding(partition, begin, now.getAsLong());
        undecided.put(partition, rewinds.get(partition));
        return now;
    }

    private OptionalLong afterRewind(TopicPartition partition, Rewind rewind, long begin) {
        if (begin > rewind.from() && !rewind.returned()) {
            // The topic no longer contains the offset, so a consumer with auto.offset.reset=latest has continued at the
            // topic's end.
            LOG.warn(
                    "{}: the task went back to offset {}, but Kafka continued at {}. Continuing at {} instead. If Kafka has"
                            + " removed records that the database has lost, they can't be recovered.",
                    partition,
                    rewind.to(),
                    begin,
                    rewind.from());
            rewinds.put(partition, new Rewind(rewind.to(), rewind.from(), true));
            return OptionalLong.of(rewind.from());
        }
        return OptionalLong.empty();
    }

    /** Notes that the task goes back to the offset {@code to}, and would have continued at {@code from}. */
    void rewinding(TopicPartition partition, long from, long to) {
        rewinds.put(partition, new Rewind(to, from, false));
        undecided.remove(partition);
    }

    /** Returns whether Kafka has continued beyond the offset from which the task went back. */
    boolean hasJumpedAhead(TopicPartition partition, long offset) {
        return rewinds.containsKey(partition) && offset > rewinds.get(partition).from();
    }

    /** Returns whether Kafka has continued before the offset from which the task went back. */
    boolean hasGoneBack(TopicPartition partition, long offset) {
        return rewinds.containsKey(partition) && offset < rewinds.get(partition).from();
    }

    /** Notes that a record is written after a rewind. The first such record shows whether commits were lost. */
    OptionalLong resumed(TopicPartition partition, long offset) {
        Rewind rewind = undecided.remove(partition);
        if (rewind != null && offset < rewind.from()) {
            return handleLoss(partition, rewind.from(), rewind.to());
        }
        return OptionalLong.empty();
    }

    private static void logLoss(TopicPartition partition, long known, long to) {
        LOG.warn(
                "{}: the database has lost commits, probably in a failover to a replica that was behind. It had confirmed offset"
                        + " {} and now has {}. Writing the records from {} on again, as far as Kafka still has them. A move to"
                        + " a Kafka cluster with higher offsets looks the same. If the sink has moved and its ids are"
                        + " offsets, stop it and follow docs/runbook/another-cluster.md. Otherwise check the result"
                        + " with effectively-once verify.",
                partition,
                known,
                to,
                to);
    }

    /**
     * Logs that a partition had no stored offset. The sink can't tell a loss of all commits from a takeover of another sink's position, so
     * the operator has to judge.
     */
    static void logBeginWithoutRow(TopicPartition partition, long begin) {
        if (begin > 0) {
            LOG.info(
                    "{}: the offsets table had no row for this partition, so the sink begins at offset {}. If this"
                            + " dedupe.consumer has written earlier records, a failover has lost them all; then replay them.",
                    partition,
                    begin);
        }
    }

    /** Forgets the partition's last rewind, because new offsets have been committed since, or because it was cancelled. */
    void forgetRewind(TopicPartition partition) {
        rewinds.remove(partition);
    }
}
