package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.kafka.OffsetRange;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Works out what would happen if a sink's tasks read some ranges of offsets.
 *
 * <p>A record is <em>written late</em> if the sink would write it now, after it has already read later ones. It is
 * <em>certainly first</em> if it has had no effect yet.
 */
final class ReplayPlanner {
    private final SinkEvidence sink;
    private final List<OffsetRange> ranges;

    ReplayPlanner(SinkEvidence sink, List<OffsetRange> ranges) {
        this.sink = sink;
        this.ranges = ranges;
    }

    /**
     * For each batch, the reader first stores in the evidence which rows lack a version. It then offers each record to
     * the search for later records. A record that isn't added goes to the action and the plan at once, and the others
     * follow when the reader has finished the search.
     */
    ReplayPlan plan(Predicate<RecordEvidence> isLeftOpen, Consumer<RecordEvidence> action) {
        ReplayPlan plan = new ReplayPlan();
        Set<UnversionedRow> harmful = harmfulRows();
        LaterRecordSearch search = new LaterRecordSearch(sink, /* isWritten= */ this::getsFirstEffectFromReplay);
        HeldWrites held = sink.prepareWritingHeld(sink.holds().all().stream()
                .filter(row -> ranges.stream().anyMatch(range -> range.contains(Holds.positionOf(row))))
                .toList());
        new RangeReader(sink, search, action.andThen(record -> plan.add(record, isLeftOpen)))
                .beforeJudging(batch -> UnversionedRow.lookUp(batch, sink.source(), harmful))
                .addingToSearch(record -> addIfLaterRecordMatters(record, search, held))
                .read(ranges);
        return plan;
    }

    /**
     * A row without a version is OVERWRITTEN by any record, and a deleted row whose delete isn't remembered is INSERTED
     * again. Without claims, that row comes back only for a while, because the sink repeats its later delete too.
     */
    private Set<UnversionedRow> harmfulRows() {
        return sink.source().consumerName().isPresent()
                ? Set.of(UnversionedRow.OVERWRITTEN, UnversionedRow.INSERTED)
                : Set.of(UnversionedRow.OVERWRITTEN);
    }

    private boolean getsFirstEffectFromReplay(RecordEvidence record) {
        return LateWrite.isWrittenLate(record)
                && LateWrite.isCertainlyFirst(record)
                && ranges.stream().anyMatch(range -> range.contains(record.position()));
    }

    /**
     * Returns whether the record was added to the search. A record that is written late and certainly first can undo
     * any later record. Another one that is written late can undo only one with a claim: a later record without a claim
     * shows that the sink's ids have changed, so the sink applies that record again too.
     */
    private static boolean addIfLaterRecordMatters(RecordEvidence record, LaterRecordSearch search, HeldWrites held) {
        if (record.hold().isPresent()) {
            held.prepare(record);
            return false;
        }
        if (LateWrite.isWrittenLate(record)) {
            return search.addToWrite(record, LateWrite.isCertainlyFirst(record) ? Among.ALL : Among.CLAIMED);
        }
        return record.dependsOnLaterRecord() && search.addToJudge(record);
    }
}
