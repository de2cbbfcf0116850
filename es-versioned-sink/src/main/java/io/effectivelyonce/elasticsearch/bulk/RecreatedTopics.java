package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.index.FirstRange;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.index.OffsetMarks;
import io.effectivelyonce.elasticsearch.index.ProgressMarks;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.replay.OffsetMark;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/** Passes version conflicts and the marks of their indices to the {@link ReusedOffsetDetector}. */
final class RecreatedTopics {

    private final OffsetMarks marks;
    private final ProgressMarks progress;
    private final ReusedOffsetDetector reused;
    private final TooOldBehavior behavior;
    private final boolean offsetsAreVersions;
    private final LongAdder tooOld = new LongAdder();

    RecreatedTopics(IndexRegistry indices, TaskMetrics metrics, TooOldBehavior behavior, boolean offsetsAreVersions) {
        this.offsetsAreVersions = offsetsAreVersions;
        this.marks = indices.offsets();
        this.progress = indices.progress();
        this.reused = new ReusedOffsetDetector(metrics, InstantSource.system());
        this.behavior = behavior;
        metrics.show(TooOldRecordHandler.METRIC, tooOld::sum);
    }

    /** The error for a record that the index has refused as a duplicate or as stale; empty if that outcome stays. */
    Optional<RecordException> check(PendingRecord<BulkOperation> conflict, Outcome outcome) {
        SinkRecord record = conflict.record();
        String index = conflict.event().key().index();
        Optional<FirstRange> first = marks.of(index, record);
        if (first.isEmpty() || record.timestamp() == null) {
            return Optional.empty();
        }
        List<OffsetMark> known = Stream.concat(
                        progress.of(index, conflict.assignment().partition()).stream(),
                        Stream.of(first.get().mark()))
                .toList();
        Optional<String> evidence = reused.evidence(conflict, known)
                .or(() -> first.filter(FirstRange::recreated)
                        .map(range -> "index " + index + " was written from older records at the same offsets"));
        if (evidence.isPresent()) {
            // Reading ahead sends the applied records of a bulk again, which a task that doesn't stop would then
            // report.
            return reused.suspicion(conflict, known)
                    .filter(error ->
                            behavior == TooOldBehavior.FAIL && !first.get().recreated())
                    .or(() -> decide(record, evidence.get()));
        }
        // Of the marks that cover the record, the first has the newest timestamp, and so the fewest needless warnings.
        List<OffsetMark> covering = known.stream()
                .filter(mark -> conflict.offset() <= mark.to())
                .limit(1)
                .toList();
        if (!reused.warnIfDoubtful(conflict, covering)
                && offsetsAreVersions
                && outcome == Outcome.STALE
                && marks.hasOtherTopic(index, record)) {
            reused.checkStale(record, marks.isNewPartition(index, record));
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
                        ReusedOffsetDetector.error(proof).getMessage())
                .withReason("too-old"));
    }
}
