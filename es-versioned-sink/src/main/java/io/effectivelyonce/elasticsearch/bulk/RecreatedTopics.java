package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.index.OffsetMark;
import io.effectivelyonce.elasticsearch.index.OffsetMarks;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.connect.sink.SinkRecord;

/** Keeps a version conflict from counting as success if the record has the offset of another one, from before its topic was recreated. */
final class RecreatedTopics {

    private final OffsetMarks marks;
    private final ReusedOffsetDetector reused;
    private final TooOldBehavior behavior;
    private final boolean offsetsAreVersions;
    private final LongAdder tooOld = new LongAdder();

    RecreatedTopics(OffsetMarks marks, TaskMetrics metrics, TooOldBehavior behavior, boolean offsetsAreVersions) {
        this.offsetsAreVersions = offsetsAreVersions;
        this.marks = marks;
        this.reused = new ReusedOffsetDetector("name a new index in " + DocumentOptions.INDEX, metrics);
        this.behavior = behavior;
        metrics.show(TooOldRecordHandler.METRIC, tooOld::sum);
    }

    /** The error for a record that the index has refused as a duplicate or as stale; empty if that outcome stays. */
    Optional<RecordException> check(PendingRecord<BulkOperation> conflict, Outcome outcome) {
        SinkRecord record = conflict.record();
        String index = conflict.event().key().index();
        Optional<OffsetMark> mark = marks.of(index, record);
        if (mark.isEmpty() || record.timestamp() == null) {
            return Optional.empty();
        }
        if (mark.get().comparedWith(conflict.offset(), record.timestamp()).recreated()) {
            return decide(record, "index " + index + " was written from older records at the same offsets");
        }
        if (offsetsAreVersions && outcome == Outcome.STALE && marks.hasOtherTopic(index, record)) {
            reused.checkStale(record, marks.isNewPartition(index, record));
        } else if (conflict.offset() < mark.get().from()) {
            reused.checkMadeBefore(record, Instant.ofEpochMilli(mark.get().newest()));
        }
        return Optional.empty();
    }

    private Optional<RecordException> decide(SinkRecord record, String proof) {
        tooOld.increment();
        if (behavior == TooOldBehavior.SKIP) {
            reused.suspect(record, proof);
            return Optional.empty();
        }
        return Optional.of(new RecordException(
                        behavior == TooOldBehavior.FAIL ? Reaction.FAIL : Reaction.REJECT,
                        reused.error(proof).getMessage() + ". To continue without such records set "
                                + TooOldBehavior.OPTION + " to reject or skip")
                .withReason("too-old"));
    }
}
