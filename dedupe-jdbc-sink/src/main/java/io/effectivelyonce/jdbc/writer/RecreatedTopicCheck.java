package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.CheckpointPolicy;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TopicVerdict;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Protects a sink whose event IDs or versions are made of offsets from another topic of the same name, which was
 * recreated or is on another cluster. Such a topic uses the offsets again, so its events would look like duplicates.
 * The {@link ReusedOffsetDetector} checks each record against <em>checkpoints</em>, which are stored offsets with the
 * timestamps that their records had: that of the partition's first record, and those from before this transaction.
 *
 * <p>Each transaction calls three methods, which each check the records again and react to the verdicts as follows.
 * {@code SameTopic} passes all three. A rewind makes the task read Kafka, to see whether the topic still matches the
 * checkpoint.
 *
 * <pre>
 * method         judges           Suspected  NeedsCheck  AnotherTopic
 * beforeWriting  all records      -          rewind (*)  stop (*)
 * beforeCommit   dropped records  -          rewind      stop
 * afterCommit    dropped records  warn       -           -
 * </pre>
 *
 * <p>A record is <em>dropped</em> if it is a duplicate or stale. A suspicion is reported only after the commit, because
 * the transaction may be repeated. (*) A record that is only slightly too new gets a warning instead; see
 * {@link #stopRewindOrWarn}.
 *
 * <p>All writers of a task share one instance, which is thread-safe.
 */
final class RecreatedTopicCheck {
    private static final long TOLERATED_CLOCK_SKEW_MILLIS = 60_000;

    private final boolean idsOrVersionsAreOffsets;
    private final boolean offsetsAreVersions;
    private final boolean hasOneTable;
    private final ReusedOffsetDetector reused;
    private final Set<String> topicsCheckedForSharedTable = ConcurrentHashMap.newKeySet();

    RecreatedTopicCheck(JdbcSinkConfig config, TaskMetrics metrics, InstantSource clock) {
        this.idsOrVersionsAreOffsets = CheckpointPolicy.of(config).stops();
        this.offsetsAreVersions = config.offsetsAreVersions();
        this.hasOneTable = config.hasOneTable();
        this.reused = new ReusedOffsetDetector(metrics, clock);
    }

    boolean isNeeded() {
        return idsOrVersionsAreOffsets;
    }

    /**
     * Fails the task at a record of another topic of the same name even if it could be applied, because the stored
     * offset of the old topic hides commits that the database has lost.
     */
    void beforeWriting(List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets, PartitionStarts starts)
            throws RepeatException {
        if (idsOrVersionsAreOffsets) {
            for (PendingRecord<JdbcEvent> record : records) {
                stopOrRewind(record, starts.firstRecordCheckpoint(record));
                for (OffsetCheckpoint checkpoint : offsets.checkpointsBeforeTransaction(record)) {
                    stopRewindOrWarn(record, checkpoint);
                }
                if (offsetsAreVersions
                        && topicsCheckedForSharedTable.add(record.record().originalTopic())) {
                    warnOfOtherTopics(record, starts);
                }
            }
        }
    }

    /**
     * Works like {@link #stopOrRewind}, but only warns of a record that is at most a minute too new. A replay may apply
     * a record that the sink once skipped, and whose producer's clock was ahead. If the sink had read past the
     * checkpoint by 12:00:00, a record of 12:00:40 causes the warning, and one of 12:05:00 fails the task or causes the
     * rewind.
     */
    private void stopRewindOrWarn(PendingRecord<JdbcEvent> record, OffsetCheckpoint checkpoint) throws RepeatException {
        TopicVerdict verdict = reused.judge(record, List.of(checkpoint));
        if (verdict instanceof TopicVerdict.SameTopic || verdict instanceof TopicVerdict.Suspected) {
            return;
        }
        long timestamp = record.record().timestamp();
        long millisTooNew = timestamp - checkpoint.readAt();
        if (millisTooNew > TOLERATED_CLOCK_SKEW_MILLIS) {
            stopOrRewind(record, List.of(checkpoint));
        } else {
            reused.warnOfApplied(record.record(), checkpoint.describe(timestamp));
        }
    }

    private void stopOrRewind(PendingRecord<JdbcEvent> record, List<OffsetCheckpoint> checkpoints)
            throws RepeatException {
        TopicVerdict verdict = reused.judge(record, checkpoints);
        if (verdict instanceof TopicVerdict.AnotherTopic another) {
            throw ReusedOffsetDetector.error(another.evidence());
        }
        if (verdict instanceof TopicVerdict.NeedsCheck check) {
            record.assignment().requestRewind(Rewind.toCheck(check.checkpoint()));
            throw new RepeatException(RepeatReason.REWIND);
        }
    }

    /**
     * Warns if several topics may write to one table, because their offsets can't be compared as versions. Topics whose
     * names differ only before the last dot may share a table through the table name format or a transform.
     */
    private void warnOfOtherTopics(PendingRecord<JdbcEvent> record, PartitionStarts starts) {
        String lastPartOfTopic = lastPart(record.record().originalTopic());
        List<String> topics = starts.topics()
                .filter(topic -> hasOneTable || lastPart(topic).equals(lastPartOfTopic))
                .toList();
        if (topics.size() > 1) {
            record.event()
                    .change()
                    .versionedRow()
                    .ifPresent(row -> ReusedOffsetDetector.warnOfSeveralTopics("table " + row.table(), topics));
        }
    }

    private static String lastPart(String topic) {
        return topic.substring(topic.lastIndexOf('.') + 1);
    }

    /** Fails the task before it drops a record of another topic of the same name as a duplicate or as stale. */
    void beforeCommit(Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) throws RepeatException {
        if (idsOrVersionsAreOffsets) {
            for (WriteResult<JdbcEvent> result : results) {
                if (isDropped(result)) {
                    stopOrRewind(result.entry(), offsets.checkpointsBeforeTransaction(result.entry()));
                }
            }
        }
    }

    private static boolean isDropped(WriteResult<JdbcEvent> result) {
        return result instanceof WriteResult.Done<JdbcEvent> done
                && (done.outcome() == Outcome.DUPLICATE || done.outcome() == Outcome.STALE);
    }

    /** Warns if a record that was skipped as a duplicate or as stale looks like a new event of a recreated topic. */
    void afterCommit(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        if (!idsOrVersionsAreOffsets) {
            return;
        }
        for (WriteResult<JdbcEvent> result : results) {
            if (result instanceof WriteResult.Done<JdbcEvent> done && isDropped(done)) {
                warnIfSuspicious(done, offsets.checkpointsBeforeTransaction(done.entry()));
            }
        }
    }

    private void warnIfSuspicious(WriteResult.Done<JdbcEvent> dropped, List<OffsetCheckpoint> checkpoints) {
        PendingRecord<JdbcEvent> record = dropped.entry();
        boolean isFirstReading = checkpoints.stream().allMatch(checkpoint -> isBeyond(record, checkpoint));
        if (reused.judge(record, checkpoints) instanceof TopicVerdict.Suspected suspicion) {
            reused.warnOfDropped(record.record(), suspicion.evidence());
        } else if (isFirstReading && offsetsAreVersions && dropped.outcome() == Outcome.STALE) {
            reused.checkStaleIfUnread(record);
        }
    }

    private static boolean isBeyond(PendingRecord<JdbcEvent> record, OffsetCheckpoint checkpoint) {
        long lastCoveredOffset = checkpoint.to();
        return record.offset() > lastCoveredOffset;
    }
}
