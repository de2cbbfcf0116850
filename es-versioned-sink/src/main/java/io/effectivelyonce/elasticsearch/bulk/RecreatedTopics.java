package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.index.FirstRange;
import io.effectivelyonce.elasticsearch.index.FirstRanges;
import io.effectivelyonce.elasticsearch.index.IndexCheckpoints;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import io.effectivelyonce.sink.replay.TopicVerdict;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Passes version conflicts, with the checkpoints of their indices, to the {@link ReusedOffsetDetector} to detect a
 * recreated topic.
 */
final class RecreatedTopics {
    private final IndexRegistry indices;

    private final FirstRanges firstRanges;
    private final IndexCheckpoints checkpoints;
    private final ReusedOffsetDetector reused;
    private final TooOldBehavior behavior;
    private final boolean offsetsAreVersions;
    private final LongAdder tooOld = new LongAdder();

    RecreatedTopics(IndexRegistry indices, TaskMetrics metrics, TooOldBehavior behavior, boolean offsetsAreVersions) {
        this.offsetsAreVersions = offsetsAreVersions;
        this.indices = indices;
        this.firstRanges = indices.firstRanges();
        this.checkpoints = indices.checkpoints();
        this.reused = new ReusedOffsetDetector(metrics, InstantSource.system());
        this.behavior = behavior;
        metrics.register(TooOldRecordHandler.METRIC, tooOld::sum);
    }

    /**
     * Withdraws the outcome of a duplicate or stale operation if its record is, or may be, from another topic of the
     * same name.
     */
    void check(QueuedOperation conflict, Outcome outcome, ItemResults results) {
        SinkRecord record = conflict.record().record();
        String index = conflict.operation().key().index();
        Optional<FirstRange> first = firstRanges.of(index, record);
        if (first.isEmpty() || record.timestamp() == null) {
            return;
        }
        TopicVerdict verdict = judge(conflict.record(), index, first.get());
        if (verdict instanceof TopicVerdict.AnotherTopic another) {
            treatAsTooOld(conflict, another.evidence(), results);
        } else if (verdict instanceof TopicVerdict.NeedsCheck check) {
            // A check sends the applied records of a bulk again, which a task that doesn't stop would then report.
            if (behavior == TooOldBehavior.FAIL && !first.get().recreated()) {
                results.awaitCheckOf(conflict, check.checkpoint());
            } else {
                treatAsTooOld(conflict, check.evidence(), results);
            }
        } else if (first.get().recreated()) {
            treatAsTooOld(conflict, "index " + index + " was written from older records at the same offsets", results);
        } else if (offsetsAreVersions && hasMovedKey(conflict, outcome, first.get())) {
            stopAtMovedKey(conflict, results);
        } else if (verdict instanceof TopicVerdict.Suspected suspected) {
            reused.warnOfDropped(record, suspected.evidence());
        } else if (offsetsAreVersions && outcome == Outcome.STALE) {
            reused.checkStaleIfUnread(conflict.record());
        }
    }

    /**
     * Returns whether the document has an offset of another partition as its version. That is certain if nobody has
     * written a later record of this partition, which only the task that begins a partition can know. Once that task
     * has stored its finding, every stale record that no checkpoint covers counts as such.
     */
    private boolean hasMovedKey(QueuedOperation conflict, Outcome outcome, FirstRange range) {
        String index = conflict.operation().key().index();
        boolean isNew = (firstRanges.isFirstOfAddedPartition(index, conflict.record()) && conflict.isFirstAttempt())
                || (firstRanges.hasMovedKey(index)
                        && covering(conflict.record(), index, range).isEmpty());
        return outcome == Outcome.STALE && behavior != TooOldBehavior.SKIP && (isNew || range.hasMovedKey());
    }

    /** Stores the finding first, because the next task takes the record for one that it reads again. */
    private void stopAtMovedKey(QueuedOperation conflict, ItemResults results) {
        String index = conflict.operation().key().index();
        firstRanges.setMovedKey(index, conflict.record().record());
        try {
            indices.ensureReady(index, List.of());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        results.reject(conflict, ReusedOffsetDetector.movedKey(Optional.empty()));
    }

    private List<OffsetCheckpoint> covering(PendingRecord<BulkOperation> record, String index, FirstRange first) {
        return Stream.concat(
                        checkpoints.of(index, record.assignment().partition()).stream(),
                        Stream.of(first.asCheckpoint()))
                .filter(checkpoint -> record.offset() <= checkpoint.to())
                .toList();
    }

    private TopicVerdict judge(PendingRecord<BulkOperation> record, String index, FirstRange first) {
        List<OffsetCheckpoint> covering = covering(record, index, first);
        TopicVerdict verdict = reused.judge(record, covering);
        // The first checkpoint has the newest timestamp, and so causes the fewest needless warnings.
        return verdict instanceof TopicVerdict.Suspected ? reused.judge(record, covering.subList(0, 1)) : verdict;
    }

    private void treatAsTooOld(QueuedOperation conflict, String evidence, ItemResults results) {
        tooOld.increment();
        if (behavior == TooOldBehavior.SKIP) {
            reused.reportSkipped(conflict.record().record(), evidence);
        } else {
            Reaction reaction = behavior == TooOldBehavior.FAIL ? Reaction.FAIL : Reaction.REJECT;
            String message = ReusedOffsetDetector.error(evidence).getMessage();
            results.reject(conflict, new RecordException(reaction, message).withReason("too-old"));
        }
    }
}
