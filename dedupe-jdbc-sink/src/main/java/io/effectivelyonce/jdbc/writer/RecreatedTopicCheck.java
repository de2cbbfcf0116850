package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.CheckpointPolicy;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Protects a sink whose event ids or versions are made of offsets from another topic of the same name, which was
 * recreated or is on another cluster. Such a topic uses the offsets again, so its events would look like duplicates.
 * The {@link ReusedOffsetDetector} judges each record by <em>checkpoints</em>, which are stored offsets with the
 * timestamps that their records had: that of the partition's first record, and those from before this transaction.
 *
 * <p>Each transaction calls {@link #beforeWriting}, {@link #beforeCommit} and {@link #afterCommit}. All writers of a
 * task share one instance, which is thread-safe.
 *
 * <p>A verdict has one of four degrees. With {@code SameTopic}, nothing speaks against the topic. {@code Suspected}
 * means another topic, unless the sink has never seen the record and its producer's clock was ahead. {@code NeedsCheck}
 * means that the record was made after the sink had read past its offset, unless its timestamp is wrong, which reading
 * Kafka will tell. {@code AnotherTopic} is the proof.
 */
final class RecreatedTopicCheck {
    /** How far the clock of a record that the sink has never seen may have been ahead, without stopping its replay. */
    private static final long UNSEEN_CLOCK_SKEW_MILLIS = 60_000;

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
     * Stops the task at a record of another topic of the same name even if it could be applied, because the stored
     * offset of the old topic hides commits that the database has lost.
     */
    void beforeWriting(List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets, PartitionStarts starts)
            throws RepeatException {
        if (idsOrVersionsAreOffsets) {
            for (PendingRecord<JdbcEvent> record : records) {
                stopAtAnotherTopic(record, starts.firstRecordCheckpoint(record));
                for (OffsetCheckpoint checkpoint : offsets.checkpointsBeforeTransaction(record)) {
                    stopOrWarn(record, checkpoint);
                }
                if (offsetsAreVersions
                        && topicsCheckedForSharedTable.add(record.record().originalTopic())) {
                    warnOfOtherTopics(record, starts);
                }
            }
        }
    }

    /**
     * Acts on the verdicts {@code NeedsCheck} and {@code AnotherTopic}. A replay may apply records that the sink has
     * never seen, and whose producer's clock was ahead. So if the timestamp is only a little later than {@code readAt},
     * by when the sink had read past the checkpoint, the record just gets a warning.
     */
    private void stopOrWarn(PendingRecord<JdbcEvent> record, OffsetCheckpoint checkpoint) throws RepeatException {
        TopicVerdict verdict = reused.judge(record, List.of(checkpoint));
        if (verdict instanceof TopicVerdict.SameTopic || verdict instanceof TopicVerdict.Suspected) {
            return;
        }
        long timestamp = record.record().timestamp();
        if (timestamp - checkpoint.readAt() > UNSEEN_CLOCK_SKEW_MILLIS) {
            stopAtAnotherTopic(record, List.of(checkpoint));
        } else {
            reused.warnOfApplied(record.record(), checkpoint.describe(timestamp));
        }
    }

    /**
     * Stops the task if the record is proved to be from another topic, and requests a rewind if Kafka has to be read to
     * decide that. A mere suspicion is reported only {@link #afterCommit}, because the transaction may be repeated.
     */
    private void stopAtAnotherTopic(PendingRecord<JdbcEvent> record, List<OffsetCheckpoint> checkpoints)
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

    /** Stops the task before it drops a record of another topic of the same name as a duplicate or as stale. */
    void beforeCommit(Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) throws RepeatException {
        if (idsOrVersionsAreOffsets) {
            for (WriteResult<JdbcEvent> result : results) {
                if (isDropped(result)) {
                    stopAtAnotherTopic(result.entry(), offsets.checkpointsBeforeTransaction(result.entry()));
                }
            }
        }
    }

    private static boolean isDropped(WriteResult<JdbcEvent> result) {
        return result instanceof WriteResult.Done<JdbcEvent> done
                && (done.outcome() == Outcome.DUPLICATE || done.outcome() == Outcome.STALE);
    }

    /** Warns if a record that was skipped as a duplicate or as stale looks like a new event of a recreated topic. */
    void afterCommit(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets, PartitionStarts starts) {
        if (!idsOrVersionsAreOffsets) {
            return;
        }
        for (WriteResult<JdbcEvent> result : results) {
            if (result instanceof WriteResult.Done<JdbcEvent> done && isDropped(done)) {
                List<OffsetCheckpoint> checkpoints = offsets.checkpointsBeforeTransaction(done.entry());
                boolean isAboveCheckpoints =
                        checkpoints.stream().allMatch(checkpoint -> done.entry().offset() > checkpoint.to());
                if (reused.judge(done.entry(), checkpoints) instanceof TopicVerdict.Suspected suspicion) {
                    reused.warnOfDropped(done.entry().record(), suspicion.evidence());
                } else if (isAboveCheckpoints && offsetsAreVersions && done.outcome() == Outcome.STALE) {
                    // The sink reads this offset for the first time, and yet the row has a higher offset as its
                    // version.
                    reused.checkStale(
                            done.entry().record(),
                            /* newPartition= */ starts.isAdded(done.entry()),
                            () -> done.entry().event().change().versionedRow().flatMap(RecreatedTopicCheck::textKey));
                }
            }
        }
    }

    /**
     * Names the key's text columns for a warning. The database may take two spellings of a text as one key, while Kafka
     * puts them into different partitions, whose offsets can't be compared.
     */
    private static Optional<String> textKey(RowChange row) {
        List<String> columns = row.key().stream()
                .filter(column -> column.value().value() instanceof String)
                .map(ColumnValue::name)
                .toList();
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of("the key (" + String.join(", ", columns) + ") of table " + row.table());
    }
}
