package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads ranges of offsets once, in bounded memory, and gives an action the evidence for each record. A record whose
 * state depends on other records reaches the action only when those have been read.
 */
final class RangeReader {

    /** After this many offsets, the reader checks whether too many records wait for the search for later records. */
    private static final int SLICE = 10_000;

    private final SinkEvidence evidence;
    private final LaterRecordSearch search;
    private final Consumer<RecordEvidence> action;
    private final SharedIdComparison ids = new SharedIdComparison();

    /** These records are read a second time, because keeping them would take as much memory as the dead letters. */
    private final Set<RecordPosition> comparedLast = new HashSet<>();

    private Consumer<List<RecordEvidence>> complete = batch -> {};
    private Predicate<RecordEvidence> addToSearch = record -> false;
    private Predicate<RecordEvidence> postpone = record -> false;

    RangeReader(SinkEvidence evidence, LaterRecordSearch search, Consumer<RecordEvidence> action) {
        this.evidence = evidence;
        this.search = search;
        this.action = action;
    }

    /** @param complete adds to the evidence of a batch of records */
    RangeReader beforeJudging(Consumer<List<RecordEvidence>> complete) {
        this.complete = complete;
        return this;
    }

    /** @param addToSearch returns true if it has added the record to the search, which then gives it to the action */
    RangeReader addingToSearch(Predicate<RecordEvidence> addToSearch) {
        this.addToSearch = addToSearch;
        return this;
    }

    /** @param postpone gets each record whose id is new to this read, and returns true to keep it from the action */
    RangeReader postponing(Predicate<RecordEvidence> postpone) {
        this.postpone = postpone;
        return this;
    }

    void read(List<OffsetRange> ranges) {
        long total = ranges.stream().mapToLong(OffsetRange::size).sum();
        long done = 0;
        for (OffsetRange range : ranges) {
            for (long from = range.from(); from < range.until(); from += SLICE) {
                OffsetRange slice = range.notBefore(from).before(from + SLICE);
                readSlice(slice);
                done += slice.size();
                evidence.source().progress("Checking", done, total);
            }
        }
        search.finish().forEach(action);
        ranges.forEach(this::readComparedLast);
    }

    private void readComparedLast(OffsetRange range) {
        LongSummaryStatistics offsets = comparedLast.stream()
                .filter(range::contains)
                .mapToLong(RecordPosition::offset)
                .summaryStatistics();
        if (offsets.getCount() == 0) {
            return;
        }
        evidence.source().read(List.of(range.notBefore(offsets.getMin()).before(offsets.getMax() + 1)), batch -> {
            List<RecordEvidence> gathered = evidence.gather(batch.stream()
                    .filter(record -> comparedLast.contains(RecordPosition.of(record)))
                    .toList());
            complete.accept(gathered);
            gathered.forEach(ids::compare);
            gathered.forEach(action);
        });
    }

    private void readSlice(OffsetRange slice) {
        evidence.source().read(List.of(slice), batch -> {
            List<RecordEvidence> gathered = evidence.gather(batch);
            complete.accept(gathered);
            gathered.forEach(this::judge);
        });
        if (search.isFull()) {
            search.finish().forEach(action);
        }
    }

    private void judge(RecordEvidence record) {
        if (SharedIdComparison.comesLast(record)) {
            comparedLast.add(record.position());
            return;
        }
        if (!ids.knowsIdOf(record) && postpone.test(record)) {
            return;
        }
        ids.compare(record);
        if (!addToSearch.test(record)) {
            action.accept(record);
        }
    }
}
