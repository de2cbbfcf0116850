package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the place of a sink with the producer's ids or versions, when its stored offset may belong to another log. Such
 * an offset says nothing about which of this log's records the database has. So the task scans the partition from its
 * beginning, writes again from {@link StoredMark#resumeAt}, and lowers the stored offset, which ends the doubt.
 *
 * <p>{@link JdbcOffsetStore} calls this class under its lock.
 */
final class LogChangeRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(LogChangeRecovery.class);

    /**
     * A task scans a partition at most this often. Connectors that share a consumer name on two clusters, or a
     * transform that sets timestamps, would otherwise cause doubt forever.
     */
    private static final int MAX_SCANS = 3;

    /** The count of scans begins anew after this long without a doubt. A cause that lasts never allows that. */
    private static final Duration FORGET_AFTER = Duration.ofDays(1);

    /** More than one offset is read, because the last ones may be markers of transactions. */
    private static final int LAST_OFFSETS = 5;

    private final MarkPolicy policy;
    private final InstantSource clock;
    private final Map<TopicPartition, Scan> scans = new HashMap<>();
    private final Map<TopicPartition, Doubts> doubts = new HashMap<>();

    private record Doubts(int count, Instant last) {}

    LogChangeRecovery(MarkPolicy policy, InstantSource clock) {
        this.policy = policy;
        this.clock = clock;
    }

    /** Returns the scan with which this assignment has begun, if any. */
    Optional<Scan> scanOf(PartitionAssignment assignment) {
        return Optional.ofNullable(scans.get(assignment.partition())).filter(scan -> scan.belongsTo(assignment));
    }

    /** This method must be called before a rewind that is not to begin with an earlier scan. */
    void forgetScan(TopicPartition partition) {
        scans.remove(partition);
    }

    /**
     * Returns the offset to rewind to if the records from {@code lostFrom} on must be written again. The task goes back
     * to the marked record, because a restored backup may be from a log that this one has since outgrown.
     */
    long checkMarkBefore(TopicPartition partition, StoredMark stored, long lostFrom) {
        long marked = stored.mark().to();
        if (!policy.readsAgain() || !policy.seeksBeginning() || marked < 0 || marked >= lostFrom) {
            return lostFrom;
        }
        scans.put(partition, Scan.ofMarkedRecord(stored, lostFrom));
        return marked;
    }

    /** Gives up a scan whose records Kafka has not delivered. The offsets of another log are lowered all the same. */
    void continueAt(PartitionAssignment assignment, long offset) {
        Optional<Scan> unfinished = scanOf(assignment).filter(Scan::mustLowerRows);
        forgetScan(assignment.partition());
        unfinished.ifPresent(
                scan -> scans.put(assignment.partition(), Scan.ofAnotherLog(offset, offset, scan.resumeAt())));
    }

    /** Returns the offset to rewind to, so that the records just before {@code next} are compared with the mark. */
    long checkLastRecords(TopicPartition partition, long next) {
        long from = Math.max(0, next - LAST_OFFSETS);
        LOG.debug(
                "{}: Kafka delivers nothing below the stored offset; looking at the records from offset {}",
                partition,
                from);
        scans.put(partition, Scan.ofLastRecords(from, next));
        return from;
    }

    boolean mayScan(TopicPartition partition) {
        return policy.readsAgain() && recentDoubts(partition) <= MAX_SCANS;
    }

    private int recentDoubts(TopicPartition partition) {
        Doubts known = doubts.get(partition);
        return known == null || known.last().plus(FORGET_AFTER).isBefore(clock.instant()) ? 0 : known.count();
    }

    /**
     * Plans the scan of a partition whose stored offset is in doubt. Returns nothing if the task has scanned too often.
     *
     * @param until the offset from which all records must be written in any case
     * @param hasReadAll whether the database already has the outcomes of all records below that offset
     */
    Optional<Scan> doubt(TopicPartition partition, StoredMark stored, long until, boolean hasReadAll, String reason) {
        boolean ignored = !mayScan(partition);
        doubts.put(partition, new Doubts(recentDoubts(partition) + (ignored ? 0 : 1), clock.instant()));
        if (ignored) {
            return Optional.empty();
        }
        Instant resumeAt = Instant.ofEpochMilli(resumeAt(stored));
        boolean fromBeginning = policy.seeksBeginning() && !hasReadAll;
        String action;
        if (!mayScan(partition)) {
            action = "That has happened " + MAX_SCANS
                    + " times before, so this task ignores it until it has not happened for a day, and may miss"
                    + " lost commits. If a connector on another cluster has the same dedupe.consumer, give each its own"
                    + " offsets.table.name";
        } else if (fromBeginning) {
            action = "Reading the partition from its beginning, and writing its records again from the time " + resumeAt
                    + " on";
        } else if (hasReadAll) {
            action = "The task has read the partition from its beginning, and stores its offsets from now on";
        } else {
            action =
                    "The task can't go back to the beginning, because auto.offset.reset isn't earliest. If the database"
                            + " has lost commits, replay from the time " + resumeAt;
        }
        LOG.warn(
                "{}: the stored offset {} may belong to another Kafka cluster or to an earlier topic, because {}. {}."
                        + " Check the result with effectively-once verify.",
                partition,
                stored.highestOffset(),
                reason,
                action);
        if (!mayScan(partition)) {
            return Optional.empty();
        }
        scans.put(partition, Scan.ofAnotherLog(fromBeginning ? 0 : until, until, resumeAt.toEpochMilli()));
        return Optional.of(scans.get(partition));
    }

    long resumeAt(StoredMark stored) {
        return stored.resumeAt(
                policy.retention().map(kept -> clock.millis() - kept.toMillis()).orElse(0L));
    }
}
