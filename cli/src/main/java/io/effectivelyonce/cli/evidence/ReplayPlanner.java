package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.RowVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Predicts what would happen if a sink's tasks read the given offset ranges. */
public final class ReplayPlanner {
    private final SinkEvidence sink;
    private final List<OffsetRange> ranges;
    private final Map<RecordPosition, RecordPosition> overtaken;
    private final LaterRecordSearch search;

    public ReplayPlanner(SinkEvidence sink, List<OffsetRange> ranges) {
        this(sink, ranges, Map.of());
    }

    /** @param overtaken see {@link KeySequences#overtakenByReplay} */
    public ReplayPlanner(SinkEvidence sink, List<OffsetRange> ranges, Map<RecordPosition, RecordPosition> overtaken) {
        this.overtaken = overtaken;
        this.sink = sink;
        this.ranges = ranges;
        this.search = new LaterRecordSearch(sink, /* isWritten= */ this::getsFirstEffectFromReplay);
    }

    /**
     * Reads the ranges, and counts what their records would do.
     *
     * @param isLeftOpen accepts the open dead letters that the repair moves the offset past without writing them
     * @param action gets each record, perhaps out of order and without its value. It must not read from Kafka
     */
    public ReplayPlan plan(Predicate<Assessment> isLeftOpen, Consumer<Assessment> action) {
        ReplayPlan plan = new ReplayPlan();
        Consumer<AssessedWrite> count = write -> {
            action.accept(write.record());
            plan.add(write, isLeftOpen.test(write.record()));
        };
        new RangeReader(sink, /* postpone= */ record -> false, batch -> add(batch, count)).read(ranges, search, count);
        return plan;
    }

    /**
     * A record that is written late and for the first time can undo any later record. Another one that is written late
     * can undo only one with a claim: a later record without a claim shows that the sink's IDs have changed, so the
     * sink applies that record again too.
     *
     * @param count gets the records that need no search
     */
    private void add(List<Assessment> batch, Consumer<AssessedWrite> count) {
        Function<Assessment, RowVersion> rows = UnversionedRow.lookUp(batch, sink.source());
        for (Assessment record : batch) {
            // Without claims, a deleted row comes back only for a while, because the sink repeats its later delete too.
            RowVersion row = rows.apply(record);
            if (row instanceof RowVersion.MayBeDeleted
                    && sink.source().consumerName().isEmpty()) {
                row = new RowVersion.NotHigher();
            }
            WriteRules rules = new WriteRules(record, Writer.TASK);
            if (rules.isWrittenLateByTask() || LostColumns.mayBeLost(record, row)) {
                Optional<String> overtaking =
                        Optional.ofNullable(overtaken.get(record.position())).map(WriteAssessor::overtakingOpen);
                search.addToWrite(record, row, rules.isCertainlyFirst() ? Among.ALL : Among.CLAIMED, overtaking);
            } else if (record.dependsOnLaterRecord()) {
                search.addToJudge(record);
            } else {
                count.accept(new AssessedWrite(record, LaterRecords.none(UnversionedRow.of(row)), Optional.empty()));
            }
        }
    }

    private boolean getsFirstEffectFromReplay(Assessment record) {
        WriteRules rules = new WriteRules(record, Writer.TASK);
        return rules.isWrittenLateByTask()
                && rules.isCertainlyFirst()
                && ranges.stream().anyMatch(range -> range.contains(record.position()));
    }
}
